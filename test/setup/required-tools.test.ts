const { findUnmetRequirements } = jest.requireActual('./required-tools.cjs');

test('macOS gets one message, which leads to a container', () => {
  expect(findUnmetRequirements('darwin', '')).toEqual([expect.stringMatching(/need Linux.*container/)]);
});

test('a machine with only helm is told to install the other programs', () => {
  expect(findUnmetRequirements('linux', `${__dirname}/../../build/stand-ins`)).toEqual([
    expect.stringMatching(/^Install awk, bash, /),
    'Install kubectl, kustomize, or put build/with-tools.sh before the command.',
  ]);
});

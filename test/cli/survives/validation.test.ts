import { Survives } from '../../../src/cli/survives/validation';
import { Folders } from '../check/folders';
import { deployment, statefulSet } from '../model/manifests';

let folders: Folders;
beforeEach(() => {
  folders = new Folders();
});
afterEach(() => folders.remove());

async function validate(properties: object) {
  const notes = deployment('notes', 'notes:1', { volume: { persistentVolumeClaim: { claimName: 'notes' } } });
  const manifests = [folders.write('a.yaml', statefulSet('db', 'postgres:17')), folders.write('b.yaml', notes)];
  const report = { addViolation: jest.fn(), submit: jest.fn() };
  await new Survives(properties).validate({ manifests, report });
  return { summary: report.submit.mock.calls[0], violations: report.addViolation.mock.calls.flat() };
}

test('a finding that is worse than required is a violation', async () => {
  expect(await validate({ require: ['node', 'drain=pauses'] })).toMatchObject({
    summary: ['failure', { Result: 'failed: 1 finding worse than required' }],
    violations: [
      {
        ruleName: 'db, node lost: pauses',
        violatingResources: [{ resourceName: 'db', manifestPath: expect.stringMatching(/a\.yaml$/) }],
      },
    ],
  });
});

test('an object that was not judged is in the summary, and a violation with strict', async () => {
  expect(await validate({ require: 'drain=pauses' })).toEqual({
    summary: ['success', { Result: expect.stringContaining('was not judged') }],
    violations: [],
  });
  expect(await validate({ require: 'drain=pauses', strict: true })).toMatchObject({
    summary: ['failure', {}],
    violations: [{ ruleName: 'Deployment/notes: not judged' }],
  });
});

test.each([
  [{}, 'no require'],
  [{ requires: 'node' }, 'got requires'],
  [{ require: 'nodes' }, 'expected node, zone'],
])('the properties %j are refused', (properties, error) => {
  expect(() => new Survives(properties as object)).toThrow(error);
});

import { unescapeDollars, escapeDollars } from '../../../../src/render/builtin/pods/variable-expansion';

/** Expands a text as Kubernetes does, with B as the only variable: third_party/forked/golang/expansion/expand.go. */
function expanded(text: string): string {
  return text.replace(/\$\$|\$\(([^)]*)\)/g, (match, name) => {
    if (match === '$$') return '$';
    return name === 'B' ? 'value of B' : match;
  });
}

test.each(['plain', '$(B)', '$$(B)', '$$', '$$$', 'a$b', '$', '$$$$(B)', '$(X)', 'cost: 5$'])(
  '%s reaches the container unchanged',
  (text) => {
    expect(expanded(escapeDollars(text))).toBe(text);
    expect(unescapeDollars(escapeDollars(text))).toBe(text);
  },
);

test('without escaping, Kubernetes replaces a reference', () => {
  expect(expanded('$(B)')).toBe('value of B');
});

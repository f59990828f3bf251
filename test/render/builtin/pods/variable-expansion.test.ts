import { expand, started } from './kubelet';
import { escapeReferences } from '../../../../src/core/props/variable-references';
import {
  escapeDollars,
  escapeExceptReferences,
  expandVariables,
  inReferenceOrder,
  unescapeDollars,
} from '../../../../src/render/builtin/pods/variable-expansion';
import { fc } from '../../../seeded';

const KNOWN = { B: 'value of B' };
const TEXTS = fc.array(fc.constantFrom('$', '$', '(', ')', 'B', '(B)', ' ')).map((parts) => parts.join(''));

test('an escaped text reaches the container unchanged', async () => {
  await fc.assert(
    fc.property(TEXTS, (text) => {
      expect(expand(escapeDollars(text), KNOWN)).toBe(text);
      expect(unescapeDollars(escapeDollars(text))).toBe(text);
      expect(escapeExceptReferences(escapeReferences(text))).toBe(escapeDollars(text));
    }),
  );
});

test.each([
  ['$(B)/$(B)', 'value of B/value of B'],
  ['$$(B)', '$(B)'],
  ['$$$(B)', '$value of B'],
  ['$(dirname $(B))', '$(dirname value of B)'],
])("a user's %s becomes %s", (text, expected) => {
  expect(expand(escapeExceptReferences(text), KNOWN)).toBe(expected);
  expect(expandVariables(escapeExceptReferences(text), [{ name: 'B', value: KNOWN.B }])).toBe(expected);
});

test.each(['x=$(date)', 'kill $$', '$((1 + 2))', '$B ${B}', 'DO $$ BEGIN END $$;', '$$(SELECT 1)$$', 'cost: 5$'])(
  "a user's %s stays text",
  (text) => expect(expand(escapeExceptReferences(text), KNOWN)).toBe(text),
);

test('each variable follows those to which it refers, and the others keep their order', () => {
  const env = inReferenceOrder([
    { name: 'A', value: '$(C)/a' },
    { name: 'B', value: '$$(D)' },
    { name: 'C', value: '$(E)/c' },
    { name: 'D', value: 'd' },
    { name: 'E', valueFrom: {} },
  ]);
  expect(env.map(({ name }) => name)).toEqual(['E', 'C', 'A', 'B', 'D']);
  expect(started({ env }).variables.A).toBe('<E>/c/a');
});

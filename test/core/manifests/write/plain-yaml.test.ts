import { Yaml } from 'cdk8s';
import { stringify } from 'yaml';
import { fasterWriter } from '../../../../src/core/manifests/write/plain-yaml';
import { fc } from '../../../seeded';

const ofCdk8s = (document: unknown) => Yaml.stringify(document);

const PIECES = [
  'a',
  'e',
  'E',
  '1',
  '00000',
  '.',
  '-',
  '_',
  '/',
  ' ',
  '  ',
  '\n',
  '\n\n',
  '\t',
  ':',
  '#',
  '"',
  "'",
  '|',
  '---',
  '%',
  'false',
  'null',
  'y',
  'é',
  'x'.repeat(90),
];
const text = fc.array(fc.constantFrom(...PIECES), { maxLength: 6 }).map((pieces) => pieces.join(''));
const key = fc.oneof(
  {
    arbitrary: fc.constantFrom('name', 'on', 'y', '1', '0x1f', 'app.kubernetes.io/name', 'e100000', '2001-01-01'),
    weight: 20,
  },
  { arbitrary: text, weight: 1 },
);
const other = fc.oneof(fc.integer(), fc.double(), fc.boolean(), fc.constantFrom(0, -0, null, undefined));
const { value } = fc.letrec((tie) => ({
  value: fc.oneof(
    { maxDepth: 5 },
    fc.oneof({ arbitrary: text, weight: 20 }, { arbitrary: other, weight: 3 }),
    fc.array(tie('value'), { maxLength: 3 }),
    fc.dictionary(key, tie('value'), { maxKeys: 3, noNullPrototype: true }),
  ),
}));

test('any document has the same bytes as with cdk8s', async () => {
  const write = fasterWriter(ofCdk8s);
  await fc.assert(
    fc.property(value, (spec) => {
      expect(write({ spec })).toBe(ofCdk8s({ spec }));
    }),
    { numRuns: 3000 },
  );
});

test('a line of any printable characters has the same bytes as with cdk8s', async () => {
  const write = fasterWriter(ofCdk8s);
  const rest = fc.string({ unit: fc.oneof(fc.string({ minLength: 1, maxLength: 1 }), fc.constantFrom(...' :#1')) });
  await fc.assert(
    fc.property(fc.constantFrom('order', '/data', 'e1000'), rest, (start, end) => {
      const document = { text: start + end, list: [start + end] };
      expect(write(document)).toBe(ofCdk8s(document));
    }),
    { numRuns: 2000 },
  );
});

test('cdk8s is asked once for each text that may need quotes, and for no whole document', () => {
  const asked = jest.fn(ofCdk8s);
  const write = fasterWriter(asked);
  asked.mockClear();
  for (const _ of [1, 2]) write({ metadata: { labels: ['a: b', 'a: b', 'orders'] } });
  expect(asked.mock.calls).toEqual([[['a: b']]]);
});

test.each([[{ a: 1 }], [[1]], [{}]])('the object %j gets an alias if it occurs twice in a document', (shared) => {
  expect(fasterWriter(ofCdk8s)({ first: shared, second: shared })).toContain('second: *');
});

test('an object that two documents share does not pass them on to cdk8s', () => {
  const asked = jest.fn(ofCdk8s);
  const write = fasterWriter(asked);
  asked.mockClear();
  const labels = { application: 'orders' };
  expect([write({ labels }), write({ labels })]).toEqual(Array(2).fill('labels:\n  application: orders\n'));
  expect(asked).not.toHaveBeenCalled();
});

test.each([[undefined], [null], ['two\nlines\n'], [['a', 'b']], [{}], [{ created: new Date(0) }]])(
  'the unusual document %j has the same bytes as with cdk8s',
  (document) => {
    expect(fasterWriter(ofCdk8s)(document)).toBe(ofCdk8s(document));
  },
);

test.each([{ indentSeq: false, lineWidth: 0 }, { lineWidth: 80 }, { indent: 4, lineWidth: 0 }])(
  'a cdk8s with the layout %j writes everything itself',
  (layout) => {
    const writer = (document: unknown) => stringify(document, layout);
    expect(fasterWriter(writer)).toBe(writer);
  },
);

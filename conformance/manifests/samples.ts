// Generates manifests as people and programs write them, with and without mistakes. The seed is fixed, so the manifests
// are always the same.
import * as fc from 'fast-check';
import { stringify } from 'yaml';

/**
 * Returns the content of a file. The names of its objects start with the name of the file, to identify them in the
 * output of kubectl.
 */
type Sample = (name: string) => string | Buffer;

const SEED = 20;

const head = (name: string) => `apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: ${name}\n`;
const object = (name: string, data: unknown) => ({ apiVersion: 'v1', kind: 'ConfigMap', metadata: { name }, data });
const sample = <T>(of: fc.Arbitrary<T>, count: number, toSample: (value: T) => Sample) =>
  fc.sample(of.map(toSample), { seed: SEED, numRuns: count });

/** Unquoted words that look like numbers, dates, booleans or null. */
const pieces = fc.constantFrom(
  ...'0123789.eE_-+:xobafnyN~TZ'.split(''),
  '0x',
  '0o',
  '0b',
  '00',
  '1e',
  '.5',
  'inf',
  '.inf',
  'nan',
  'null',
  'true',
  'on',
  'no',
  '2024-01-31',
  '12:30',
  '922337203685477580',
  '9007199254740993',
);
const word = fc
  .array(pieces, { minLength: 1, maxLength: 5 })
  .map((parts) => parts.join(''))
  .filter((text) => !/^[-?:]$|: |:$/.test(text));

const text = fc
  .oneof(
    word,
    fc.constantFrom(
      '',
      ' ',
      'a: b',
      'a #b',
      '# a',
      '- a',
      'a\nb',
      'a\n\n b\n',
      '\n',
      '{a}',
      '[',
      '*a',
      '&a',
      '!a',
      '"',
      "'",
      '--- a',
      '%',
      'é',
      '日本',
      '😀',
      '\\n',
      '\t',
      'a\tb',
      '<&>',
    ),
    fc.string({ maxLength: 8, unit: 'grapheme' }),
  )
  .filter((each) => !/[\x85\u2028\u2029]/.test(each)); // the library's reader only reports these
const { tree } = fc.letrec((tie) => ({
  tree: fc.oneof(
    { maxDepth: 4 },
    text,
    fc.integer(),
    fc.bigInt({ min: -(2n ** 63n), max: 2n ** 63n - 1n }),
    fc.double({ noNaN: true, noDefaultInfinity: true }),
    fc.boolean(),
    fc.constant(null),
    fc.array(tie('tree'), { maxLength: 3 }),
    fc.dictionary(
      text.filter((key) => key !== '' && key !== '__proto__'),
      tie('tree'),
      { maxKeys: 3 },
    ),
  ),
}));
const trees = fc.dictionary(fc.stringMatching(/^[a-z]{1,6}$/), tree, { minKeys: 1, maxKeys: 4 });

const json = (value: unknown, indent: number) =>
  JSON.stringify(value, (_, part) => (typeof part === 'bigint' ? Number(part) : part), indent);
type Style = (value: unknown) => string;
const STYLES: readonly Style[] = [
  (value) => stringify(value, { version: '1.1' }),
  (value) => stringify(value, { version: '1.1', lineWidth: 30, indentSeq: false, aliasDuplicateObjects: false }),
  (value) => stringify(value, { version: '1.1', defaultStringType: 'QUOTE_SINGLE', indent: 4 }),
  (value) => stringify(value, { version: '1.1', collectionStyle: 'flow' }),
  (value) => `${json(value, 0)}\n`,
  (value) => `${json(value, 2)}\n`,
];

/** Line endings, encodings and document separators of files. */
const SAVED: readonly ((source: string) => string | Buffer)[] = [
  (source) => source,
  (source) => source.replace(/\n/g, '\r\n'),
  (source) => `\ufeff${source}`,
  (source) => Buffer.from(`\ufeff${source}`, 'utf16le'),
  (source) => Buffer.from(`\ufeff${source}`, 'utf16le').swap16(),
  (source) => `# made by hand\n---\n${source}---\n\n---\n# the end\n`,
  (source) => `---\n${source}...\n`,
];

const JOINED: readonly Sample[] = [
  (name) =>
    `${json(object(`${name}.a`, { a: '1' }), 0)}${json(object(`${name}.b`, { a: '2' }), 2)}\n${json(object(`${name}.c`, { a: 3 }), 0)}\n`,
  (name) =>
    `${json(object(`${name}.a`, { a: '1' }), 2)}\n---\n${head(`${name}.b`)}---\n${json(object(`${name}.c`, { a: 3 }), 0)}\n`,
  (name) => `${json(object(`${name}.a`, {}), 0)}\n${json(object(`${name}.b`, {}), 0)}\n${head(`${name}.c`)}`,
  (name) =>
    stringify({
      apiVersion: 'v1',
      kind: 'List',
      items: ['a', 'b'].map((each) => object(`${name}.${each}`, { a: each })),
    }),
  (name) =>
    json(
      {
        apiVersion: 'v1',
        kind: 'List',
        metadata: { resourceVersion: '' },
        items: ['a', 'b'].map((each) => object(`${name}.${each}`, { a: each })),
      },
      4,
    ),
  (name) =>
    json(
      {
        apiVersion: 'v1',
        kind: 'ConfigMapList',
        items: [{ metadata: { name: `${name}.a` } }, object(`${name}.b`, {})],
      },
      4,
    ),
  (name) => `${head(`${name}.a`)}\ufeff---\n${head(`${name}.b`)}`,
  (name) => `${head(`${name}.a`)}---\n\ufeff${head(`${name}.b`)}`,
  (name) => `${head(`${name}.a`)}--- # Source: b.yaml\n${head(`${name}.b`)}`,
  (name) => `${head(`${name}.a`)}--- a\n${head(`${name}.b`)}`,
  (name) => `${head(`${name}.a`)}...\n${head(`${name}.b`)}`,
  (name) => `%YAML 1.1\n---\n${head(name)}`,
  (name) => `${head(name)}data:\n  "\u2028": a\n`,
  (name) => Buffer.from(head(name), 'utf16le'),
  (name) => Buffer.from(`${head(name)}data: { a: caf\xe9 }\n`, 'latin1'),
  (name) =>
    `${head(name)}data:\n  a: [\n  b,\n# ]\n  "]"\n  ]\n  c:\n  - d: {e: [f\ng,\n1]}\n    h: "i\nj\\\nk"\n    l: 'm\n\no'\n`,
  (name) => `${head(name)}data:\n  a: [b\n\tc]\n`,
  (name) => `${head(name)}data: &a { b: 1, c: 2 }\nbinaryData: { <<: *a, c: 3 }\nimmutable: [*a, { c: 3, <<: *a }]\n`,
  (name) => `${head(name)}data: { a: !!str 1, b: !!int "2", c: !!binary aGk=, d: !own e, f: !!float 3 }\n`,
];

/** A character that was removed or added by mistake. */
const damage = fc.record({
  place: fc.nat(),
  cut: fc.nat(3),
  put: fc.constantFrom(
    '',
    ' ',
    '\n',
    ': ',
    '- ',
    '#',
    '"',
    "'",
    ',',
    '}',
    '|',
    '>',
    '&a ',
    '*a',
    '!',
    '  ',
    '\t',
    '\0',
    '\ufeff',
  ),
});
const SOUND =
  'data:\n  a: [b, {c: d}] # e\n  f: |\n    g\n     h\n\n  i:\n  - j: "k"\n    l: m\n      n\n  o: >-\n    p\n    q\n  r: \'s\'\n';

/** The samples of each kind. */
export const SAMPLES: Record<string, () => Promise<readonly Sample[]>> = {
  word: () => sample(word, 400, (value) => (name) => `${head(name)}data:\n  a: ${value}\n  b: [${value}]\n`),
  key: () => sample(word, 150, (value) => (name) => `${head(name)}data:\n  ${value}: a\n`),
  tree: () =>
    sample(
      fc.tuple(trees, fc.constantFrom(...STYLES), fc.constantFrom(...SAVED)),
      300,
      ([data, style, saved]) =>
        (name) =>
          saved(style(object(name, data))),
    ),
  joined: async () => JOINED,
  damaged: () =>
    sample(damage, 300, ({ place, cut, put }) => (name) => {
      const at = place % SOUND.length;
      return head(name) + SOUND.slice(0, at) + put + SOUND.slice(at + cut);
    }),
};

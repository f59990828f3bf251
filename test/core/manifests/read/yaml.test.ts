import { readdirSync, readFileSync } from 'fs';
import { join } from 'path';
import * as fc from 'fast-check';
import { stringify } from 'yaml';
import { stringifyJson } from '../../../../src/core/manifests/json-text';
import { tryParseCommonYaml } from '../../../../src/core/manifests/read/common-yaml';
import { readYaml } from '../../../../src/core/manifests/read/yaml';
import { parseWithFullParser } from '../../../../src/core/manifests/read/yaml-nodes';

const values = (text: string) => readYaml(text).map(({ value }) => value);
const problems = (text: string) =>
  readYaml(text)
    .flatMap(({ error, remarks }) => [...(error ? [error] : []), ...remarks])
    .map(({ line, text: words }) => `${line}: ${words}`);

describe('the fast parser', () => {
  test.each([
    ['comments', '# a\na: 1 # b\n  # c\nb: x#y\nc: "# d" # e\n', { a: 1, b: 'x#y', c: '# d' }],
    [
      'lists',
      'a:\n- 1\n- b: 2\n  c: 3\n-\n  d: 4\n- - 5\n  - 6\ne: []\n',
      { a: [1, { b: 2, c: 3 }, { d: 4 }, [5, 6]], e: [] },
    ],
    ['block strings', 'a: |\n\n  b\n    c\n\n  # d\n\ne: |-\n  f\n\n', { a: '\nb\n  c\n\n# d\n', e: 'f' }],
    ['strings over several lines', 'a: b\n  c\n\n  d\ne:\n  - f\n    g\n', { a: 'b c\nd', e: ['f g'] }],
    [
      'flow maps and flow lists',
      "a: {b: c:1, d: [e, \"f, g\", 'it''s'], h: {}}\ni: [1, -2, -x y]\n",
      { a: { b: 'c:1', d: ['e', 'f, g', "it's"], h: {} }, i: [1, -2, '-x y'] },
    ],
    [
      'folded blocks, escapes and pairs in lists',
      'a: >\n  b\n  c\nd: "\\x41"\ne: [f: g]\n',
      { a: 'b c\n', d: 'A', e: [{ f: 'g' }] },
    ],
    ['keys with a question mark or without a value', '? a\n: {b}\n', { a: { b: null } }],
    ['an empty item at the end of an inner list', '- -\n- a\n', [[null], 'a']],
    ['the key __proto__', '__proto__: 1\n', JSON.parse('{"__proto__": 1}')],
  ])('reads %s', (_, text, value) => {
    expect(tryParseCommonYaml(text)).toEqual({ value });
    expect(parseWithFullParser(text).value).toEqual(value);
  });

  test.each([
    'a: &x 1',
    'a: 1\na: 2',
    'a: b: c',
    'a:\n\t- b',
    '~: 1',
    'a: 1\n  b: 2',
    'a: {{ .Values.a }}',
    '[a]: b',
    '1.0: a',
    '<<: {a: 1}',
    'a: !!str 1',
    'a: .inf',
    'a: [:b]',
    'a: "b"#c',
    '# a\n ---\nb: 1',
    'a: |+\n  \t\n',
    'a: @b',
    'a:\n- "b" c: d',
    'a:\n- [b] "c": d',
    '- a\nb: c',
    'a: {b: 1',
  ])('leaves %j to the full parser', (text) => {
    expect(tryParseCommonYaml(`${text}\n`)).toBeUndefined();
  });

  test('reads the same values as the full parser', async () => {
    const word = fc.oneof(
      fc.constantFrom(
        'a',
        '- a',
        'a: b',
        'a #b',
        '#',
        '',
        ' ',
        'null',
        '1',
        '0x1',
        '{a}',
        '[',
        '*a',
        '"',
        "'",
        'a\nb',
        'a\n\n b\n',
        '\n',
        'a:',
        '-',
        '--- a',
        '%',
        'é',
        '\\n',
      ),
      fc.string({ maxLength: 8 }),
    );
    const { tree } = fc.letrec((tie) => ({
      tree: fc.oneof(
        { maxDepth: 4 },
        word,
        fc.integer(),
        fc.boolean(),
        fc.constant(null),
        fc.array(tie('tree'), { maxLength: 3 }),
        fc.dictionary(word, tie('tree'), { maxKeys: 3 }),
      ),
    }));
    let quick = 0;
    const trees = fc.dictionary(word, tree, { minKeys: 1, maxKeys: 4 });
    await fc.assert(
      fc.property(trees, fc.constantFrom(0, 40), fc.boolean(), (value, lineWidth, indentSeq) => {
        const text = stringify(value, { version: '1.1', lineWidth, indentSeq, aliasDuplicateObjects: false });
        const read = tryParseCommonYaml(text);
        if (!read) return;
        quick++;
        expect([text, read.value]).toEqual([text, parseWithFullParser(text).value]);
      }),
      { seed: 15, numRuns: 2000 },
    );
    expect(quick).toBeGreaterThan(500);
  });

  test('reads the same values from damaged manifests as the full parser, or none', async () => {
    const folder = join(__dirname, '../../../fixtures/plans');
    const sources = readdirSync(folder, { recursive: true })
      .map(String)
      .filter((name) => /\.ya?ml$/.test(name))
      .slice(0, 6)
      .map((name) =>
        readFileSync(join(folder, name), 'utf8')
          .split(/^---\n/m)[0]
          .slice(0, 1500),
      );
    const sample = 'kind: A # b\nspec:\n  a: [b, {c: d}]\n  e: |\n    f\n  g:\n  - h: "i"\n    j: k\n      l\n';
    await fc.assert(
      fc.property(
        fc.constantFrom(sample, ...sources),
        fc.nat(),
        fc.nat(3),
        fc.constantFrom('', ' ', '\n', ': ', '- ', '#', '"', "'", ',', '}', '|', '  ', '\t'),
        (source, place, cut, put) => {
          const at = place % source.length;
          const text = source.slice(0, at) + put + source.slice(at + cut);
          const read = tryParseCommonYaml(text);
          if (read) expect([text, read.value]).toEqual([text, parseWithFullParser(text).value]);
        },
      ),
      { seed: 15, numRuns: 1500 },
    );
  });
});

describe('JSON', () => {
  test('objects may follow each other, and YAML may follow them after a separator', () => {
    expect(values('{"a": 1}{"b": "}"}\n\n{"c": [{}]}\n')).toEqual([{ a: 1 }, { b: '}' }, { c: [{}] }]);
    expect(values('{"a": 1}\n---\n{"b": 2}\n---\nc: 3\n')).toEqual([{ a: 1 }, { b: 2 }, { c: 3 }]);
    expect(problems('{"a": 1}\n{"b": 2}\n\nc: 3\n')).toEqual(['4: text after JSON objects that is not JSON']);
  });

  test('keeps all digits of large whole numbers when it is read and written', () => {
    const text = '{"a":9007199254740993,"b":[-9007199254740993,1e3,12345678901234567.5],"c":"9007199254740993"}';
    expect(values(text)).toEqual([
      { a: 9007199254740993n, b: [-9007199254740993n, 1000, 12345678901234568], c: '9007199254740993' },
    ]);
    expect(stringifyJson(values('{"a":9007199254740993,"b":"9007199254740993"}')[0])).toBe(
      '{"a":9007199254740993,"b":"9007199254740993"}',
    );
  });

  test('with a duplicate key causes a note', () => {
    expect(problems('{"a": 1}\n{\n"b": 1,\n"b": 2 }')).toEqual([
      '4: the map already has this key: kubectl uses the last value',
    ]);
  });
});

describe('documents', () => {
  test('may begin with a byte order mark, but not before a separator', () => {
    expect(values('\ufeffa: 1\n---\n\ufeffb: 2\n')).toEqual([{ a: 1 }, { b: 2 }]);
    expect(problems('a: 1\n\ufeff---\nb: 2\n')).toEqual(['2: a byte order mark (U+FEFF) before ---']);
    expect(problems('a: 1\n\ufeffb: 2\n')).toEqual([
      expect.stringMatching(/^2: kubectl reads this byte order mark \(U\+FEFF\) as part/),
    ]);
  });

  test('end at ---, and content after ... is ignored', () => {
    expect(values('a: 1\n--- # b\nc: 2\n...\nd: 3\n')).toEqual([{ a: 1 }, { c: 2 }]);
    expect(problems('a: 1\n--- # b\nc: 2\n...\nd: 3\n')).toEqual([
      '5: kubectl ignores content between ... and the next ---',
    ]);
    expect(problems('a: 1\n--- b: 2\n')).toEqual(['2: text on the line of a separator (---)']);
  });

  test('need no indentation between brackets and quotes', () => {
    expect(
      values('a:\n  b: [\n  c,\n# ]\n  "]"\n  ]\n  d:\n  - e: {f: [g\nh,\n1]}\n    i: "j\nk"\n  l: |\n    [m\n    n\n'),
    ).toEqual([{ a: { b: ['c', ']'], d: [{ e: { f: ['g h', 1] }, i: 'j k' }], l: '[m\nn\n' } }]);
    expect(problems('a:\n  b: [\nc]\n  b: d\n')).toEqual([
      '4: the map already has this key: kubectl uses the last value',
    ]);
  });

  test.each(['a:\n  b: [c,\n  d: e\n', 'a:\n  b: [c,\n...\n]\n', 'a:\n  b: [c\n\td]\n', 'a:\n  b: "c\n  d: "e"\n'])(
    'with the broken brackets or quotes of %j are refused',
    (text) => {
      expect(readYaml(text)[0].error).toBeDefined();
    },
  );

  test('contain the keys that << adds, unless a later key replaces them', () => {
    expect(values('a: {b: 1, <<: {b: 2, c: 2}, c: 3}\nd: {<<: [{e: 1}, {e: 2, f: 2}]}\n')).toEqual([
      { a: { b: 2, c: 3 }, d: { e: 1, f: 2 } },
    ]);
  });

  test.each([
    ['a: .nan', '1: .nan, which no JSON number can express'],
    ['a: b\nc: "\u0007"', '2: the control character U+0007, which YAML does not allow'],
    ['a: {[b]: c}', '1: a map or a list as a key'],
    ['a: [:b]', '1: a value between brackets, which needs quotes because it begins with a colon'],
    ["a: 'b''", '1: a text without its closing quote'],
    ['a: 1\n"\u2028": b\n', '2: kubectl reads U+2028 as the end of the line: write "\\u2028" in quotes'],
    ['a: !!int b', '1: a value that is not of the type !!int'],
  ])('with %j cause an error or a note, because kubectl refuses them', (text, problem) => {
    expect(problems(text)).toEqual([problem]);
  });
});

test('nested aliases that would fill the memory are refused before they are expanded', () => {
  const levels = Array.from({ length: 40 }, (_, i) => `k${i + 1}: &k${i + 1} [${`*k${i}, `.repeat(9)}]\n`).join('');
  expect(problems(`k0: &k0 x\n${levels}`)).toEqual([expect.stringMatching(/: aliases that multiply: /)]);
});

test.each([
  ['a code fence', '```yaml\na: 1\n```\n'],
  ['a comment that begins with //', '// shop\n{\n  "a": 1\n}\n'],
  ['a no-break space', 'a:\xa01\nb: 2\n'],
])('the error for pasted text names %s', (cause, text) => {
  expect(problems(text)).toEqual([expect.stringContaining(`1: ${cause}`)]);
});

import { parseModule } from '../../../conformance/proof/parse-module';

const tokens = (text: string) => parseModule(text).tokens;

test('comments and the layout do not change the tokens', () => {
  expect(tokens('/** Waits. */\nwait(\n  1, // seconds\n  /* pods */ 2,\n);\n// end')).toEqual(tokens('wait(1, 2);'));
});

test.each([
  ["get('http://a');", "get('http://b');"],
  ['run(`${a}\n// b\n`);', 'run(`${a}\n// c\n`);'],
  ['match(/[/*]a/);', 'match(/[/*]b/);'],
  ['const [, a] = b;', 'const [a] = b;'],
  ['expected(!a);', 'expected(-a);'],
])('%j has other tokens than %j', (one, other) => {
  expect(tokens(one)).not.toEqual(tokens(other));
});

test('each way to load a module is an import, but `import type` is not', () => {
  const text = "import './a'; export * from './b'; require('./c'); import('./d'); import type { E } from './e';";
  expect(parseModule(text).imports).toEqual(['./a', './b', './c', './d']);
});

test('a path from __dirname ends before its first variable', () => {
  expect(parseModule("join(__dirname, '..', 'data', name, 'a.txt');").dirnamePaths).toEqual(['../data']);
});

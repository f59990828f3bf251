import { compareManifests } from '../../../../src/cli/check/compare';
import { reportOfObjects } from '../../../../src/cli/check/output/report';
import { formatTextReport } from '../../../../src/cli/check/output/text';
import { decideVerdict } from '../../../../src/cli/check/verdict';
import { Note } from '../../../../src/core/manifests/read/manifests';
import { configMap, statefulSet, template } from '../objects';

function said(before: any[], after: any[], notes: Note[] = []): string[] {
  return formatTextReport(reportOfObjects(decideVerdict(compareManifests(before, after), [])), notes).split('\n');
}

test('the verdict comes first, then the worst object, and in it the worst finding', () => {
  const lines = said(
    [configMap({ a: '1' }), statefulSet()],
    [configMap({ a: '2' }), statefulSet({ spec: { replicas: 2, serviceName: 'shop' } })],
  );
  expect(lines.filter((line) => /^\S|^ {2}\S/.test(line))).toEqual([
    'must not be applied unchanged: forbidden by Kubernetes',
    'StatefulSet shop/store',
    '  forbidden by Kubernetes (change/immutable-field)',
    '  needs two steps (change/scale-in-unknown)',
    'ConfigMap shop/settings',
    '  in place (change/configuration)',
    '1 forbidden by Kubernetes, 1 needs two steps, 1 in place',
  ]);
});

test('the last line counts objects, however many of their fields change', () => {
  const other = (value: string) => ({ ...configMap({ a: value }), metadata: { name: 'other', namespace: 'shop' } });
  expect(
    said(
      [configMap({ a: '1', b: '1', c: '1' }), other('1')],
      [configMap({ a: '2', b: '2', c: '2' }), other('2')],
    ).slice(-2),
  ).toEqual(['2 in place', '']);
});

test('fields with the same advice are grouped, and only the first five are listed', () => {
  const settings = (value: string) =>
    Object.fromEntries(['a', 'b', 'c', 'd', 'e', 'f', 'g'].map((key) => [key, value]));
  expect(said([configMap(settings('1'))], [configMap(settings('2'))]).slice(2, 10)).toEqual([
    'ConfigMap shop/settings',
    '  in place (change/configuration)',
    '    data.a: 1 -> 2',
    '    data.b: 1 -> 2',
    '    data.c: 1 -> 2',
    '    data.d: 1 -> 2',
    '    data.e: 1 -> 2',
    '    and 2 more fields',
  ]);
});

test.each([
  ['an added value', undefined, 'x', 'nothing -> x'],
  ['a removed value', 'x', undefined, 'x -> nothing'],
  ['an empty string', '', 'x', '"" -> x'],
  ['a list', [1], [1, 2], '[1] -> [1,2]'],
  ['a long value', 'x', 'y'.repeat(100), `x -> ${'y'.repeat(56)} ...`],
  ['removed lines', 'a\nb\nc\nd\n', 'd\n', 'without "a" and "b" and 1 more'],
  ['a changed line', 'a\nb\n', 'a\nc\n', 'without "b", with "c"'],
  [
    'long values with the same beginning',
    `${'y'.repeat(100)}1`,
    `${'y'.repeat(100)}2`,
    `... ${'y'.repeat(30)}1 -> ... ${'y'.repeat(30)}2`,
  ],
  ['a repeated line', 'a\nb\n', 'a\nb\nb\n', 'its lines, repeated more or less often'],
  ['a removed last line break', 'a\nb\n', 'a\nb', 'only the line break at its end'],
  ['reordered lines', 'a\nb\n', 'b\na\n', 'its lines in another order'],
])('the report describes %s', (_, was, is, words) => {
  expect(said([configMap({ key: was, k: '1' })], [configMap({ key: is, k: '1' })])[4]).toBe(`    data.key: ${words}`);
});

test('the report shows the new order of containers', () => {
  const [a, b] = [{ name: 'a' }, { name: 'b' }];
  const set = (containers: object[]) => [statefulSet({ spec: { template: template({ containers }) } })];
  expect(said(set([a, b]), set([b, a]))[4]).toBe('    spec.template.spec.containers[order]: ["a","b"] -> ["b","a"]');
});

test('only the first ten notes are listed, after the verdict', () => {
  const notes = Array.from({ length: 12 }, (_, i) => ({ file: `${i}.yaml`, line: 1, text: 'no Kubernetes object' }));
  const lines = said([], [], notes);
  expect(lines.slice(0, 2)).toEqual(['nothing changes', 'not compared, or not as written']);
  expect(lines.slice(11)).toEqual(['  9.yaml:1: no Kubernetes object', '  and 2 more', '']);
});

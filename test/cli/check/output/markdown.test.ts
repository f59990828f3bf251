import { Folders } from '../folders';
import { configMap, deployment, image, object, statefulSet } from '../objects';

let folders: Folders;
beforeEach(() => {
  folders = new Folders();
});
afterEach(() => folders.remove());

const lines = (before: any[], after: any[], ...words: string[]) =>
  folders.compare(before, after, '--markdown', ...words).out.split('\n');

test('there is no output if nothing changes', () => {
  expect(folders.compare([statefulSet()], [statefulSet()], '--markdown')).toEqual({ exitCode: 0, out: '', err: '' });
});

test('changes that must not be applied are shown, the others are folded', () => {
  const found = lines(
    [statefulSet(), configMap({ a: '1' })],
    [statefulSet({ spec: { serviceName: 'shop' } }), configMap({ a: '2' })],
  );
  expect(found[0]).toBe(`### \`${folders.home}/new\`: must not be applied unchanged: forbidden by Kubernetes`);
  expect(found.slice(2, 5)).toEqual([
    '| class | object | change |',
    '| --- | --- | --- |',
    expect.stringMatching(
      /^\| forbidden by Kubernetes \| `StatefulSet shop\/store`<br>`.*new\/all.yaml:\d+` \| `spec.serviceName: store -> shop`<br>.*<br>`change\/immutable-field` \|$/,
    ),
  ]);
  expect(found[6]).toBe('<details><summary>1 in place</summary>');
  expect(found).toContain('</details>');
});

test("values can't break the table, mention a person or add HTML", () => {
  const [row] = lines([configMap({ a: '1' })], [configMap({ a: '`|<b> @someone\nx' })]).filter((line) =>
    line.includes('@someone'),
  );
  expect(row).toContain('with "\'\\|<b> @someone"');
  expect(row.replace(/\\\|/g, '').split('|')).toHaveLength(5);
  const [gone] = lines(
    [statefulSet({ name: 'a' })],
    [statefulSet({ name: 'a', spec: { volumeClaimTemplates: [] } })],
  ).filter((line) => line.includes('removed-claims'));
  expect(gone).toContain('data-&lt;pod>');
});

test('a comment stays below the limit of GitHub', () => {
  const many = (tag: string) =>
    Array.from({ length: 300 }, (_, i) => ({ ...deployment({ template: image(tag) }), metadata: { name: `d${i}` } }));
  const sets = (serviceName: string) =>
    Array.from({ length: 300 }, (_, i) => statefulSet({ name: `s${i}`, spec: { serviceName } }));
  const { out } = folders.compare([...many('1'), ...sets('a')], [...many('2'), ...sets('b')], '--markdown', '--all');
  expect(out.length).toBeLessThan(65_536);
  expect(out).toContain('and 270 more');
});

test('the heading contains the number of changes that were not judged', () => {
  const store = (a: number) => object('example.com/v1', 'Store', 's', { spec: { a } });
  expect(lines([store(1)], [store(2)])[0]).toContain('1 change was not judged');
});

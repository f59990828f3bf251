import { JsonPatch } from 'cdk8s';
import { PostgresCluster, StrimziOperator } from '../../src';
import { compareManifests } from '../../src/cli/check/compare';
import { Shop, validated } from '../fixtures/shop';

const KIB = 1024;
const text = (bytes: number) => 'x'.repeat(bytes);
const withVariables = (environment: Record<string, string>) =>
  validated((shop) => shop.postgres('db', { pods: { environment } }));
const variables = (count: number) =>
  Object.fromEntries(Array.from({ length: count }, (_, i) => [`V${i}`, text(100 * KIB)]));

function withSql(db: PostgresCluster, comment: string): PostgresCluster {
  db.addDatabase('orders', { initSql: [`SELECT '${comment}'`] });
  return db;
}

test.each([
  ['the longest variable', text(128 * KIB - 'A='.length - 1)],
  ['dollar signs, which are doubled only in the manifest', '$'.repeat(100 * KIB)],
])('Linux accepts %s', (_, A) => {
  expect(withVariables({ A })).toEqual({ errors: [], warnings: [] });
});

test.each([
  ['one more byte', text(128 * KIB - 'A='.length)],
  ['few characters of many bytes', '€'.repeat(43_690)],
])('a variable with %s is refused', (_, A) => {
  expect(withVariables({ A }).errors).toContainEqual(
    expect.stringMatching(/^shop\/db: StatefulSet db-server: the size of the variable A is 131,072 bytes, and Linux/),
  );
});

test('a long variable in a custom resource is refused', () => {
  const operator = StrimziOperator.existing({ version: '1.2.0', watches: ['shop'] });
  const { errors } = validated((shop) =>
    shop.kafka('events', { operator, pods: { environment: { A: text(128 * KIB) } } }),
  );
  expect(errors).toContainEqual(expect.stringMatching(/^shop\/events: Kafka\w* events.*the variable A/));
});

test('a long argument in a patch is refused', () => {
  const container = { name: 'extra', image: 'busybox', command: ['echo'], args: [text(128 * KIB)] };
  const patch = JsonPatch.add('/spec/template/spec/containers/-', container);
  const { errors } = validated((shop) => shop.postgres('db').object('StatefulSet', 'db-server').addJsonPatch(patch));
  expect(errors).toEqual([expect.stringContaining('argument 1 of the container extra')]);
});

test('limits that an administrator can raise cause warnings', () => {
  const { errors, warnings } = withVariables(variables(21));
  expect(errors).toEqual([]);
  expect(warnings).toContainEqual(expect.stringContaining("a container's variables and arguments"));
  expect(warnings).toContainEqual(expect.stringContaining('etcd may refuse it'));
});

test('an object that fits into no request is refused', () => {
  expect(withVariables(variables(31)).errors).toContainEqual(expect.stringContaining('above 3,145,728 bytes'));
});

test('long annotations of pods are refused', () => {
  const { errors } = validated((shop) => shop.postgres('db', { pods: { annotations: { a: text(256 * KIB) } } }));
  expect(errors).toContainEqual(expect.stringContaining('the size of its annotations'));
});

test('a ConfigMap above 1 MiB is refused, also if it grows after a validation', () => {
  const { errors } = validated((shop) => {
    const db = shop.postgres('db');
    db.node.validate();
    withSql(db, '€'.repeat(342 * KIB));
  });
  expect(errors).toEqual([expect.stringMatching(/^shop\/db: ConfigMap db-setup: the size of its data/)]);
});

test.each([
  ['its length', text(256 * KIB)],
  ['characters that kubectl escapes', '<'.repeat(45 * KIB)],
])('an object that needs server-side apply because of %s causes a warning with a fix', (_, comment) => {
  const { errors, warnings } = validated((shop) => withSql(shop.postgres('db'), comment));
  expect([errors, warnings]).toEqual([[], [expect.stringContaining('--server-side')]]);

  const [kind, name, key, value] = [...warnings[0].matchAll(/'([^']+)'/g)].map((match) => match[1]);
  const fixed = validated((shop) =>
    withSql(shop.postgres('db'), comment).object(kind, name).metadata.addAnnotation(key, value),
  );
  expect(fixed).toEqual({ errors: [], warnings: [] });
});

test('an object that the library marks for Argo CD causes the warning too, because kubectl ignores the mark', () => {
  const { warnings } = validated((shop) => shop.cloudNativePg('db', { pods: { environment: variables(3) } }));
  expect(warnings).toContainEqual(
    expect.stringMatching(/Cluster db: .*\n {2}fix: .*--server-side, as Argo CD and Flux do/),
  );
});

test.each([
  [100, []],
  [256, ['change/apply-size']],
  [1024, ['change/data-size']],
])('check reports the hashed ConfigMap of a Job that grows to %i KiB with %j', (size, rules) => {
  const files = (bytes: number) => [
    withSql(new Shop().postgres('db'), text(bytes)).object('ConfigMap', 'db-setup').toJson(),
  ];
  const found = compareManifests(files(1), files(size * KIB)).map(({ rule }) => rule);
  expect([...new Set(found)]).toEqual([...rules, 'change/task']);
});

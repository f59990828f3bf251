import { readFileSync } from 'fs';
import { join } from 'path';
import { Chart, JsonPatch } from 'cdk8s';
import { kafka, postgres, secret, synth, workload } from './programs';
import { ObjectStore, PostgresCluster, SecretSync, ServerCa } from '../../../src';
import { isAccessRecord, readSubjects } from '../../../src/cli/access/records';
import { run } from '../../../src/cli/main';
import { collectWarnings, KINDS, manifestsOf } from '../../core/platform/stack';
import { folderWith } from '../../operators/vendor/stand-ins';
import { application, helmRelease } from '../repository/owners';

collectWarnings();

const access = (manifests: any[], ...words: string[]) =>
  run(['access', folderWith({ 'all.yaml': manifests }), ...words]);
const accessJson = async (manifests: any[]) => JSON.parse((await access(manifests, '--json')).out);

/** The program whose output the manual shows. */
function shop(chart: Chart): void {
  const web = workload(chart);
  const db = postgres(chart);
  const orders = db.addDatabase('orders');
  orders.grantReadWriteData(web);
  orders.allowRead(db.addUser('analyst'));
  kafka(chart).addTopic('orders', { partitions: 1 }).grantConsume(workload(chart, 'report'), { group: 'report' });
  ObjectStore.s3Compatible({ bucket: 'uploads', endpoint: 'https://s3.example.com', secretName: 'keys' }).grantRead(
    web,
  );
}

test('the table is that in the manual, and its footnote and limits follow', async () => {
  const { exitCode, out, err } = await access(synth(shop));
  expect([exitCode, err]).toEqual([0, '']);
  const [table, ...remarks] = out.split('\n\n');
  const manual = readFileSync(join(__dirname, '../../../docs/commands/access-cost-decide.md'), 'utf8');
  expect(manual).toContain(`\n${table}\n\`\`\`\n`);
  expect(remarks.join('\n').split('\n')).toEqual([
    'not limited',
    "  [1] it has all permissions of its keys or cloud identity, which the store's own policy decides",
    'not shown',
    '  whether the servers have applied these manifests',
    '  privileges that were granted or revoked by hand or by migrations',
    "  the administrator's logins that operators and the library's Jobs use",
    '  anyone who may read Secrets or run commands in pods, and so can use their logins',
    '',
  ]);
});

test('Markdown has the same rows and sections', async () => {
  const { out } = await access(synth(shop), '--markdown');
  expect(out).toContain('| `shop/web` | `web` | read, write | `PostgreSQL shop/db, database orders` |\n');
  expect(out).toContain('| - | `analyst` | read | `PostgreSQL shop/db, database orders` |\n');
  expect(out).toMatch(/\*\*not limited\*\*\n\n- \[1\] it has all permissions.*\n\n\*\*not shown\*\*\n\n- whether the/);
});

test('JSON has the fields in the manual', async () => {
  const { format, rights, unknown, incomplete, notShown } = await accessJson(synth(shop));
  expect([format, rights.length, unknown]).toEqual([1, 5, []]);
  expect(rights).toContainEqual({
    workload: 'shop/web',
    user: 'Secret keys',
    system: 'bucket',
    server: 'https://s3.example.com',
    type: 'bucket',
    name: 's3://uploads',
    actions: ['read'],
    implied: [],
    unlimited: 'bucket',
  });
  expect(incomplete).toEqual([]);
  expect(notShown.join()).toContain('by hand');
});

test('existing servers and patched clusters may have further rights', async () => {
  const { incomplete } = await accessJson(
    synth((chart) => {
      postgres(chart).object('StatefulSet', 'db-server').addJsonPatch(JsonPatch.add('/spec/revisionHistoryLimit', 3));
      const admin = { secret: secret(chart, 'admin') };
      PostgresCluster.existing(chart, 'rds', { host: 'db.example.com', ca: ServerCa.publicRoots(), admin });
    }),
  );
  expect(incomplete).toEqual([
    { subject: 'PostgreSQL shop/db', reason: 'a patch may give further rights: StatefulSet db-server' },
    { subject: 'PostgreSQL shop/rds', reason: expect.stringContaining('an existing server at db.example.com:5432') },
  ]);
});

test.each(KINDS)('%s is known with its record, and unknown without it', (kind) => {
  const manifests = manifestsOf(kind);
  const reasons = (objects: any[]) => [...readSubjects(objects).values()].map(({ unknown }) => unknown);
  const count = manifests.filter(isAccessRecord).length;
  expect(count).toBeGreaterThan(0);
  expect(reasons(manifests)).toEqual(Array(count).fill(undefined));
  expect(reasons(manifests.filter((one) => !isAccessRecord(one)))).toEqual(Array(count).fill('no record of rights'));
});

test.each([
  [{ format: '2' }, 'in another format, which needs a newer cdk8s-data'],
  [{ parts: '2' }, 'without the ConfigMap shop/db-postgresql-access-record-2'],
  [{ parts: 'many' }, 'a damaged record'],
  [{ rights: '{"system":' }, 'a damaged record'],
  [{ rights: '{"system":"postgresql","workloads":[],"actions":"all"}' }, 'a damaged record'],
])('a record with %j gives unknown, and none of its rights', async (data, reason) => {
  const manifests = synth((chart) => postgres(chart).addDatabase('orders').grantRead(workload(chart)));
  Object.assign(manifests.find(isAccessRecord).data, data);
  const { rights, unknown } = await accessJson(manifests);
  expect([rights, unknown]).toEqual([[], [{ subject: 'PostgreSQL shop/db', reason: expect.stringContaining(reason) }]]);
});

test('with several environments, a right names those that have it', async () => {
  const program = (topic: string) => synth((chart) => kafka(chart).addUser('report').allowProduce(topic));
  const { out } = await run(['access', folderWith({ 'dev/all.yaml': program('a'), 'prod/all.yaml': program('b') })]);
  expect(out).toMatch(/topic a in \S*dev\/\*\n.*topic b in \S*prod\/\*\n/);
});

test('the clients of a cluster in another namespace and folder are known', async () => {
  const manifests = synth((chart) => {
    const orders = postgres(chart, { secretSync: SecretSync.externalSecrets() }).addDatabase('orders');
    orders.grantRead(workload(new Chart(chart.node.root, 'finance', { namespace: 'finance' })));
  });
  const [cluster, clients] = ['shop', 'finance'].map((name) =>
    manifests.filter((one) => one.metadata.namespace === name),
  );
  const { out } = await run([
    'access',
    folderWith({ 'shop/all.yaml': cluster, 'finance/all.yaml': clients }),
    '--json',
  ]);
  expect(JSON.parse(out)).toMatchObject({ rights: [{ workload: 'finance/web' }], unknown: [] });
});

test('the records alone are enough, as kubectl lists them', async () => {
  const manifests = synth(shop);
  const list = { apiVersion: 'v1', kind: 'List', items: manifests.filter(isAccessRecord) };
  expect(await accessJson([list])).toEqual(await accessJson(manifests));
});

test('input without objects is an error', async () => {
  const { exitCode, err } = await access([]);
  expect([exitCode, err]).toEqual([2, expect.stringContaining('cdk8s synth')]);
});

test.each([
  ['HelmRelease shop/main', helmRelease('main', 'shop'), 'the chart shop is not in the input'],
  ['Application argocd/main', application('main', { path: 'elsewhere' }), 'outside of the input'],
])('the rights of %s are unknown if its manifests are not rendered', async (subject, owner, reason) => {
  expect((await accessJson([owner])).unknown).toEqual([{ subject, reason: expect.stringContaining(reason) }]);
});

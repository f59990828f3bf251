import { declare, OPERATED, STORE } from '../../declare';
import { callsOf, sandboxOfEachTest, simulateApi } from '../../scripts/box';

const SELECTOR = 'cdk8s-data/wal-archive=abc';
const { data: FILES } = declare({ ...OPERATED, backup: { store: STORE, snapshots: {} } }).find(
  'ConfigMap',
  'db-old-snapshots',
);
const box = sandboxOfEachTest((one) => {
  for (const [name, content] of Object.entries<string>(FILES)) one.write(`files/${name}`, content);
});

const daysAgo = (days: number) => new Date(Date.now() - days * 86_400_000).toISOString().replace(/\.\d+/, '');

function snapshot(
  backup: string,
  days: number,
  { role = 'PG_DATA', hasEnded = true, readyToUse = true, isDeleted = false } = {},
) {
  const annotations = { 'cnpg.io/pvcRole': role, ...(hasEnded && { 'cnpg.io/backupEndTime': daysAgo(days) }) };
  const deletion = isDeleted && { deletionTimestamp: daysAgo(0) };
  const labels = { 'cnpg.io/backupName': backup };
  return { metadata: { annotations, creationTimestamp: daysAgo(days), ...deletion, labels }, status: { readyToUse } };
}

function run(items: ReturnType<typeof snapshot>[], answers: Record<string, string> = {}) {
  const list = (some: object[]) => `200 OK ${JSON.stringify({ items: some })}`;
  const nameOf = ({ metadata }: (typeof items)[number]) => metadata.labels['cnpg.io/backupName'];
  const byBackup = items
    .map(nameOf)
    .map((name) => [`GET*backupName=${name}?HTTP*`, list(items.filter((one) => nameOf(one) === name))]);
  simulateApi(box(), { ...answers, ...Object.fromEntries(byBackup), 'GET*': list(items) });
  const { code, out } = box().runFile('files/snapshot-retention.sh', { SELECTOR, KEEP_DAYS: '7' });
  return { code, deleted: [...out.matchAll(/^deleted (.*)/gm)].map(([, name]) => name).sort() };
}

test('an old backup is deleted by the labels of its cluster and its name', () => {
  expect(run([snapshot('old', 8), snapshot('recent', 6), snapshot('new', 0)])).toEqual({ code: 0, deleted: ['old'] });
  expect(callsOf(box(), 'DELETE').map((call) => call.trim())).toEqual([
    'DELETE /apis/postgresql.cnpg.io/v1/namespaces/shop/backups/old',
    `DELETE /apis/snapshot.storage.k8s.io/v1/namespaces/shop/volumesnapshots?labelSelector=${SELECTOR},cnpg.io/backupName=old`,
  ]);
});

test.each([
  ['has not ended', [snapshot('later', 10, { hasEnded: false })]],
  [
    'has a WAL volume that is not ready',
    [snapshot('later', 10), snapshot('later', 10, { role: 'PG_WAL', readyToUse: false })],
  ],
  ['has lost its data volume', [snapshot('later', 10, { role: 'PG_WAL' })]],
  ['is being deleted', [snapshot('later', 10, { isDeleted: true })]],
])('the newest complete backup stays at any age if a later one %s', (_, later) => {
  const earlier = [snapshot('failed', 50, { hasEnded: false }), snapshot('older', 40)];
  expect(run([...earlier, snapshot('good', 30), ...later])).toEqual({ code: 0, deleted: ['failed', 'older'] });
});

test.each([[[]], [[snapshot('a', 20, { hasEnded: false }), snapshot('b', 10, { hasEnded: false })]]])(
  'nothing is deleted without a complete backup',
  (items) => expect(run(items)).toEqual({ code: 0, deleted: [] }),
);

test('nothing is deleted if one backup cannot be read', () => {
  const items = [snapshot('a', 20), snapshot('b', 10), snapshot('c', 0)];
  expect(run(items, { 'GET*backupName=c*': '403 Forbidden' }).code).toBe(1);
  expect(callsOf(box(), 'DELETE')).toEqual([]);
});

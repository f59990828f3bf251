import { Size } from 'cdk8s';
import { DataStorage, PostgresClusterProps } from '../../../src';
import { run } from '../../../src/cli/preflight/cli';
import { KubeObject } from '../../../src/core/manifests/kube-object';
import { Fields } from '../../../src/core/manifests/value';
import { declare, OPERATED, STORE } from '../../systems/postgresql/declare';
import { Folders } from '../check/folders';
import { FakeCluster } from '../cluster/fake-cluster';
import { site, stored } from '../cluster/installed';

const folders = new Folders();
afterAll(() => folders.remove());

type Props = Partial<PostgresClusterProps>;
const TYPE = 'snapshot.storage.k8s.io/v1/VolumeSnapshot';
const taking = (className?: string): Props => ({ backup: { store: STORE, snapshots: { className } } });
const restoring = (more = {}): Props => ({ restore: { store: STORE, clusterName: 'db', snapshot: 'monday', ...more } });
const walStorage = DataStorage.persistent(Size.gibibytes(4));

function snapshotClass(name: string, { driver = 'disks.example.com', isDefault = false } = {}): KubeObject {
  const annotations = { 'snapshot.storage.kubernetes.io/is-default-class': String(isDefault) };
  return stored(`${TYPE}Class`, name, { driver, metadata: { annotations } });
}

/** Returns a snapshot as the operator takes it of the cluster `db`. */
function snapshot({ annotations = {}, status = {}, days = 1 }: Fields = {}): KubeObject {
  const settings = declare({ ...OPERATED, ...taking() }).find('Cluster').spec.backup.volumeSnapshot;
  const metadata = {
    creationTimestamp: new Date(Date.now() - days * 86_400_000).toISOString(),
    labels: settings.labels,
    annotations: {
      ...settings.annotations,
      'cnpg.io/clusterManifest': '{}',
      'cnpg.io/pvcRole': 'PG_DATA',
      'cnpg.io/backupEndTime': '2027-01-04T02:00:00Z',
      ...annotations,
    },
  };
  return stored(TYPE, 'monday', { metadata, status: { readyToUse: true, restoreSize: '10Gi', ...status } });
}

function claimOf(instance: string): KubeObject {
  const metadata = { labels: { 'app.kubernetes.io/instance': instance } };
  return stored('v1/PersistentVolumeClaim', `${instance}-1`, { metadata, spec: {}, status: { phase: 'Bound' } });
}

async function findings(props: Props, cluster: FakeCluster): Promise<string> {
  const items = declare({ ...OPERATED, ...props }).objects();
  const file = folders.write('all.json', JSON.stringify({ apiVersion: 'v1', kind: 'List', items }));
  return JSON.parse((await cluster.run(run, file, '--json')).out)
    .results.filter(({ check }: Fields) => check === 'snapshots')
    .map(({ outcome, text, fix }: Fields) => `${outcome}: ${text} -> ${fix}`)
    .join('\n');
}

const ebs = snapshotClass('ebs');

test.each<[string, Props, KubeObject[], RegExp]>([
  ['no snapshots', {}, [], /^$/],
  ['no CRDs', taking('ebs'), [], /^failed: .* no CRDs .* restart the operator/],
  ['the declared class', taking('ebs'), [ebs], /^passed: the VolumeSnapshotClass ebs/],
  ['a missing class', taking('gp3'), [ebs], /^failed: .* no VolumeSnapshotClass gp3 -> write one of ebs/],
  ["another driver's class", taking('nfs'), [snapshotClass('nfs', { driver: 'nfs' })], /^failed: .* -> create one/],
  ['a default class', taking(), [ebs, snapshotClass('usual', { isDefault: true })], /^passed: .* usual/],
  ['no default class', taking(), [ebs], /^failed: .* no single default/],
  ['two default classes', taking(), ['a', 'b'].map((name) => snapshotClass(name, { isDefault: true })), /^failed/],
  [
    'a good snapshot',
    restoring({ before: '2027-01-04T02:00:00Z' }),
    [snapshot()],
    /^passed: the VolumeSnapshot monday/,
  ],
  ['a missing snapshot', restoring(), [ebs, claimOf('old-db')], /^failed: the VolumeSnapshot monday does not exist/],
  ['a cluster that is restored already', restoring(), [ebs, claimOf('db')], /^$/],
  ['a snapshot that is not ready', restoring(), [snapshot({ status: { readyToUse: false } })], /^failed: .* not ready/],
  ['a smaller volume', restoring(), [snapshot({ status: { restoreSize: '20Gi' } })], /^failed: .* at least 20Gi/],
  [
    'a failed backup',
    restoring(),
    [snapshot({ annotations: { 'cnpg.io/backupEndTime': undefined } })],
    /^failed: .* not completed/,
  ],
  [
    'a snapshot of the WAL',
    restoring(),
    [snapshot({ annotations: { 'cnpg.io/pvcRole': 'PG_WAL' } })],
    /^failed: .* data volume/,
  ],
  ['an earlier time', restoring({ before: '2027-01-04T01:59:59Z' }), [snapshot()], /^failed: .* after the time/],
  ['a new WAL volume', { ...restoring(), walStorage }, [snapshot()], /failed: .* monday-wal .* -> remove walStorage/],
  [
    'a forgotten WAL volume',
    restoring(),
    [snapshot({ annotations: { 'cnpg.io/clusterManifest': '{"spec":{"walStorage":{}}}' } })],
    /^failed: .* -> write walStorage/,
  ],
  ['another archive', restoring({ clusterName: 'other' }), [snapshot()], /^warning: .* another WAL archive/],
  [
    'a snapshot that is older than the WAL',
    restoring(),
    [snapshot({ days: 31 })],
    /^warning: .* older than the 30 days/,
  ],
])('with %s', async (_, props, objects, expected) => {
  expect(await findings(props, new FakeCluster([...site(), ...objects]))).toMatch(expected);
});

test('snapshots and classes that the user may not list are unknown', async () => {
  const cluster = new FakeCluster([...site(), ebs]);
  cluster.failures = [[/volumesnapshot/, 'forbidden']];
  const props = { ...taking('ebs'), ...restoring({ clusterName: 'old' }) };
  expect(await findings(props, cluster)).toMatch(
    /^unknown: the VolumeSnapshotClasses .*\nunknown: the VolumeSnapshots /,
  );
});

import { Duration, Size } from 'cdk8s';
import { Cpu } from 'cdk8s-plus-27';
import { CassandraClusterProps, CassandraVersion, DataStorage, ObjectStore } from '../../../../src';
import { compareManifests } from '../../../../src/cli/check/compare';
import { decideVerdict } from '../../../../src/cli/check/verdict';
import { object } from '../../../cli/check/objects';
import { declare, NO_GUARANTEES, STORE, ZONES } from '../k8ssandra/declare';

type Props = Partial<CassandraClusterProps> & { readonly zones?: string[] };

const objectsOf = ({ zones, ...props }: Props) => declare(props, zones).objects();
const clusterOf = (props: Props) => objectsOf(props).filter(({ kind }) => kind === 'K8ssandraCluster');
const sized = (gibibytes: number, options = {}) => ({
  storage: DataStorage.persistent(Size.gibibytes(gibibytes), options),
});
const backup = (more = {}) => ({ backup: { store: STORE, ...more } });

function expectOnly(found: ReturnType<typeof compareManifests>, rule: string, says: string): void {
  expect([...new Set(found.map((finding) => finding.rule))]).toEqual([`change/${rule}`]);
  expect(found[0].remedy).toContain(says);
}

describe('a declared cluster', () => {
  test.each<[string, Props, Props, string, string]>([
    ['more members', {}, { replicas: 9 }, 'moved', 'join one at a time'],
    ['fewer members', {}, { replicas: 3 }, 'moved', 'decommissions one member at a time'],
    ['fewer members, which need a repair', {}, { replicas: 3 }, 'moved', 'repair all keyspaces first'],
    [
      'fewer members than its backups have',
      backup(),
      { ...backup(), replicas: 3 },
      'moved',
      'Take a backup afterwards',
    ],
    ['more members than its backups have', backup(), { ...backup(), replicas: 9 }, 'moved', 'Take a backup afterwards'],
    ['a renamed zone', {}, { zones: ['zone-a', 'zone-b', 'zone-d'] }, 'ignored', 'rename or reorder racks'],
    ['a zone with its own members', {}, { zones: [...ZONES, 'zone-d'], replicas: 8 }, 'moved', 'one at a time'],
    ['a node selector', {}, { pods: { nodeSelector: { pool: 'data' } } }, 'restarted', 'rack by rack'],
    ['a setting', {}, { config: { concurrent_reads: 64 } }, 'restarted', 'rack by rack'],
    ['larger volumes', {}, sized(20), 'contents', 'enlarges the PVCs'],
    ['smaller volumes', {}, sized(5), 'ignored', 'write 10Gi again'],
    ['another storage class', {}, sized(10, { storageClass: 'fast' }), 'ignored', 'keep the old value'],
    ['first backups', {}, backup(), 'restarted', 'rack by rack'],
    [
      'another bucket',
      backup(),
      backup({ store: ObjectStore.s3({ bucket: 'other' }) }),
      'unprepared',
      'take a backup at once',
    ],
    ['fewer kept backups', backup(), backup({ keep: Duration.days(7) }), 'expiry', 'deletes older backups'],
  ])('with %s', (_, was, is, rule, says) => {
    expectOnly(compareManifests(clusterOf(was), clusterOf(is)), rule, says);
  });

  test('with no more backups is stopped, and its members would restart without Medusa', () => {
    const found = compareManifests(clusterOf(backup()), clusterOf({}));
    expect([...new Set(found.map(({ rule }) => rule))]).toEqual(['change/unprepared', 'change/restarted']);
    expect(found[0].remedy).toContain('no more backups');
  });

  test.each<[string, Props, Props, string]>([
    [
      'with another number of copies',
      { singleRack: true, guarantees: {} },
      { singleRack: true, guarantees: {}, replicationFactor: 5 },
      'ignored',
    ],
    [
      'whose claims are no longer retained',
      {},
      { ...sized(10, { retain: false }), guarantees: { keepsAcknowledgedWrites: false } },
      'retention',
    ],
    ['with an older minor version', { version: CassandraVersion.of('5.1.0') }, {}, 'version-step'],
    ['with an untested major version', {}, { version: CassandraVersion.of('6.0.0') }, 'version-step'],
    ['that begins to refuse writes to one copy', { guarantees: { keepsAcknowledgedWrites: false } }, {}, 'endpoint'],
    [
      'whose members begin to share nodes',
      {},
      { guarantees: NO_GUARANTEES, resources: { cpu: { request: Cpu.units(2), limit: Cpu.units(2) } } },
      'ignored',
    ],
    ['that is renamed', {}, { clusterName: 'people' }, 'removed-state'],
    ['that leaves the operator', {}, { operator: undefined }, 'removed-state'],
    ['that moves to the operator', { operator: undefined }, {}, 'removed-state'],
  ])('%s is stopped', (_, was, is, rule) => {
    expect(compareManifests(objectsOf(was), objectsOf(is)).map((finding) => finding.rule)).toContain(`change/${rule}`);
  });
});

describe('a cluster with a keyspace', () => {
  const restore = (clusterName: string, before?: string) => ({
    ...backup(),
    restore: { store: STORE, clusterName, before },
  });

  function withKeyspace(props: Props, schema: string[] = []) {
    const { users, objects } = declare(props);
    users.addKeyspace('profiles', { schema });
    return objects();
  }

  function checked(was: object[], is: object[]) {
    const { exitCode, findings } = decideVerdict(compareManifests(was as any, is as any), []);
    return { exitCode, text: findings.map(({ remedy }) => remedy).join('\n') };
  }

  test.each<[string, Props, Props, number, string]>([
    ['gets a restore', backup(), restore('users'), 1, 'a cluster that has keyspaces is never restored'],
    [
      'gets another time for its restore',
      restore('users'),
      restore('users', '2026-12-25T10:00:00Z'),
      1,
      'never restored',
    ],
    ['loses the restore of its own backup', restore('users'), backup(), 0, 'restarts the members'],
    ['loses the restore from another folder', restore('old'), backup(), 1, 'take a backup at once'],
  ])('%s', (_, was, is, exitCode, says) => {
    expect(checked(withKeyspace(was), withKeyspace(is))).toEqual({ exitCode, text: expect.stringContaining(says) });
  });

  test('can be new with a restore', () => {
    expect(checked([], withKeyspace(restore('old'))).exitCode).toBe(0);
  });

  test('ignores an edited table, as on built-in objects', () => {
    const [was, is] = ['int', 'text'].map((type) =>
      withKeyspace({}, [`CREATE TABLE IF NOT EXISTS t (id ${type} PRIMARY KEY)`]),
    );
    expect(checked(was, is)).toEqual({ exitCode: 1, text: expect.stringContaining('skips the statement') });
  });
});

describe('a cluster that was written by hand', () => {
  const datacenter = (name: string, more = {}) => ({ metadata: { name }, size: 3, ...more });
  const cluster = (datacenters: object[], more = {}) =>
    object('k8ssandra.io/v1alpha1', 'K8ssandraCluster', 'ring', { spec: { cassandra: { datacenters }, ...more } });
  const one = (more = {}) => cluster([datacenter('east', more)]);
  const racks = (...names: string[]) => names.map((name) => ({ name }));
  const claim = (storage: string) => ({
    storageConfig: { cassandraDataVolumeClaimSpec: { resources: { requests: { storage } } } },
  });
  const inZone = (zone: string) => ({
    racks: [{ name: 'a', nodeAffinityLabels: { 'topology.kubernetes.io/zone': zone } }],
  });

  test.each([
    [
      'fewer members than usual copies',
      one(),
      one({ size: 2 }),
      'scale-in-unknown',
      'even if a keyspace has more than 2 copies',
    ],
    [
      'a removed datacenter',
      cluster([datacenter('east'), datacenter('west')]),
      one(),
      'scale-in',
      'decommissions the datacenter',
    ],
    ['an added datacenter', one(), cluster([datacenter('east'), datacenter('west')]), 'moved', 'new datacenter'],
    [
      'a rack without members',
      one({ racks: racks('a') }),
      one({ racks: racks('a', 'b') }),
      'ignored',
      'declare 6 or more',
    ],
    ['a rack in another zone', one(inZone('a')), one(inZone('b')), 'unprepared', 'keep the zones'],
    ['larger volumes without the annotation', one(claim('1Gi')), one(claim('2Gi')), 'ignored', 'allow-storage-changes'],
    ['stopped members', one(), one({ stopped: true }), 'endpoint', 'all members stop'],
    ['no Reaper', cluster([datacenter('east')], { reaper: {} }), one(), 'unprepared', 'deleted data can return'],
  ])('with %s', (_, was, is, rule, says) => {
    expectOnly(compareManifests([was], [is]), rule, says);
  });

  test('loses its claims when it is removed', () => {
    expectOnly(compareManifests([one()], []), 'removed-state', 'deletes its PVCs');
  });

  test('loses its data to an added restore', () => {
    const restore = object('medusa.k8ssandra.io/v1alpha1', 'MedusaRestoreJob', 'back', {
      spec: { backup: 'monday', cassandraDatacenter: 'east' },
    });
    expectOnly(
      compareManifests([one()], [one(), restore]),
      'removed-state',
      'replaces its data with the backup monday',
    );
  });
});

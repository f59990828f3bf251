import { Duration, Size } from 'cdk8s';
import { declare, STORE, ZONES } from './declare';
import { CassandraClusterProps, CassandraVersion, DataStorage, ObjectStore } from '../../../../src';
import { compare } from '../../../../src/cli/check/compare';
import { object } from '../../../cli/check/objects';

type Props = Partial<CassandraClusterProps> & { readonly zones?: string[] };

const objectsOf = ({ zones, ...props }: Props) => declare(props, zones).objects();
const clusterOf = (props: Props) => objectsOf(props).filter(({ kind }) => kind === 'K8ssandraCluster');
const sized = (gibibytes: number, options = {}) => ({ storage: DataStorage.persistent(Size.gibibytes(gibibytes), options) });
const backup = (more = {}) => ({ backup: { store: STORE, ...more } });

function expectOnly(found: ReturnType<typeof compare>, rule: string, says: string): void {
  expect([...new Set(found.map((finding) => finding.rule))]).toEqual([`change/${rule}`]);
  expect(found[0].todo).toContain(says);
}

describe('a declared cluster', () => {
  test.each<[string, Props, Props, string, string]>([
    ['more members', {}, { replicas: 9 }, 'moved', 'join one at a time'],
    ['fewer members', {}, { replicas: 3 }, 'moved', 'decommissions one member at a time'],
    ['a renamed zone', {}, { zones: ['zone-a', 'zone-b', 'zone-d'] }, 'ignored', 'rename or reorder racks'],
    ['a zone with its own members', {}, { zones: [...ZONES, 'zone-d'], replicas: 8 }, 'moved', 'one at a time'],
    ['a node selector', {}, { pods: { nodeSelector: { pool: 'data' } } }, 'restarted', 'rack by rack'],
    ['a setting', {}, { config: { concurrent_reads: 64 } }, 'restarted', 'rack by rack'],
    ['larger volumes', {}, sized(20), 'contents', 'enlarges the claims'],
    ['smaller volumes', {}, sized(5), 'ignored', 'write 10Gi again'],
    ['another storage class', {}, sized(10, { storageClass: 'fast' }), 'ignored', 'keep the old value'],
    ['first backups', {}, backup(), 'restarted', 'rack by rack'],
    ['no more backups', backup(), {}, 'unprepared', 'no more backups'],
    ['another bucket', backup(), backup({ store: ObjectStore.s3({ bucket: 'other' }) }), 'unprepared', 'take a backup at once'],
    ['fewer kept backups', backup(), backup({ keep: Duration.days(7) }), 'expiry', 'deletes older backups'],
  ])('with %s', (_, was, is, rule, says) => {
    expectOnly(compare(clusterOf(was), clusterOf(is)), rule, says);
  });

  test.each<[string, Props, Props, string]>([
    ['with another number of copies', { singleRack: true, guarantees: {} }, { singleRack: true, guarantees: {}, replicationFactor: 5 }, 'ignored'],
    ['whose claims are no longer retained', {}, { ...sized(10, { retain: false }), guarantees: { keepsAcknowledgedWrites: false } }, 'retention'],
    ['with an older minor version', { version: CassandraVersion.of('5.1.0') }, {}, 'version-step'],
    ['that is renamed', {}, { clusterName: 'people' }, 'removed-state'],
    ['that leaves the operator', {}, { operator: undefined }, 'removed-state'],
    ['that moves to the operator', { operator: undefined }, {}, 'removed-state'],
  ])('%s is stopped', (_, was, is, rule) => {
    expect(compare(objectsOf(was), objectsOf(is)).map((finding) => finding.rule)).toContain(`change/${rule}`);
  });
});

describe('a cluster that was written by hand', () => {
  const datacenter = (name: string, more = {}) => ({ metadata: { name }, size: 3, ...more });
  const cluster = (datacenters: object[], more = {}) => object('k8ssandra.io/v1alpha1', 'K8ssandraCluster', 'ring', { spec: { cassandra: { datacenters }, ...more } });
  const one = (more = {}) => cluster([datacenter('east', more)]);
  const racks = (...names: string[]) => names.map((name) => ({ name }));
  const claim = (storage: string) => ({ storageConfig: { cassandraDataVolumeClaimSpec: { resources: { requests: { storage } } } } });
  const inZone = (zone: string) => ({ racks: [{ name: 'a', nodeAffinityLabels: { 'topology.kubernetes.io/zone': zone } }] });

  test.each([
    ['fewer members than usual copies', one(), one({ size: 2 }), 'scale-in-unknown', 'even if a keyspace has more than 2 copies'],
    ['a removed datacenter', cluster([datacenter('east'), datacenter('west')]), one(), 'scale-in', 'decommissions the datacenter'],
    ['an added datacenter', one(), cluster([datacenter('east'), datacenter('west')]), 'moved', 'new datacenter'],
    ['a rack without members', one({ racks: racks('a') }), one({ racks: racks('a', 'b') }), 'ignored', 'declare 6 or more'],
    ['a rack in another zone', one(inZone('a')), one(inZone('b')), 'unprepared', 'keep the zones'],
    ['larger volumes without the annotation', one(claim('1Gi')), one(claim('2Gi')), 'ignored', 'allow-storage-changes'],
    ['stopped members', one(), one({ stopped: true }), 'endpoint', 'all members stop'],
    ['no Reaper', cluster([datacenter('east')], { reaper: {} }), one(), 'unprepared', 'deleted data can return'],
  ])('with %s', (_, was, is, rule, says) => {
    expectOnly(compare([was], [is]), rule, says);
  });

  test('loses its claims when it is removed', () => {
    expectOnly(compare([one()], []), 'removed-state', 'deletes its claims');
  });

  test('loses its data to an added restore', () => {
    const restore = object('medusa.k8ssandra.io/v1alpha1', 'MedusaRestoreJob', 'back', { spec: { backup: 'monday', cassandraDatacenter: 'east' } });
    expectOnly(compare([one()], [one(), restore]), 'removed-state', 'replaces its data with the backup monday');
  });
});

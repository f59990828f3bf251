import { App, Chart, Duration, Size } from 'cdk8s';
import { declare, OPERATOR, STORE, ZONES } from './declare';
import {
  CassandraClusterProps,
  DataStorage,
  Failure,
  KafkaCluster,
  KafkaVersion,
  ObjectStore,
  StrimziOperator,
} from '../../../../src';

const compatible = (more: object) => ({
  backup: {
    store: ObjectStore.s3Compatible({
      endpoint: 'https://s3.example.com',
      bucket: 'backups',
      secretName: 'keys',
      ...more,
    }),
  },
});

test.each<[string, Partial<CassandraClusterProps>, RegExp, string[]?]>([
  [
    'backups without the operator',
    { operator: undefined, backup: { store: STORE } },
    /backup: .*need a controller(.|\n )*operator: K8ssandraOperator/,
  ],
  [
    'a restore without the operator',
    { operator: undefined, restore: { store: STORE, clusterName: 'old' } },
    /or: {2}remove restore/,
  ],
  [
    'an operator of another system',
    { operator: StrimziOperator.existing({ version: '1.2.0', watches: ['shop'] }) },
    /operator: .*for cassandra/,
  ],
  [
    'a name that is too long for the StatefulSets',
    { clusterName: 'profiles-of-customers' },
    /name of the Service.*\n {2}fix: shorten "profiles-of-customers" to 19 characters/,
  ],
  ['a zone that is no valid name', {}, /the zone 'Zone_A'/, ['Zone_A', ...ZONES.slice(1)]],
  ['the official image', { image: 'docker.io/library/cassandra:5.0.9' }, /lacks the management API/],
  [
    'an image of another version',
    { image: 'docker.io/k8ssandra/cass-management-api:4.1.8-ubi' },
    /Cassandra 5\.0, as in version/,
  ],
  ["the operator's labels", { pods: { labels: { 'cassandra.datastax.com/rack': 'a' } } }, /pods\.labels/],
  ["the operator's variables", { pods: { environment: { USE_MGMT_API: 'false' } } }, /the operator sets this variable/],
  [
    "a sidecar with the name of one of the operator's",
    { pods: { sidecars: [{ name: 'medusa', image: 'a:1' }] } },
    /its own container medusa/,
  ],
  ['a node selector for one zone', { pods: { nodeSelector: { 'topology.kubernetes.io/zone': 'zone-a' } } }, /zone/],
  ['a guard for rollouts', { guards: { rollout: true } }, /remove guards\.rollout/i],
  ['a guard for scaling in', { guards: { scaleIn: true } }, /remove guards\.scaleIn/i],
  ['members that were decommissioned by hand', { decommissioned: [5] }, /decommissions members itself/],
  ["Cassandra's own scheduler of repairs", { config: { auto_repair: { enabled: true } } }, /Reaper repairs/],
  [
    'a store in Azure',
    {
      backup: {
        store: ObjectStore.abfs({
          account: 'shop',
          container: 'backups',
          clientId: '00000000-0000-0000-0000-000000000001',
        }),
      },
    },
    /which the operator can't set/,
  ],
  ['a path with a slash', compatible({ path: 'a/b' }), /(fix|or): +path: 'a-b'/i],
  ['a Secret of keys with a dot', compatible({ secretName: 'store.keys' }), /no dot/],
  [
    'a restore from another store',
    { ...compatible({}), restore: { store: STORE, clusterName: 'old' } },
    /Medusa has only one store/,
  ],
  [
    'a recovery point without backups',
    { guarantees: { survives: Failure.ZONE, recoveryPoint: Duration.hours(1) } },
    /backup: \{ store/,
  ],
])('refuses %s', (_, props, error, zones = ZONES) => {
  expect(() => declare(props, zones).objects()).toThrow(error);
});

test.each(['users-superuser', 'users-medusa', 'users-reaper', 'management'])(
  'refuses the user %s, because its name is in use',
  (name) => {
    expect(() => declare().users.addUser(name)).toThrow(name);
  },
);

describe('outside of a CassandraCluster', () => {
  const chart = () => new Chart(new App(), 'c', { namespace: 'shop' });
  const common = { replicas: 3, storage: DataStorage.persistent(Size.gibibytes(10)), operator: OPERATOR };

  test('Kafka is refused', () => {
    expect(() => new KafkaCluster(chart(), 'events', { ...common, version: KafkaVersion.V4_3_1 })).toThrow(
      'k8ssandra-operator for kafka',
    );
  });
});

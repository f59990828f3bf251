import { Size } from 'cdk8s';
import { Cpu } from 'cdk8s-plus-27';
import { inZones, users } from './users';
import { CassandraVersion, DataStorage, Failure, Metrics } from '../../../src';
import { KNOWN_SETTINGS } from '../../../src/systems/cassandra/known-settings';
import { expectAcceptableError } from '../../risks';

const zone = { guarantees: { survives: Failure.ZONE } };
const single = { replicas: 1, guarantees: { survives: Failure.NONE, servesDuringMaintenance: false } };
const memory = (limit: Size) => ({ resources: { memory: { limit } } });

describe('racks', () => {
  test('each zone is a rack with an equal share, also if only the loss of a node must be survived', () => {
    const { environment, template } = users({ replicas: 6 });
    expect(environment).toMatchObject({ RACKS: 'a b c', COPIES: '3' });
    expect(template.spec.topologySpreadConstraints).toMatchObject([
      { maxSkew: 2, minDomains: 4, whenUnsatisfiable: 'DoNotSchedule' },
    ]);
  });

  test.each([
    ['without zones', inZones(0)],
    ['in two zones, if the program says so', { ...inZones(2), singleRack: true }],
    ['with one member', single],
  ])('there is one rack %s, and no member reads its pod or node', (_, props) => {
    const { environment, find, objects } = users(props);
    expect(environment.RACKS).toBe('rack1');
    expect(find('Role', 'users-node').rules.flatMap(({ resources }: any) => resources)).toEqual([
      'configmaps',
      'configmaps',
    ]);
    expect(objects.map(({ kind }) => kind)).not.toContain('ClusterRole');
  });

  test.each([
    ['1.34', 'true', 1],
    ['1.35', undefined, 0],
  ])('on Kubernetes %s, members read nodes only if their pods lack the zone', (version, reads, roles) => {
    const { environment, objects } = users(inZones(3, version));
    expect([environment.READS_NODE, objects.filter(({ kind }) => kind === 'ClusterRole').length]).toEqual([
      reads,
      roles,
    ]);
  });
});

describe('acknowledged writes', () => {
  test('are in the log of a quorum', () => {
    expect(users().settings).toMatchObject({
      commitlog_sync: 'batch',
      write_consistency_levels_disallowed: ['ANY', 'ONE', 'LOCAL_ONE'],
    });
    expect(
      users({ ...inZones(5), replicas: 5, replicationFactor: 5 }).settings.write_consistency_levels_disallowed,
    ).toContain('TWO');
  });

  test('may be on one member if it is the only one', () => {
    expect(users(single).settings.write_consistency_levels_disallowed).toEqual(['ANY']);
  });

  test('are synced later without the guarantee', () => {
    const { settings } = users({ guarantees: { keepsAcknowledgedWrites: false } });
    expect(settings).toMatchObject({ commitlog_sync: 'periodic', commitlog_sync_period: '10s' });
    expect(settings).not.toHaveProperty('write_consistency_levels_disallowed');
  });

  test('can be synced in groups, which need a window', () => {
    expect(users({ config: { commitlog_sync: 'group' } }).settings).toMatchObject({
      commitlog_sync: 'group',
      commitlog_sync_group_window: '15ms',
    });
  });
});

test('cassandra.yaml has only names that the server knows, and the values of config with their types', () => {
  const config = {
    concurrent_reads: 64,
    trickle_fsync: true,
    compaction_throughput: '128MiB/s',
    heap_dump_path: 'a: #b',
    sstable: { selected_format: 'bti' },
  };
  const { settings } = users({ config });
  expect(settings).toMatchObject(config);
  expect(Object.keys(settings).filter((name) => !KNOWN_SETTINGS.includes(name))).toEqual([]);
});

test('settings of the repair are added to those that turn it on', () => {
  const { settings } = users({
    config: { auto_repair: { repair_type_overrides: { full: { parallel_repair_count: 3 } } } },
  });
  expect(settings.auto_repair).toEqual({
    enabled: true,
    repair_type_overrides: { full: { enabled: true, parallel_repair_count: 3 } },
  });
});

test.each([false, { repair_type_overrides: ['full'] }, { repair_type_overrides: { full: 'off' } }])(
  'auto_repair: %j is refused, because only maps can be added',
  (value) => expect(() => users({ config: { auto_repair: value } })).toThrow('expected a map of settings'),
);

test.each([{ enabled: false }, { enabled: 'false' }, { repair_type_overrides: { full: { enabled: false } } }])(
  'a ring with auto_repair: %j needs an accepted risk',
  (repair) => {
    const config = { auto_repair: repair };
    const { settings } = expectAcceptableError((acceptedRisks) => users({ config, acceptedRisks }), /rows come back/);
    expect(settings.auto_repair).toMatchObject(repair);
  },
);

test('a server without heap exits by itself, because no signal from inside ends process 1', () => {
  expect(users().environment.SERVER_OPTIONS).toContain('-XX:+ExitOnOutOfMemoryError');
});

test('a newer version may have settings that the library does not know, and a newer minor version is marked', () => {
  expect(users({ version: CassandraVersion.of('5.0.12'), config: { new_setting: 1 } }).settings.new_setting).toBe(1);
  expect(users({ version: CassandraVersion.of('5.1.0') }).cluster._plan.unproven).toBe('cassandra 5.1');
});

test.each([
  ['by default', {}, '4096M', 2],
  ['in the smallest container', memory(Size.gibibytes(1)), '256M', 2],
  [
    'in a very large one',
    { resources: { memory: { limit: Size.gibibytes(128) }, cpu: { request: Cpu.millis(15500) } } },
    '31744M',
    16,
  ],
  ['as declared', { heap: Size.gibibytes(3) }, '3072M', 2],
])('the heap and the threads follow the container and not the node: %s', (_, props, HEAP, cores) => {
  expect(users(props).environment).toMatchObject({
    HEAP,
    SERVER_OPTIONS: expect.stringContaining(`-XX:ParallelGCThreads=${cores} `),
  });
});

test('a member drains before it stops, unless it is frozen', () => {
  const [container] = users().template.spec.containers;
  expect(container.livenessProbe).toMatchObject({ terminationGracePeriodSeconds: 5 });
  expect(container.lifecycle.preStop.exec.command.slice(-2)).toEqual(['nodetool', 'drain']);
});

test('each member has a Service that is open before it is Ready, and a name in the certificate', () => {
  const { find } = users({ replicas: 6, metrics: Metrics.jmxExporter() });
  expect(find('Service', 'users-node-5').spec).toEqual({
    ports: [expect.objectContaining({ port: 9042 }), expect.objectContaining({ port: 7000 })],
    publishNotReadyAddresses: true,
    selector: { 'statefulset.kubernetes.io/pod-name': 'users-node-5' },
  });
  expect(find('Certificate', 'users-node').spec.dnsNames).toContain('users-node-5.shop.svc.cluster.local');
});

test.each<[string, object, RegExp]>([
  [
    'two zones for three copies',
    { ...inZones(2), replicas: 4 },
    /platform: 2 zones can't hold 3 copies evenly.*\n {2}fix: declare 3 zones\n {2}or: {2}singleRack: true$/,
  ],
  ['two zones that must survive the loss of one', { ...inZones(2), replicas: 4, ...zone }, /fix: declare 3 zones$/],
  [
    'three zones for five copies',
    { replicas: 6, replicationFactor: 5, ...zone },
    /fix: declare 5 zones\n {2}or: {2}replicationFactor: 3$/,
  ],
  [
    'unequal racks',
    { replicas: 4 },
    /replicas: got 4, expected a multiple of the 3 zones.*\n {2}fix: replicas: 6 or 3\n {2}or: {2}singleRack: true$/,
  ],
  [
    'fewer members than copies',
    { replicas: 2 },
    /replicas: 3 copies of each row need 3 members, not 2\n {2}fix: replicas: 3$/,
  ],
  ['two copies', { replicationFactor: 2 }, /replication\/copies/],
  ['no copies', { replicationFactor: 0 }, /replicationFactor: got 0/],
  [
    'one rack that must survive the loss of a zone',
    { singleRack: true, ...zone },
    /singleRack: Cassandra may store all copies of a row in one zone/,
  ],
  ['SimpleStrategy', { config: { simplestrategy_enabled: true } }, /SimpleStrategy ignores zones/],
  [
    'a heap over the limit',
    { ...memory(Size.gibibytes(4)), heap: Size.gibibytes(6) },
    /heap: got 6 ?Gi.*less than the memory limit.*\n {2}fix: remove heap/,
  ],
  [
    'a heap over half of the limit',
    { ...memory(Size.gibibytes(4)), heap: Size.gibibytes(3) },
    /memory\/heap.*heap: Size\.mebibytes\(2048\)/s,
  ],
  ['a heap in the options of Java', { jvmOptions: ['-Xmx12g'] }, /jvmOptions '-Xmx12g'.*\n {2}fix: heap/],
  ['a heap as a text', { heap: '4G' }, /heap: .*Size.gibibytes/],
  ['a tiny heap', { heap: Size.mebibytes(64) }, /heap: got 64/],
  ['too little memory', memory(Size.mebibytes(512)), /resources.memory: got 512/],
  ['two options in one text', { jvmOptions: ['-Da=1 -Db=2'] }, /jvmOptions: got .*no blanks/],
  [
    'a replacement for all members',
    { jvmOptions: ['-Dcassandra.replace_address=10.0.0.1'] },
    /would apply to all members/,
  ],
  [
    'new members without their data',
    { jvmOptions: ['-Dcassandra.auto_bootstrap=false'] },
    /would apply to all members/,
  ],
  ['buffers beyond the memory', { jvmOptions: ['-XX:MaxDirectMemorySize=32G'] }, /fix: heap/],
  ['two garbage collectors', { jvmOptions: ['-XX:+UseZGC'] }, /fix: add '-XX:-UseG1GC'$/],
  [
    'a log that may fail',
    { config: { commit_failure_policy: 'ignore' } },
    /for keepsAcknowledgedWrites it must be die/,
  ],
  ['an image of another version', { image: 'cassandra:4.1.9' }, /expected Cassandra 5.0, as in version/],
  [
    'no persistent storage',
    { storage: DataStorage.ephemeral(Size.gibibytes(10)) },
    /storage: .*\n {2}fix: storage: DataStorage.persistent/,
  ],
  [
    'a misspelled setting',
    { config: { concurent_reads: 64 } },
    /no setting of this name\n {2}fix: write 'concurrent_reads'$/,
  ],
  [
    'a setting of Cassandra 3',
    { config: { read_request_timeout_in_ms: 500 } },
    /fix: write 'read_request_timeout', with a unit/,
  ],
  ['seeds of its own', { config: { seed_provider: [] } }, /the ring depends on it/],
  ['no authentication', { config: { authenticator: 'AllowAllAuthenticator' } }, /the grants depend on it/],
  ['an interval of another mode', { config: { commitlog_sync_period: '1s' } }, /it needs commitlog_sync: 'periodic'/],
  [
    'a log that is synced later',
    { config: { commitlog_sync: 'periodic' } },
    /is periodic, but for keepsAcknowledgedWrites it must be batch or group/,
  ],
  [
    'writes to one member',
    { config: { write_consistency_levels_disallowed: ['ANY'] } },
    /for keepsAcknowledgedWrites it must be/,
  ],
  ['decommissioned members in the middle', { replicas: 6, decommissioned: [1] }, /fix: decommissioned: \[5\]$/],
  ['too many decommissioned members', { decommissioned: [2] }, /2 members can't hold 3 copies/],
  ['the image of Bitnami', { image: 'docker.io/bitnami/cassandra:5.0.5' }, /another user and other folders/],
  ['a version as a text', { version: '5.0.9' }, /version: .*CassandraVersion.of\('5.0.9'\)/],
])('refused: %s', (_, props, message) => {
  expect(() => users(props)).toThrow(message);
});

test.each(['4.1.12', '5.0.7'])('version %s is refused, because it does not repair', (version) => {
  expect(() => CassandraVersion.of(version)).toThrow(
    /5.0.8 or later, because older versions have no scheduler for repairs/,
  );
});

test.each([
  {
    config: { transparent_data_encryption_options: { key_provider: [{ parameters: [{ key_password: 'hunter2' }] }] } },
  },
  { jvmOptions: ['-Djavax.net.ssl.trustStorePassword=hunter2'] },
])('the secret in %j needs an accepted risk, and is not in the error', (props) => {
  expectAcceptableError(
    (acceptedRisks) => users({ ...props, acceptedRisks }),
    /^(?!.*hunter2).*a secret would be readable/s,
  );
});

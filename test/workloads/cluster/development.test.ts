import { App, Chart, Size, Testing } from 'cdk8s';
import { Cpu, Deployment } from 'cdk8s-plus-27';
import {
  CassandraCluster,
  CassandraClusterProps,
  CassandraDevelopmentProps,
  CassandraVersion,
  CloudNativePg,
  ClusterProps,
  DataCluster,
  DataStorage,
  DevelopmentClusterProps,
  Failure,
  KafkaCluster,
  KafkaClusterProps,
  KafkaDevelopmentProps,
  KafkaVersion,
  Platform,
  PostgresCluster,
  PostgresClusterProps,
  PostgresDevelopmentProps,
  PostgresVersion,
  Risk,
  Rule,
  ValkeyCluster,
  ValkeyClusterProps,
  ValkeyDevelopmentProps,
  ValkeyVersion,
} from '../../../src';
import { MIB } from '../../../src/core/props/bytes';
import { checked } from '../../systems/checked';
import { warningsOf } from '../../warnings';

type Assignable<From, To> = [From] extends [To] ? true : false;
/** True if both have the same props with the same types, and `development()` requires only the version. */
type InStep<Development, Props extends { version: unknown }> = Assignable<Required<Development>, Required<Props>> &
  Assignable<Required<Props>, Required<Development>> &
  Assignable<Pick<Props, 'version'>, Development>;

// The type check of `npm test` fails here if a prop is added to only one of the two types.
true satisfies InStep<PostgresDevelopmentProps, PostgresClusterProps>;
true satisfies InStep<KafkaDevelopmentProps, KafkaClusterProps>;
true satisfies InStep<ValkeyDevelopmentProps, ValkeyClusterProps>;
true satisfies InStep<CassandraDevelopmentProps, CassandraClusterProps>;
// @ts-expect-error: the control, with an optional prop that only the constructor has
true satisfies InStep<KafkaDevelopmentProps, KafkaClusterProps & { readonly added?: string }>;

const sized = (millis: number, mebibytes: number) => ({
  cpu: { request: Cpu.millis(millis) },
  memory: { limit: Size.mebibytes(mebibytes) },
});
const volume = (gibibytes: number) => DataStorage.persistent(Size.gibibytes(gibibytes));
const ONE = { replicas: 1, storage: volume(2), guarantees: { survives: Failure.NONE } };

interface System {
  readonly name: string;
  /** The resources that the docstring of `development()` lists. */
  readonly size: object;
  development(chart: Chart, props?: DevelopmentClusterProps): DataCluster;
  /** The same with the constructor. */
  construct(chart: Chart, props: ClusterProps): DataCluster;
  grant(cluster: DataCluster, web: Deployment): unknown;
}

const POSTGRES: System = {
  name: 'PostgreSQL',
  development: (chart, props) => PostgresCluster.development(chart, 'data', { version: PostgresVersion.V17, ...props }),
  construct: (chart, props) => new PostgresCluster(chart, 'data', { version: PostgresVersion.V17, ...props }),
  size: { resources: sized(50, 256) },
  grant: (db: PostgresCluster, web) => db.addDatabase('orders').grantReadWrite(web, { url: 'DATABASE_URL' }),
};
const KAFKA: System = {
  name: 'Kafka',
  development: (chart, props) => KafkaCluster.development(chart, 'data', { version: KafkaVersion.V4_3_1, ...props }),
  construct: (chart, props) => new KafkaCluster(chart, 'data', { version: KafkaVersion.V4_3_1, ...props }),
  size: { resources: sized(50, 768), controllerResources: sized(50, 768) },
  grant: (events: KafkaCluster, web) => events.addTopic('orders', { partitions: 3 }).grantProduce(web),
};
const VALKEY: System = {
  name: 'Valkey',
  development: (chart, props) => ValkeyCluster.development(chart, 'data', { version: ValkeyVersion.V8, ...props }),
  construct: (chart, props) => new ValkeyCluster(chart, 'data', { version: ValkeyVersion.V8, ...props }),
  size: { resources: sized(50, 128) },
  grant: (cache: ValkeyCluster, web) => cache.grantFullAccess(web, { url: 'CACHE_URL' }),
};
const CASSANDRA: System = {
  name: 'Cassandra',
  development: (chart, props) =>
    CassandraCluster.development(chart, 'data', { version: CassandraVersion.V5_0_9, ...props }),
  construct: (chart, props) => new CassandraCluster(chart, 'data', { version: CassandraVersion.V5_0_9, ...props }),
  size: { resources: sized(200, 1152) },
  grant: (users: CassandraCluster, web) => users.addKeyspace('profiles').grantReadWrite(web),
};

const newChart = () => new Chart(new App(), 'shop', { namespace: 'shop' });

/** Returns the objects of a cluster and of a workload with a grant. */
function manifests({ grant }: System, declare: (chart: Chart) => DataCluster): any[] {
  const chart = newChart();
  grant(declare(chart), new Deployment(chart, 'web', { containers: [{ image: 'registry.example.com/web:1' }] }));
  return Testing.synth(chart);
}

describe.each([POSTGRES, KAFKA, VALKEY, CASSANDRA])('$name for development', (system) => {
  const development = (props?: DevelopmentClusterProps) =>
    manifests(system, (chart) => system.development(chart, props));
  const constructed = (props: Partial<ClusterProps>) =>
    manifests(system, (chart) => system.construct(chart, { ...ONE, ...props }));
  const planOf = (props: DevelopmentClusterProps) => system.development(newChart(), props)._plan;
  const resourcesOf = (props: DevelopmentClusterProps) => planOf(props).components.at(-1)!.resources;

  test('needs only its version, and prints no warning, also on a platform with zones', () => {
    const platform = Platform.aks({ region: 'eastus', zones: ['1', '2', '3'], kubernetesVersion: '1.34' });
    expect(warningsOf(() => development())).toEqual([]);
    expect(warningsOf(() => development({ platform }))).toEqual([]);
  });

  test('has the manifests of a constructor with one replica, survives: NONE and the documented sizes', () => {
    expect(development()).toEqual(constructed(system.size));
  });

  test('names the version if it is missing', () => {
    expect(() => system.development(newChart(), { version: undefined } as object)).toThrow(/^shop\/data: .*version/);
  });

  test('keeps a default for which the program passes undefined', () => {
    const guarantees = { survives: undefined, servesDuringMaintenance: undefined };
    const resources = { cpu: { request: undefined }, memory: { limit: undefined } };
    expect(development({ replicas: undefined, storage: undefined, resources, guarantees })).toEqual(development());
  });

  test('keeps the CPU if the memory is overridden, and the memory if the CPU is', () => {
    const { cpuMillis, memoryBytes } = resourcesOf({});
    expect(resourcesOf({ resources: { memory: { request: Size.mebibytes(1536) } } })).toMatchObject({
      cpuMillis,
      memoryBytes: 1536 * MIB,
    });
    expect(resourcesOf({ resources: { cpu: { limit: Cpu.units(2) } } })).toMatchObject({
      cpuMillis,
      cpuLimitMillis: 2000,
      memoryBytes,
    });
  });

  test('takes another volume and the props of all clusters', () => {
    const props = { storage: volume(20), clusterName: 'other', imageRegistry: 'registry.example.com/mirror' };
    expect(development(props)).toEqual(constructed({ ...system.size, ...props }));
  });

  test('takes a volume that is deleted with it, without an accepted risk', () => {
    const storage = DataStorage.persistent(Size.gibibytes(2), { retain: false });
    expect(warningsOf(() => development({ storage }))).toEqual([]);
  });

  test('is checked against a guarantee that the program adds', () => {
    expect(() => development({ guarantees: { survives: Failure.NODE } })).toThrow(/replicas: 3|3 pods|run 3/i);
    expect(() => development({ guarantees: { servesDuringMaintenance: true } })).toThrow('availability/single-point');
  });

  test('only restarts when a constructor with the same storage and the default resources replaces it', () => {
    expect(checked(development(), constructed({}))).toEqual({
      exitCode: 0,
      // Kafka's sync Job raises the limit of connections.
      text: expect.stringMatching(/^((pod-template|rolled-configuration|configuration|task data-sync-\w+:) .*\n?)+$/),
    });
  });

  test('is stopped by check if the constructor has a larger volume', () => {
    expect(checked(development(), constructed({ storage: volume(20) }))).toEqual({
      exitCode: 1,
      text: expect.stringContaining('enlarge each PVC first'),
    });
  });
});

test.each<[System, Partial<ClusterProps>, number, string]>([
  [VALKEY, {}, 0, 'each copies all data'],
  [KAFKA, {}, 1, 'keep one copy'],
  [CASSANDRA, {}, 1, "replicationFactor '1', which can't change"],
  [POSTGRES, { operator: CloudNativePg.existing({ version: '1.30.2', watches: ['shop'] }) }, 1, 'data-server'],
])('check judges the growth to three replicas: %#', (system, props, exitCode, text) => {
  const platform = Platform.onPrem({ kubernetesVersion: '1.34' });
  const before = manifests(system, (chart) => system.development(chart, { platform }));
  const after = manifests(system, (chart) =>
    system.construct(chart, { replicas: 3, storage: volume(2), platform, ...props }),
  );
  expect(checked(before, after)).toEqual({ exitCode, text: expect.stringContaining(text) });
});

test('the version is reported if there are no props at all', () => {
  expect(() => KafkaCluster.development(newChart(), 'data', undefined as never)).toThrow(/^shop\/data: .*version/);
});

test.each([KAFKA, VALKEY, CASSANDRA])('$name for development can have three replicas on one node', (system) => {
  const objects = manifests(system, (chart) => system.development(chart, { replicas: 3 }));
  expect(objects.filter(({ kind }) => kind === 'StatefulSet').at(-1).spec.replicas).toBe(3);
  expect(JSON.stringify(objects)).not.toMatch(/requiredDuringScheduling|DoNotSchedule/);
});

describe('the controller of Kafka', () => {
  const members = ({ _plan: plan }: DataCluster) =>
    plan.components.map(({ name, replicas, resources }) => `${replicas} ${name} ${resources.memoryBytes / MIB}`);
  const development = (props: Partial<KafkaDevelopmentProps>) =>
    members(KafkaCluster.development(newChart(), 'data', { version: KafkaVersion.V4_3_1, ...props }));

  test('can have more memory, or be the broker', () => {
    expect(development({ controllerResources: sized(50, 1024) })).toEqual(['1 controller 1024', '1 broker 768']);
    expect(development({ combined: true })).toEqual(['1 broker 768']);
  });

  test('stays one of three if a program with one broker accepts its downtime as a risk', () => {
    const acceptedRisks = [Risk.accept(Rule.AVAILABILITY_SINGLE_POINT, 'the broker may be down')];
    const events = KAFKA.construct(newChart(), { ...ONE, acceptedRisks });
    expect(members(events)[0]).toBe('3 controller 2048');
    expect(warningsOf(() => Testing.synth(Chart.of(events)))).toEqual([]);
  });

  test('stays one of three with several brokers and survives: NONE', () => {
    expect(members(KAFKA.construct(newChart(), { ...ONE, replicas: 3 }))[0]).toBe('3 controller 2048');
  });
});

import { checkedConfig } from './config';
import { executorPods, graceSecondsOf, localVolume } from './executor-pods';
import { BLOCKS_PORT, DRIVER, EVENT_LOGS_PATH, EXECUTOR, RPC_PORT, SPARK_USER, UI, UI_PORT } from './identity';
import { memorySettings, podMemory } from './memory';
import { defaultSettings, driverPermissions, executorSettings, FIXED_SETTINGS } from './settings';
import { SparkOptions } from './spark-options';
import { EXECUTOR_POD, SCRIPT_VARIABLES, startOf } from './start';
import { kmsSettings, storeSettings, uriOf, warnOfPodIdentity } from './stores';
import { METRICS_SETTINGS } from './watching';
import { refuse } from '../../core/guarantees/message';
import {
  Audience,
  ComponentLife,
  ComponentPlan,
  FlowEnd,
  MonitoringPlan,
  PortPlan,
  ProgramPlan,
  ResourcePlan,
  UpdateOrder,
  WorkloadPlan,
} from '../../core/plan';
import { withoutUndefined } from '../../core/plan/absent';
import { cpuLimitOf, warnOfDiskLimit } from '../../core/platform/limits';
import { MIB } from '../../core/props/bytes';
import { selectsSpotNodes } from '../../core/props/nodes';
import { IDENTITY_FIELDS } from '../../core/props/pod';
import { requestedCpuMillis, resourcesOf } from '../../core/props/resources';
import { required, wholeNumber } from '../../core/props/values';
import { accessTo } from '../../core/store/access';
import { caMounts } from '../../core/store/encryption';
import { storeExample } from '../../core/store/example';
import { claimsOf, dataPath, mountsOf, Place, placeOf } from '../../core/store/places';
import { BatchRequest } from '../../workloads/batch';

/*
 * The parts of the plan that batch jobs and stream processors have in common: a driver, and the executors that it creates.
 */

/** A program with its options. */
export interface Application {
  readonly options: SparkOptions;
  readonly program: ProgramPlan;
  readonly python: boolean;
}

/** The declaration of a batch job or a stream processor. */
interface Work extends Pick<
  BatchRequest,
  | 'path'
  | 'name'
  | 'workName'
  | 'namespaceName'
  | 'site'
  | 'pods'
  | 'flows'
  | 'secrets'
  | 'configs'
  | 'stores'
  | 'executors'
  | 'maxExecutors'
  | 'schedule'
  | 'acceptedRisks'
> {
  /** The store with the checkpoints of a stream. */
  readonly checkpoints?: Place;
  readonly settings?: Record<string, string>;
  readonly monitoring?: MonitoringPlan;
  /** The workload type of the driver, and its further fields. */
  readonly driver: Pick<ComponentPlan, 'life' | 'update'> & Partial<ComponentPlan>;
}

const DRIVER_BYTES = 2048 * MIB;
const EXECUTOR_BYTES = 4096 * MIB;
const BLOCKS: PortPlan = { name: 'blocks', number: BLOCKS_PORT, audience: Audience.PEERS, peers: [DRIVER, EXECUTOR] };
const DRIVER_PORTS: PortPlan[] = [
  { name: 'rpc', number: RPC_PORT, audience: Audience.PEERS, peers: [EXECUTOR] },
  { ...BLOCKS, peers: [EXECUTOR] },
  // it has no authentication and can end jobs, so only kubectl port-forward and, with metrics, Prometheus reach it
  { name: UI, number: UI_PORT, audience: Audience.PEERS },
];

/** Returns the number of tasks that an executor runs at the same time. */
export function coresOf(path: string, { coresPerExecutor = 1 }: SparkOptions): number {
  return wholeNumber(path, 'coresPerExecutor', coresPerExecutor, 1);
}

/** Returns the plan without guarantees and groups. */
export function sparkPlan(work: Work, application: Application): Omit<WorkloadPlan, 'promise' | 'groups'> {
  const { path, name, namespaceName, site, flows, monitoring, acceptedRisks } = work;
  const { options, program } = application;
  const { version, image } = options;
  checkWork(work, options);
  const { data, logs } = placesOf(work, options);
  const places = [...data, ...logs];
  const objects = places.flatMap(({ store }) => store.objects ?? []);
  const { secretVariables, identity } = accessTo(path, site, objects);
  const hasOwnIdentity = IDENTITY_FIELDS.some((field) => work.pods?.[field] !== undefined);
  if (!hasOwnIdentity) warnOfPodIdentity(path, site, version, objects, options.config);
  const javaAuthorities = caMounts(objects);
  const cores = coresOf(path, options);
  const [driver, executor] = [sized(path, DRIVER, 1, application), sized(path, EXECUTOR, cores, application)];
  const { volume, diskBytes } = localVolume(path, options);
  if (volume.bytes === undefined) warnOfDiskLimit(path, site, 'executorResources', 'shuffle data');
  const graceSeconds = graceSecondsOf(site);
  const config = checkedConfig(path, options.config, monitoring ? METRICS_SETTINGS : {});
  const settings = {
    ...defaultSettings(version, graceSeconds),
    ...storeSettings(path, version, objects, config),
    ...kmsSettings(path, places),
    // Spark replaces the policy in the pod templates
    ...withoutUndefined({ 'spark.kubernetes.container.image.pullPolicy': work.pods?.pullImages }),
    ...config,
    ...FIXED_SETTINGS,
    ...(monitoring && METRICS_SETTINGS),
    ...driver.settings,
    ...executor.settings,
    ...executorSettings(work.executors, work.maxExecutors, cores, {
      ...executor.resources,
      cpuLimitMillis: cpuLimitOf(site, executor.resources),
    }),
    ...(logs.length > 0 && { 'spark.eventLog.dir': uriOf(logs[0]), 'spark.eventLog.enabled': 'true' }),
    ...work.settings,
  };
  const start = startOf({ name, namespaceName, image, program, settings, scheduled: !!work.schedule });
  const common = {
    image,
    user: SPARK_USER,
    userName: 'spark',
    // the root file system is read-only, and a volume at the image's own working directory would hide programs in it
    workingDirectory: '/tmp',
    environment: { HOME: '/tmp', ...options.environment },
    secretVariables: [...secretVariables, ...(options.secretEnvironment ?? [])],
    secrets: work.secrets,
    configs: work.configs,
    identity,
    stores: objects,
    ...(javaAuthorities.length > 0 && { javaAuthorities }),
  };
  const components: ComponentPlan[] = [
    {
      ...common,
      name: DRIVER,
      replicas: 1,
      command: start.command,
      program,
      settings,
      resources: driver.resources,
      ports: DRIVER_PORTS,
      shared: mountsOf(places),
      permissions: driverPermissions(settings),
      steady: true,
      pod: work.pods,
      ...work.driver,
      environment: { ...common.environment, ...start.environment, ...work.driver.environment },
      podVariables: { ...start.podVariables, ...work.driver.podVariables },
    },
    {
      ...common,
      name: EXECUTOR,
      life: ComponentLife.STATELESS,
      launchedBy: { component: DRIVER, variable: EXECUTOR_POD },
      replicas: work.maxExecutors ?? work.executors,
      resources: { ...executor.resources, diskBytes },
      ports: [BLOCKS],
      volumes: [volume],
      shared: mountsOf(data),
      interruptible: options.spot ?? false,
      // Spark adds the preStop hook
      farewell: { waitSeconds: 0, stopSeconds: 0, graceSeconds },
      update: { order: UpdateOrder.ALL_AT_ONCE },
      pod: executorPods(path, site, options, work.pods),
    },
  ];
  return {
    name,
    namespaceName,
    system: 'spark',
    version: version.version,
    ...(!version.proven && { unproven: `spark ${version.minor}` }),
    site,
    // the driver is last, so that the objects of its executors are applied before it starts
    components: components.reverse(),
    claims: claimsOf(path, places),
    flows,
    // A budget would only delay drains: the driver has no standby, and evicted executors move their data.
    budgets: [],
    endpoints: [],
    certificates: [],
    tasks: [],
    monitoring,
    acceptedRisks,
    conflicts: [],
  };
}

/** Returns the resources of a pod. They have no `heapBytes`, because Spark's own factors leave less beside the heap than the rule memory/heap. */
function sized(path: string, role: typeof DRIVER | typeof EXECUTOR, cores: number, { options, python }: Application) {
  const declared =
    role === DRIVER ? options.driverResources : { ...options.executorResources, ephemeralStorage: undefined };
  const request = resourcesOf(path, declared, `${role}Resources`, 'remove it: only executors keep data on disk');
  const memory = podMemory(
    path,
    role,
    request.memoryBytes ?? (role === DRIVER ? DRIVER_BYTES : EXECUTOR_BYTES),
    python,
    options.memory,
  );
  const resources: ResourcePlan = {
    cpuMillis: requestedCpuMillis(request, 1000 * cores),
    cpuLimitMillis: request.cpuLimitMillis,
    memoryBytes: memory.total * MIB,
  };
  return { resources, settings: memorySettings(role, memory) };
}

/** Returns the stores of all pods, and the store for event logs, which only the driver writes. */
function placesOf(
  { path, workName, site, stores = [], checkpoints }: Work,
  { eventLogs }: SparkOptions,
): { data: Place[]; logs: Place[] } {
  const logs =
    eventLogs && required(path, 'eventLogs', eventLogs, 'toRequest', storeExample(site.platform)).toRequest();
  return {
    data: [
      ...(checkpoints ? [checkpoints] : []),
      ...stores.map(({ store, written }) => placeOf(store, `${workName}-data`, dataPath, !written)),
    ],
    logs: logs ? [placeOf(logs, `${workName}-event-logs`, () => EVENT_LOGS_PATH)] : [],
  };
}

/** Variables that the library, the image's entry point or the driver sets. */
const OWN_VARIABLES = [
  ...SCRIPT_VARIABLES,
  'CHECKPOINT_DIR',
  'CHECKPOINT_EVERY_SECONDS',
  'RUN_ID',
  'SCHEDULED_TIME',
  'SPARK_CONF_DIR',
  'SPARK_LOCAL_DIRS',
];

function checkWork(
  { path, site, pods, flows }: Work,
  { environment = {}, secretEnvironment = [] }: SparkOptions,
): void {
  const names = [...Object.keys(environment), ...secretEnvironment.map(({ name }) => name)];
  const wrong = names.find((name) => !/^[A-Za-z_]\w*$/.test(name) || OWN_VARIABLES.includes(name));
  if (wrong !== undefined) {
    refuse({
      path,
      what: 'environment',
      got: `the name '${wrong}'`,
      expected: 'letters, digits and underscores, and no name that the library or Spark sets',
      change: 'rename it',
    });
  }
  if (selectsSpotNodes(site, pods)) {
    refuse({
      path,
      what: 'pods.nodeSelector',
      problem: 'it selects spot nodes for the driver, whose loss ends all executors',
      change: 'remove these labels, and write spot: true in the application',
    });
  }
  const transactional = flows.find(({ end }) => end === FlowEnd.TRANSACTIONAL);
  if (transactional) {
    refuse({
      path,
      what: 'writes',
      problem: `Spark can't write to ${transactional.name} in transactions, so records can be written twice`,
      change:
        'wrap it in Sink.idempotent() if its readers use the last value of each key, or in Sink.atLeastOnce() with delivery: Delivery.AT_LEAST_ONCE; Flink and Kafka Streams have transactions',
    });
  }
}

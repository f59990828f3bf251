import { checkSparkConfig } from './config';
import { fileCheckVariables, queryCheckVariables } from './driver-checks';
import { executorPods, executorGraceSeconds, localVolume } from './executor-pods';
import {
  BLOCKS_PORT,
  DRIVER,
  EVENT_LOGS_PATH,
  EXECUTOR,
  RPC_PORT,
  SPARK_USER,
  UI_PORT_NAME,
  UI_PORT,
} from './identity';
import { memorySettings, podMemory } from './memory';
import { checkOfficialImage } from './official-image';
import { checkOverwriteMode, s3CommitSettings } from './s3-commits';
import { defaultSettings, driverPermissions, executorSettings, FIXED_SETTINGS } from './settings';
import { SparkOptions } from './spark-options';
import { EXECUTOR_POD, SCRIPT_VARIABLES, driverStartFields, SCHEDULED_TIME } from './start';
import { kmsSettings, storeSettings, hadoopUri, warnOfPodIdentity } from './stores';
import { METRICS_SETTINGS } from './watching';
import { refuse } from '../../core/guarantees/message';
import {
  Audience,
  ComponentKind,
  ComponentPlan,
  FlowEnd,
  MonitoringPlan,
  PortPlan,
  ProgramPlan,
  ResourcePlan,
  UpdateStrategy,
  WorkloadPlan,
} from '../../core/plan';
import { withoutUndefined } from '../../core/plan/absent';
import { effectiveCpuLimitMillis, warnOfDiskLimit } from '../../core/platform/limits';
import { MIB } from '../../core/props/bytes';
import { selectsSpotNodes, spotSelectingProp } from '../../core/props/nodes';
import { IDENTITY_FIELDS, variableNames } from '../../core/props/pod';
import { checkNoSecretInArguments } from '../../core/props/program';
import { requestedCpuMillis, resolveResources, processMemory } from '../../core/props/resources';
import { checkWholeNumber } from '../../core/props/values';
import { referencedNames } from '../../core/props/variable-references';
import { resolveStoreCredentials } from '../../core/store/access';
import { caMounts } from '../../core/store/encryption';
import {
  sharedClaimPlans,
  dataMountPath,
  sharedVolumePlans,
  StoreMount,
  storeMount,
} from '../../core/store/store-mounts';
import { BatchRequest } from '../../workloads/batch/batch-application';
import { PythonProgram } from '../../workloads/files/python-program';

/*
 * The parts of the plan that batch jobs and stream processors have in common: a driver, and the executors that it
 * creates.
 */

/** A program with its options. */
export interface Application {
  readonly options: SparkOptions;
  readonly program: ProgramPlan;
  /** Undefined for a program in a jar. */
  readonly python?: PythonProgram;
}

/** The declaration of a batch job or a stream processor. */
interface SparkRequest extends Pick<
  BatchRequest,
  | 'path'
  | 'name'
  | 'workName'
  | 'namespaceName'
  | 'site'
  | 'pods'
  | 'flows'
  | 'secrets'
  | 'configMaps'
  | 'stores'
  | 'executors'
  | 'maxExecutors'
  | 'schedule'
  | 'operatorName'
  | 'acceptedRisks'
> {
  /** The store with the checkpoints of a stream. */
  readonly checkpoints?: StoreMount;
  readonly settings?: Record<string, string>;
  readonly monitoring?: MonitoringPlan;
  /** The workload type of the driver, and its further fields. */
  readonly driver: Pick<ComponentPlan, 'kind' | 'update'> & Partial<ComponentPlan>;
}

const DEFAULT_DRIVER_BYTES = 2048 * MIB;
const DEFAULT_EXECUTOR_BYTES = 4096 * MIB;
const BLOCK_MANAGER_PORT: PortPlan = {
  name: 'blocks',
  containerPort: BLOCKS_PORT,
  audience: Audience.PEERS,
  peers: [DRIVER, EXECUTOR],
};
const DRIVER_PORTS: PortPlan[] = [
  { name: 'rpc', containerPort: RPC_PORT, audience: Audience.PEERS, peers: [EXECUTOR] },
  { ...BLOCK_MANAGER_PORT, peers: [EXECUTOR] },
  // The web UI has no authentication and can end jobs, so only kubectl port-forward and, with metrics, Prometheus reach
  // it.
  { name: UI_PORT_NAME, containerPort: UI_PORT, audience: Audience.PEERS },
];

/** Returns the number of tasks that an executor runs at the same time. */
export function resolveExecutorCores(path: string, { coresPerExecutor = 1 }: SparkOptions): number {
  return checkWholeNumber(path, 'coresPerExecutor', coresPerExecutor, 1);
}

/** Returns the plan without guarantees and groups. */
export function sparkPlan(
  request: SparkRequest,
  application: Application,
): Omit<WorkloadPlan, 'guarantees' | 'groups'> {
  const { path, name, namespaceName, site, flows, monitoring, acceptedRisks } = request;
  const { options, program } = application;
  const { version, image } = options;
  checkRequest(request, options);
  const { data, logs } = dataAndLogStores(request, options);
  const { checkpoints, pods } = request;
  const workStores = [...(checkpoints ? [checkpoints] : []), ...data];
  const allStores = [...workStores, ...logs];
  const objectStores = allStores.flatMap(({ store }) => store.objects ?? []);
  const { secretVariables, identity } = resolveStoreCredentials(path, site, objectStores);
  const hasOwnIdentity = IDENTITY_FIELDS.some((field) => request.pods?.[field] !== undefined);
  if (!hasOwnIdentity) warnOfPodIdentity(path, site, version, objectStores, options.config);
  const javaAuthorities = caMounts(objectStores);
  const cores = resolveExecutorCores(path, options);
  const [driver, executor] = [
    resolvePodResources(path, DRIVER, 1, application),
    resolvePodResources(path, EXECUTOR, cores, application),
  ];
  const { volume, ephemeralStorageBytes } = localVolume(path, options);
  if (volume.bytes === undefined) warnOfDiskLimit(path, site, 'executorResources', 'shuffle data');
  const gracePeriodSeconds = executorGraceSeconds(site);
  const config = checkSparkConfig(path, options.config, monitoring ? METRICS_SETTINGS : {});
  checkOverwriteMode(path, data, config);
  checkOfficialImage(path, options, objectStores, request.configMaps.length > 0);
  const settings = {
    ...defaultSettings(version, gracePeriodSeconds),
    ...storeSettings(path, version, objectStores, config),
    ...kmsSettings(path, allStores),
    ...s3CommitSettings({ data, checkpoints, pods }, config),
    // Spark replaces the policy in the pod templates
    ...withoutUndefined({ 'spark.kubernetes.container.image.pullPolicy': request.pods?.pullImages }),
    ...config,
    ...FIXED_SETTINGS,
    ...(monitoring && METRICS_SETTINGS),
    ...driver.settings,
    ...executor.settings,
    ...executorSettings(request.executors, request.maxExecutors, cores, {
      ...executor.resources,
      cpuLimitMillis: effectiveCpuLimitMillis(site, executor.resources),
    }),
    ...(logs.length > 0 && { 'spark.eventLog.dir': hadoopUri(logs[0]), 'spark.eventLog.enabled': 'true' }),
    ...request.settings,
  };
  const start = driverStartFields({
    name,
    namespaceName,
    image,
    program,
    settings,
    scheduled: !!request.schedule,
    refersToScheduledTime: checkScheduledTime(request, program),
    checks: checkpoints ? queryCheckVariables(path, settings) : fileCheckVariables(path, application.python),
  });
  const common = {
    image,
    runAsUser: SPARK_USER,
    userName: 'spark',
    // the root file system is read-only, and a volume at the image's own working directory would hide programs in it
    workingDir: '/tmp',
    environment: { HOME: '/tmp' },
    secretVariables,
    secrets: request.secrets,
    configMaps: request.configMaps,
    identity,
    stores: objectStores,
    ...(javaAuthorities.length > 0 && { javaAuthorities }),
  };
  const components: ComponentPlan[] = [
    {
      ...common,
      name: DRIVER,
      replicas: 1,
      ...start,
      program,
      settings,
      resources: driver.resources,
      ports: DRIVER_PORTS,
      shared: sharedVolumePlans(allStores),
      permissions: driverPermissions(settings),
      steady: true,
      pod: request.pods,
      ...request.driver,
      environment: { ...common.environment, ...start.environment, ...request.driver.environment },
      fieldRefs: { ...start.fieldRefs, ...request.driver.fieldRefs },
    },
    {
      ...common,
      name: EXECUTOR,
      kind: ComponentKind.DEPLOYMENT,
      launchedBy: { component: DRIVER, variable: EXECUTOR_POD },
      replicas: request.maxExecutors ?? request.executors,
      resources: { ...executor.resources, ephemeralStorageBytes: ephemeralStorageBytes },
      ports: [BLOCK_MANAGER_PORT],
      volumes: [volume],
      shared: sharedVolumePlans(workStores),
      interruptible: options.spot ?? false,
      // Spark adds the preStop hook
      termination: { preStopSeconds: 0, stopSeconds: 0, gracePeriodSeconds },
      update: { strategy: UpdateStrategy.RECREATE },
      pod: executorPods(path, site, options, request.pods),
    },
  ];
  checkNoSecretInArguments(path, components[0], "Spark's web UI and event logs");
  return {
    name,
    namespaceName,
    system: 'spark',
    version: version.version,
    ...(!version.proven && { unproven: `spark ${version.minor}` }),
    site,
    // the driver is last, so that the objects of its executors are applied before it starts
    components: components.reverse(),
    claims: sharedClaimPlans(path, allStores),
    flows,
    // A PDB would only delay drains: the driver has no standby, and evicted executors move their data.
    pdbs: [],
    endpoints: [],
    certificates: [],
    tasks: [],
    monitoring,
    acceptedRisks,
    conflicts: [],
  };
}

/**
 * Returns the resources of a pod. They have no `heapBytes`, because Spark's own factors leave less beside the heap than
 * the rule memory/heap.
 */
function resolvePodResources(
  path: string,
  role: typeof DRIVER | typeof EXECUTOR,
  cores: number,
  { options, python }: Application,
) {
  const declared =
    role === DRIVER ? options.driverResources : { ...options.executorResources, ephemeralStorage: undefined };
  const request = resolveResources(path, declared, `${role}Resources`, 'remove it: only executors keep data on disk');
  const memory = podMemory(
    path,
    role,
    request.memoryRequestBytes ??
      request.memoryBytes ??
      (role === DRIVER ? DEFAULT_DRIVER_BYTES : DEFAULT_EXECUTOR_BYTES),
    python !== undefined,
    options.memory,
  );
  const resources: ResourcePlan = {
    cpuMillis: requestedCpuMillis(request, 1000 * cores),
    cpuLimitMillis: request.cpuLimitMillis,
    ...processMemory(request, memory.total * MIB),
  };
  return { resources, settings: memorySettings(role, memory) };
}

/** Returns the stores in `reads` and `writes`, and the store for event logs, which only the driver writes. */
function dataAndLogStores(
  { workName, stores = [] }: SparkRequest,
  { eventLogs }: SparkOptions,
): { data: StoreMount[]; logs: StoreMount[] } {
  const logs = eventLogs && eventLogs._toRequest();
  return {
    data: stores.map(({ store, written }) => storeMount(store, `${workName}-data`, dataMountPath, !written)),
    logs: logs ? [storeMount(logs, `${workName}-event-logs`, () => EVENT_LOGS_PATH)] : [],
  };
}

/** Variables that the library sets. */
const RESERVED_VARIABLES = [
  ...SCRIPT_VARIABLES,
  'CHECKPOINT_DIR',
  'CHECKPOINT_EVERY_SECONDS',
  'RUN_ID',
  SCHEDULED_TIME,
];

/** Returns whether the declaration refers to the time of a scheduled run. @throws if the driver lacks that variable */
function checkScheduledTime({ path, pods, schedule, operatorName }: SparkRequest, program: ProgramPlan): boolean {
  const textsByProp = { 'arguments': program.arguments, 'pods.environment': Object.values(pods?.environment ?? {}) };
  const [what] =
    Object.entries(textsByProp).find(([, texts]) => referencedNames(...texts).includes(SCHEDULED_TIME)) ?? [];
  if (what === undefined) return false;
  if (schedule && operatorName === undefined) return true;
  return refuse({
    path,
    what,
    problem: `only a BatchJob with a schedule and without an operator has ${SCHEDULED_TIME}, so the program would get the text $(${SCHEDULED_TIME})`,
    change: schedule ? 'remove operator' : 'write the time instead',
  });
}

function checkRequest({ path, site, pods, flows }: SparkRequest, options: SparkOptions): void {
  for (const [what, declared] of Object.entries({ pods, executorPods: options.executorPods })) {
    const reserved = variableNames(declared).find((name) => RESERVED_VARIABLES.includes(name));
    if (reserved === undefined) continue;
    refuse({ path, what, problem: `the library sets the variable ${reserved}`, change: 'rename it' });
  }
  if (selectsSpotNodes(site, pods)) {
    refuse({
      path,
      what: spotSelectingProp(site, pods),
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

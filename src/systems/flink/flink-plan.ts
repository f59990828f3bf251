import { FlinkOptions, FlinkStateBackend } from './flink-options';
import { FlinkVersion } from './flink-version';
import {
  checkProcessorNameLength,
  kubernetesClusterId,
  FLINK_USER,
  haClusterId,
  haConfigMapNames,
  IGNORE_UNCLAIMED_VARIABLE,
  LEADER,
  leaderName,
  findStartRecordName,
  runName,
  WORKER,
} from './identity';
import { checkOfficialImage } from './image';
import { log4jConfigFile } from './logging';
import {
  resolveLeaderMemory,
  resolveWorkerMemory,
  MemoryDivision,
  resolveMemoryDivision,
  leaderMemorySettings,
  DEFAULT_MANAGED_FRACTION,
  workerMemorySettings,
} from './memory';
import { operations } from './operations';
import { leaderPorts, LEADER_RPC_PORT, METRICS_PORT_PLAN, REST_PORT_NAME, WORKER_RPC_PORT, workerPorts } from './ports';
import { checkpointProgress } from './progress';
import { releaseVariables, restoreVariables } from './release';
import { Program, ResolvedProgram } from './resolved-program';
import { rpcSettings } from './rpc-connections';
import {
  factsFile,
  RUN_SCRIPTS,
  initialStateFields,
  unclaimedStateSettings,
  workerArguments,
  workerPermissions,
} from './run';
import { savepointTask } from './savepoint-task';
import { strippedScript } from './scripts';
import {
  addressSettings,
  checkFlinkConfig,
  configFile,
  identitySettings,
  jobSettings,
  LOCAL_RECOVERY_SETTINGS,
  metricSettings,
  offsetSettings,
  checkEmptyValues,
  WORK_PATH,
} from './settings';
import { FlinkStateStore, resolveFlinkStateStore } from './state';
import { objectStoresOfPods, resolveFlinkStoreAccess, StoreAccess } from './stores';
import { monitoring } from './watching';
import { WorkDistribution, resolveWorkDistribution } from './work';
import { fix } from '../../core/guarantees/fix';
import { refuse } from '../../core/guarantees/message';
import { suggestState } from '../../core/guarantees/words';
import { replaceImage } from '../../core/manifests/image-fields';
import {
  ProbePlan,
  ComponentKind,
  ComponentPlan,
  ConfigMapMountPlan,
  Credentials,
  SuccessPolicy,
  EndpointRole,
  Failure,
  TerminationPlan,
  GroupPlan,
  LossEffect,
  ApiPermission,
  ResourcePlan,
  MemberSelection,
  Takeover,
  UpdateStrategy,
  VolumePlan,
  WorkloadPlan,
} from '../../core/plan';
import { withoutUndefined } from '../../core/plan/absent';
import { warnOfDiskLimit } from '../../core/platform/limits';
import { GIB } from '../../core/props/bytes';
import { checkImage } from '../../core/props/image';
import { checkNoSecretInArguments } from '../../core/props/program';
import { resolveDiskBytes, requestedCpuMillis, resolveResources, processMemory } from '../../core/props/resources';
import { memberPlacement } from '../../workloads/cluster/members/placement';
import { localStateVolume, StreamRequest } from '../../workloads/stream/stream-request';

/**
 * The plan of a Flink application: leaders (JobManagers), of which one is active and the others are standbys, and
 * workers (TaskManagers).
 */

/** The values that the leaders and the workers of a processor share. */
interface Processor {
  readonly request: StreamRequest;
  readonly options: FlinkOptions;
  readonly image: string;
  readonly work: WorkDistribution;
  readonly state?: FlinkStateStore;
  readonly storeAccess: StoreAccess;
  /** Settings that apply with built-in objects and with an operator. */
  readonly settings: Record<string, string>;
  readonly program: Program;
}

const RUN_PATH = '/run/member';
const SAVEPOINT_PATH = '/etc/flink/savepoint';
/** The path in the workers' pods at which the files of the leaders' ConfigMap are mounted. */
const LEADERS_PATH = '/etc/flink/leaders';
/** The file in it that contains the leaders' image. */
const IMAGE_FILE = 'image';
/** The attempts of the leaders' Job. A stream has no end, so the Job must never give up. */
const UNLIMITED_ATTEMPTS = 2147483647;
/** `stopSeconds` is Flink's cluster.services.shutdown-timeout. The grace period is twice as long. */
const SHUTDOWN_TIMES: TerminationPlan = { preStopSeconds: 0, stopSeconds: 30, gracePeriodSeconds: 60 };
const MAX_ARGUMENT_BYTES = 100 * 1024;

/**
 * Returns the plan of a program. `python`: whether it is a Python program, which also needs managed memory for its
 * Python processes.
 */
export function flinkPlan(
  request: StreamRequest,
  options: FlinkOptions,
  { program, settings: programSettings, needsState, needsManagedMemory }: ResolvedProgram,
  python: boolean,
): WorkloadPlan {
  const { path, name, namespaceName, guarantees, site } = request;
  const { version } = options;
  const image = checkImage(path, 'image', options.image);
  checkOfficialImage(path, image, version);
  if (request.state) checkProcessorNameLength(request);
  const work = resolveWorkDistribution(path, request.parallelism, options);
  const backend = resolveStateBackend(options, request.state !== undefined);
  const state = request.state && resolveFlinkStateStore(request, version, request.state);
  const storeAccess = resolveFlinkStoreAccess(request, version, state);
  checkRestoreAndArguments(request, program);
  const settings = checkEmptyValues(path, version, {
    ...jobSettings(work, backend, state, request.checkpointSeconds),
    ...(!state && !needsState && offsetSettings(request, backend)),
    ...programSettings,
    ...storeAccess.settings,
    'io.tmp.dirs': WORK_PATH,
    ...(request.metrics && metricSettings(`${namespaceName}/${name}`)),
    ...checkFlinkConfig(path, version, guarantees.delivery, options.config),
    ...unclaimedStateSettings(request, options),
  });
  const processor: Processor = {
    request,
    options,
    image,
    work,
    storeAccess,
    settings,
    program,
    state,
  };
  const division = resolveMemoryDivision(
    path,
    options.memory,
    backend === FlinkStateBackend.HASHMAP && !python && !needsManagedMemory ? 0 : DEFAULT_MANAGED_FRACTION,
  );
  const components = [leaderComponent(processor), workerComponent(processor, division)];
  checkNoSecretInArguments(path, components[0], "the JobManager's log");
  const tasks = request.upgrade && state ? [savepointTask(request, version, image, state, request.upgrade)] : [];
  return {
    name,
    namespaceName,
    system: 'flink',
    version: version.version,
    ...(!version.proven && { unproven: `flink ${version.minor}` }),
    guarantees,
    site,
    components,
    groups: processorGroups(processor, components),
    ...(storeAccess.claims.length > 0 && { claims: storeAccess.claims }),
    ...(request.flows.length > 0 && { flows: request.flows }),
    pdbs: components
      .filter(({ replicas }) => replicas > 1)
      .map((component) => ({ components: [component.name], maxUnavailable: 1, evictsUnhealthyPods: true })),
    endpoints: [
      {
        name: REST_PORT_NAME,
        suffix: REST_PORT_NAME,
        component: LEADER,
        port: REST_PORT_NAME,
        role: EndpointRole.ANY,
        selectedBy: MemberSelection.ALL,
        encrypted: false,
        credentials: Credentials.NONE,
      },
    ],
    certificates: [],
    tasks: tasks.map((task) => ({ ...task, ...withoutUndefined({ pod: request.pods }) })),
    ...(request.metrics && { monitoring: monitoring(request, request.metrics, components) }),
    operations: operations(state !== undefined),
    acceptedRisks: request.acceptedRisks,
    conflicts: [],
  };
}

/**
 * Returns the state backend. A processor without state needs no disk, so it keeps its working state on the heap by
 * default.
 */
function resolveStateBackend({ stateBackend }: FlinkOptions, keepsState: boolean): FlinkStateBackend {
  return stateBackend ?? (keepsState ? FlinkStateBackend.ROCKSDB : FlinkStateBackend.HASHMAP);
}

function checkRestoreAndArguments({ path, state, restoreFrom, site }: StreamRequest, program: Program): void {
  if (restoreFrom && !state) {
    refuse({
      path,
      what: 'restoreFrom',
      got: 'a savepoint without state',
      expected: 'a store for the state of the new run',
      change: `remove restoreFrom, or ${suggestState(site)}`,
    });
  }
  const bytes = program.arguments.reduce((sum, word) => sum + Buffer.byteLength(word), 0);
  if (bytes > MAX_ARGUMENT_BYTES) {
    refuse({
      path,
      what: 'arguments',
      got: `${bytes} bytes`,
      expected: `at most ${MAX_ARGUMENT_BYTES}, because they are part of a command line`,
      change: 'put them into a file in the image',
    });
  }
}

function leaderComponent(processor: Processor): ComponentPlan {
  const { request, options, program, settings, state } = processor;
  const { path, guarantees } = request;
  const hasStandby = state !== undefined && guarantees.survives !== Failure.NONE;
  const resources = resolveResources(
    path,
    options.leaderResources,
    'leaderResources',
    'remove it: JobManagers keep no state on disk',
  );
  const memory = resolveLeaderMemory(path, resources.memoryRequestBytes ?? resources.memoryBytes ?? 2 * GIB);
  const leaderSettings = { ...settings, ...leaderMemorySettings(memory) };
  const { files, ...rest } = commonComponentFields(
    processor,
    leaderSettings,
    'start-leader.sh',
    leaderArguments(program),
  );
  return {
    ...rest,
    files: [...files, { name: IMAGE_FILE, content: `${pulledImage(processor)}\n` }],
    userWords: program.arguments.length,
    name: LEADER,
    ...(state ? statefulLeaderFields(request) : { ...STATELESS_LEADER_FIELDS, ...suspendedField(request) }),
    replicas: hasStandby ? 2 : 1,
    resources: { ...resolveCpu(resources, 500), ...processMemory(resources, memory.process), heapBytes: memory.heap },
    ports: [...leaderPorts(), ...(request.metrics ? [METRICS_PORT_PLAN] : [])],
    program: { ...program, ...initialStateFields(request, state) },
    ...(state && { permissions: leaderPermissions(request, options.version) }),
    configMaps: [...request.configMaps, ...savepointMount(request)],
    volumes: [{ name: 'work', path: WORK_PATH, persistent: false }],
    readinessProbe: {
      command: [],
      httpGet: { port: REST_PORT_NAME, path: '/config' },
      periodSeconds: 5,
      timeoutSeconds: 5,
      failureThreshold: 3,
    },
    livenessProbe: scriptProbe('alive'),
    environment: {
      ...scriptEnvironment(processor, LEADER_RPC_PORT),
      ...releaseVariables(request),
      ...(options.ignoreUnclaimedState && { [IGNORE_UNCLAIMED_VARIABLE]: 'true' }),
    },
    placement: hasStandby ? memberPlacement(request.guarantees, request.site, 2) : [],
  };
}

const RELEASE_REMEDY = 'raise release, so that the changed program continues from the last checkpoint';

/**
 * Returns the fields of leaders with state. Their metadata is stored under the ID of the run, so a changed program
 * needs a new run. Under the same ID, Flink 2.3.0 recovers the stored graph and jar, and ignores a changed image,
 * arguments and parallelism without an error. Deleting the Job doesn't delete that metadata.
 */
function statefulLeaderFields(request: StreamRequest): Pick<ComponentPlan, 'kind' | 'run' | 'update' | 'job'> {
  return {
    kind: ComponentKind.JOB,
    ...withoutUndefined({ run: runName(request) }),
    update: { strategy: UpdateStrategy.REPLACE, asks: RELEASE_REMEDY },
    job: {
      successPolicy: SuccessPolicy.ANY,
      backoffLimit: UNLIMITED_ATTEMPTS,
      restartsOnFailure: true,
      ...suspendedField(request),
    },
  };
}

/**
 * Returns the field `suspended` if the processor is suspended. Stopped leaders keep their metadata in the API server,
 * so the same run later continues from its last checkpoint.
 */
function suspendedField({ suspended }: StreamRequest): { suspended?: boolean } {
  return suspended ? { suspended } : {};
}

/**
 * The fields of a leader without state. It is stopped before the changed one starts, because two at the same time would
 * both read and write.
 */
const STATELESS_LEADER_FIELDS: Pick<ComponentPlan, 'kind' | 'update'> = {
  kind: ComponentKind.DEPLOYMENT,
  update: { strategy: UpdateStrategy.RECREATE },
};

/**
 * Returns the permissions of leaders. `create`, `list` and `watch` can't be limited to names. The other verbs are
 * limited if the names of the ConfigMaps are known for the version. Flink uses all seven, and no Leases. Without
 * `delete`, a stopped job repeats its cleanup and never ends.
 */
function leaderPermissions(
  request: StreamRequest,
  { _hasKnownConfigMapNames: knowsNames }: FlinkVersion,
): ApiPermission[] {
  const configMaps = { apiGroup: '', resource: 'configmaps' };
  const [unnamedVerbs, namedVerbs] = [
    ['create', 'list', 'watch'],
    ['delete', 'get', 'patch', 'update'],
  ];
  if (!knowsNames) return [{ ...configMaps, verbs: [...unnamedVerbs, ...namedVerbs].sort() }];
  return [
    { ...configMaps, verbs: unnamedVerbs },
    { ...configMaps, verbs: namedVerbs, resourceNames: haConfigMapNames(request) },
  ];
}

/**
 * Returns the arguments of start-leader.sh. Everything after `--` is passed to the program, even if it looks like an
 * option of Flink.
 */
function leaderArguments({ archive, entry, arguments: args }: Program): string[] {
  return [
    ...(entry === undefined ? [] : ['--job-classname', entry]),
    ...(archive === undefined ? [] : ['--jars', archive]),
    '--',
    ...args,
  ];
}

/**
 * Returns the mounted ConfigMap with the path from which the leaders start. They wait until the first worker creates
 * it.
 */
function savepointMount(request: StreamRequest): ConfigMapMountPlan[] {
  const record = findStartRecordName(request);
  return record === undefined ? [] : [{ name: 'savepoint', configMapName: record, path: SAVEPOINT_PATH }];
}

function workerComponent(processor: Processor, division: MemoryDivision): ComponentPlan {
  const { request, options, settings, state, work } = processor;
  const { ephemeralStorage: _, ...cpuAndMemory } = options.workerResources ?? {};
  const resources = resolveResources(request.path, cpuAndMemory, 'workerResources');
  const ephemeralStorageBytes = resolveDiskBytes(request.path, options.workerResources, 'workerResources');
  const memory = resolveWorkerMemory(
    request.path,
    resources.memoryRequestBytes ?? resources.memoryBytes ?? 4 * GIB,
    division,
  );
  const volume = localRecoveryVolume(request, options, state);
  if (volume && ephemeralStorageBytes !== undefined) {
    refuse({
      path: request.path,
      what: 'workerResources.ephemeralStorage',
      problem: 'it has no effect with localRecovery, which keeps the state on a volume',
      change: 'remove it, and write the size in localRecovery.size',
    });
  }
  if (!volume && ephemeralStorageBytes === undefined && state && options.stateBackend !== FlinkStateBackend.HASHMAP) {
    warnOfDiskLimit(request.path, request.site, 'workerResources', 'state');
  }
  const disk = ephemeralStorageBytes === undefined ? {} : { ephemeralStorageBytes };
  const localRecoverySettings = volume ? LOCAL_RECOVERY_SETTINGS : {};
  const args = state ? workerArguments(request, state) : [];
  const { files, ...rest } = commonComponentFields(
    processor,
    { ...settings, ...localRecoverySettings, ...workerMemorySettings(memory, division) },
    state ? 'start-release.sh' : 'start-worker.sh',
    args,
  );
  return {
    ...rest,
    files: [
      ...files,
      strippedScript(WORKER_ALIVE_SCRIPT),
      ...(state ? [...RUN_SCRIPTS.map(strippedScript), factsFile(request, options)] : []),
    ],
    name: WORKER,
    kind: volume ? ComponentKind.STATEFUL_SET : ComponentKind.DEPLOYMENT,
    replicas: work.workers,
    ...suspendedField(request),
    ...(volume && { restoresState: true }),
    resources: {
      ...resolveCpu(resources, 1000 * work.slotsPerWorker),
      ...processMemory(resources, memory.process),
      heapBytes: memory.frameworkHeap + memory.taskHeap,
      ...disk,
    },
    ports: [...workerPorts(), ...(request.metrics ? [METRICS_PORT_PLAN] : [])],
    ...(state && { permissions: workerPermissions(request) }),
    // with state this ConfigMap is immutable, so it always contains the image of the running job
    configMaps: [...request.configMaps, { name: 'leaders', configMapName: leaderName(request), path: LEADERS_PATH }],
    volumes: [
      volume ?? {
        name: 'work',
        path: WORK_PATH,
        persistent: false,
        bytes: ephemeralStorageBytes,
      },
    ],
    readinessProbe: scriptProbe('ready'),
    livenessProbe: workerLivenessProbe(),
    environment: {
      ...scriptEnvironment(processor, WORKER_RPC_PORT),
      ...releaseVariables(request),
      ...restoreVariables(request, state),
      IMAGE: pulledImage(processor),
      IMAGE_FILE: `${LEADERS_PATH}/${IMAGE_FILE}`,
      ...(volume && { RESOURCE_ID: 'true' }),
    },
    placement: memberPlacement(request.guarantees, request.site, work.workers).map((place) => ({
      ...place,
      required: false,
    })),
    update: { strategy: volume ? UpdateStrategy.ROLLING_UPDATE : UpdateStrategy.RECREATE },
  };
}

function localRecoveryVolume(
  { path, site }: StreamRequest,
  { localRecovery }: FlinkOptions,
  state?: FlinkStateStore,
): VolumePlan | undefined {
  if (localRecovery === undefined) return undefined;
  if (!state) {
    const expected = 'a store for checkpoints, because a restarted TaskManager recovers its part of a checkpoint';
    refuse({
      path,
      what: 'localRecovery',
      got: 'a volume without state',
      expected,
      change: `remove localRecovery, or ${suggestState(site)}`,
    });
  }
  return { name: 'work', path: WORK_PATH, ...localStateVolume(path, 'localRecovery', localRecovery) };
}

/** Returns the fields that leaders and workers have in common. */
function commonComponentFields(
  { request, options, image, state, storeAccess }: Processor,
  settings: Record<string, string>,
  startScript: string,
  args: string[],
) {
  const { namespaceName, name } = request;
  const allSettings = {
    ...settings,
    ...(state && identitySettings(namespaceName, kubernetesClusterId(request), haClusterId(request))),
    ...addressSettings(state ? undefined : `${name}-${LEADER}.${namespaceName}.svc`),
    ...rpcSettings(options.config),
  };
  const { secretVariables } = storeAccess;
  return {
    image,
    command: ['bash', `${RUN_PATH}/files/${startScript}`, ...args],
    runAsUser: FLINK_USER,
    userName: 'flink',
    settings,
    files: [
      configFile(options.version, allSettings),
      log4jConfigFile(request, options),
      ...['check.sh', 'flink-member.sh', startScript].map(strippedScript),
    ],
    runPath: RUN_PATH,
    secrets: request.secrets,
    ...(secretVariables.length > 0 && { secretVariables }),
    ...storeAccess.pods,
    stores: objectStoresOfPods(request),
    termination: SHUTDOWN_TIMES,
    pod: request.pods,
  };
}

/** The image that the pods run, which the platform may have replaced. */
function pulledImage({ request, image }: Processor): string {
  return replaceImage(request.site.images ?? {}, image);
}

/** Returns the variables for the program and the scripts. The header of each script describes its variables. */
function scriptEnvironment({ request, state, storeAccess }: Processor, port: number): Record<string, string> {
  return {
    ...deliveryVariable(request),
    CHECK_PORT: String(port),
    HIGHLY_AVAILABLE: String(state !== undefined),
    WORK_DIR: WORK_PATH,
    ...(storeAccess.plugins.length > 0 && { ENABLE_BUILT_IN_PLUGINS: storeAccess.plugins.join(';') }),
  };
}

/**
 * Returns the value for `KafkaSinkBuilder.setDeliveryGuarantee()`, which no property can set. With its default, a
 * checkpoint doesn't wait for the producer.
 */
function deliveryVariable({ flows }: StreamRequest): Record<string, string> {
  const hasTransactions = flows.some(({ transactionSeconds }) => transactionSeconds !== undefined);
  return { DELIVERY_GUARANTEE: hasTransactions ? 'EXACTLY_ONCE' : 'AT_LEAST_ONCE' };
}

function scriptProbe(kind: 'ready' | 'alive'): ProbePlan {
  return {
    command: ['bash', `${RUN_PATH}/files/check.sh`, kind],
    periodSeconds: kind === 'ready' ? 5 : 15,
    timeoutSeconds: 5,
    failureThreshold: kind === 'ready' ? 3 : 4,
  };
}

const WORKER_ALIVE_SCRIPT = 'worker-alive.sh';

/**
 * Returns the liveness probe of a worker. Four failures take as long as Flink's `heartbeat.timeout`. The grace period
 * is short, because a worker keeps nothing that a kill would lose, and a frozen one ignores SIGTERM.
 */
function workerLivenessProbe(): ProbePlan {
  return {
    ...scriptProbe('alive'),
    command: ['bash', `${RUN_PATH}/files/${WORKER_ALIVE_SCRIPT}`],
    timeoutSeconds: 15,
    terminationGracePeriodSeconds: 5,
  };
}

function resolveCpu(
  request: { cpuMillis?: number; cpuLimitMillis?: number },
  defaultMillis: number,
): Pick<ResourcePlan, 'cpuMillis' | 'cpuLimitMillis'> {
  const { cpuLimitMillis } = request;
  return {
    cpuMillis: requestedCpuMillis(request, defaultMillis),
    cpuLimitMillis,
  };
}

/**
 * Describes for the rules how leaders and workers recover. The leaders elect an active leader through the API server.
 * All state of the workers is also in the store: if a worker is lost, the work pauses, and continues from the store.
 *
 * A standby helps after a lost node, and is no faster than the restart of a killed process. A leader that is drained
 * releases its lease, but may take it again before it exits, so the standby can wait for the whole lease (Flink 2.3.0).
 */
function processorGroups({ state, request, work, settings }: Processor, [leaders]: ComponentPlan[]): GroupPlan[] {
  return [
    {
      name: 'leadership',
      components: [LEADER],
      copies: leaders.replicas,
      servesWith: 1,
      takeover: Takeover.SYSTEM,
      lossOfOne: LossEffect.PAUSE,
      holdsState: false,
      ...(!state &&
        request.guarantees.survives !== Failure.NONE && {
          moreBy: fix`${suggestState(request.site)}, so that a standby JobManager can take over`,
        }),
    },
    {
      name: 'work',
      components: [WORKER],
      copies: work.workers,
      servesWith: Math.ceil(work.parallelism / work.slotsPerWorker),
      takeover: Takeover.NOT_NEEDED,
      lossOfOne: LossEffect.PAUSE,
      holdsState: false,
      progress: checkpointProgress(request.path, settings, state !== undefined, request.checkpointSeconds),
    },
  ];
}

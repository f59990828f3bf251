import { FlinkOptions, FlinkStateBackend } from './flink-options';
import { FlinkVersion } from './flink-version';
import {
  checkName,
  clusterIdOf,
  FLINK_USER,
  haIdOf,
  knownConfigMaps,
  LEADER,
  leaderName,
  recordOf,
  runName,
  WORKER,
} from './identity';
import { warnOfImageVersion } from './image';
import { logFile } from './logging';
import {
  checkedLeaderMemory,
  checkedWorkerMemory,
  Division,
  divisionOf,
  leaderMemorySettings,
  MANAGED_FRACTION,
  workerMemorySettings,
} from './memory';
import { operations } from './operations';
import { leaderPorts, LEADER_RPC, METRICS_PORT_PLAN, REST_PORT, WORKER_RPC, workerPorts } from './ports';
import { progressOf } from './progress';
import { releaseScripts, releaseVariables, restoreVariables, START_RELEASE, warnOfNeedlessRestore } from './release';
import { rpcSettings } from './rpc-connections';
import {
  declaredPath,
  factsFile,
  RUN_SCRIPTS,
  startOf,
  unclaimedStateSettings,
  workerArguments,
  workerPermissions,
} from './run';
import { savepointTask } from './savepoint-task';
import { plainScript, script } from './scripts';
import {
  addressSettings,
  checkedConfig,
  configFile,
  identitySettings,
  jobSettings,
  LOCAL_RECOVERY_SETTINGS,
  metricSettings,
  readable,
  WORK_PATH,
} from './settings';
import { FlinkState, stateOf } from './state';
import { objectStoresOf, storeAccess, StoreAccess } from './stores';
import { monitoring } from './watching';
import { Work, workOf } from './work';
import { refuse } from '../../core/guarantees/message';
import { replaced } from '../../core/manifests/image-fields';
import {
  CheckPlan,
  ComponentLife,
  ComponentPlan,
  ConfigMountPlan,
  Credentials,
  Domain,
  DoneWhen,
  EndpointRole,
  Failure,
  FarewellPlan,
  FilePlan,
  GroupPlan,
  LossEffect,
  PermissionPlan,
  PlacementPlan,
  ProgramPlan,
  ResourcePlan,
  RoleTold,
  Takeover,
  UpdateOrder,
  VolumePlan,
  WorkloadPlan,
} from '../../core/plan';
import { withoutUndefined } from '../../core/plan/absent';
import { warnOfDiskLimit } from '../../core/platform/limits';
import { GIB, MIB } from '../../core/props/bytes';
import { checkedImage } from '../../core/props/image';
import { diskBytesOf, requestedCpuMillis, resourcesOf } from '../../core/props/resources';
import { required } from '../../core/props/values';
import { runAddedScript } from '../../core/script/added-script';
import { storeExample } from '../../core/store/example';
import { StreamRequest } from '../../workloads/stream/stream-application';

/**
 * The plan of a Flink application: leaders (JobManagers), of which one is active and the others are standbys, and workers (TaskManagers).
 */

/** The program of a job, without the savepoint from which it starts. */
export type Program = Omit<ProgramPlan, 'beginsWith' | 'replacesState'>;

/** The values that the leaders and the workers of a processor share. */
interface Processor {
  readonly request: StreamRequest;
  readonly options: FlinkOptions;
  readonly image: string;
  readonly work: Work;
  readonly state?: FlinkState;
  readonly stores: StoreAccess;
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
const IGNORE_UNCLAIMED = 'ignore-unclaimed.sh';
/** The attempts of the leaders' Job. A stream has no end, so the Job must never give up. */
const FOR_EVER = 2147483647;
/** `stopSeconds` is Flink's cluster.services.shutdown-timeout. The grace period is twice as long. */
const FAREWELL: FarewellPlan = { waitSeconds: 0, stopSeconds: 30, graceSeconds: 60 };
const MOST_WORD_BYTES = 100 * 1024;

/** Returns the plan of a program. `python`: whether it is a Python program, which also needs managed memory for its Python processes. */
export function flinkPlan(
  request: StreamRequest,
  options: FlinkOptions,
  program: Program,
  python: boolean,
): WorkloadPlan {
  const { path, name, namespaceName, promise, site } = request;
  const { version } = options;
  const image = checkedImage(path, 'image', options.image);
  warnOfImageVersion(path, image, version);
  if (request.state) checkName(request);
  const work = workOf(path, request.parallelism, options);
  const backend = backendOf(path, options, request.state !== undefined);
  const state = request.state && stateOf(request, version, request.state);
  const stores = storeAccess(request, version, state);
  checkRun(request, program);
  warnOfNeedlessRestore(request);
  checkEnvironment(path, options);
  const settings = readable(path, version, {
    ...jobSettings(work, backend, state, request.checkpointSeconds),
    ...stores.settings,
    'io.tmp.dirs': WORK_PATH,
    ...(request.metrics && metricSettings(`${namespaceName}/${name}`)),
    ...checkedConfig(path, version, promise.delivery, options.config),
    ...unclaimedStateSettings(request, options),
  });
  const processor: Processor = {
    request,
    options,
    image,
    work,
    stores,
    settings,
    program,
    state,
  };
  const division = divisionOf(
    path,
    options.memory,
    backend === FlinkStateBackend.HASHMAP && !python ? 0 : MANAGED_FRACTION,
  );
  const components = [leader(processor), worker(processor, division)];
  const tasks = request.upgrade && state ? [savepointTask(request, version, image, state, request.upgrade)] : [];
  return {
    name,
    namespaceName,
    system: 'flink',
    version: version.version,
    ...(!version.proven && { unproven: `flink ${version.minor}` }),
    promise,
    site,
    components,
    groups: groups(processor, components),
    ...(stores.claims.length > 0 && { claims: stores.claims }),
    ...(request.flows.length > 0 && { flows: request.flows }),
    budgets: components
      .filter(({ replicas }) => replicas > 1)
      .map((component) => ({ components: [component.name], maxUnavailable: 1, evictsUnready: true })),
    endpoints: [
      {
        name: REST_PORT,
        suffix: REST_PORT,
        component: LEADER,
        port: REST_PORT,
        role: EndpointRole.ANY,
        told: RoleTold.ALL,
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

/** Returns the state backend. A processor without state needs no disk, so it keeps its working state on the heap by default. */
function backendOf(path: string, options: FlinkOptions, keepsState: boolean): FlinkStateBackend {
  const { stateBackend = keepsState ? FlinkStateBackend.ROCKSDB : FlinkStateBackend.HASHMAP } = options;
  if (Object.values(FlinkStateBackend).includes(stateBackend)) return stateBackend;
  return refuse({
    path,
    what: 'stateBackend',
    got: `'${stateBackend}'`,
    expected: 'FlinkStateBackend.ROCKSDB or FlinkStateBackend.HASHMAP',
    change: 'write one of them',
  });
}

function checkRun({ path, state, restoreFrom, site }: StreamRequest, program: Program): void {
  if (restoreFrom && !state) {
    refuse({
      path,
      what: 'restoreFrom',
      got: 'a savepoint without state',
      expected: 'a store for the state of the new run',
      change: `remove restoreFrom, or write state: ${storeExample(site.platform)}`,
    });
  }
  const bytes = program.arguments.reduce((sum, word) => sum + Buffer.byteLength(word), 0);
  if (bytes > MOST_WORD_BYTES) {
    refuse({
      path,
      what: 'arguments',
      got: `${bytes} bytes`,
      expected: `at most ${MOST_WORD_BYTES}, because they are part of a command line`,
      change: 'put them into a file in the image',
    });
  }
}

/** Variables that the scripts of this library and of Flink use. Users can't set them. */
const OWN_VARIABLES = [
  'AWS_ACCESS_KEY_ID',
  'AWS_SECRET_ACCESS_KEY',
  'CHECK_PORT',
  'ENABLE_BUILT_IN_PLUGINS',
  'FLINK_BIN_DIR',
  'FLINK_CONF_DIR',
  'FLINK_HOME',
  'FLINK_LIB_DIR',
  'FLINK_LOG_DIR',
  'FLINK_OPT_DIR',
  'FLINK_PID_DIR',
  'FLINK_PLUGINS_DIR',
  'HIGHLY_AVAILABLE',
  'HOSTNAME',
  'IMAGE',
  'IMAGE_FILE',
  'MEMBER_DIR',
  'PROC',
  'RESOURCE_ID',
  'SAVEPOINT',
  'SAVEPOINT_FILE',
  'WORK_DIR',
];

function checkEnvironment(path: string, { environment: plain = {}, secretEnvironment = [] }: FlinkOptions): void {
  const names = [...Object.keys(plain), ...secretEnvironment.map(({ name }) => name)];
  for (const [at, name] of names.entries()) {
    if (/^[A-Za-z_][A-Za-z0-9_]*$/.test(name) && !OWN_VARIABLES.includes(name) && names.indexOf(name) === at) continue;
    refuse({
      path,
      what: 'environment',
      got: `the name '${name}'${names.indexOf(name) === at ? '' : ' twice'}`,
      expected: 'unique names of letters, digits and underscores, which the start scripts do not use',
      change: 'rename it',
    });
  }
}

function leader(processor: Processor): ComponentPlan {
  const { request, options, program, settings, state } = processor;
  const { path, restoreFrom, promise } = request;
  const standby = state !== undefined && promise.survives !== Failure.NONE;
  const resources = resourcesOf(
    path,
    options.leaderResources,
    'leaderResources',
    'remove it: JobManagers keep no state on disk',
  );
  const memory = checkedLeaderMemory(path, resources.memoryBytes ?? 2 * GIB);
  const own = { ...settings, ...leaderMemorySettings(memory) };
  const { files, ...rest } = common(processor, own, script('start-leader.sh'), leaderCommand(program));
  const hasStart = request.release !== undefined || (restoreFrom !== undefined && !restoreFrom.empty);
  const dropsState = options.ignoreUnclaimedState && hasStart;
  return {
    ...rest,
    ...(dropsState && { command: ['bash', `${RUN_PATH}/files/${IGNORE_UNCLAIMED}`, ...leaderCommand(program)] }),
    files: [
      ...files,
      ...(dropsState ? [script(IGNORE_UNCLAIMED)] : []),
      { name: IMAGE_FILE, content: `${pulledImage(processor)}\n` },
    ],
    name: LEADER,
    ...(state ? fixedRun(request) : { ...EXCHANGED, ...suspension(request) }),
    replicas: standby ? 2 : 1,
    resources: { ...cpuOf(resources, 500), memoryBytes: memory.process, heapBytes: memory.heap },
    ports: [...leaderPorts(), ...(request.metrics ? [METRICS_PORT_PLAN] : [])],
    program: { ...program, ...startOf(request, state) },
    ...(state && { permissions: leaderPermissions(request, options.version) }),
    configs: [...request.configs, ...savepointMount(request)],
    volumes: [{ name: 'work', path: WORK_PATH, durable: false }],
    gate: { command: [], http: { port: REST_PORT, path: '/config' }, everySeconds: 5, timeoutSeconds: 5, failures: 3 },
    alive: check('alive'),
    environment: { ...environment(processor, LEADER_RPC), ...declaredPath(request), ...releaseVariables(request) },
    placement: standby ? placement(request, 2) : [],
  };
}

const TO_CHANGE =
  "write restoreFrom: Savepoint.named('...') with a new name, so that the changed program continues from the last checkpoint. To stop the current program with a savepoint first, apply upgrade: Savepoint.to('...') with the same name";
const TO_RELEASE = 'raise release, so that the changed program continues from the last checkpoint';

/** Returns the fields of leaders with state. Their metadata is stored under the ID of the run, so a changed program needs a new run. */
function fixedRun(request: StreamRequest): Pick<ComponentPlan, 'life' | 'run' | 'update' | 'finish'> {
  return {
    life: ComponentLife.RUN_TO_COMPLETION,
    ...withoutUndefined({ run: runName(request) }),
    update: { order: UpdateOrder.REPLACE, asks: request.release === undefined ? TO_CHANGE : TO_RELEASE },
    finish: { doneWhen: DoneWhen.ANY, attempts: FOR_EVER, inPlace: true, ...suspension(request) },
  };
}

/** Leaders that are stopped keep their metadata in the API server, so the same run continues from its last checkpoint. */
function suspension({ suspended }: StreamRequest): { suspended?: boolean } {
  return suspended ? { suspended } : {};
}

/** The fields of a leader without state. It is stopped before the changed one starts, because two at the same time would both read and write. */
const EXCHANGED: Pick<ComponentPlan, 'life' | 'update'> = {
  life: ComponentLife.STATELESS,
  update: { order: UpdateOrder.ALL_AT_ONCE },
};

/**
 * Returns the permissions of leaders. `create`, `list` and `watch` can't be limited to names. The other verbs are limited if the names of the
 * ConfigMaps are known for the version.
 */
function leaderPermissions(request: StreamRequest, { _knownNames: knownNames }: FlinkVersion): PermissionPlan[] {
  const on = { apiGroup: '', resource: 'configmaps' };
  const [any, named] = [
    ['create', 'list', 'watch'],
    ['delete', 'get', 'patch', 'update'],
  ];
  if (!knownNames) return [{ ...on, verbs: [...any, ...named].sort() }];
  return [
    { ...on, verbs: any },
    { ...on, verbs: named, resourceNames: knownConfigMaps(request) },
  ];
}

/** Returns the arguments of start-leader.sh. Everything after `--` is passed to the program, even if it looks like an option of Flink. */
function leaderCommand({ archive, entry, arguments: words }: Program): string[] {
  return [
    ...(entry === undefined ? [] : ['--job-classname', entry]),
    ...(archive === undefined ? [] : ['--jars', archive]),
    '--',
    ...words,
  ];
}

/** Returns the mounted ConfigMap with the path from which the leaders start. They wait until the Job of `upgrade` or the first worker creates it. */
function savepointMount(request: StreamRequest): ConfigMountPlan[] {
  const record = recordOf(request);
  return record === undefined ? [] : [{ name: 'savepoint', configMapName: record, path: SAVEPOINT_PATH }];
}

function worker(processor: Processor, division: Division): ComponentPlan {
  const { request, options, settings, state, work } = processor;
  const { ephemeralStorage: _, ...computing } = options.workerResources ?? {};
  const resources = resourcesOf(request.path, computing, 'workerResources');
  const diskBytes = diskBytesOf(request.path, options.workerResources, 'workerResources');
  const memory = checkedWorkerMemory(request.path, resources.memoryBytes ?? 4 * GIB, division);
  const volume = localVolume(request, options, state);
  if (volume && diskBytes !== undefined) {
    refuse({
      path: request.path,
      what: 'workerResources.ephemeralStorage',
      problem: 'it has no effect with localRecovery, which keeps the state on a volume',
      change: 'remove it, and write the size in localRecovery.size',
    });
  }
  if (!volume && diskBytes === undefined && state && options.stateBackend !== FlinkStateBackend.HASHMAP) {
    warnOfDiskLimit(request.path, request.site, 'workerResources', 'state');
  }
  const disk = diskBytes === undefined ? {} : { diskBytes };
  const local = volume ? LOCAL_RECOVERY_SETTINGS : {};
  const words = state ? workerArguments(request, state) : [];
  const { files, ...rest } = common(
    processor,
    { ...settings, ...local, ...workerMemorySettings(memory, division) },
    request.release === undefined ? script('start-worker.sh') : plainScript(START_RELEASE),
    words,
  );
  return {
    ...rest,
    files: [
      ...files,
      plainScript(WORKER_ALIVE),
      ...(state ? [...runScripts(request), factsFile(request, options)] : []),
    ],
    name: WORKER,
    life: volume ? ComponentLife.MEMBER : ComponentLife.STATELESS,
    replicas: work.workers,
    ...suspension(request),
    ...(volume && { restoresState: true }),
    resources: {
      ...cpuOf(resources, 1000 * work.slots),
      memoryBytes: memory.process,
      heapBytes: memory.frameworkHeap + memory.taskHeap,
      ...disk,
    },
    ports: [...workerPorts(), ...(request.metrics ? [METRICS_PORT_PLAN] : [])],
    ...(state && { permissions: workerPermissions(request) }),
    // with state this ConfigMap is immutable, so it always contains the image of the running job
    configs: [...request.configs, { name: 'leaders', configMapName: leaderName(request), path: LEADERS_PATH }],
    volumes: [
      volume ?? {
        name: 'work',
        path: WORK_PATH,
        durable: false,
        bytes: diskBytes,
      },
    ],
    gate: check('ready'),
    alive: workerAlive(),
    environment: {
      ...environment(processor, WORKER_RPC),
      ...declaredPath(request),
      ...releaseVariables(request),
      ...restoreVariables(request, state),
      IMAGE: pulledImage(processor),
      IMAGE_FILE: `${LEADERS_PATH}/${IMAGE_FILE}`,
      ...(volume && { RESOURCE_ID: 'true' }),
    },
    placement: placement(request, work.workers).map((place) => ({ ...place, hard: false })),
    update: { order: volume ? UpdateOrder.SERIAL : UpdateOrder.ALL_AT_ONCE },
  };
}

function runScripts({ release }: StreamRequest): FilePlan[] {
  return release === undefined ? RUN_SCRIPTS.map(plainScript) : releaseScripts();
}

function localVolume(
  { path, site }: StreamRequest,
  { localRecovery }: FlinkOptions,
  state?: FlinkState,
): VolumePlan | undefined {
  if (localRecovery === undefined) return undefined;
  if (!state) {
    const expected = 'a store for checkpoints, because a restarted TaskManager recovers its part of a checkpoint';
    refuse({
      path,
      what: 'localRecovery',
      got: 'a volume without state',
      expected,
      change: `remove localRecovery, or write state: ${storeExample(site.platform)}`,
    });
  }
  const { size, storageClass } = required(path, 'localRecovery', localRecovery, 'size', '{ size: Size.gibibytes(50) }');
  const bytes = required(path, 'localRecovery.size', size, 'toKibibytes', 'Size.gibibytes(50)').toKibibytes() * 1024;
  if (!(bytes >= GIB)) {
    refuse({
      path,
      what: 'localRecovery.size',
      got: `${bytes / MIB} MiB`,
      expected: '1 GiB or more',
      change: 'write localRecovery: { size: Size.gibibytes(50) }',
    });
  }
  // the volume is not retained, because its state can be read from the store again
  return {
    name: 'work',
    path: WORK_PATH,
    bytes,
    durable: true,
    retain: false,
    storageClass,
  };
}

/** Returns the fields that leaders and workers have in common. */
function common(
  { request, options, image, state, stores }: Processor,
  settings: Record<string, string>,
  start: FilePlan,
  words: string[],
) {
  const { namespaceName, name } = request;
  const whole = {
    ...settings,
    ...(state && identitySettings(namespaceName, clusterIdOf(request), haIdOf(request))),
    ...addressSettings(state ? undefined : `${name}-${LEADER}.${namespaceName}.svc`),
    ...rpcSettings(request, options.config),
  };
  const secretVariables = [...stores.secretVariables, ...(options.secretEnvironment ?? [])];
  return {
    image,
    command: ['bash', `${RUN_PATH}/files/${start.name}`, ...words],
    user: FLINK_USER,
    userName: 'flink',
    settings,
    files: [
      configFile(options.version, whole),
      logFile(request.path, options.logLevel),
      ...['check.sh', 'flink-member.sh'].map(script),
      start,
    ],
    runPath: RUN_PATH,
    secrets: request.secrets,
    ...(secretVariables.length > 0 && { secretVariables }),
    ...stores.pods,
    stores: objectStoresOf(request),
    farewell: FAREWELL,
    pod: request.pods,
  };
}

/** The image that the pods run, which the platform may have replaced. */
function pulledImage({ request, image }: Processor): string {
  return replaced(request.site.images ?? {}, image);
}

/** Returns the variables for the scripts. The header of each script describes its variables. */
function environment({ options, state, stores }: Processor, port: number): Record<string, string> {
  return {
    ...options.environment,
    CHECK_PORT: String(port),
    HIGHLY_AVAILABLE: String(state !== undefined),
    WORK_DIR: WORK_PATH,
    ...(stores.plugins.length > 0 && { ENABLE_BUILT_IN_PLUGINS: stores.plugins.join(';') }),
  };
}

function check(what: 'ready' | 'alive'): CheckPlan {
  return {
    command: ['bash', `${RUN_PATH}/files/check.sh`, what],
    everySeconds: what === 'ready' ? 5 : 15,
    timeoutSeconds: 5,
    failures: what === 'ready' ? 3 : 4,
  };
}

const WORKER_ALIVE = 'worker-alive.sh';

/** Four failures take as long as Flink's `heartbeat.timeout`. A worker keeps nothing that a kill would lose, and a frozen one ignores SIGTERM. */
function workerAlive(): CheckPlan {
  return {
    ...check('alive'),
    command: runAddedScript(`${RUN_PATH}/files/${WORKER_ALIVE}`),
    timeoutSeconds: 15,
    graceSeconds: 5,
  };
}

function cpuOf(
  request: { cpuMillis?: number; cpuLimitMillis?: number },
  byDefault: number,
): Pick<ResourcePlan, 'cpuMillis' | 'cpuLimitMillis'> {
  const { cpuLimitMillis } = request;
  return {
    cpuMillis: requestedCpuMillis(request, byDefault),
    cpuLimitMillis,
  };
}

/** Returns the limits of pods per node and zone: hard limits if `survives` needs them, otherwise soft limits. */
function placement({ promise, site }: StreamRequest, replicas: number): PlacementPlan[] {
  if (replicas === 1) return [];
  const zones = site.zones.length;
  return [
    { over: Domain.HOST, atMost: 1, hard: promise.survives !== Failure.NONE },
    ...(zones > 1
      ? [{ over: Domain.ZONE, atMost: Math.ceil(replicas / zones), hard: promise.survives === Failure.ZONE }]
      : []),
  ];
}

/**
 * Returns the groups. The leaders elect an active leader through the API server. All state of the workers is also in the store: if a worker is lost,
 * the work pauses, and continues from the store.
 */
function groups({ state, request, work, settings }: Processor, [leaders]: ComponentPlan[]): GroupPlan[] {
  return [
    {
      name: 'leadership',
      components: [LEADER],
      copies: leaders.replicas,
      servesWith: 1,
      takeover: Takeover.SYSTEM,
      lossOfOne: LossEffect.PAUSE,
      holdsState: false,
      ...(!state && {
        moreBy: `write state: ${storeExample(request.site.platform)}, so that a standby JobManager can take over`,
      }),
    },
    {
      name: 'work',
      components: [WORKER],
      copies: work.workers,
      servesWith: Math.ceil(work.parallelism / work.slots),
      takeover: Takeover.NOT_NEEDED,
      lossOfOne: LossEffect.PAUSE,
      holdsState: false,
      progress: progressOf(request.path, settings, state !== undefined, request.checkpointSeconds),
    },
  ];
}

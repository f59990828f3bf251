import { Duration } from 'cdk8s';
import { earlierPlace, RunFolder } from './after';
import { CheckpointRequest } from './checkpoints';
import { programOf } from './command';
import { DataSet } from './data-set';
import { withoutOverridden } from './defaults';
import { TrainingRequest } from './framework';
import { addressOf, Place, placesOf } from './places';
import { podResourcesOf, temporaryBytesOf } from './scratch';
import { TrainingJobProps } from './training-props';
import { refuse } from '../../core/guarantees/message';
import { bytes as inWords } from '../../core/guarantees/words';
import { Failure, FarewellPlan, PodPlan, QueuePlan, ResourcePlan, SitePlan, VolumePlan } from '../../core/plan';
import { acceptedRisks } from '../../core/props/construct';
import { checkedImage } from '../../core/props/image';
import { spotNodes, STAYING } from '../../core/props/nodes';
import { respelled } from '../../core/props/typed-values';
import { required, shown, wholeNumber, wholeSeconds, word } from '../../core/props/values';
import { IStore } from '../../core/store';
import { JOB_PLACEHOLDER } from '../../render/builtin/job-name';
import { Renderer } from '../../render/renderer';

/** The time in addition to a checkpoint, until the signal arrives and until the process has ended. It is the default grace period of Kubernetes. */
const SLACK_SECONDS = 30;
/**
 * The exit codes of Python and shells for errors that another attempt can't fix: https://docs.python.org/3/library/sys.html#sys.exit,
 * https://pubs.opengroup.org/onlinepubs/9799919799/utilities/V3_chap02.html (2.8.2)
 */
const FATAL_EXIT_CODES = [2, 126, 127];
const ATTEMPTS = 3;
/** The default of `interruptions` on spot nodes. */
const INTERRUPTIONS = 20;
/** The time until all nodes are available. Spot nodes can be scarce. */
const START = Duration.hours(1);
const START_ON_SPOT = Duration.hours(3);
const USER = 1000;
/**
 * Python needs these variables because the root file system is read-only, and most images have no user with this ID:
 * https://docs.python.org/3/library/os.path.html#os.path.expanduser, https://docs.python.org/3/library/getpass.html#getpass.getuser
 */
const ACCOUNT = { HOME: '/tmp', USER: 'trainer' };

/** The names of a job, its platform, and the renderer and queue that are declared for it. */
interface Declared {
  readonly path: string;
  /** The job's name without its run. */
  readonly id: string;
  readonly name: string;
  readonly namespaceName: string;
  readonly site: SitePlan;
  readonly mechanism: Renderer;
  readonly queue?: QueuePlan;
  /** The checkpoints of the job that it waits for. */
  readonly earlier?: RunFolder;
}

function checkpointsOf(path: string, { checkpoints }: TrainingJobProps): CheckpointRequest | undefined {
  const call = '_connectSource' in Object(checkpoints) ? 'store(store' : "claim('mnist'";
  const example = `Checkpoints.${call}, { every: Duration.minutes(10), takes: Duration.seconds(40) })`;
  return checkpoints && required(path, 'checkpoints', checkpoints, '_toRequest', example)._toRequest();
}

/** Returns the location of a run's checkpoints, if it has any. `id`: the job's name without its run. */
export function runFolder(path: string, id: string, props: TrainingJobProps): RunFolder | undefined {
  const checkpoints = checkpointsOf(path, props);
  return (
    checkpoints && {
      place: place('checkpoints', checkpoints.store, '/checkpoints', false, `${id}-checkpoints`),
      folder: `${id}/${props.run}`,
    }
  );
}

/** Returns the location of a run's output, if it has any. `id`: the job's name without its run. */
export function outputFolder(path: string, id: string, { output, run }: TrainingJobProps): RunFolder | undefined {
  if (output === undefined) return undefined;
  const store = required(path, 'output', output, 'toRequest', "SharedVolume.existing('results')").toRequest();
  return { place: place('output', store, '/output', false, `${id}-output`), folder: `${id}/${run}` };
}

/** Returns the validated declaration with all defaults filled in. */
export function requestOf(
  { path, id, name, namespaceName, site, mechanism, queue, earlier }: Declared,
  props: TrainingJobProps,
): TrainingRequest {
  const checkpoints = checkpointsOf(path, props);
  const kept = runFolder(path, id, props);
  const output = outputFolder(path, id, props);
  const sets = dataSets(path, props.data).map((set) => dataPlace(path, set));
  checkMountedOnce(path, sets);
  const cache = props.cache && cachePlace(path, id, props.cache);
  const own = [...(kept ? [kept.place] : []), ...sets, ...(cache ? [cache] : []), ...(output ? [output.place] : [])];
  const before = earlier && earlierPlace(earlier, own);
  const places = placesOf(path, site, before && !own.includes(before) ? [...own, before] : own);
  const start = props.schedule === undefined ? '' : `/${JOB_PLACEHOLDER}`;
  // Some controllers reject fatal exit codes, so with a controller there are none by default.
  const {
    attempts = ATTEMPTS,
    fatalExitCodes = props.controller ? [] : FATAL_EXIT_CODES,
    suspended = false,
    spot = false,
    user = USER,
  } = props;
  const {
    interruptions = spot && attempts > 0 && !props.sweep ? INTERRUPTIONS : 0,
    startDeadline = spot ? START_ON_SPOT : START,
  } = props;
  if (suspended && props.schedule === undefined && queue?.heldBackBy !== undefined) {
    refuse({
      path,
      what: 'suspended',
      got: `true in ${queue.name}, a queue of ${queue.keptBy}`,
      expected: `only one of them, because ${queue.keptBy} decides when work starts, and would start this job as soon as there is capacity`,
      change: `remove suspended, and hold the job back with ${queue.heldBackBy}; or remove queue`,
    });
  }
  const resources = workerResources(path, props);
  const cheap = spot ? [spotNodes(path, site)] : [];
  const startedTogetherBy = gangSchedulerName(mechanism, queue);
  return {
    path,
    name,
    namespaceName,
    image: checkedImage(path, 'image', props.image),
    ...programOf(path, props),
    user: wholeNumber(path, 'user', user, 1),
    resources,
    slice: props.accelerators?._slice,
    oneTemplate: props.controller === undefined,
    ...(props.shell === false && { shell: false }),
    environment: withoutOverridden(props, {
      ...places.environment,
      TRAINING_RUN: props.run,
      ...ACCOUNT,
      PYTHONUNBUFFERED: '1',
      ...(cache && { XDG_CACHE_HOME: addressOf(cache) }),
      ...(before && { AFTER_CHECKPOINT_DIR: `${addressOf(before)}/${earlier!.folder}` }),
      ...(kept && {
        CHECKPOINT_DIR: `${addressOf(kept.place)}/${kept.folder}${start}`,
        CHECKPOINT_EVERY_SECONDS: String(checkpoints!.everySeconds),
      }),
      ...(output && { OUTPUT_DIR: `${addressOf(output.place)}/${output.folder}${start}` }),
      ...Object.fromEntries(sets.map((set, at) => dataVariable(path, props.data![at], set))),
    }),
    secretVariables: [...(props.secretVariables ?? []), ...places.secretVariables],
    ...(places.secrets.length > 0 && { secrets: places.secrets }),
    volumes: [sharedMemory(path, props, resources)],
    shared: places.shared,
    claims: places.claims,
    identity: places.identity,
    stores: places.stores,
    interruptible: spot,
    pods: podsOf(site, props, [props.accelerators?._nodes(path, site) ?? {}, ...cheap]),
    podsWithoutDevices: podsOf(site, props, cheap),
    farewell: farewell(checkpoints),
    startSeconds: wholeSeconds(path, 'startDeadline', startDeadline, 'Duration.hours(1)'),
    temporaryBytes: temporaryBytesOf(path, site, props, resources.diskBytes),
    startOvers: wholeNumber(path, 'attempts', attempts, 0) + wholeNumber(path, 'interruptions', interruptions, 0),
    ...(props.deadline !== undefined && {
      deadlineSeconds: wholeSeconds(path, 'deadline', props.deadline, 'Duration.hours(24)'),
    }),
    fatalExitCodes,
    suspended,
    progress: {
      keptOutside: checkpoints !== undefined,
      ...(checkpoints && { everySeconds: checkpoints.everySeconds }),
    },
    startedTogetherBy,
    queue,
    // Lost pods and node drains interrupt the work. It continues after them, not during them.
    promise: { survives: Failure.NONE, keepsAcknowledgedWrites: false, servesDuringMaintenance: false },
    site,
    acceptedRisks: acceptedRisks(path, props.acceptedRisks),
  };
}

function gangSchedulerName(mechanism: Declared['mechanism'], queue: QueuePlan | undefined): string | undefined {
  if (mechanism.startsTogether) return mechanism.name;
  return queue?.startsTogether ? queue.keptBy : undefined;
}

function workerResources(path: string, { resources, accelerators }: TrainingJobProps): ResourcePlan {
  const { cpuMillis, cpuLimitMillis, memoryBytes, diskBytes } = podResourcesOf(path, resources, 'resources');
  if (memoryBytes === undefined) {
    refuse({
      path,
      what: 'resources.memory',
      got: 'nothing',
      expected: 'the memory of a worker, because without a limit the job can use the memory of other pods on the node',
      change: 'write resources: { memory: { limit: Size.gibibytes(64) } }',
    });
  }
  const devices =
    accelerators &&
    required(path, 'accelerators', accelerators, '_devices', 'Accelerator.nvidia({ perWorker: 1 })')._devices;
  return {
    cpuMillis,
    cpuLimitMillis,
    memoryBytes: memoryBytes!,
    diskBytes,
    devices,
  };
}

/**
 * Returns the volume for /dev/shm. In a container it has 64 MiB by default, and data loaders need more:
 * https://docs.pytorch.org/docs/stable/multiprocessing.html
 */
function sharedMemory(
  path: string,
  { sharedMemory: size }: TrainingJobProps,
  { memoryBytes }: ResourcePlan,
): VolumePlan {
  const bytes = size && required(path, 'sharedMemory', size, 'toKibibytes', 'Size.gibibytes(8)').toKibibytes() * 1024;
  if (bytes !== undefined && bytes > memoryBytes) {
    refuse({
      path,
      what: 'sharedMemory',
      got: `${inWords(bytes)} of a worker with ${inWords(memoryBytes)}`,
      expected: 'at most the memory of a worker, which includes it',
      change: 'write a smaller size, or more resources.memory',
    });
  }
  return { name: 'shm', path: '/dev/shm', durable: false, inMemory: true, bytes };
}

function place(name: string, store: Place['store'], defaultMount: string, readOnly: boolean, madeClaim: string): Place {
  return { name, store, mount: store.volume?.mountAt ?? defaultMount, readOnly, madeClaim };
}

function dataSets(path: string, data: DataSet[] = []): DataSet[] {
  const declared = Array.isArray(data) ? data.map((set) => set?.store ?? set) : Object.values(Object(data));
  if (declared.some((value) => 'grantRead' in Object(value) && !('toRequest' in Object(value)))) {
    refuse({
      path,
      what: 'data',
      problem: 'it lists stores with files, but not databases',
      change: 'remove the database from data, and call its grantRead(job)',
    });
  }
  if (Array.isArray(data)) return data;
  return refuse({
    path,
    what: 'data',
    got: shown(data),
    expected: 'a list',
    change: "write data: [{ name: 'images', store: SharedVolume.existing('images') }]",
  });
}

function dataPlace(path: string, { name, store }: DataSet): Place {
  word(path, 'data.name', name, 'images');
  const declared = required(
    path,
    `data.${name}.store`,
    store,
    'toRequest',
    "SharedVolume.existing('images')",
  ).toRequest();
  if (declared.volume && declared.volume.claimName === undefined) {
    refuse({
      path,
      what: `data.${name}.store`,
      got: 'a new PVC',
      expected: 'an existing PVC, because a new one contains no data',
      change: `write SharedVolume.existing('${name}')`,
    });
  }
  return place(`data-${name}`, declared, `/data/${name}`, true, name);
}

function checkMountedOnce(path: string, sets: Place[]): void {
  const mounted = sets.filter(({ store }) => store.volume);
  const twice = mounted.find(({ name }, at) => mounted.findIndex((other) => other.name === name) !== at);
  if (twice === undefined) return;
  const isMoved = mounted.some(({ name, store }) => name === twice.name && store.volume!.mountAt !== undefined);
  refuse({
    path,
    what: 'data',
    problem: isMoved
      ? `two entries have the name ${twice.madeClaim}`
      : `two entries would be mounted at ${twice.mount}`,
    change: 'give one of them another name',
  });
}

/** Returns the name and the value of the variable with the location of the data. */
function dataVariable(path: string, { name, folder }: DataSet, where: Place): [string, string] {
  const variable = `DATA_${name.toUpperCase().replace(/-/g, '_')}`;
  if (folder === undefined) return [variable, addressOf(where)];
  const isBelow = (text: string) => !text.split('/').some((part) => ['', '.', '..'].includes(part));
  if (typeof folder !== 'string' || !isBelow(folder)) {
    refuse({
      path,
      what: `data.${name}.folder`,
      got: shown(folder),
      expected: 'a path below the store, without a slash at either end',
      change: `write folder: ${respelled(folder, isBelow, 'datasets/images')}`,
    });
  }
  return [variable, `${addressOf(where)}/${folder}`];
}

/** Returns the mounted volume for caches. */
function cachePlace(path: string, id: string, store: IStore): Place {
  const declared = required(path, 'cache', store, 'toRequest', "SharedVolume.existing('cache')").toRequest();
  if (!declared.volume) {
    refuse({
      path,
      what: 'cache',
      got: 'an object store',
      expected: 'a shared volume, because caches are files',
      change: "write cache: SharedVolume.existing('cache')",
    });
  }
  return place('cache', declared, '/cache', false, `${id}-cache`);
}

/** Returns the user's additions to the pods, and those that the nodes need. */
function podsOf(site: SitePlan, { pods = {}, environment, spot }: TrainingJobProps, added: PodPlan[]): PodPlan {
  // spot and accelerators are the job's own choice, so they win over the platform's selector
  const own = Object.entries(pods.nodeSelector ?? {}).filter(
    ([label, value]) => site.pods?.nodeSelector?.[label] !== value,
  );
  return {
    ...pods,
    annotations: { ...(!spot && STAYING), ...pods.annotations },
    environment: { ...pods.environment, ...environment },
    nodeSelector: Object.assign(
      {},
      pods.nodeSelector,
      ...added.map(({ nodeSelector }) => nodeSelector),
      Object.fromEntries(own),
    ),
    tolerations: [...added.flatMap(({ tolerations }) => tolerations ?? []), ...(pods.tolerations ?? [])],
  };
}

/** Returns the time to stop, in which the trainer writes a last checkpoint. */
function farewell(checkpoints?: CheckpointRequest): FarewellPlan {
  const stopSeconds = checkpoints?.takesSeconds ?? 0;
  return { waitSeconds: 0, stopSeconds, graceSeconds: stopSeconds + SLACK_SECONDS };
}

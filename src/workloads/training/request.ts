import { Duration } from 'cdk8s';
import { CheckpointRequest } from './checkpoints';
import { resolveCommandOrArgs } from './command';
import { CONTINUES_LABEL } from './continues';
import { withoutOverriddenDefaults } from './defaults';
import { listFolders, pathOrUrl, RunFolders, startFolder } from './folders';
import { TrainingRequest } from './framework';
import { resolvePodResources, resolveReservedBytes, resolveTmpBytes } from './scratch';
import { storeAccessFields } from './store-locations';
import { resultVariables } from './stored-results';
import { TrainingJobProps } from './training-props';
import { refuse } from '../../core/guarantees/message';
import { formatMiBOrGiB as inWords } from '../../core/guarantees/words';
import { Failure, TerminationPlan, PodOptions, QueuePlan, ResourcePlan, SitePlan, VolumePlan } from '../../core/plan';
import { isPlatformDefault } from '../../core/platform/defaults';
import { resolveAcceptedRisks } from '../../core/props/construct';
import { checkImage } from '../../core/props/image';
import { spotNodePlacement, DO_NOT_DISRUPT } from '../../core/props/nodes';
import { checkWholeNumber, checkWholeSeconds } from '../../core/props/values';
import { StoreUse } from '../../core/store/store';
import { Renderer } from '../../render/renderer';

/**
 * The time in addition to a checkpoint, until the signal arrives and until the process has ended. It is the default
 * grace period of Kubernetes.
 */
const SLACK_SECONDS = 30;
/**
 * The exit codes of Python and shells for errors that another attempt can't fix:
 * https://docs.python.org/3/library/sys.html#sys.exit,
 * https://pubs.opengroup.org/onlinepubs/9799919799/utilities/V3_chap02.html (2.8.2)
 */
const FATAL_EXIT_CODES = [2, 126, 127];
const DEFAULT_ATTEMPTS = 3;
/** The default of `interruptions` on spot nodes. */
const DEFAULT_SPOT_INTERRUPTIONS = 20;
/** The time until all nodes are available. Spot nodes can be scarce. */
const DEFAULT_START_DEADLINE = Duration.hours(1);
const DEFAULT_SPOT_START_DEADLINE = Duration.hours(3);
const DEFAULT_UID = 1000;
/**
 * Python needs these variables because the root file system is read-only, and most images have no user with this ID:
 * https://docs.python.org/3/library/os.path.html#os.path.expanduser,
 * https://docs.python.org/3/library/getpass.html#getpass.getuser
 */
const ACCOUNT_VARIABLES = { HOME: '/tmp', USER: 'trainer' };

/** The names of a job, its platform, and the renderer and queue that are declared for it. */
interface RequestContext {
  readonly path: string;
  /** The job's name without its run. */
  readonly workName: string;
  readonly name: string;
  readonly namespaceName: string;
  readonly site: SitePlan;
  readonly mechanism: Renderer;
  readonly queue?: QueuePlan;
  readonly folders: RunFolders;
  /** Adds the job's stores to its record of rights. */
  readonly recordStores: (uses: StoreUse[]) => void;
}

/** Returns the validated declaration with all defaults filled in. */
export function resolveTrainingRequest(
  { path, workName, name, namespaceName, site, mechanism, queue, folders, recordStores }: RequestContext,
  props: TrainingJobProps,
): TrainingRequest {
  const checkpoints: CheckpointRequest | undefined = props.checkpoints?._toRequest();
  const { cache, earlierCheckpoints, output } = folders;
  const locations = [...new Set(listFolders(folders).map(({ location }) => location))];
  const storeAccess = storeAccessFields(path, site, locations);
  recordStores(locations.map(({ store, readOnly }) => ({ store, written: !readOnly })));
  // Some controllers reject fatal exit codes, so with a controller there are none by default.
  const {
    attempts = DEFAULT_ATTEMPTS,
    fatalExitCodes = props.operator ? [] : FATAL_EXIT_CODES,
    suspended = false,
    spot = false,
    user = DEFAULT_UID,
  } = props;
  const {
    interruptions = spot && attempts > 0 && !props.sweep ? DEFAULT_SPOT_INTERRUPTIONS : 0,
    startDeadline = spot ? DEFAULT_SPOT_START_DEADLINE : DEFAULT_START_DEADLINE,
  } = props;
  if (suspended && props.schedule === undefined && queue?.heldBackBy !== undefined) {
    refuse({
      path,
      what: 'suspended',
      got: `true in ${queue.name}, a queue of ${queue.controller}`,
      expected: `only one of them, because ${queue.controller} decides when work starts, and would start this job as soon as there is capacity`,
      change: `remove suspended, and hold the job back with ${queue.heldBackBy}; or remove queue`,
    });
  }
  const resources = workerResources(path, props);
  const spotPlacement = spot ? [spotNodePlacement(path, site)] : [];
  const gangScheduler = gangSchedulerName(mechanism, queue);
  return {
    path,
    name,
    namespaceName,
    image: checkImage(path, 'image', props.image),
    ...resolveCommandOrArgs(path, props),
    user: checkWholeNumber(path, 'user', user, 1),
    resources,
    slice: props.accelerators?._slice,
    oneTemplate: props.operator === undefined,
    ...(props.shell === false && { shell: false }),
    environment: withoutOverriddenDefaults(props.pods, {
      ...storeAccess.environment,
      TRAINING_RUN: props.run,
      ...ACCOUNT_VARIABLES,
      PYTHONUNBUFFERED: '1',
      ...(cache && { XDG_CACHE_HOME: pathOrUrl(cache) }),
      ...(earlierCheckpoints && { AFTER_CHECKPOINT_DIR: pathOrUrl(earlierCheckpoints) }),
      ...(folders.checkpoints && {
        CHECKPOINT_DIR: pathOrUrl(startFolder(folders.checkpoints, props)),
        CHECKPOINT_EVERY_SECONDS: String(checkpoints!.everySeconds),
      }),
      ...(output && { OUTPUT_DIR: pathOrUrl(startFolder(output, props)) }),
      ...Object.fromEntries(folders.data.map(([variable, folder]) => [variable, pathOrUrl(folder)])),
      ...resultVariables(folders, props),
    }),
    secretVariables: storeAccess.secretVariables,
    ...(storeAccess.secrets.length > 0 && { secrets: storeAccess.secrets }),
    volumes: [sharedMemoryVolume(path, props, resources)],
    shared: storeAccess.shared,
    claims: storeAccess.claims,
    identity: storeAccess.identity,
    stores: storeAccess.stores,
    interruptible: spot,
    pods: workerPodOptions(site, workName, props, [
      props.accelerators?._nodePlacement(path, site) ?? {},
      ...spotPlacement,
    ]),
    podsWithoutDevices: workerPodOptions(site, workName, props, spotPlacement),
    termination: shutdownPlan(checkpoints),
    startSeconds: checkWholeSeconds(path, 'startDeadline', startDeadline, 'Duration.hours(1)'),
    temporaryBytes: resolveTmpBytes(site, props, resources.ephemeralStorageBytes),
    maxRestarts:
      checkWholeNumber(path, 'attempts', attempts, 0) + checkWholeNumber(path, 'interruptions', interruptions, 0),
    ...(props.deadline !== undefined && {
      deadlineSeconds: checkWholeSeconds(path, 'deadline', props.deadline, 'Duration.hours(24)'),
    }),
    fatalExitCodes,
    suspended,
    progress: {
      keptOutside: checkpoints !== undefined,
      ...(checkpoints && { everySeconds: checkpoints.everySeconds }),
    },
    gangScheduler,
    queue,
    // Lost pods and node drains interrupt the work. It continues after them, not during them. The pods get
    // no PDB, because it would turn one drain into several interruptions.
    guarantees: { survives: Failure.NONE, keepsAcknowledgedWrites: false, servesDuringMaintenance: false },
    site,
    acceptedRisks: resolveAcceptedRisks(props.acceptedRisks),
  };
}

function gangSchedulerName(mechanism: RequestContext['mechanism'], queue: QueuePlan | undefined): string | undefined {
  if (mechanism.startsTogether) return mechanism.name;
  return queue?.startsTogether ? queue.controller : undefined;
}

function workerResources(path: string, props: TrainingJobProps): ResourcePlan {
  const { resources, accelerators } = props;
  const { cpuMillis, cpuLimitMillis, memoryBytes, memoryRequestBytes, ephemeralStorageBytes } = resolvePodResources(
    path,
    resources,
    'resources',
  );
  if (memoryBytes === undefined) {
    refuse({
      path,
      what: 'resources.memory',
      got: 'nothing',
      expected: 'the memory of a worker, because without a limit the job can use the memory of other pods on the node',
      change: 'write resources: { memory: { limit: Size.gibibytes(64) } }',
    });
  }
  return {
    cpuMillis,
    cpuLimitMillis,
    memoryBytes: memoryBytes!,
    memoryRequestBytes,
    ephemeralStorageBytes: resolveReservedBytes(path, props, ephemeralStorageBytes),
    extendedResources: accelerators?._devices,
  };
}

/**
 * Returns the volume for /dev/shm. In a container it has 64 MiB by default, and data loaders need more:
 * https://docs.pytorch.org/docs/stable/multiprocessing.html
 */
function sharedMemoryVolume(
  path: string,
  { sharedMemory: size }: TrainingJobProps,
  { memoryBytes }: ResourcePlan,
): VolumePlan {
  const bytes = size && size.toKibibytes() * 1024;
  if (bytes !== undefined && bytes > memoryBytes) {
    refuse({
      path,
      what: 'sharedMemory',
      got: `${inWords(bytes)} of a worker with ${inWords(memoryBytes)}`,
      expected: 'at most the memory of a worker, which includes it',
      change: 'write a smaller size, or more resources.memory',
    });
  }
  return { name: 'shm', path: '/dev/shm', persistent: false, inMemory: true, bytes };
}

/** Returns the user's additions to the pods, and those that the nodes need. */
function workerPodOptions(site: SitePlan, workName: string, props: TrainingJobProps, added: PodOptions[]): PodOptions {
  const { pods = {}, spot, continues } = props;
  // spot and accelerators are the job's own choice, so they win over the platform's selector
  const jobSelector = Object.entries(pods.nodeSelector ?? {}).filter(
    ([label, value]) => site.pods?.nodeSelector?.[label] !== value,
  );
  const isChosenByJob = (label: string) => added.some(({ nodeSelector = {} }) => label in nodeSelector);
  const nodeAffinity = pods.nodeAffinity?.filter(
    (requirement) => !(isChosenByJob(requirement.key) && isPlatformDefault(site.pods?.nodeAffinity, requirement)),
  );
  return {
    ...pods,
    ...(nodeAffinity && { nodeAffinity }),
    ...(continues && { labels: { ...pods.labels, [CONTINUES_LABEL]: `${workName}-${continues}` } }),
    annotations: { ...(!spot && DO_NOT_DISRUPT), ...pods.annotations },
    nodeSelector: Object.assign(
      {},
      pods.nodeSelector,
      ...added.map(({ nodeSelector }) => nodeSelector),
      Object.fromEntries(jobSelector),
    ),
    tolerations: [...added.flatMap(({ tolerations }) => tolerations ?? []), ...(pods.tolerations ?? [])],
  };
}

/** Returns the time to stop, in which the trainer writes a last checkpoint. */
function shutdownPlan(checkpoints?: CheckpointRequest): TerminationPlan {
  const stopSeconds = checkpoints?.takesSeconds ?? 0;
  return { preStopSeconds: 0, stopSeconds, gracePeriodSeconds: stopSeconds + SLACK_SECONDS };
}

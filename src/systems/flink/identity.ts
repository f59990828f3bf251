import { createHash } from 'crypto';
import { refuse } from '../../core/guarantees/message';
import { MAX_SAVEPOINT_NAME_LENGTH } from '../../workloads/stream/savepoint-name';
import { StreamRequest } from '../../workloads/stream/stream-request';

/*
 * These names must never change. docs/reference/identity.md has a copy of the list.
 *
 * Stored names:
 * - `<run>` is the first 12 characters of `<number>-<SHA-256 of the release>`. `<number>` is the release with hyphens
 *   for dots, or its last four characters if it has more than seven. The JobManagers' Job is `<id>-leader-<run>`.
 * - `kubernetes.cluster-id` is `<id>.<run>`. `high-availability.cluster-id`, from which Flink derives the job ID, is
 *   `/<ns>/<id>.<run>`.
 * - The state is in `<store>/<ns>/<id>/`, or on a volume below `/var/lib/flink/state`, with the folders `checkpoints`,
 *   `savepoints/<savepoint>`, `ha` and `runs`.
 * - The folder `runs` has `empty`, `<Job>.start`, `<release>.release`, `<epoch>.epoch` and
 *   `<MD5 of restoreFrom>.restored`.
 * - The ConfigMap `<id>-savepoint-<savepoint or run>` has the key `path`. For a release it has the labels
 *   `cdk8s-data/release-of`, `cdk8s-data/release`, `cdk8s-data/epoch` and `cdk8s-data/restored`.
 * - The state has 720 key groups, or `maxParallelism`.
 * - The PVCs that the library creates are `<id>-state`, `<id>-data` and `work-<id>-worker-<N>`.
 * - In Kafka, the user and the consumer group are `<id>`, and transactional IDs begin with `<id>-`.
 * - With the operator, `savepointRedeployNonce` is the last 31 bits of the first four bytes of the SHA-256 of
 *   `<run> <path>`.
 */

export const LEADER = 'leader';
export const WORKER = 'worker';
/** The init container of an operator's JobManager, and the last part of the name of its ConfigMap. */
export const GUARD = 'guard';
/** The file with the facts that `check` needs and that no other part of the manifests shows. */
export const FACTS_FILE = 'facts';

/** The variables of JobManagers and TaskManagers with `release`, and with `restoreFrom` beside it. */
export const RELEASE_VARIABLE = 'PROCESSOR_RELEASE';
export const RESTORE_VARIABLE = 'RESTORE_FROM';
/** The variable of JobManagers with `ignoreUnclaimedState`. */
export const IGNORE_UNCLAIMED_VARIABLE = 'IGNORE_UNCLAIMED_STATE';

/** The user `flink` of the official image. */
export const FLINK_USER = 9999;

/** A longer release would leave too few characters for the hash. */
const MAX_WHOLE_RELEASE_LENGTH = 7;
const RELEASE_SUFFIX_LENGTH = 4;

/**
 * Returns the name of a run. That of a release is its number, or the end of a long one, and a hash: `1-4-2-5c8a1e`. The
 * hash keeps it apart from the named runs in a store, whose names may be versions too. With the operator it is the name
 * in `restoreFrom`.
 */
export function runName({ release, restoreFrom }: Pick<StreamRequest, 'release' | 'restoreFrom'>): string | undefined {
  if (release === undefined) return restoreFrom?.name;
  const readablePart = release.length <= MAX_WHOLE_RELEASE_LENGTH ? release : release.slice(-RELEASE_SUFFIX_LENGTH);
  const hash = createHash('sha256').update(release).digest('hex');
  return `${readablePart.replace(/^\./, '').replace(/\./g, '-')}-${hash}`.slice(0, MAX_SAVEPOINT_NAME_LENGTH);
}

/**
 * Returns the name under which a run finds its metadata in the API server. Each run has a different one. Names of
 * processors contain no dots, so this name can't be equal to that of a run of another processor. Flink derives names of
 * ConfigMaps and values of labels from it (KubernetesLeaderElectionHaServices), which may contain dots.
 */
export function kubernetesClusterId(request: StreamRequest): string {
  const run = runName(request);
  return run === undefined ? request.name : `${request.name}.${run}`;
}

/** Returns `high-availability.cluster-id`, which defines the folder of the blobs and the job's ID. */
export function haClusterId(request: StreamRequest): string {
  return `/${request.namespaceName}/${kubernetesClusterId(request)}`;
}

/**
 * Returns the job's ID, which Flink derives from `high-availability.cluster-id`: its Java hash code in the upper half
 * of 128 bits. Sources: Flink 1.20.3 (ApplicationDispatcherBootstrap) and 2.3.0 (ApplicationJobUtils).
 */
export function deriveJobId(haId: string): string {
  const hash = [...haId].reduce((sum, letter) => BigInt.asIntN(32, 31n * sum + BigInt(letter.charCodeAt(0))), 0n);
  return BigInt.asUintN(64, hash).toString(16).padStart(16, '0') + '0'.repeat(16);
}

/**
 * Returns the names of the ConfigMaps in which leaders store their metadata (KubernetesLeaderElectionHaServices): the
 * active leader, and the path of the last checkpoint.
 */
export function haConfigMapNames(request: StreamRequest): string[] {
  const cluster = kubernetesClusterId(request);
  return [`${cluster}-${deriveJobId(haClusterId(request))}-config-map`, `${cluster}-cluster-config-map`];
}

/** Returns the name of the ConfigMap with the path of a savepoint. */
export function savepointRecordName(name: string, savepoint: string): string {
  return `${name}-savepoint-${savepoint}`;
}

/** Returns the name of the ConfigMap with the path from which a release starts. */
export function findStartRecordName(request: StreamRequest): string | undefined {
  return request.release === undefined ? undefined : savepointRecordName(request.name, runName(request)!);
}

/** Returns the path of the savepoint without operators that scripts/runs.sh writes into the folder of a processor. */
export function emptySavepointPath(folder: string): string {
  return `${folder}/runs/empty`;
}

/**
 * The maximum length of a label's value and of a pod's host name, and therefore of the names of Jobs and their pods.
 */
const MAX_LABEL_LENGTH = 63;
/**
 * The longest suffix of a later name: a hash for the Job that stops the processor, or the name of a run and an index
 * for the leaders' pods.
 */
const MAX_SUFFIX_LENGTH = Math.max(
  '-savepoint-0123456789'.length,
  `-${LEADER}-`.length + MAX_SAVEPOINT_NAME_LENGTH + '-0'.length,
);
const MAX_NAME_LENGTH = MAX_LABEL_LENGTH - MAX_SUFFIX_LENGTH;

/**
 * Checks the name of a processor with state. The state is found by this name, so it must be short enough for the
 * suffixes of all later names.
 */
export function checkProcessorNameLength({ path, name }: StreamRequest): void {
  if (name.length <= MAX_NAME_LENGTH) return;
  refuse({
    path,
    what: name === path.split('/').pop() ? 'id' : 'processorName',
    got: `'${name}' with ${name.length} characters`,
    expected: `at most ${MAX_NAME_LENGTH}, because the name can't be changed later, and a changed program runs in a Job <name>-${LEADER}-<run>, with up to ${MAX_SAVEPOINT_NAME_LENGTH} characters for the run`,
    change: `write processorName: '${name.slice(0, MAX_NAME_LENGTH).replace(/-+$/, '')}'`,
  });
}

/** Returns the name of the Job with the leaders of a run, and of the ConfigMap with their files. */
export function leaderName(request: StreamRequest): string {
  const run = runName(request);
  return run === undefined ? `${request.name}-${LEADER}` : `${request.name}-${LEADER}-${run}`;
}

/**
 * The main class for SQL scripts in application mode, which Flink has since 2.0 (FLIP-480). It runs them with the
 * classes of the SQL gateway.
 */
export const SQL_DRIVER = 'org.apache.flink.table.runtime.application.SqlDriver';

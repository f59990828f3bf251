import { SparkOptions } from './spark-options';
import { refuse } from '../../core/guarantees/message';
import { PodOptions, SitePlan, VolumePlan } from '../../core/plan';
import { spotNodePlacement } from '../../core/props/nodes';
import { checkPodsProp, IDENTITY_FIELDS, mergePodOptions, refusePodFields } from '../../core/props/pod';
import { resolveDiskBytes } from '../../core/props/resources';

/**
 * Spark keeps shuffle data and spills in the volumes whose names begin with `spark-local-dir-` (LocalDirsFeatureStep).
 */
const LOCAL_DIR = { name: 'spark-local-dir-0', path: '/var/data/spark' };
const MIN_LOCAL_DISK_KIB = 1024 * 1024;
/** The longest notice of spot nodes, and enough to move the shuffle data of most executors. */
const MAX_GRACE_SECONDS = 120;

/** Returns the volume for shuffle data, and the space on the node's disk that it needs. */
export function localVolume(
  path: string,
  { localDisk, executorResources }: SparkOptions,
): { volume: VolumePlan; ephemeralStorageBytes?: number } {
  const ephemeralStorageBytes = resolveDiskBytes(path, executorResources, 'executorResources');
  if (localDisk === undefined) {
    return { volume: { ...LOCAL_DIR, persistent: false, bytes: ephemeralStorageBytes }, ephemeralStorageBytes };
  }
  if (ephemeralStorageBytes !== undefined) {
    refuse({
      path,
      what: 'executorResources.ephemeralStorage',
      problem: 'it has no effect with localDisk, which keeps the data on a volume',
      change: 'remove one of them',
    });
  }
  const { size, storageClass } = localDisk;
  const kib = size.toKibibytes();
  if (!(kib >= MIN_LOCAL_DISK_KIB)) {
    refuse({
      path,
      what: 'localDisk.size',
      got: `${kib / 1024} MiB`,
      expected: '1 GiB or more',
      change: 'write localDisk: { size: Size.gibibytes(100) }',
    });
  }
  return { volume: { ...LOCAL_DIR, persistent: true, retain: false, bytes: kib * 1024, storageClass } };
}

/** Returns the seconds in which an evicted executor ends its tasks and moves its data. */
export function executorGraceSeconds({ drainSeconds = Infinity }: SitePlan): number {
  return Math.min(MAX_GRACE_SECONDS, drainSeconds);
}

/** Returns the additions to the executors: those for all pods, those for spot nodes, and their own. */
export function executorPods(
  path: string,
  site: SitePlan,
  { spot, executorPods: executorOnly }: SparkOptions,
  commonPods: PodOptions = {},
): PodOptions {
  refusePodFields(path, executorOnly, ['pullImages', ...IDENTITY_FIELDS], {
    problem: 'the driver and the executors share it, but it is in executorPods',
    change: 'move it to pods',
  });
  return mergePodOptions(
    mergePodOptions(commonPods, spot ? spotNodePlacement(path, site) : {}),
    checkPodsProp(path, executorOnly),
  );
}

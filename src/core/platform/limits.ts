import { Size } from 'cdk8s';
import { Cpu } from 'cdk8s-plus-27';
import { refuse, warn } from '../guarantees/message';
import { formatMiBOrGiB as inWords } from '../guarantees/words';
import { LimitsSitePlan, ResourcePlan, SitePlan } from '../plan';
import { GIB, MIB } from '../props/bytes';
import { resolveDiskBytes, resolveResources } from '../props/resources';

/**
 * The limits of all containers that declare none, for namespaces with a ResourceQuota, a LimitRange or a policy that
 * demands limits.
 */
export interface ContainerLimits {
  /**
   * The CPU limit, 100 millicores or more. A container that requests more gets its request as the limit.
   *
   * @default Cpu.units(1)
   */
  readonly cpu?: Cpu;

  /**
   * The disk space for logs and temporary files, as request and limit: 64 MiB or more. The limit of a pod's main
   * container also covers the declared sizes of its temporary volumes. The kubelet evicts a pod that writes more.
   *
   * @default Size.gibibytes(1)
   */
  readonly ephemeralStorage?: Size;
}

/** Probes start shells and Java processes, and time out with less. */
const MIN_CPU_MILLIS = 100;
/**
 * The kubelet keeps up to 50 MiB of logs for each container, and counts them: containerLogMaxSize and
 * containerLogMaxFiles.
 */
const MIN_DISK_BYTES = 64 * MIB;

/** Validates the option `containerLimits`. */
export function resolveContainerLimits(path: string, limits: ContainerLimits): LimitsSitePlan {
  const what = 'containerLimits';
  const { cpuLimitMillis: cpuMillis = 1000 } = resolveResources(path, { cpu: { limit: limits.cpu } }, what);
  const ephemeralStorageBytes =
    resolveDiskBytes(path, { ephemeralStorage: { limit: limits.ephemeralStorage } }, what) ?? GIB;
  if (!(cpuMillis >= MIN_CPU_MILLIS)) {
    refuse({
      path,
      what: `${what}.cpu`,
      got: `${cpuMillis}m`,
      expected: `${MIN_CPU_MILLIS}m or more`,
      change: `write cpu: Cpu.millis(${MIN_CPU_MILLIS})`,
    });
  }
  if (!(ephemeralStorageBytes >= MIN_DISK_BYTES)) {
    const expected = `${inWords(MIN_DISK_BYTES)} or more, because logs count too`;
    refuse({
      path,
      what: `${what}.ephemeralStorage`,
      got: inWords(ephemeralStorageBytes),
      expected,
      change: `write ephemeralStorage: Size.mebibytes(${MIN_DISK_BYTES / MIB})`,
    });
  }
  return { cpuMillis: Math.round(cpuMillis), ephemeralStorageBytes };
}

/** Returns the declared CPU limit of a container, or else that of the platform, which is never below the request. */
export function effectiveCpuLimitMillis(
  { admission }: SitePlan,
  { cpuMillis = 0, cpuLimitMillis }: Pick<ResourcePlan, 'cpuMillis' | 'cpuLimitMillis'>,
): number | undefined {
  return cpuLimitMillis ?? (admission?.limits && Math.max(admission.limits.cpuMillis, cpuMillis));
}

/**
 * Warns that pods keep `data` on the node's disk within the platform's small limit. `what`: the prop with their
 * resources.
 */
export function warnOfDiskLimit(path: string, { admission }: SitePlan, what: string, data: string): void {
  if (!admission?.limits) return;
  warn('platform/disk-limit', {
    path,
    what,
    problem: `the platform limits the disk to ${inWords(admission.limits.ephemeralStorageBytes)}, so a pod is evicted if its ${data} is larger`,
    change: `write ephemeralStorage: { limit: Size.gibibytes(8) } in ${what}, with the size that it needs`,
  });
}

/**
 * Returns the size of a temporary volume, reduced to what the platform admits beside the logs of a pod without
 * accelerators.
 */
export function admittedVolumeBytes({ admission }: SitePlan, requestedBytes: number): number {
  const availableBytes =
    (admission?.maxEphemeralStorageBytes ?? Infinity) - (admission?.limits?.ephemeralStorageBytes ?? 0);
  return availableBytes > 0 ? Math.min(requestedBytes, availableBytes) : requestedBytes;
}

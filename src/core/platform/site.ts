import { resolvePlatformDefaults } from './defaults';
import { resolveKubernetesMinor } from './kubernetes-version';
import { resolveContainerLimits } from './limits';
import { resolveNetworkOptions } from './network';
import { NodeSize, PlatformOptions } from './options';
import { refuse } from '../guarantees/message';
import {
  AcceleratorSitePlan,
  AdmissionSitePlan,
  InterruptibleSitePlan,
  LoadBalancerSitePlan,
  NodeSizePlan,
  SitePlan,
  StorageSitePlan,
} from '../plan';
import { withoutUndefined } from '../plan/absent';
import { suggestValidSpelling } from '../props/hint-code';
import { isObjectName } from '../props/object-name';
import { registerIfToken, hasToken } from '../props/tokens';
import { checkWholeSeconds, formatValue } from '../props/values';

/**
 * The standard node labels of Kubernetes.
 * @see https://kubernetes.io/docs/reference/labels-annotations-taints/#topologykubernetesiozone
 */
export const ZONE_LABEL = 'topology.kubernetes.io/zone';
const HOST_LABEL = 'kubernetes.io/hostname';

/**
 * The longest time that the cluster autoscaler waits for a pod before it removes the node, in seconds: the default of
 * `--max-graceful-termination-sec`. It also limits longer grace periods of pods.
 * @see https://github.com/kubernetes/autoscaler/blob/master/cluster-autoscaler/FAQ.md#does-ca-respect-gracefultermination-in-scale-down
 */
export const AUTOSCALER_DRAIN_SECONDS = 600;

/** The description of a platform. */
export interface PlatformFacts {
  /** The name of the factory method, for messages: `Platform.aks`. */
  readonly path: string;
  /** The platform's short name. */
  readonly platform: string;
  readonly region?: string;
  /** The values of the zone label. */
  readonly zones: string[];
  readonly zoneLabel?: string;
  readonly hostLabel?: string;
  readonly storageClass?: string;
  /** The storage classes that the platform provides. */
  readonly storage?: StorageSitePlan;
  /** Annotations of ServiceAccounts that assign cloud identities to pods. */
  readonly identityAnnotations?: string[];
  /** The default drain limit in seconds. */
  readonly drainSeconds?: number;
  /** Annotations that configure load balancers. */
  readonly loadBalancers?: LoadBalancerSitePlan;
  /** The interruptible nodes. */
  readonly interruptible?: InterruptibleSitePlan;
  /** The types of nodes with accelerators. */
  readonly accelerators?: AcceleratorSitePlan[];
  /** The platform's admission requirements for pods and Services. */
  readonly admission?: AdmissionSitePlan;
  /** The options that are set on this platform unless the user sets them. */
  readonly defaults?: Pick<PlatformOptions, 'checkSharedVolumes' | 'containerLimits' | 'steadyNodes'>;
}

/** Validates the options that all platforms have, and returns the plan's part about the platform. */
export function buildSitePlan(facts: PlatformFacts, options: PlatformOptions): SitePlan {
  const { path } = facts;
  const { kubernetesVersion, volumesFollowPods, drainLimit, clusterDomain } = options;
  const { containerLimits = facts.defaults?.containerLimits } = options;
  const steadyNodes = options.steadyNodes ?? facts.defaults?.steadyNodes;
  const checkSharedVolumes = options.checkSharedVolumes ?? facts.defaults?.checkSharedVolumes;
  const interruptible = resolveSpotNodes(path, facts.interruptible, options);
  const admission =
    containerLimits === undefined
      ? facts.admission
      : { ...facts.admission, limits: resolveContainerLimits(path, containerLimits) };
  checkZones(facts.zones, path);
  checkOptionalName(
    'storageClass',
    facts.storageClass,
    'the name of a StorageClass',
    'use one that `kubectl get storageclass` shows',
    path,
  );
  checkOptionalName(
    'clusterDomain',
    clusterDomain,
    'a DNS domain without a dot at its end',
    `write clusterDomain: ${suggestValidSpelling(
      clusterDomain,
      isObjectName,
      'cluster.local',
      String(clusterDomain)
        .toLowerCase()
        .replace(/^\.|\.$/g, ''),
    )}`,
    path,
  );
  const drainSeconds = drainLimit
    ? checkWholeSeconds(path, 'drainLimit', drainLimit, 'Duration.minutes(10)')
    : facts.drainSeconds;
  return {
    platform: facts.platform,
    ...(facts.region !== undefined && { region: facts.region }),
    kubernetesMinor: kubernetesVersion === undefined ? undefined : resolveKubernetesMinor(kubernetesVersion, path),
    zones: [...facts.zones],
    zoneLabel: facts.zoneLabel ?? ZONE_LABEL,
    hostLabel: facts.hostLabel ?? HOST_LABEL,
    clusterDomain,
    drainSeconds,
    storageClass: facts.storageClass,
    storage: facts.storage,
    identityAnnotations: facts.identityAnnotations,
    volumesFollowPods: volumesFollowPods ?? true,
    loadBalancers: facts.loadBalancers,
    interruptible,
    accelerators: facts.accelerators,
    ...(options.nodeSizes !== undefined && { nodeSizes: resolveNodeSizes(path, options.nodeSizes) }),
    admission,
    ...(steadyNodes && { steadyNodes }),
    checkSharedVolumes,
    ...(options.holdRestarts && { holdRestarts: true }),
    ...resolvePlatformDefaults(path, options),
    ...resolveNetworkOptions(path, options),
  };
}

function resolveNodeSizes(path: string, sizes: NodeSize[]): NodeSizePlan[] {
  const planned = sizes.map((size) => ({
    cpuMillis: size.cores * 1000,
    memoryBytes: size.memory.toKibibytes() * 1024,
  }));
  if (planned.length > 0 && planned.every(({ cpuMillis, memoryBytes }) => cpuMillis > 0 && memoryBytes > 0)) {
    return planned;
  }
  return refuse({
    path,
    what: 'nodeSizes',
    got: formatValue(sizes),
    expected: 'at least one size, each with cores and memory above 0',
    change: 'write nodeSizes: [{ cores: 7.5, memory: Size.gibibytes(28) }]',
  });
}

/** Returns the interruptible nodes: those of the platform, changed by the user's options. */
function resolveSpotNodes(
  path: string,
  platformNodes: InterruptibleSitePlan | undefined,
  { spotLabels, spotNotice }: PlatformOptions,
): InterruptibleSitePlan | undefined {
  const seconds = spotNotice && checkWholeSeconds(path, 'spotNotice', spotNotice, 'Duration.seconds(30)');
  if (seconds !== undefined && !platformNodes && !spotLabels) {
    refuse({
      path,
      what: 'spotNotice',
      got: `${seconds} seconds`,
      expected: 'spotLabels too, because the platform has no known spot nodes',
      change: "write spotLabels: { 'example.com/spot': 'true' }",
    });
  }
  if (!platformNodes && !spotLabels) return undefined;
  return {
    ...platformNodes,
    ...withoutUndefined({ labels: spotLabels, noticeSeconds: seconds }),
  };
}

/** Returns the hint for a zone in a wrong form, if it ends with the letter or the number that `shortName` matches. */
export function zoneHint(zone: string, shortName: RegExp): string | undefined {
  const [short] = shortName.exec(String(zone).trim().toLowerCase()) ?? [];
  return short && `write '${short}' instead, or correct the region`;
}

/**
 * Returns the value of the zone label for a zone's letter or full name. `prefix` precedes the letter in that name, and
 * `rest` matches all that can follow it.
 */
export function resolveLetteredZone(path: string, zone: string, region: string, prefix: string, rest: RegExp): string {
  const name = /^[a-z]$/.test(zone) ? `${prefix}${zone}` : zone;
  if (registerIfToken(zone) || registerIfToken(region)) return name;
  if (name.startsWith(prefix) && rest.test(name.slice(prefix.length))) return name;
  return refuse({
    path,
    what: 'zones',
    got: `'${zone}'`,
    expected: `a zone of ${region}, as its letter or its full name`,
    change: zoneHint(zone, /(?<![a-z])[a-z]$/) ?? `write zones: ['${prefix}a', '${prefix}b', '${prefix}c']`,
  });
}

/** Checks that zone labels are valid and unique. */
function checkZones(zones: string[], path: string) {
  const change = 'write each zone once, with the value of the node label';
  for (const zone of zones) {
    // https://kubernetes.io/docs/concepts/overview/working-with-objects/labels/#syntax-and-character-set
    if (!hasToken(zone) && !/^[A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?$/.test(zone)) {
      refuse({ path, what: 'zones', got: `'${zone}'`, expected: `a value of the node label ${ZONE_LABEL}`, change });
    }
  }
  const repeated = zones.find((zone, index) => zones.indexOf(zone) !== index);
  if (repeated !== undefined) {
    refuse({ path, what: 'zones', got: `'${repeated}' twice`, expected: 'different zones', change });
  }
}

/** Checks that a name is a DNS subdomain, as names of Kubernetes objects must be. */
function checkOptionalName(what: string, name: string | undefined, expected: string, change: string, path: string) {
  if (name === undefined || registerIfToken(name)) return;
  if (!isObjectName(name)) {
    refuse({ path, what, got: `'${name}'`, expected, change });
  }
}

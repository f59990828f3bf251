import { InvalidValue, refuse } from '../guarantees/message';
import { SitePlan } from '../plan';

/**
 * The oldest supported minor version of Kubernetes.
 * The library uses cdk8s-plus-27, which is made for 1.27.
 */
export const MIN_KUBERNETES_MINOR = 27;

/** Returns the parts of an error for a version that is too old or unknown, with the fix that declares a newer one. */
export function describeVersionGap(minor: number | undefined): Pick<InvalidValue, 'got' | 'change'> {
  const hint = "write kubernetesVersion: '1.34' in the platform, with the version of the cluster";
  if (minor !== undefined) return { got: `Kubernetes 1.${minor}`, change: hint };
  return {
    got: 'no kubernetesVersion',
    change: `${hint}, or write Platform.onPrem({ kubernetesVersion: '1.34' }).applyTo(app) before the first chart if there is no platform`,
  };
}

/**
 * Whether the manifests can use a feature of Kubernetes. With an unknown version they can't, because an older API
 * server would drop its fields without an error.
 */
export function hasKubernetes({ kubernetesMinor }: Pick<SitePlan, 'kubernetesMinor'>, minor: number): boolean {
  return (kubernetesMinor ?? MIN_KUBERNETES_MINOR) >= minor;
}

/**
 * Returns the minor version of Kubernetes: 34 for `1.34`, `v1.34`, `1.34.2` or `1.34.2-gke.1500`.
 *
 * There is no upper limit, because clusters may be newer than the library, and newer versions accept objects for
 * older ones.
 *
 * @param path the name of the caller, which messages contain
 */
export function resolveKubernetesMinor(version: string, path: string): number {
  const match = /^v?1\.(\d{1,2})(\.\d+)?([-+][0-9A-Za-z.+-]+)?$/.exec(version);
  if (!match) {
    refuse({
      path,
      what: 'kubernetesVersion',
      got: `'${version}'`,
      expected: 'a Kubernetes version, major and minor',
      change: `write kubernetesVersion: '${/\b1\.\d\d\b/.exec(version)?.[0] ?? '1.34'}'`,
    });
  }
  const minor = Number(match[1]);
  if (minor < MIN_KUBERNETES_MINOR) {
    refuse({
      path,
      what: 'kubernetesVersion',
      got: `'${version}'`,
      expected: `1.${MIN_KUBERNETES_MINOR} or later`,
      change: /^[3-9]$/.test(match[1])
        ? `write kubernetesVersion: '1.${match[1]}0' as text, because a number loses its last zero`
        : `upgrade the cluster to 1.${MIN_KUBERNETES_MINOR} or later`,
    });
  }
  return minor;
}

/** Since this version Kubernetes copies the zone of the node to a pod label (KEP-4742, beta and enabled in 1.35). */
export const MINOR_WITH_ZONE_ON_POD = 35;

/** Since this version, the success of chosen indexes can end a Job (KEP-3998, beta and enabled by default in 1.31). */
export const MINOR_WITH_SUCCESS_POLICY = 31;

/** Since this version, native sidecars are enabled by default (KEP-753). */
export const MINOR_WITH_NATIVE_SIDECARS = 29;

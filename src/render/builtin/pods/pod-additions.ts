import { withNodeRequirements } from './node-affinity';
import { restrictedSecurity } from './pod-security';
import { Problem, refuse, refuseOrWarn } from '../../../core/guarantees/message';
import type * as k8s from '../../../core/manifests/k8s';
import { PodOptions, SitePlan, Toleration } from '../../../core/plan';
import { RESERVED_LABELS } from '../names';

export function toleration({ key, value, effect }: Toleration): k8s.Toleration {
  return {
    effect,
    key,
    operator: key === undefined || value === undefined ? 'Exists' : 'Equal',
    value: key === undefined ? undefined : value,
  };
}

/** Returns the user's additions to the spec of a pod. */
export function podSpecAdditions(
  pod: PodOptions | undefined,
): Pick<k8s.PodSpec, 'affinity' | 'imagePullSecrets' | 'nodeSelector' | 'priorityClassName' | 'tolerations'> {
  const nonEmpty = <T>(items: T[] | undefined) => (items && items.length > 0 ? items : undefined);
  return {
    affinity: withNodeRequirements(undefined, pod?.nodeAffinity),
    imagePullSecrets: nonEmpty(pod?.imagePullSecrets?.map((name) => ({ name }))),
    nodeSelector: pod?.nodeSelector && Object.keys(pod.nodeSelector).length > 0 ? { ...pod.nodeSelector } : undefined,
    priorityClassName: pod?.priorityClass,
    tolerations: nonEmpty(pod?.tolerations?.map(toleration)),
  };
}

/** Returns the user's init containers and native sidecars. */
export function addedInitContainers(pod: PodOptions | undefined): k8s.Container[] {
  return (pod?.addedInitContainers ?? []).map((container) => ({
    ...container,
    securityContext: container.securityContext ?? restrictedSecurity(),
  }));
}

/** Returns the spec of a pod with the user's pull policy in all containers that have none. */
export function withPullPolicy(pod: PodOptions | undefined, spec: k8s.PodSpec): k8s.PodSpec {
  const policy = pullPolicy(pod);
  if (policy === undefined) return spec;
  const withPolicy = (container: k8s.Container) => ({
    ...container,
    imagePullPolicy: container.imagePullPolicy ?? policy,
  });
  return { ...spec, containers: spec.containers.map(withPolicy), initContainers: spec.initContainers?.map(withPolicy) };
}

/** Returns the user's pull policy, which was checked with the prop `pods`. */
export function pullPolicy(pod: PodOptions | undefined): k8s.Container['imagePullPolicy'] {
  return pod?.pullImages as k8s.Container['imagePullPolicy'];
}

/**
 * Refuses a pull policy that an operator can't apply. The platform's default policy only causes a warning, because it
 * is meant for other pods too.
 */
export function checkNoPullPolicy(
  path: string,
  site: SitePlan,
  pod: PodOptions | undefined,
  reason: Pick<Problem, 'problem' | 'change'>,
): void {
  if (pod?.pullImages === undefined) return;
  const isDeclaredHere = pod.pullImages !== site.pods?.pullImages;
  refuseOrWarn(isDeclaredHere, 'platform/pull-policy-ignored', { path, what: 'pods.pullImages', ...reason });
}

/** Merges the user's labels with the library's labels, which selectors use. */
export function mergePodLabels(
  path: string,
  part: string,
  libraryLabels: Record<string, string>,
  pod: PodOptions | undefined,
): Record<string, string> {
  const reservedKey = Object.keys(pod?.labels ?? {}).find((key) => RESERVED_LABELS.includes(key));
  if (reservedKey !== undefined) {
    refuse({
      path,
      what: `label ${reservedKey} of ${part}`,
      got: `"${pod!.labels![reservedKey]}"`,
      expected: 'a label that the library does not use in selectors',
      change: 'remove it, or use another key',
    });
  }
  return { ...pod?.labels, ...libraryLabels };
}

/** Merges the user's annotations with those of the library. */
export function mergePodAnnotations(
  path: string,
  part: string,
  libraryAnnotations: Record<string, string>,
  pod: PodOptions | undefined,
): Record<string, string> | undefined {
  const reservedKey = Object.keys(pod?.annotations ?? {}).find((key) => key.startsWith('cdk8s-data/'));
  if (reservedKey !== undefined) {
    refuse({
      path,
      what: `annotation ${reservedKey} of ${part}`,
      got: `"${pod!.annotations![reservedKey]}"`,
      expected: 'a key outside of cdk8s-data/',
      change: 'use another key',
    });
  }
  const merged = { ...pod?.annotations, ...libraryAnnotations };
  return Object.keys(merged).length > 0 ? merged : undefined;
}

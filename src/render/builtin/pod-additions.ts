import { OWN_LABELS } from './names';
import { restrictedSecurity } from './pod-security';
import { Problem, refuse, warn } from '../../core/guarantees/message';
import type * as k8s from '../../core/manifests/k8s';
import { PodPlan, SitePlan, TolerationPlan } from '../../core/plan';

export function toleration({ key, value, effect }: TolerationPlan): k8s.Toleration {
  return {
    effect,
    key,
    operator: key === undefined || value === undefined ? 'Exists' : 'Equal',
    value: key === undefined ? undefined : value,
  };
}

/** Returns the user's additions to the spec of a pod. */
export function specAdditions(
  pod: PodPlan | undefined,
): Pick<k8s.PodSpec, 'imagePullSecrets' | 'nodeSelector' | 'priorityClassName' | 'tolerations'> {
  const list = <T>(items: T[] | undefined) => (items && items.length > 0 ? items : undefined);
  return {
    imagePullSecrets: list(pod?.imagePullSecrets?.map((name) => ({ name }))),
    nodeSelector: pod?.nodeSelector && Object.keys(pod.nodeSelector).length > 0 ? { ...pod.nodeSelector } : undefined,
    priorityClassName: pod?.priorityClass,
    tolerations: list(pod?.tolerations?.map(toleration)),
  };
}

/** Returns the user's init containers and native sidecars. */
export function addedInitContainers(pod: PodPlan | undefined): k8s.Container[] {
  return (pod?.addedInitContainers ?? []).map((container) => ({
    ...container,
    securityContext: container.securityContext ?? restrictedSecurity(),
  }));
}

/** Returns the spec of a pod with the user's pull policy in all containers that have none. */
export function withPullPolicy(pod: PodPlan | undefined, spec: k8s.PodSpec): k8s.PodSpec {
  const policy = pullPolicy(pod);
  if (policy === undefined) return spec;
  const pulled = (container: k8s.Container) => ({ ...container, imagePullPolicy: container.imagePullPolicy ?? policy });
  return { ...spec, containers: spec.containers.map(pulled), initContainers: spec.initContainers?.map(pulled) };
}

/** Returns the user's pull policy, which `checkedPods()` has checked. */
export function pullPolicy(pod: PodPlan | undefined): k8s.Container['imagePullPolicy'] {
  return pod?.pullImages as k8s.Container['imagePullPolicy'];
}

/** Reports a pull policy that an operator can't apply. One of the platform only causes a warning, because it is meant for other pods too. */
export function checkNoPullPolicy(
  path: string,
  site: SitePlan,
  pod: PodPlan | undefined,
  reason: Pick<Problem, 'problem' | 'change'>,
): void {
  if (pod?.pullImages === undefined) return;
  const report = pod.pullImages === site.pods?.pullImages ? warn : refuse;
  report({ path, what: 'pods.pullImages', ...reason });
}

/** Merges the user's labels with the library's labels, which selectors use. */
export function podLabels(
  path: string,
  part: string,
  ours: Record<string, string>,
  pod: PodPlan | undefined,
): Record<string, string> {
  const taken = Object.keys(pod?.labels ?? {}).find((key) => OWN_LABELS.includes(key));
  if (taken !== undefined) {
    refuse({
      path,
      what: `label ${taken} of ${part}`,
      got: `"${pod!.labels![taken]}"`,
      expected: 'a label that the library does not use in selectors',
      change: 'remove it, or use another key',
    });
  }
  return { ...pod?.labels, ...ours };
}

/** Merges the user's annotations with those of the library. */
export function podAnnotations(
  path: string,
  part: string,
  ours: Record<string, string>,
  pod: PodPlan | undefined,
): Record<string, string> | undefined {
  const taken = Object.keys(pod?.annotations ?? {}).find((key) => key.startsWith('cdk8s-data/'));
  if (taken !== undefined) {
    refuse({
      path,
      what: `annotation ${taken} of ${part}`,
      got: `"${pod!.annotations![taken]}"`,
      expected: 'a key outside of cdk8s-data/',
      change: 'use another key',
    });
  }
  const all = { ...pod?.annotations, ...ours };
  return Object.keys(all).length > 0 ? all : undefined;
}

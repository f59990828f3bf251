/*
 * A queue that admits work merges the node labels and tolerations of a flavor into its pod templates. An apply replaces
 * each of these two fields as a whole, so a manifest must contain the merged value or omit the field. Otherwise a
 * second apply conflicts with the queue, and a forced one changes an immutable template.
 * Source: pkg/podset/podset.go at the tag v0.19.2 of https://github.com/kubernetes-sigs/kueue.
 */
import { sortedJson } from './builtin/content-hash';
import { withNodeSelector } from './builtin/pods/node-affinity';
import { toleration } from './builtin/pods/pod-additions';
import { refuse } from '../core/guarantees/message';
import type * as k8s from '../core/manifests/k8s';
import { mapPodSpecs, podSpecsIn } from '../core/manifests/pod-specs';
import { QueueFlavor, WorkloadPlan } from '../core/plan';

type Placement = Pick<k8s.PodSpec, 'affinity' | 'nodeSelector' | 'tolerations'>;
type Labels = Record<string, string>;

/** A Job or a custom resource with pod templates. */
interface QueuedObject {
  readonly metadata?: Pick<k8s.ObjectMeta, 'annotations'>;
  readonly spec?: unknown;
}

/**
 * Returns the work in a form that can be applied again after its admission. If the flavors are unknown, it is only
 * annotated.
 */
export function withFlavors<T extends QueuedObject>(path: string, plan: WorkloadPlan, work: T): T {
  const { flavors, annotationsIfOverwritten } = plan.queue ?? {};
  if (flavors) return { ...work, spec: mapPodSpecs(work.spec, (pod) => placementForFlavors(path, plan, pod)) };
  const hasPlacement = ({ nodeSelector, tolerations }: Placement) => Boolean(nodeSelector ?? tolerations);
  if (!annotationsIfOverwritten || !podSpecsIn(work.spec).some(hasPlacement)) return work;
  const annotations = { ...work.metadata?.annotations, ...annotationsIfOverwritten };
  return { ...work, metadata: { ...work.metadata, annotations } };
}

/**
 * Returns a placement that no declared flavor changes.
 * @throws if all flavors contradict the node selector
 */
export function placementForFlavors(path: string, { queue }: WorkloadPlan, placement: Placement): Placement {
  if (!queue?.flavors?.length) return placement;
  const { nodeSelector, tolerations } = placement;
  const flavors = queue.flavors.filter((flavor) => flavorMatchesSelector(flavor, nodeSelector));
  if (flavors.length === 0) {
    refuse({
      path,
      what: 'queue',
      problem: `the nodeLabels of each flavor of ${queue.name} contradict the node selector ${sortedJson(nodeSelector)}, so the job would never be admitted`,
      change: 'select the nodes of a flavor, or add the missing flavor to flavors',
    });
  }
  return {
    ...placement,
    ...(nodeSelector && nodeSelectionForFlavors(placement.affinity, nodeSelector, flavors)),
    tolerations: tolerations && withFlavorTolerations(flavors, tolerations),
  };
}

/** Returns the keys of the work's tolerations that are lost if those of a declared flavor replace them. */
export function lostTolerationKeys(flavors: QueueFlavor[], work: QueuedObject): string[] {
  const lost = podSpecsIn(work.spec).flatMap(({ nodeSelector, tolerations = [] }) =>
    flavors
      .filter((flavor) => flavorMatchesSelector(flavor, nodeSelector) && flavor.tolerations?.length)
      .flatMap((flavor) => tolerations.filter((one) => !hasToleration(flavor.tolerations!.map(toleration), one))),
  );
  return [...new Set(lost.map(({ key }) => key ?? 'all taints'))];
}

function hasToleration(tolerations: k8s.Toleration[], wanted: k8s.Toleration): boolean {
  return tolerations.some((one) => sortedJson(one) === sortedJson(wanted));
}

function flavorMatchesSelector({ nodeLabels = {} }: QueueFlavor, selector: Labels = {}): boolean {
  return Object.entries(selector).every(([key, value]) => (nodeLabels[key] ?? value) === value);
}

/**
 * Returns the node selector merged with the flavors' labels. If the result depends on the flavor, the field is left to
 * the queue, and a node affinity selects the same nodes.
 */
function nodeSelectionForFlavors(
  affinity: k8s.Affinity | undefined,
  selector: Labels,
  flavors: QueueFlavor[],
): Placement {
  const merged = flavors.map(({ nodeLabels }) => ({ ...selector, ...nodeLabels }));
  if (merged.every((one) => sortedJson(one) === sortedJson(merged[0]))) return { nodeSelector: merged[0] };
  return { nodeSelector: undefined, affinity: withNodeSelector(affinity, selector) };
}

/** Appends the missing tolerations, as the queue would. */
function withFlavorTolerations(flavors: QueueFlavor[], declared: k8s.Toleration[]): k8s.Toleration[] {
  const merged = [...declared];
  for (const added of flavors.flatMap(({ tolerations = [] }) => tolerations.map(toleration))) {
    if (!hasToleration(merged, added)) merged.push(added);
  }
  return merged;
}

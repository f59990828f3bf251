/*
 * Finds the pod specs in objects of any kind. Each kind has them in other fields, so they are recognized by their list
 * of containers.
 */
import type * as k8s from './k8s';
import { asItems, asMaps, Fields, isMap } from './value';

function isPodSpec(value: unknown): value is k8s.PodSpec {
  return isMap(value) && Array.isArray(value.containers);
}

export function podSpecsIn(value: unknown): k8s.PodSpec[] {
  if (isPodSpec(value)) return [value];
  return isMap(value) || Array.isArray(value) ? Object.values(value).flatMap(podSpecsIn) : [];
}

/** Returns a copy of the value in which each pod spec is replaced. */
export function mapPodSpecs(value: unknown, change: (pod: k8s.PodSpec) => object): unknown {
  if (isPodSpec(value)) return change(value);
  if (Array.isArray(value)) return value.map((item) => mapPodSpecs(item, change));
  if (!isMap(value)) return value;
  return Object.fromEntries(Object.entries(value).map(([key, inner]) => [key, mapPodSpecs(inner, change)]));
}

/** A pod template in a manifest. A Pod is its own template. */
export interface PodTemplate {
  /** The map with `metadata` and `spec`. */
  readonly pod: k8s.PodTemplateSpec;
  /** The selector beside the template, if there is one. */
  readonly selector?: k8s.LabelSelector;
}

/** Returns the pod templates at any depth of a manifest, so that custom resources such as a Rollout are covered too. */
export function podTemplatesIn(value: unknown, selector?: k8s.LabelSelector): PodTemplate[] {
  if (Array.isArray(value)) return value.flatMap((item) => podTemplatesIn(item));
  if (!isMap(value)) return [];
  if (isPodTemplate(value)) return [{ pod: value, selector }];
  return Object.values(value).flatMap((field) => podTemplatesIn(field, value.selector));
}

function isPodTemplate(value: Fields): value is k8s.PodTemplateSpec {
  return asMaps(value.spec?.containers).length > 0;
}

/** Returns the init containers and the other containers of a pod, in this order. */
export function containersOfPod(pod: Fields | undefined): (k8s.Container & Fields)[] {
  return [...asItems<k8s.Container>(pod?.initContainers), ...asItems<k8s.Container>(pod?.containers)];
}

/*
 * Finds the pod specs in objects of any kind. Each kind has them in other fields, so they are recognized by their list
 * of containers.
 */
import type * as k8s from './k8s';
import { isMap } from './value';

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

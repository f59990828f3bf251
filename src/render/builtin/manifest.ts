import { ApiObjectProps } from 'cdk8s';
import { componentLabels, crossRunLabels, workloadLabels } from './names';
import type * as k8s from '../../core/manifests/k8s';
import { ServiceMesh, WorkloadPlan } from '../../core/plan';
import { orNone } from '../../core/plan/absent';
import { NO_WAYPOINT } from '../../core/platform/network';

/** An object of any kind, or a custom resource. Functions that build a built-in object return its type instead. */
export type Manifest = ApiObjectProps;

/** Returns the metadata of an object in the workload's namespace. `part`: the component or task to which it belongs. */
export function objectMetadata(
  plan: WorkloadPlan,
  name: string,
  part?: string,
  annotations?: Record<string, string>,
): k8s.ObjectMeta {
  return {
    name,
    namespace: plan.namespaceName,
    labels: part === undefined ? workloadLabels(plan) : componentLabels(plan, part),
    annotations: orNone(annotations),
  };
}

/** Returns the metadata of a Service for pods. */
export function serviceMetadata(plan: WorkloadPlan, name: string, part: string): k8s.ObjectMeta {
  return {
    ...objectMetadata(plan, name, part),
    labels: { ...componentLabels(plan, part), ...(plan.site.serviceMesh === ServiceMesh.ISTIO && NO_WAYPOINT) },
  };
}

/** Returns the metadata of an object that outlives a run. */
export function crossRunMetadata(
  plan: WorkloadPlan,
  name: string,
  part?: string,
  annotations?: Record<string, string>,
): k8s.ObjectMeta {
  return { ...objectMetadata(plan, name, part, annotations), labels: crossRunLabels(plan, part) };
}

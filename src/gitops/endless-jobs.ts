/*
 * Both tools consider a Job healthy only when it is complete, so a chart with a Job that runs a server would never
 * become healthy.
 */
import { ApiObject } from 'cdk8s';
import { groupAndKind } from './kinds';
import { ResourceHealth } from './resource-health';

/** The labels of the Job with Flink's JobManagers. */
const JOB_MANAGER_LABELS = {
  'app.kubernetes.io/component': 'leader',
  'app.kubernetes.io/managed-by': 'cdk8s-data',
  'app.kubernetes.io/name': 'flink',
};

const BUILTIN_KINDS_WITH_HEALTH = ['apps/DaemonSet', 'apps/Deployment', 'apps/StatefulSet', 'batch/Job'];

export function isEndlessJob(object: ApiObject): boolean {
  return (
    groupAndKind(object) === 'batch/Job' &&
    Object.entries(JOB_MANAGER_LABELS).every(([key, value]) => object.metadata.getLabel(key) === value)
  );
}

/**
 * Returns the `healthChecks` of a Kustomization that can't wait for all its objects, or undefined if it can. An
 * expression for Jobs would have no effect, because Flux asks its own reader first: getClientAndPoller in
 * kustomize-controller 1.9.4.
 */
export function fluxHealthChecks(objects: ApiObject[], health: ResourceHealth[]): object[] | undefined {
  if (!objects.some(isEndlessJob)) return undefined;
  const kinds = [...BUILTIN_KINDS_WITH_HEALTH, ...health.map(({ group, kind }) => `${group}/${kind}`)];
  return objects
    .filter((object) => kinds.includes(groupAndKind(object)) && !isEndlessJob(object))
    .map((object) => object.toJson())
    .map(({ apiVersion, kind, metadata: { name, namespace } }) => ({ apiVersion, kind, name, namespace }));
}

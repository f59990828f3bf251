import { WorkloadPlan } from '../../../../core/plan';
import { POOLER } from '../../identity';

export const API_VERSION = 'postgresql.cnpg.io/v1';

/* The operator's labels: https://cloudnative-pg.io/docs/1.30/labels_annotations */
export const POOLER_LABEL = 'cnpg.io/poolerName';

/**
 * Selects all pods that the operator creates for a cluster: instances, the Jobs that fill their volumes, and poolers.
 */
export function clusterLabels({ name }: WorkloadPlan): Record<string, string> {
  return { 'cnpg.io/cluster': name };
}

/** Selects the instances. */
export function instanceLabels(plan: WorkloadPlan): Record<string, string> {
  return { ...clusterLabels(plan), 'cnpg.io/podRole': 'instance' };
}

/** Returns the Secrets that the operator creates: the suffixes in its api/v1/cluster_types.go. */
export function createdSecrets({ name, components }: WorkloadPlan): string[] {
  const suffixes = ['app', 'ca', 'replication'];
  if (components.some((component) => component.name === POOLER)) suffixes.push('pooler');
  return suffixes.map((suffix) => `${name}-${suffix}`);
}

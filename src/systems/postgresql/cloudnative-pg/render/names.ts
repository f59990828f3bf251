import { WorkloadPlan } from '../../../../core/plan';
import { POOLER } from '../../identity';
import { isSuperuser } from '../../roles/superuser';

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

/** Selects the series of the instances' PVCs, for data and for the WAL. */
export function claimSelector({ name, namespaceName }: WorkloadPlan): string {
  return `{namespace="${namespaceName}",persistentvolumeclaim=~"${name}-[0-9]+(-wal)?"}`;
}

/** Selects the series of the instances, which the operator names `<cluster>-<number>`. */
export function instanceSelector({ name, namespaceName }: WorkloadPlan): string {
  return `{namespace="${namespaceName}",pod=~"${name}-[0-9]+"}`;
}

/** Returns the Secrets that the operator creates: the suffixes in its api/v1/cluster_types.go. */
export function createdSecrets({ name, components, principals = [] }: WorkloadPlan): string[] {
  const suffixes = ['app', 'ca', 'replication'];
  if (components.some((component) => component.name === POOLER)) suffixes.push('pooler');
  if (principals.some((one) => isSuperuser(one) && one.passwordSecret === undefined)) suffixes.push('superuser');
  return suffixes.map((suffix) => `${name}-${suffix}`);
}

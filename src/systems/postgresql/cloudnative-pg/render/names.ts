import type * as k8s from '../../../../core/manifests/k8s';
import { ComponentPlan, WorkloadPlan } from '../../../../core/plan';
import { POOLER } from '../../identity';
import { isSuperuser } from '../../roles/superuser';

export const API_VERSION = 'postgresql.cnpg.io/v1';

/* The operator's labels: https://cloudnative-pg.io/docs/1.30/labels_annotations */
export const POOLER_LABEL = 'cnpg.io/poolerName';
const ROLE_LABEL = 'cnpg.io/podRole';

/** The port of the exporter in each pod of PgBouncer. Like that of an instance, it is named `metrics`. */
export const POOLER_METRICS_PORT = 9127;

export function findPooler({ components }: WorkloadPlan): ComponentPlan | undefined {
  return components.find(({ name }) => name === POOLER);
}

/**
 * Selects all pods that the operator creates for a cluster: instances, the Jobs that fill their volumes, and poolers.
 */
export function clusterLabels({ name }: WorkloadPlan): Record<string, string> {
  return { 'cnpg.io/cluster': name };
}

/** Selects the pods with metrics: the instances and the poolers. */
export function scrapedPods(plan: WorkloadPlan): k8s.LabelSelector {
  return findPooler(plan)
    ? {
        matchExpressions: [{ key: ROLE_LABEL, operator: 'In', values: ['instance', 'pooler'] }],
        matchLabels: clusterLabels(plan),
      }
    : { matchLabels: { ...clusterLabels(plan), [ROLE_LABEL]: 'instance' } };
}

/** Selects the series of the instances' PVCs, for data and for the WAL. */
export function claimSelector({ name, namespaceName }: WorkloadPlan): string {
  return `{namespace="${namespaceName}",persistentvolumeclaim=~"${name}-[0-9]+(-wal)?"}`;
}

/** Selects the series of the instances, which the operator names `<cluster>-<number>`. */
export function instanceSelector({ name, namespaceName }: WorkloadPlan): string {
  return `{namespace="${namespaceName}",pod=~"${name}-[0-9]+"}`;
}

/** Selects the series of PgBouncer's pods. */
export function poolerSelector({ name, namespaceName }: WorkloadPlan): string {
  return `{namespace="${namespaceName}",pod=~"${name}-${POOLER}-.+"}`;
}

/** Returns the Secrets that the operator creates: the suffixes in its api/v1/cluster_types.go. */
export function createdSecrets(plan: WorkloadPlan): string[] {
  const { name, principals = [] } = plan;
  const suffixes = ['app', 'ca', 'replication'];
  if (findPooler(plan)) suffixes.push('pooler');
  if (principals.some((one) => isSuperuser(one) && one.passwordSecret === undefined)) suffixes.push('superuser');
  return suffixes.map((suffix) => `${name}-${suffix}`);
}

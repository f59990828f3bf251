import { SITE_QUERY } from './site-delay';
import type * as k8s from '../../../../core/manifests/k8s';
import { WorkloadPlan } from '../../../../core/plan';
import { objectMetadata } from '../../../../render/builtin/manifest';
import { partName } from '../../../../render/builtin/names';
import { DISK_WRITE_EVENTS } from '../../monitoring/alerts';

/*
 * The metrics that the alerts need, and that the operator's default queries lack.
 * https://cloudnative-pg.io/docs/1.30/monitoring#user-defined-metrics
 */

const CONFIG_MAP_KEY = 'queries';

/** The default metrics can't tell a commit that waits for the disk from a long query. */
const DISK_QUERY = `disk:
  query: |
    SELECT coalesce(extract(epoch FROM now() - min(coalesce(xact_start, query_start))), 0) AS wait_seconds
    FROM pg_catalog.pg_stat_activity
    WHERE wait_event ~ '^(${DISK_WRITE_EVENTS})$'
  metrics:
    - wait_seconds:
        usage: GAUGE
        description: The age of the oldest transaction that waits for a write to the volume
`;

/** Returns the queries by the names of their ConfigMaps. */
function queriesByConfigMap(plan: WorkloadPlan): Record<string, string> {
  return {
    ...(plan.pair && { [partName(plan, 'site-metrics')]: SITE_QUERY }),
    [partName(plan, 'disk-metrics')]: DISK_QUERY,
  };
}

/**
 * The field `monitoring` of the Cluster. The operator would add its default queries, which GitOps tools report as a
 * difference. A patch with further queries must append to `customQueriesConfigMap`, because the alerts read these.
 */
export function queryReferences(plan: WorkloadPlan): object | undefined {
  if (!plan.monitoring) return undefined;
  const names = ['cnpg-default-monitoring', ...Object.keys(queriesByConfigMap(plan))];
  return { customQueriesConfigMap: names.map((name) => ({ key: CONFIG_MAP_KEY, name })) };
}

/** Renders the ConfigMaps with the queries. */
export function queryObjects(plan: WorkloadPlan): k8s.ConfigMap[] {
  if (!plan.monitoring) return [];
  return Object.entries(queriesByConfigMap(plan)).map(([name, query]): k8s.ConfigMap => {
    const baseMetadata = objectMetadata(plan, name);
    return {
      apiVersion: 'v1',
      kind: 'ConfigMap',
      metadata: { ...baseMetadata, labels: { ...baseMetadata?.labels, 'cnpg.io/reload': 'true' } },
      data: { [CONFIG_MAP_KEY]: query },
    };
  });
}

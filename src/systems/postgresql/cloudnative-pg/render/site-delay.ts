import { Alert, THRESHOLD } from '../../../../core/metrics/alerts';
import { AlertSeverity, WorkloadPlan } from '../../../../core/plan';

/* How far a site is behind its primary. */

/**
 * The query for the metric `cnpg_site_behind_seconds`. A replica can't tell an idle primary from one that it no longer
 * follows, so each scrape of the primary commits an empty transaction. The operator's own metric is 0 for a replica
 * that has replayed no commit since its start.
 */
export const SITE_QUERY = `site:
  query: |
    SELECT CASE
      WHEN pg_is_in_recovery() THEN extract(epoch FROM now() - coalesce(pg_last_xact_replay_timestamp(), pg_postmaster_start_time()))
      WHEN pg_current_xact_id() IS NOT NULL THEN 0
    END AS behind_seconds
  metrics:
    - behind_seconds:
        usage: GAUGE
        description: The age of the last commit of the primary that this instance has replayed
`;

/** Returns the alert of a replica site. `pods`: the selector of its instances. */
export function siteBehindAlert({ pair, guarantees, backup }: WorkloadPlan, pods: string): Alert {
  const behind = `cnpg_site_behind_seconds${pods}`;
  return {
    name: 'PostgresSiteBehind',
    rule: 'recovery/provided',
    severity: AlertSeverity.CRITICAL,
    expression: `min(${behind}) > ${THRESHOLD} or absent(${behind})`,
    threshold: guarantees.recoveryPointSeconds ?? backup!.losesSeconds,
    // The delay peaks before each WAL file arrives.
    forSeconds: 120,
    summary: `The site ${pair!.ownName} is more than ${THRESHOLD} behind ${pair!.otherName}, or is not scraped. A failover would lose more than that.`,
  };
}

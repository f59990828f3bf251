import { isReplica } from './sites';
import { asMaps } from '../../../../core/manifests/value';
import { SpecField } from '../../../../support/model/operator-pools';
import { Judgement } from '../../../../support/model/verdict';

/**
 * Judges the loss of the whole Kubernetes cluster, for a Cluster with a second site.
 * https://cloudnative-pg.io/docs/1.30/replica_cluster
 */
export function judgeSiteLoss(spec: SpecField): Judgement | undefined {
  const replica = spec.at('replica');
  if (!replica.isSet || replica.at('enabled').value === false) return undefined;
  const primary = replica.at('primary').or(replica.at('source'));
  if (isReplica(spec.source)) {
    return {
      verdict: 'serves',
      reason: `this site is a replica of ${primary.text}, which does not wait for it`,
      fields: [primary.field],
    };
  }
  const isArchived =
    spec.at('backup.barmanObjectStore').isSet ||
    asMaps(spec.map.plugins).some(({ isWALArchiver }) => isWALArchiver === true);
  const timeout = spec.at('postgresql.parameters.archive_timeout');
  const lost = isArchived
    ? `the writes that are not archived yet, about the last ${withUnit(timeout.text ?? '5min')}`
    : 'the writes that it has not received';
  return {
    verdict: 'loses-data',
    reason: `the other site serves after a person promotes it, without ${lost}`,
    fields: [primary.field, ...(isArchived ? [timeout.field] : [])],
  };
}

function withUnit(duration: string): string {
  return /^\d+$/.test(duration) ? `${duration}s` : duration;
}

import { GALERA_QUORUM, MARIADB, MYSQL, sourceReplicaCondition } from './model';
import { failoverCondition } from '../../../support/model/conditions/primary';
import { quorumCondition } from '../../../support/model/conditions/quorum';
import { OperatorDefinition } from '../../../support/model/definition';
import {
  podDemand,
  HOSTNAME_KEY,
  withAntiAffinity,
  operatorPool,
  SpecField,
  findVersionTag,
} from '../../../support/model/operator-pools';
import { ServingCondition, Pool } from '../../../support/model/system';

/**
 * With Galera or replication, the operator's budget keeps half of the pods. It recovers Galera after a complete outage.
 */
export const MARIADB_OPERATOR: OperatorDefinition = {
  kinds: ['k8s.mariadb.com/MariaDB'],
  sources: ['galera', 'replication', 'high_availability'].map(
    (page) => `https://github.com/mariadb-operator/mariadb-operator/blob/main/docs/${page}.md`,
  ),

  read(resource, inventory) {
    const spec = SpecField.of(resource, inventory);
    const [galera, replicated] = ['galera', 'replication'].map((key) => spec.at(`${key}.enabled`).value === true);
    const [replicas, storage, budget] = [
      spec.at('replicas').count(1),
      spec.at('storage'),
      spec.at('podDisruptionBudget'),
    ];
    const selector = { 'app.kubernetes.io/instance': spec.resourceName };
    const size = storage.at('size').or(storage.at('volumeClaimTemplate.resources.requests.storage'));
    const claims = storage.at('ephemeral').value === true ? [] : [size.sizedClaim(storage.at('storageClassName'))];
    const members = operatorPool({
      name: spec.resourceName,
      role: galera ? 'member' : 'instance',
      replicas,
      labels: [
        spec.at('inheritMetadata.labels').value,
        spec.at('podMetadata.labels').value,
        selector,
        { 'app.kubernetes.io/name': 'mariadb' },
      ],
      scheduling: spec,
      effectiveScheduling:
        spec.at('affinity.antiAffinityEnabled').value === true && !spec.at('affinity.podAntiAffinity').isSet
          ? withAntiAffinity(spec.map, HOSTNAME_KEY, selector)
          : spec.map,
      advice: { node: 'set affinity.antiAffinityEnabled: true' },
      volume:
        storage.at('ephemeral').value === true
          ? storage.at('ephemeral').ephemeralVolume()
          : storage.claimVolume({ ...storage.map, ...storage.at('volumeClaimTemplate').map }),
      demand: { ...podDemand(spec.at('resources'), claims), hasSidecars: galera || replicated },
      budget: galera || replicated || budget.isSet ? budget.budget(replicas.value, { minAvailable: '50%' }) : undefined,
    });
    const names = galera ? { engine: 'mariadb-galera', title: 'MariaDB Galera' } : MARIADB;
    const condition = topologyCondition(spec, members, { galera, replicated: replicated && replicas.value > 1 });
    return [
      { system: MYSQL, ...names, version: findVersionTag(spec.at('image')), pools: [members], conditions: [condition] },
    ];
  },
};

function topologyCondition(
  spec: SpecField,
  members: Pool,
  { galera, replicated }: Record<'galera' | 'replicated', boolean>,
): ServingCondition {
  if (galera) return galeraCondition(spec, members);
  return replicated ? replicationCondition(spec.at('replication'), members) : sourceReplicaCondition([members]);
}

function galeraCondition(spec: SpecField, members: Pool): ServingCondition {
  const manual = spec.at('galera.recovery.enabled').value === false;
  return quorumCondition([members], {
    ...GALERA_QUORUM,
    manualRecovery: manual
      ? {
          step: 'a person must then choose the member that starts the cluster again',
          change: 'set galera.recovery.enabled: true',
        }
      : undefined,
  });
}

/**
 * Returns the condition for a primary with replicas. Semi-synchronous replication is on by default. A primary without
 * replicas continues after a timeout.
 */
function replicationCondition(spec: SpecField, members: Pool): ServingCondition {
  const [autoFailover, semiSync] = [
    spec.at('primary.autoFailover').or(spec.at('primary.automaticFailover')),
    spec.at('semiSyncEnabled'),
  ];
  if (autoFailover.value === false) return sourceReplicaCondition([members], [autoFailover.field]);
  return failoverCondition([members], {
    synchronousReplicas: semiSync.value === false ? 0 : 1,
    safePromotion: { change: 'use Galera' },
    change: 'set replication.semiSyncEnabled: true',
    fields: [semiSync.field],
  });
}

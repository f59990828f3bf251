import { podDemand, HOSTNAME_KEY, withAntiAffinity, operatorPool, SpecField, findVersionTag } from './pools';
import { OperatorDefinition } from '../definition';
import { failoverPart } from '../parts/primary';
import { quorumPart } from '../parts/quorum';
import { Part, Pool } from '../system';
import { GALERA_QUORUM, MARIADB, MYSQL, sourceReplicaPart } from '../systems/mysql';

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
    const selector = { 'app.kubernetes.io/instance': spec.name };
    const size = storage.at('size').or(storage.at('volumeClaimTemplate.resources.requests.storage'));
    const claims = storage.at('ephemeral').value === true ? [] : [size.sizedClaim(storage.at('storageClassName'))];
    const members = operatorPool({
      name: spec.name,
      role: galera ? 'member' : 'instance',
      replicas,
      labels: [
        spec.at('inheritMetadata.labels').value,
        spec.at('podMetadata.labels').value,
        selector,
        { 'app.kubernetes.io/name': 'mariadb' },
      ],
      scheduling: spec,
      rules:
        spec.at('affinity.antiAffinityEnabled').value === true && !spec.at('affinity.podAntiAffinity').isSet
          ? withAntiAffinity(spec.map, HOSTNAME_KEY, selector)
          : spec.map,
      advice: { node: 'set affinity.antiAffinityEnabled: true' },
      volume:
        storage.at('ephemeral').value === true
          ? storage.at('ephemeral').ephemeral()
          : storage.claim({ ...storage.map, ...storage.at('volumeClaimTemplate').map }),
      demand: { ...podDemand(spec.at('resources'), claims), hasSidecars: galera || replicated },
      budget: galera || replicated || budget.isSet ? budget.budget(replicas.value, { minAvailable: '50%' }) : undefined,
    });
    const names = galera ? { engine: 'mariadb-galera', title: 'MariaDB Galera' } : MARIADB;
    const part = topologyPart(spec, members, { galera, replicated: replicated && replicas.value > 1 });
    return [{ system: MYSQL, ...names, version: findVersionTag(spec.at('image')), pools: [members], parts: [part] }];
  },
};

function topologyPart(
  spec: SpecField,
  members: Pool,
  { galera, replicated }: Record<'galera' | 'replicated', boolean>,
): Part {
  if (galera) return galeraPart(spec, members);
  return replicated ? replicationPart(spec.at('replication'), members) : sourceReplicaPart([members]);
}

function galeraPart(spec: SpecField, members: Pool): Part {
  const manual = spec.at('galera.recovery.enabled').value === false;
  return quorumPart([members], {
    ...GALERA_QUORUM,
    recovery: manual
      ? {
          step: 'a person must then choose the member that starts the cluster again',
          change: 'set galera.recovery.enabled: true',
        }
      : undefined,
  });
}

/** Semi-synchronous replication is on by default. A primary without replicas continues after a timeout. */
function replicationPart(spec: SpecField, members: Pool): Part {
  const [autoFailover, semiSync] = [
    spec.at('primary.autoFailover').or(spec.at('primary.automaticFailover')),
    spec.at('semiSyncEnabled'),
  ];
  if (autoFailover.value === false) return sourceReplicaPart([members], [autoFailover.field]);
  return failoverPart([members], {
    synchronous: semiSync.value === false ? 0 : 1,
    checked: { change: 'use Galera' },
    change: 'set replication.semiSyncEnabled: true',
    fields: [semiSync.field],
  });
}

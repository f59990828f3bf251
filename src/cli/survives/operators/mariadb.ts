import { demandOf, HOSTNAME, keptApart, poolOf, Spec, tagOf } from './pools';
import { OperatorDefinition } from '../definition';
import { Part, Pool } from '../model';
import { failover } from '../parts/primary';
import { quorum } from '../parts/quorum';
import { GALERA, MARIADB, MYSQL, sourceAndReplicas } from '../systems/mysql';

/** With Galera or replication, the operator's budget keeps half of the pods. It recovers Galera after a complete outage. */
export const MARIADB_OPERATOR: OperatorDefinition = {
  kinds: ['k8s.mariadb.com/MariaDB'],
  sources: ['galera', 'replication', 'high_availability'].map(
    (page) => `https://github.com/mariadb-operator/mariadb-operator/blob/main/docs/${page}.md`,
  ),

  read(resource, inventory) {
    const spec = Spec.of(resource, inventory);
    const [galera, replicated] = ['galera', 'replication'].map((key) => spec.at(`${key}.enabled`).value === true);
    const [replicas, storage, budget] = [
      spec.at('replicas').count(1),
      spec.at('storage'),
      spec.at('podDisruptionBudget'),
    ];
    const selector = { 'app.kubernetes.io/instance': spec.name };
    const size = storage.at('size').or(storage.at('volumeClaimTemplate.resources.requests.storage'));
    const claims = storage.at('ephemeral').value === true ? [] : [size.sizedClaim(storage.at('storageClassName'))];
    const members = poolOf({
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
          ? keptApart(spec.map, HOSTNAME, selector)
          : spec.map,
      advice: { node: 'set affinity.antiAffinityEnabled: true' },
      volume:
        storage.at('ephemeral').value === true
          ? storage.at('ephemeral').ephemeral()
          : storage.claim({ ...storage.map, ...storage.at('volumeClaimTemplate').map }),
      demand: { ...demandOf(spec.at('resources'), claims), hasSidecars: galera || replicated },
      budget: galera || replicated || budget.isSet ? budget.budget(replicas.value, { minAvailable: '50%' }) : undefined,
    });
    const names = galera ? { engine: 'mariadb-galera', title: 'MariaDB Galera' } : MARIADB;
    const part = topology(spec, members, { galera, replicated: replicated && replicas.value > 1 });
    return [{ system: MYSQL, ...names, version: tagOf(spec.at('image')), pools: [members], parts: [part] }];
  },
};

function topology(spec: Spec, members: Pool, { galera, replicated }: Record<'galera' | 'replicated', boolean>): Part {
  if (galera) return galeraOf(spec, members);
  return replicated ? replicationOf(spec.at('replication'), members) : sourceAndReplicas([members]);
}

function galeraOf(spec: Spec, members: Pool): Part {
  const manual = spec.at('galera.recovery.enabled').value === false;
  return quorum([members], {
    ...GALERA,
    recovery: manual
      ? {
          step: 'a person must then choose the member that starts the cluster again',
          change: 'set galera.recovery.enabled: true',
        }
      : undefined,
  });
}

/** Semi-synchronous replication is on by default. A primary without replicas continues after a timeout. */
function replicationOf(spec: Spec, members: Pool): Part {
  const [automatic, semi] = [
    spec.at('primary.autoFailover').or(spec.at('primary.automaticFailover')),
    spec.at('semiSyncEnabled'),
  ];
  if (automatic.value === false) return sourceAndReplicas([members], [automatic.field]);
  return failover([members], {
    synchronous: semi.value === false ? 0 : 1,
    checked: { change: 'use Galera' },
    change: 'set replication.semiSyncEnabled: true',
    fields: [semi.field],
  });
}

import { KubeObject, objectNameOf } from '../../../../core/manifests/kube-object';
import { at, asMaps } from '../../../../core/manifests/value';
import { BackupRun, Backups, LiveDefinition, NeededObject } from '../../../../support/model/live';
import { Inventory } from '../../../../support/model/read/inventory';
import { CASSANDRA_LIVE } from '../live';

const [BACKUP, SCHEDULE] = ['MedusaBackup', 'MedusaBackupSchedule'].map((kind) => `medusa.k8ssandra.io/${kind}`);

export const K8SSANDRA_LIVE: LiveDefinition = {
  clientArguments([member], { objects: [cluster] }) {
    const { name } = objectNameOf(cluster);
    const cqlsh = ['env', 'SSL_CERTFILE=/etc/tls/ca.crt', 'cqlsh', '--ssl', '-u', `${name}-superuser`, name];
    return ['exec', '-it', member.name, '-c', 'cassandra', '--', ...cqlsh];
  },
  backups: { kinds: [BACKUP, SCHEDULE], read: readBackups },
  needs: readNeeds,
  runbooks: { ...CASSANDRA_LIVE.runbooks, backup: 'docs/runbooks/cassandra.md#cassandrabackupold' },
};

function readNeeds(cluster: KubeObject, inventory: Inventory): NeededObject[] {
  return [...scheduleNeeds(cluster, inventory), ...injectedSecretNeeds(cluster)];
}

/** Returns the Secrets that the operator's webhook mounts. */
function injectedSecretNeeds({ spec }: KubeObject): NeededObject[] {
  const mounts = at(spec, 'cassandra', 'metadata', 'pods', 'annotations', 'k8ssandra.io/inject-secret');
  const names = [...String(mounts).matchAll(/"name": ?"([^"]+)"/g)];
  return names.map(([, name]) => ({ kind: 'Secret', name, effect: "a new member's pod can't start" }));
}

/** A cluster with backups has two schedules, so each shows that the other one is declared. */
function scheduleNeeds(cluster: KubeObject, inventory: Inventory): NeededObject[] {
  const { name } = objectNameOf(cluster);
  const schedules = [
    { kind: SCHEDULE, name: `${name}-backup`, effect: 'no backup starts' },
    { kind: SCHEDULE, name: `${name}-purge`, effect: 'old backups stay in the store' },
  ];
  return schedules.some((schedule) => inventory.findByName(SCHEDULE, schedule.name, cluster)) ? schedules : [];
}

function readBackups(cluster: KubeObject, inventory: Inventory): Backups | undefined {
  const { name } = objectNameOf(cluster);
  const object = inventory.findByName(SCHEDULE, `${name}-backup`, cluster);
  if (!object) return undefined;
  // a restored cluster also lists the backups of other pods
  const runs = inventory
    .belongingTo(cluster, BACKUP, (backup) => at(backup, 'spec', 'cassandraDatacenter'))
    .filter(({ status }) => status?.status === 'SUCCESS')
    .filter(({ status }) => asMaps(status.nodes).some(({ host }) => String(host).startsWith(`${name}-${name}-`)))
    .map((backup): BackupRun => ({
      name: objectNameOf(backup).name,
      startedAt: backup.status.startTime,
      state: 'complete',
    }));
  return { schedule: { object, cron: String(object.spec?.cronSchedule) }, runs };
}

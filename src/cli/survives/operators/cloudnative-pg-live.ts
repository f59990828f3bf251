import { KubeObject, nameOf } from '../../../core/manifests/kube-object';
import { at } from '../../../core/manifests/value';
import { BackupRun, Backups, execIn, factOf, Fault, Hearing, LiveDefinition, questionScript, Reply } from '../live';
import { conditionOf } from '../read/health';
import { Inventory } from '../read/inventory';
import { instanceFaults, instanceQuestion, POSTGRESQL_LIVE } from '../systems/postgresql-live';

const PAGE = 'docs/postgresql/cloudnative-pg.md';
const [BACKUP, SCHEDULED_BACKUP] = ['Backup', 'ScheduledBackup'].map((kind) => `postgresql.cnpg.io/${kind}`);
const OWN_ADDRESS = '127.0.0.1';

export const CLOUDNATIVE_PG_LIVE: LiveDefinition = {
  inquiry: {
    questions: (ready, { name }) =>
      ready.map((member) =>
        member.pool.role === 'proxy'
          ? { members: [member], script: questionScript('pooler.sh'), args: [OWN_ADDRESS, `${name}-rw`], seconds: 40 }
          : instanceQuestion(member),
      ),
    faults: (hearing) => [...replicationFaults(hearing), ...hearing.replies.flatMap(poolerFaults)],
  },

  client(ready, { objects: [cluster] }) {
    const primary = ready.find(({ name }) => name === at(cluster, 'status', 'currentPrimary'));
    return execIn(primary ?? ready[0], 'psql');
  },

  backups: { kinds: [BACKUP, SCHEDULED_BACKUP], read: backupsOf },
  pages: { ...POSTGRESQL_LIVE.pages, volume: `${PAGE}#postgresvolumefilling`, backup: `${PAGE}#postgresbackupold` },
};

function replicationFaults({ system, replies, isComplete }: Hearing): Fault[] {
  const [cluster] = system.objects;
  const instances = replies.filter(({ member }) => member.pool.role !== 'proxy');
  const primary = instances.find(({ member }) => member.name === at(cluster, 'status', 'currentPrimary'));
  const page = `${PAGE}#postgresnoprimary`;
  const faults = instances.flatMap((reply) => instanceFaults(reply, reply === primary, page));
  if (faults.some(({ effect }) => effect === 'blocked')) return faults;
  if (!primary || (factOf(primary, 'role') !== 'primary' && !isReplicaSite(cluster))) {
    return isComplete ? [...faults, { effect: 'blocked', text: 'no Ready instance is the primary', page }] : faults;
  }
  const streaming = primary.facts.get('streaming') ?? [];
  const detached = instances
    .filter((reply) => reply !== primary && !streaming.includes(reply.member.name))
    .map(({ member }): Fault => ({
      effect: 'impaired',
      member: member.name,
      text: 'does not stream from the primary',
      page: `${PAGE}#postgresstandbymissing`,
    }));
  return [...faults, ...detached];
}

/** All instances of a site that follows another one are standbys. */
function isReplicaSite(cluster: KubeObject): boolean {
  const { enabled, primary, self = nameOf(cluster).name } = at(cluster, 'spec', 'replica') ?? {};
  return enabled ?? (primary !== undefined && primary !== self);
}

function poolerFaults(reply: Reply): Fault[] {
  const host = factOf(reply, 'unreachable');
  if (host === undefined) return [];
  const text = host === OWN_ADDRESS ? 'answers no client' : `gets no answer from ${host}`;
  return [{ effect: 'impaired', member: reply.member.name, text, page: `${PAGE}#connection-pooling-with-pgbouncer` }];
}

function backupsOf(cluster: KubeObject, inventory: Inventory): Backups | undefined {
  const related = (kind: string) => inventory.belongingTo(cluster, kind, (one) => at(one, 'spec', 'cluster', 'name'));
  const [object] = related(SCHEDULED_BACKUP);
  if (!object) return undefined;
  const archiving = conditionOf(cluster, 'ContinuousArchiving');
  const plugin = `--plugin-name=${at(object, 'spec', 'pluginConfiguration', 'name')}`;
  return {
    // its first field has the seconds
    schedule: { object, cron: String(object.spec?.schedule).replace(/^[^@\s]+ /, '') },
    runs: related(BACKUP).map(runOf),
    archive: { error: archiving?.status === 'False' ? String(archiving.message) : undefined },
    start: ['cnpg', 'backup', nameOf(cluster).name, '--method=plugin', plugin],
  };
}

const RUN_STATES: Readonly<Record<string, BackupRun['state']>> = {
  completed: 'complete',
  failed: 'failed',
  walArchivingFailing: 'failed',
};

function runOf(backup: KubeObject): BackupRun {
  const { phase, startedAt, error } = backup.status ?? {};
  const began = startedAt ?? backup.metadata.creationTimestamp;
  return { name: nameOf(backup).name, began, state: RUN_STATES[phase] ?? 'running', error };
}

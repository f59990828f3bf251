import { sessionOptions } from './session-options';
import { refuse, warn } from '../../../core/guarantees/message';
import { ComponentPlan, WorkloadPlan } from '../../../core/plan';
import { formatValue } from '../../../core/props/values';
import { withRestoreClient } from '../../../workloads/cluster/backup-tasks';
import { PlanRequest } from '../../../workloads/cluster/engine';
import { BackupRequest } from '../../../workloads/cluster/rclone';
import { PostgresRestoreOptions } from '../postgres-options';
import { script } from '../scripts';

const what = 'restore.databases';
/** A backup also has databases that people have created, with any name. restore.sh reads one from each line. */
const DATABASE_NAME = /^\P{Cc}{1,63}$/u;

/** Makes the server of a plan with `restore` fill an empty volume from a dump. */
export function withRestore(
  request: BackupRequest,
  plan: WorkloadPlan,
  server: ComponentPlan,
  databases?: string[],
): ComponentPlan {
  const environment = {
    ...server.environment,
    SESSION_OPTIONS: sessionOptions(plan),
    ...(databases && { CHOSEN_DATABASES: databases.join('\n') }),
  };
  // Jobs share its code, and only a start on an empty volume reads it
  const files = [...server.files!, { ...script('restore.sh'), rolls: false }];
  return withRestoreClient(request, { ...server, environment, files }, plan.restore!);
}

/** @throws if `restore.databases` is no list of names, or if the cluster's backups are no dumps */
export function checkChosenDatabases({ path, operatorName }: PlanRequest, { databases }: PostgresRestoreOptions): void {
  if (databases === undefined) return;
  if (operatorName !== undefined) {
    refuse({
      path,
      what,
      problem: "an operator restores a copy of the server's files, which has all databases",
      change: 'remove databases from restore, and drop the other databases afterwards',
    });
  }
  const isName = (name: string) => DATABASE_NAME.test(name);
  if (databases.length > 0 && databases.every(isName)) return;
  refuse({
    path,
    what,
    got: formatValue(databases),
    expected: 'a list with the names of one or more databases',
    change: `write restore: { databases: [${formatValue(databases.find(isName) ?? 'orders')}] }`,
  });
}

/** Warns of a declared database that `restore.databases` omits. */
export function warnOfUnrestoredDatabase(path: string, name: string, restore?: PostgresRestoreOptions): void {
  if (restore?.databases === undefined || restore.databases.includes(name)) return;
  warn('postgresql/unrestored-database', {
    path,
    what,
    problem: `it omits the declared database ${name}. If the backup has that, it allows no connections, and the setup Job and the backup Jobs fail`,
    change: `add '${name}' to it, or rescue the database as docs/tasks/backup.md#rescue-a-database-that-cant-be-restored describes, and then remove restore`,
  });
}

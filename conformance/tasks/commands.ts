// The commands of docs/tasks that the suites run. A test compares them with all commands of those pages.
import { commandsOfPage } from '../harness/documented';

/** Returns for each pattern the only command of a page, or of one of its sections, that it matches. */
function select<Name extends string>(
  [page, heading]: [page: string, heading?: string],
  patterns: Record<Name, RegExp>,
): Record<Name, string> {
  const commands = commandsOfPage(page, heading);
  const entries = Object.entries<RegExp>(patterns).map(([name, pattern]) => {
    const matching = commands.filter((command) => pattern.test(command));
    if (matching.length !== 1) throw new Error(`${page} has ${matching.length} commands that match ${pattern}`);
    return [name, matching[0]];
  });
  return Object.fromEntries(entries);
}

export const BACKUP = select(['tasks/backup.md'], {
  status: /status -n shop db$/,
  take: /--from=cronjob\/db-backup/,
  takeBaseBackup: /kind: Backup/,
  startPod: /kubectl run/,
  list: /lsf/,
  deletePod: /delete pod/,
  showWindow: /serverRecoveryWindow/,
  listBaseBackups: /get backups/,
});

export const RESTORE = select(['tasks/backup.md', 'Restore a backup'], {
  wait: /status .*--wait/,
  status: /status .*db-restored$/,
});

export const TABLE = select(['tasks/backup.md', 'Restore one table'], {
  define: /^primary=/,
  download: /RCLONE cat/,
  dumpPointInTime: /kubectl apply/,
  deleteRestored: /kubectl delete/,
  listMissing: /awk/,
  restoreMissing: /--use-list/,
  loadRows: /CREATE SCHEMA/,
  insertRows: /INSERT INTO/,
  dropCopy: /DROP SCHEMA/,
});

export const ROTATE = select(['tasks/credentials.md', 'Rotate a password without downtime'], {
  wait: /status/,
  deleteSecrets: /delete secret/,
});

export const UNINSTALL = select(['tasks/maintain.md', 'Uninstall a cluster'], {
  deleteObjects: /api-resources/,
  listData: /get pvc/,
});

export const SCALE = select(['tasks/maintain.md', 'Scale a cluster'], { wait: /status/ });

export const RESTART = select(['tasks/maintain.md', 'Restart a cluster'], {
  status: /cdk8s-data status/,
  restart: /rollout restart/,
  wait: /rollout status/,
  restartOperated: /restartedAt/,
});

export const REPLACE_DISK = select(['tasks/maintain.md', 'Replace a lost disk'], {
  status: /cdk8s-data status/,
  delete: /delete pvc/,
  wait: /wait --for/,
});

export const RESIZE = select(['tasks/maintain.md', 'Resize a volume'], { grow: /grow-volumes/ });

export const DRAIN = select(['tasks/maintain.md', 'Drain a node'], {
  status: /--draining/,
  drain: /kubectl drain/,
  uncordon: /uncordon/,
});

export const COMMANDS = { BACKUP, RESTORE, TABLE, ROTATE, UNINSTALL, SCALE, RESTART, REPLACE_DISK, RESIZE, DRAIN };

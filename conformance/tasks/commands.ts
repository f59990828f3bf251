// The commands of docs/tasks that the suites run. A test compares them with the commands that each page says never ran.
import { commandsOfPage } from '../harness/documented';

/** Returns the page, and for each pattern the only command that it matches. */
function select<Name extends string>(page: string, patterns: Record<Name, RegExp>): Record<Name | 'page', string> {
  const commands = commandsOfPage(page);
  const entries = Object.entries<RegExp>(patterns).map(([name, pattern]) => {
    const matching = commands.filter((command) => pattern.test(command));
    if (matching.length !== 1) throw new Error(`${page} has ${matching.length} commands that match ${pattern}`);
    return [name, matching[0]];
  });
  return { page, ...Object.fromEntries(entries) };
}

export const BACKUP = select('tasks/backup.md', {
  status: /cdk8s-data status/,
  take: /--from=cronjob/,
  takeBaseBackup: /kind: Backup/,
  startPod: /kubectl run/,
  list: /lsf/,
  deletePod: /delete pod/,
  showWindow: /serverRecoveryWindow/,
  listBaseBackups: /get backups/,
});

export const RESTORE = select('tasks/restore.md', { wait: /status .*--wait/, status: /status .*db-restored$/ });

export const TABLE = select('tasks/restore-table.md', {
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

export const ROTATE = select('tasks/rotate-password.md', { wait: /status/, deleteSecrets: /delete secret/ });

export const UNINSTALL = select('tasks/uninstall.md', {
  deleteObjects: /api-resources/,
  listData: /get pvc/,
});

export const SCALE = select('tasks/scale.md', { wait: /status/ });

export const RESTART = select('tasks/restart.md', {
  status: /cdk8s-data status/,
  restart: /rollout restart/,
  wait: /rollout status/,
  restartOperated: /restartedAt/,
});

export const REPLACE_DISK = select('tasks/replace-disk.md', {
  status: /cdk8s-data status/,
  delete: /delete pvc/,
  wait: /wait --for/,
});

export const RESIZE = select('tasks/resize-volume.md', { grow: /grow-volumes/ });

export const DRAIN = select('tasks/drain-node.md', {
  status: /--draining/,
  drain: /kubectl drain/,
  uncordon: /uncordon/,
});

export const COMMANDS = { BACKUP, RESTORE, TABLE, ROTATE, UNINSTALL, SCALE, RESTART, REPLACE_DISK, RESIZE, DRAIN };

import { BACKUP } from './backup-tasks';
import { Effect } from '../../core/changes/known-kind';
import { DeclaredSystem, SystemChange } from '../../core/changes/system-change';

/*
 * The effects of changed backups, for clusters that copy them with rclone.
 */

type InCluster = Omit<SystemChange, 'name' | 'namespace' | 'kind'>;

/** Compares the CronJobs of the task `backup`. */
export function backupChanges(previous: DeclaredSystem, next: DeclaredSystem): InCluster[] {
  const [was, is] = [previous, next].map(
    ({ workloads }) =>
      workloads.find(({ component, schedule }) => component === BACKUP && schedule !== undefined)?.environment,
  );
  if (!was) return [];
  if (!is) {
    const todo =
      'no more backups are made, so a lost volume loses all later writes, and an empty volume in a new Kubernetes cluster is initialized: keep backup, or let this rule through';
    return [{ path: ['backup'], was: 'present', effect: Effect.UNPREPARED, todo }];
  }
  const changes: InCluster[] = [];
  const [from, to] = [was, is].map(({ BACKUPS }) => placeOf(BACKUPS));
  if (from !== to) {
    const todo =
      'the new place has no backup until the next scheduled one: let this rule through, and make a backup at once';
    changes.push({ path: ['backup', 'store'], was: from, is: to, effect: Effect.UNPREPARED, todo });
  }
  if (Number(is.KEEP_DAYS) < Number(was.KEEP_DAYS)) {
    const todo = `the next backup deletes those that are older than ${is.KEEP_DAYS} days: copy what you still need, then let this rule through`;
    changes.push({
      path: ['backup', 'keep'],
      was: `${was.KEEP_DAYS} days`,
      is: `${is.KEEP_DAYS} days`,
      effect: Effect.EXPIRED,
      todo,
    });
  }
  return changes;
}

/** Compares the folders from which the pods of a component fill an empty volume. */
export function restoreChanges(previous: DeclaredSystem, next: DeclaredSystem, server: string): InCluster[] {
  const [was, is] = [previous, next].map(
    ({ workloads }) => workloads.find(({ component }) => component === server)?.environment.BACKUPS,
  );
  if (is === undefined || placeOf(is) === placeOf(was)) return [];
  const todo =
    'only an empty volume is filled from the backup, and a volume with data keeps its data. To go back to a backup, restore it into a second cluster';
  return [{ path: ['restore'], was: was && placeOf(was), is: placeOf(is), effect: Effect.CONTENTS, todo }];
}

/** Returns the endpoint and the folder in a connection string of rclone, without the options that don't move the backups. */
function placeOf(remote = ''): string {
  const service = /endpoint="([^"]*)"/.exec(remote)?.[1] ?? /^:(\w+)/.exec(remote)?.[1];
  return `${service} ${remote.slice(remote.lastIndexOf(':') + 1)}`;
}

import { Duration, Size } from 'cdk8s';
import { RESTORE_STARTUP_SECONDS, SCHEDULES } from './backup-times';
import { PlanRequest } from './engine';
import { refuse } from '../../core/guarantees/message';
import { BackupPlan, RestorePlan } from '../../core/plan';
import { suggestValidSpelling } from '../../core/props/hint-code';
import { checkCron, maxCronIntervalSeconds } from '../../core/props/schedule';
import { formatValue } from '../../core/props/values';
import type { ObjectStore } from '../store/object-store';

const ONE_TIME_TOKEN = /^[a-z0-9]([a-z0-9-]{0,38}[a-z0-9])?$/;

const CLUSTER_NAME = /^[a-z]([-a-z0-9]*[a-z0-9])?$/;

/** The prop `backup` of a cluster. */
export interface DeclaredBackup {
  readonly store: ObjectStore;
  readonly schedule?: string;
  readonly keep?: Duration;
  readonly speed?: Size;
}

/** The prop `restore` of a cluster. */
interface DeclaredRestore {
  readonly store: ObjectStore;
  readonly clusterName: string;
  readonly before?: string;
}

export const DAY = 24 * 3600;

/** Returns the bytes that a backup or a restore processes in one second. */
export function backupBytesPerSecond(path: string, { speed }: DeclaredBackup): number {
  return resolveBytesPerSecond(path, 'backup', speed ?? Size.mebibytes(10));
}

/** Checks the `speed` in a prop, such as `backup`. */
export function resolveBytesPerSecond(path: string, prop: string, speed: Size): number {
  const bytes = speed.toKibibytes() * 1024;
  return bytes > 0
    ? bytes
    : refuse({
        path,
        what: `${prop}.speed`,
        got: '0',
        expected: 'the data of one second',
        change: `write ${formatNested(prop, 'speed: Size.mebibytes(50)')}`,
      });
}

/**
 * Returns the plan of backups that are full copies of the data at their start, with the RPO and RTO that they provide
 * for a full volume.
 */
export function fullCopyBackupPlan({ path, guarantees, storage }: PlanRequest, options: DeclaredBackup): BackupPlan {
  const store = options.store._toRequest().objects!;
  const copySeconds = Math.ceil(storage.bytes / backupBytesPerSecond(path, options));
  // A copy has the data of its start, and can only be restored after its end.
  const maxIntervalSeconds = (guarantees.recoveryPointSeconds ?? Infinity) - copySeconds;
  const [, derivedSchedule] =
    SCHEDULES.find(([seconds]) => seconds <= maxIntervalSeconds) ?? SCHEDULES[SCHEDULES.length - 1];
  const schedule = checkCron(path, 'backup.schedule', options.schedule ?? derivedSchedule);
  const interval = maxCronIntervalSeconds(path, 'backup.schedule', schedule);
  return {
    store,
    schedule,
    keepDays: resolveKeepDays(path, 'backup', options.keep ?? Duration.days(30)),
    // A copy does not start while the previous one runs.
    losesSeconds: Math.max(interval, copySeconds) + copySeconds,
    restoresSeconds: RESTORE_STARTUP_SECONDS + copySeconds,
  };
}

/** Returns the backup from which a cluster starts. */
export function restorePlan({ path }: PlanRequest, { store, clusterName, before }: DeclaredRestore): RestorePlan {
  if (!CLUSTER_NAME.test(clusterName)) {
    refuse({
      path,
      what: 'restore.clusterName',
      got: formatValue(clusterName),
      expected: 'the name of the cluster that made the backup',
      change: `write restore: { store: ..., clusterName: ${suggestValidSpelling(clusterName, CLUSTER_NAME, 'shop')} }`,
    });
  }
  if (before !== undefined && new Date(before).toJSON() !== before.replace(/Z$/, '.000Z')) {
    refuse({
      path,
      what: 'restore.before',
      got: formatValue(before),
      expected: 'a time in UTC with whole seconds',
      change: utcTimeRemedy(before),
    });
  }
  return { store: store._toRequest().objects!, source: clusterName, ...(before && { before }) };
}

/**
 * Returns a hint with the same time in UTC. A time without a zone counts as UTC, because the machine's zone must not
 * change the hint.
 */
function utcTimeRemedy(input: string): string {
  const text = input.trim();
  const [, day, time = '00:00', zone = 'Z'] =
    /^(\d{4}-\d\d-\d\d)(?:[T ](\d\d:\d\d(?::\d\d)?)(?:\.\d+)? ?(?:Z|UTC|([+-]\d\d:?\d\d))?)?$/.exec(text) ?? [];
  const isValidDay = day !== undefined && new Date(day).toJSON()?.startsWith(day);
  const utcTime = isValidDay && new Date(`${day}T${time}${zone}`).toJSON()?.replace('.000Z', 'Z');
  return utcTime
    ? `write restore: { before: '${utcTime}' }`
    : "write the time in this form: restore: { before: '2026-12-25T10:00:00Z' }";
}

/** Checks the `keep` in a prop, such as `backup`. */
export function resolveKeepDays(path: string, prop: string, keep: Duration): number {
  const days = keep.toSeconds({ integral: false }) / DAY;
  if (Number.isInteger(days) && days >= 1) return days;
  return refuse({
    path,
    what: `${prop}.keep`,
    got: `${days * DAY} s`,
    expected: 'whole days, at least one',
    change: `write ${formatNested(prop, `keep: Duration.days(${Math.max(1, Math.ceil(days))})`)}`,
  });
}

/** Returns the code of a field within a prop: `backup: { snapshots: { field } }` for `backup.snapshots`. */
function formatNested(prop: string, field: string): string {
  return prop.split('.').reduceRight((inner, name) => `${name}: { ${inner} }`, field);
}

/**
 * Checks the one-time token that permits one more start on empty volumes. It becomes a part of the names of objects and
 * files.
 */
export function checkInitializeAgain(path: string, token?: string): void {
  if (token === undefined || ONE_TIME_TOKEN.test(token)) return;
  refuse({
    path,
    what: 'initializeAgain',
    got: formatValue(token),
    expected: 'at most 40 lower-case letters, digits and hyphens',
    change: `write initializeAgain: ${suggestValidSpelling(token, ONE_TIME_TOKEN, 'lost-2026-12')}`,
  });
}

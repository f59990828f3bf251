import { DeclaredRun, formatRestoreFrom } from './declared-run';
import { describeStateStore } from '../../../../workloads/stream/changes/stream-state';
import { EMPTY_START_EFFECT } from '../../sql/query';

/*
 * The advice that several findings of `check` share.
 */

/** The `restoreFrom` with which a changed program starts without state. */
export const EMPTY_RESTORE = "restoreFrom: Savepoint.none('<new name>')";

/** Returns the value of `restoreFrom` as a release has it, or undefined if the run continues from the last state. */
export function findRestoreCode(run: DeclaredRun): string | undefined {
  if (run.release !== undefined) return run.restoreCode;
  if (run.name === undefined || run.name === run.restoreSavepoint) return undefined;
  return formatRestoreFrom({ ...run, redeploys: false }).replace('restoreFrom: ', '');
}

/** Returns what a job in a new store needs to start from a savepoint in the previous one. */
export function describeSavepointAccess(before: DeclaredRun, after: DeclaredRun): string {
  return before.store.folder === after.store.folder
    ? "Both stores have the same paths, so the pods can't read the previous one: copy the savepoint to the new one first"
    : 'Its pods must be able to read that folder until the first checkpoint in the new one is complete';
}

export function describeEmptyStart(before: DeclaredRun, after: DeclaredRun): string {
  const sources = after.sqlScript === undefined ? 'its sources start where the program defines' : EMPTY_START_EFFECT;
  return `the job starts without state, and ${sources}. The earlier state stays in ${describeStateStore(before.store)}`;
}

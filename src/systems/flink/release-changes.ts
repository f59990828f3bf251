import { OfProcessor, pause, restoreCode } from './change-advice';
import { DeclaredRun } from './declared-run';
import { savepointRecord } from './identity';
import { keyGroups, misfits, unclaimedState, unreadableCheckpoint } from './state-fit';
import { Effect } from '../../core/changes/known-kind';
import { compareReleases } from '../../workloads/stream/release-number';

/*
 * Changes of a processor that has `release` before or after the change. scripts/start-release.sh has the behaviour that they predict.
 */

type Found = OfProcessor | undefined;

/** Returns the findings for a change from a release, a named run or the operator to a release. */
export function toRelease(was: DeclaredRun, is: DeclaredRun): Found[] {
  if (was.release !== undefined && compareReleases(is.release!, was.release) < 0) return [wentBack(was, is)];
  const restores = is.restore !== undefined && is.restore !== restoreCode(was);
  const ofState = restores ? restored(was, is) : continued(was, is);
  if (was.release === is.release) return [...ofState, stopped(was, is), notResumed(was, is), paused(was, is)];
  return [released(was, is, restores), ...ofState, stopped(was, is), keptUpgrade(was, is), paused(was, is)];
}

/** Named runs don't read the records of releases, and the manifests don't show whether the name is new. */
export function releaseRemoved(was: DeclaredRun): OfProcessor {
  const todo =
    'the job goes back to a run from before its releases, which starts without state or from its own last checkpoint. ' +
    `Keep release, with a number above ${was.release}. If restoreFrom has a name that no run had, let this rule through`;
  return { effect: Effect.STATE_REPLACED, path: ['release'], was: was.release, todo };
}

function wentBack(was: DeclaredRun, is: DeclaredRun): OfProcessor {
  const todo =
    `a lower release never starts, so the stream stops. To run this program, raise release above ${was.release}. ` +
    `If no TaskManager of a release above ${is.release} has ever started, let this rule through`;
  return { effect: Effect.UNPREPARED, path: ['release'], was: was.release, is: is.release, todo };
}

function released(was: DeclaredRun, is: DeclaredRun, restores: boolean): Found {
  const change = { path: ['release'], was: was.release, is: is.release };
  if (was.byOperator && !was.suspended) {
    const todo =
      "the release waits until the operator's JobManagers have ended. First apply suspended: true with the operator, which stops the job with a savepoint";
    return { ...change, effect: Effect.UNPREPARED, todo };
  }
  if (restores || was.folder !== is.folder) return undefined;
  const todo =
    was.upgrade === undefined && !was.byOperator
      ? 'the job stops, continues from its last checkpoint, and processes all later records again'
      : 'the job continues from its savepoint';
  return { ...change, effect: Effect.RESTARTED, todo };
}

/** A `restoreFrom` that the previous manifests don't have. */
function restored(was: DeclaredRun, is: DeclaredRun): Found[] {
  const change = { effect: Effect.STATE_REPLACED, path: ['restoreFrom'], was: restoreCode(was), is: is.restore };
  if (is.name !== undefined && is.name === was.name && was.release === undefined) {
    const todo = `run ${was.name} has used this name, so restoreFrom has no effect. Give it a new name`;
    return [{ ...change, effect: Effect.UNPREPARED, todo }];
  }
  const once = 'It has no effect if the same value was applied before';
  if (is.empty) {
    const todo = `the job starts without state, and its sources start where the program defines. The earlier state stays in ${was.folder}. ${once}`;
    return [{ ...change, todo }];
  }
  const todo = `the job drops its state, goes back to ${targetOf(is)}, and processes all later records again. ${once}`;
  return [{ ...change, todo }, keyGroupsOfEarlierState(was, is), unclaimedState(was, is), ...misfits(was, is, true)];
}

function targetOf({ path, savepoint, startOfRelease }: DeclaredRun): string {
  if (startOfRelease !== undefined) return `the start of release ${startOfRelease}`;
  return path ?? `the start of run ${savepoint}`;
}

function keyGroupsOfEarlierState(was: DeclaredRun, is: DeclaredRun): Found {
  if (was.maxParallelism === is.maxParallelism) return undefined;
  const todo = `the job only starts if that state has the maxParallelism ${is.maxParallelism} too`;
  return { effect: Effect.CONTENTS, path: ['maxParallelism'], was: was.maxParallelism, is: is.maxParallelism, todo };
}

/** A release that continues from the last state. */
function continued(was: DeclaredRun, is: DeclaredRun): Found[] {
  const hasSavepoint = was.upgrade !== undefined || was.byOperator;
  const twoCommits =
    "First release the program that runs now with upgrade: Savepoint.to('<new name>'), and then this one without upgrade";
  return [
    otherStore(was, is),
    keyGroups(was, is),
    hasSavepoint ? undefined : unreadableCheckpoint(was, is, twoCommits),
    restoreRemoved(was, is),
    unclaimedState(was, is),
    ...misfits(was, is, false),
  ];
}

function otherStore(was: DeclaredRun, is: DeclaredRun): Found {
  if (was.folder === is.folder) return undefined;
  const first =
    was.upgrade === undefined
      ? "First apply upgrade: Savepoint.to('<name>') with the previous store. Then write"
      : 'Write';
  const record = savepointRecord(was.processor.name, was.upgrade ?? '<name>');
  const todo =
    `the state is in ${was.folder}, but the release looks for it in ${is.folder}, and waits if there is none. ` +
    `${first} restoreFrom: Savepoint.at('<path>', '<new name>'), with the path in the ConfigMap ${record}`;
  return { effect: Effect.STATE_REPLACED, path: ['state'], was: was.folder, is: is.folder, todo };
}

/** The manifests don't show whether a `restoreFrom` was applied. */
function restoreRemoved(was: DeclaredRun, is: DeclaredRun): Found {
  const restore = restoreCode(was);
  if (restore === undefined || is.restore !== undefined) return undefined;
  const todo = `if no TaskManager has started since restoreFrom was added, it is never applied. If one has, removing it doesn't undo it. Keep restoreFrom: ${restore}, which takes effect only once`;
  return { effect: Effect.CONTENTS, path: ['restoreFrom'], was: restore, todo };
}

function stopped(was: DeclaredRun, is: DeclaredRun): Found {
  if (is.upgrade === undefined || is.upgrade === was.upgrade) return undefined;
  const change = { path: ['upgrade'], was: was.upgrade, is: is.upgrade };
  if (is.suspended) {
    const todo = 'a suspended job takes no savepoint. Remove suspended, and add it again after the job has stopped';
    return { ...change, effect: Effect.UNPREPARED, todo };
  }
  const todo = `the job stops with a savepoint, and continues with the next release without upgrade. No savepoint is taken if the name ${is.upgrade} was used before`;
  return { ...change, effect: Effect.CONTENTS, todo };
}

/** Flink doesn't start a job again that was stopped with a savepoint. */
function notResumed(was: DeclaredRun, is: DeclaredRun): Found {
  const resumes = was.upgrade !== is.upgrade || (was.suspended && !is.suspended);
  if (was.upgrade === undefined || !resumes) return undefined;
  const todo = `the job was stopped with the savepoint ${was.upgrade}, and Flink doesn't start that release again. Remove upgrade, and raise release above ${was.release}`;
  return { effect: Effect.UNPREPARED, path: ['release'], was: was.release, is: is.release, todo };
}

function keptUpgrade(was: DeclaredRun, is: DeclaredRun): Found {
  if (is.upgrade === undefined || is.upgrade !== was.upgrade) return undefined;
  const todo = `the new release is stopped too if the ConfigMap of the savepoint ${is.upgrade} is missing. Remove upgrade`;
  return { effect: Effect.UNPREPARED, path: ['upgrade'], was: was.upgrade, is: is.upgrade, todo };
}

function paused(was: DeclaredRun, is: DeclaredRun): Found {
  if (was.suspended || !is.suspended || (was.upgrade ?? is.upgrade) !== undefined) return undefined;
  return pause(is.transactions ? '<new name>' : undefined);
}

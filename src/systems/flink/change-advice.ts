import { DeclaredRun, goesBack, nextName, restoreFrom } from './declared-run';
import { Effect } from '../../core/changes/known-kind';
import { SystemChange } from '../../core/changes/system-change';

/*
 * The advice that several findings of `check` share.
 */

/** A finding, without the name of its processor. */
export type OfProcessor = Pick<SystemChange, 'effect' | 'is' | 'path' | 'todo' | 'was'>;

/** Returns a hint how to declare a change of a running program. */
export function instead(was: DeclaredRun, is: DeclaredRun, savepoint = nextName(was.name, is.name)): string {
  if ([was, is].some((run) => run.notesStart || run.recovers || goesBack(run))) {
    const back =
      was.name === undefined
        ? ''
        : `; to go back to the state from which run ${was.name} started, write ${backTo(was, savepoint)}`;
    return `write restoreFrom: Savepoint.named('${savepoint}'), which starts from the last state${back}`;
  }
  return twoCommits(was, savepoint);
}

/** Returns the savepoint with which the new run `name` starts from the same state as `was`. */
function backTo(was: DeclaredRun, name: string): string {
  return restoreFrom({ ...was, name }).replace('restoreFrom: ', '');
}

export function twoCommits(was: DeclaredRun, savepoint: string): string {
  const resumed = was.suspended ? 'without suspended and ' : '';
  return (
    `take two commits: first the program that runs now, ${resumed}with ${current(was)}upgrade: Savepoint.to('${savepoint}'); ` +
    `then the other one, with restoreFrom: Savepoint.named('${savepoint}') and without upgrade`
  );
}

/** Returns the part of the declaration that the running program already has. */
export function current(was: DeclaredRun): string {
  return was.name === undefined || was.release !== undefined ? '' : `${restoreFrom(was)} and `;
}

/** Returns the value of `restoreFrom` as a release has it, or undefined if the run continues from the last state. */
export function restoreCode(run: DeclaredRun): string | undefined {
  if (run.release !== undefined) return run.restore;
  if (run.name === undefined || run.name === run.savepoint) return undefined;
  return backTo({ ...run, redeploys: false }, run.name);
}

/** Returns a name for the savepoint of `upgrade`. */
export function savepointName(was: DeclaredRun): string {
  return was.release === undefined ? nextName(was.name) : '<new name>';
}

/** Returns the `restoreFrom` with which the changed program starts without state. */
export function withoutState(was: DeclaredRun, is: DeclaredRun): string {
  const hasNewName = is.name !== undefined && is.name !== was.name;
  const name = hasNewName ? is.name : nextName(was.name);
  return `restoreFrom: Savepoint.none('${is.release === undefined ? name : '<new name>'}')`;
}

/** Returns the finding for `suspended`. `savepoint`: a name for `upgrade`, if the job has transactions that may time out. */
export function pause(savepoint?: string): OfProcessor {
  const commits =
    savepoint === undefined
      ? ''
      : '. If its last transactions are not yet committed, a pause longer than their timeout loses their records: for such a pause, ' +
        `apply upgrade: Savepoint.to('${savepoint}') first`;
  const todo = `its pods stop without a savepoint, and the job continues from its last checkpoint when suspended is removed${commits}`;
  return { effect: Effect.CONTENTS, path: ['suspended'], is: true, todo };
}

/**
 * Returns a sentence for the case that `was` has left no trace, because no worker ever ran. Neither the manifests nor the store show that. `is`
 * then waits, or continues the state that `was` was to replace.
 */
export function ifNeverStarted(was: DeclaredRun, is: DeclaredRun): string {
  const needsTrace = goesBack(is) ? is.savepoint === was.name : was.name !== was.savepoint || was.name === undefined;
  if (!needsTrace) return '';
  const same =
    was.name !== undefined && was.name === was.savepoint
      ? { ...was, name: is.name, savepoint: is.name }
      : { ...was, name: is.name };
  const run = was.name === undefined ? 'the first run' : `run ${was.name}`;
  return `. If no TaskManager of ${run} has ever started, as with a wrong image, write ${restoreFrom(same)} instead`;
}

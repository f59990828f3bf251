import { DeclaredRun, goesBack, nextName, restoreFrom } from './declared-run';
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
  return was.name === undefined ? '' : `${restoreFrom(was)} and `;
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

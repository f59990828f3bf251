import { current, ifNeverStarted, instead, OfProcessor, pause, savepointName, twoCommits } from './change-advice';
import { ageOf, DeclaredRun, goesBack, nextName, restoreFrom, RunAge, runOf } from './declared-run';
import { savepointRecord } from './identity';
import { releaseRemoved, toRelease } from './release-changes';
import { keyGroups, misfits, unclaimedState, unreadableCheckpoint } from './state-fit';
import { Effect } from '../../core/changes/known-kind';
import {
  CompareSystems,
  DeclaredSystem,
  namespaceOption,
  sameSystem,
  SystemChange,
} from '../../core/changes/system-change';

/*
 * Each run of a stream processor with state is a separate Job. It starts from the last checkpoint of the previous run, or from a savepoint. Flink
 * stores the result of an ended job under the ID of its run, and never starts that run again (docs/flink/named-runs.md). release-changes.ts judges
 * processors with `release`.
 */

/** Reports how changed manifests affect the state of each processor. */
export const flinkChanges: CompareSystems = (previous, next) => {
  const added = next.filter((processor) => !sameSystem(processor, previous));
  return [
    ...previous.flatMap((processor) => {
      const was = runOf(processor);
      if (!was?.keepsState) return [];
      const same = sameSystem(processor, next);
      const is = same && runOf(same);
      if (was.byOperator) return is ? reported(processor, ...changedOnOperator(was, is)) : [];
      return is ? reported(processor, ...changed(was, is)) : reported(processor, removed(was, added));
    }),
    ...next
      .filter((processor) => !hadState(processor, previous))
      .flatMap((processor) => reported(processor, withoutFormerRun(runOf(processor)))),
  ];
};

function hadState(processor: DeclaredSystem, previous: DeclaredSystem[]): boolean {
  const former = sameSystem(processor, previous);
  return former !== undefined && runOf(former)?.keepsState === true;
}

function reported({ name, namespace }: DeclaredSystem, ...changes: (OfProcessor | undefined)[]): SystemChange[] {
  return changes.flatMap((change) => (change ? [{ kind: 'StreamProcessor', name, namespace, ...change }] : []));
}

function changed(was: DeclaredRun, is: DeclaredRun): (OfProcessor | undefined)[] {
  if (!is.keepsState) {
    const todo =
      'it restarts without its state, and stores no state from now on. Keep `state`; if the state is not needed, let this rule through';
    return [{ effect: Effect.STATE_LOST, path: ['state'], was: 'present', todo }];
  }
  if (is.byOperator) return is.empty ? [startedEmpty(was, is)] : [handedOver(was, is), ...misfits(was, is, false)];
  if (is.release !== undefined) return toRelease(was, is);
  if (was.release !== undefined) return [releaseRemoved(was)];
  if (was.name === is.name) {
    return [
      was.upgrade === undefined ? stopped(was, is) : notContinued(was, is),
      paused(was, is),
      notResumed(was, is),
      ...misfits(was, is, false),
    ];
  }
  if (is.empty && ageOf(was.name, is.name) !== RunAge.FORMER) {
    return [startedEmpty(was, is), stopped(was, is), paused(was, is)];
  }
  const begins = was.upgrade === undefined ? fromCheckpoint : fromSavepoint;
  const fromEarlierRun = goesBack(is) && ![was.name, was.savepoint, was.upgrade].includes(is.savepoint);
  return [
    anotherRun(was, is) ?? (fromEarlierRun ? undefined : keyGroups(was, is)) ?? rolledBack(was, is) ?? begins(was, is),
    fromEarlierRun ? keyGroupsOfEarlierRun(was, is) : undefined,
    unclaimedState(was, is),
    stopped(was, is),
    paused(was, is),
    ...misfits(was, is, goesBack(is) && is.savepoint !== was.upgrade),
  ];
}

/** The changes of an operator's job that its FlinkDeployment alone doesn't show. operator/changes.ts has the others. */
function changedOnOperator(was: DeclaredRun, is: DeclaredRun): (OfProcessor | undefined)[] {
  if (!is.keepsState) return [];
  if (is.release !== undefined) return toRelease(was, is);
  if (!is.byOperator) {
    if (is.empty) return [startedEmpty(was, is)];
    return [
      takenFromOperator(was, is) ?? keyGroups(was, is) ?? replacedState(was, is),
      unclaimedState(was, is),
      ...misfits(was, is, false),
    ];
  }
  if (was.redeploys && !is.redeploys) {
    const todo = `the job keeps its state, but a revert of this change would cancel it, and the guard would refuse the old start. Write ${restoreFrom(was)} again`;
    return [{ effect: Effect.UNPREPARED, path: ['restoreFrom'], was: was.name, todo }];
  }
  const redeploys = is.redeploys === true && (was.name !== is.name || was.path !== is.path);
  if (!redeploys) {
    return [otherFolder(was, { ...is, path: undefined }), unclaimedState(was, is), ...misfits(was, is, false)];
  }
  if (was.name !== is.name && ageOf(was.name, is.name) === RunAge.FORMER) {
    const todo = `the operator cancels the job to start run ${is.name} again, which the guard refuses if there is later state. Write ${restoreFrom(was)} again`;
    return [{ effect: Effect.UNPREPARED, path: ['restoreFrom'], was: was.name, is: is.name, todo }];
  }
  return is.empty ? [] : misfits(was, is, true);
}

function takenFromOperator(was: DeclaredRun, is: DeclaredRun): OfProcessor | undefined {
  if (is.name !== undefined) return undefined;
  const first = was.suspended
    ? 'Write'
    : 'First apply suspended: true with the operator, which stops the job with a savepoint. Then write';
  const todo = `the job starts without the state that it has with the operator. ${first} release, such as release: '1', without operator`;
  return { effect: Effect.STATE_LOST, path: ['operator'], was: 'present', todo };
}

function startedEmpty(was: DeclaredRun, is: DeclaredRun): OfProcessor {
  const todo = `the job starts without state, and its sources start where the program defines. The earlier state stays in ${was.folder}`;
  return { effect: Effect.STATE_REPLACED, path: ['restoreFrom'], was: was.name, is: is.name, todo };
}

/** A run from a path or from the start of another run. The manifests don't show whether that is the last state. */
function replacedState(was: DeclaredRun, is: DeclaredRun): OfProcessor | undefined {
  if (is.path === undefined && !goesBack(is)) return undefined;
  const todo = `the job starts from ${is.path ?? `the savepoint ${is.savepoint}`}. If that is not its last state, it processes all later records again`;
  return { effect: Effect.STATE_REPLACED, path: ['restoreFrom'], was: was.name, is: is.name, todo };
}

function paused(was: DeclaredRun, is: DeclaredRun): OfProcessor | undefined {
  if (was.suspended || !is.suspended || (is.upgrade !== undefined && was.name === is.name)) return undefined;
  return pause(is.transactions && was.upgrade === undefined ? nextName(is.name) : undefined);
}

function notResumed(was: DeclaredRun, is: DeclaredRun): OfProcessor | undefined {
  if (!was.suspended || is.suspended || is.upgrade === undefined || is.upgrade !== was.upgrade) return undefined;
  const todo = `${ended(was)} Write restoreFrom: Savepoint.named('${was.upgrade}') instead of upgrade`;
  return { effect: Effect.UNPREPARED, path: ['suspended'], was: true, todo };
}

/** The first of two commits, which stops the processor with a savepoint. */
function stopped(was: DeclaredRun, is: DeclaredRun): OfProcessor | undefined {
  const { upgrade } = is;
  if (upgrade === undefined || upgrade === was.upgrade) return undefined;
  const change = { path: ['upgrade'], was: was.upgrade, is: upgrade };
  if (is.suspended) {
    return {
      ...change,
      effect: Effect.UNPREPARED,
      todo: 'a suspended job takes no savepoint. Remove suspended, and add it again after the job has stopped',
    };
  }
  if (ageOf(is.name, upgrade) === RunAge.FORMER) {
    const todo =
      `an earlier run seems to have had this name, so no savepoint is taken and the job continues. Write upgrade: Savepoint.to('${nextName(is.name)}'). ` +
      'If the name is new, let this rule through';
    return { ...change, effect: Effect.UNPREPARED, todo };
  }
  const todo = `the job stops with a savepoint, and continues after the next change: write restoreFrom: Savepoint.named('${upgrade}') there instead of upgrade`;
  const once =
    ageOf(is.name, upgrade) === RunAge.UNKNOWN
      ? `. No savepoint is taken if an earlier run had the name ${upgrade}`
      : '';
  return { ...change, effect: Effect.CONTENTS, todo: `${todo}${once}` };
}

/** The first of two commits is reverted, or the name of its savepoint changes. */
function notContinued(was: DeclaredRun, is: DeclaredRun): OfProcessor | undefined {
  if (was.upgrade === is.upgrade) return undefined;
  const todo = `${ended(was)} Write restoreFrom: Savepoint.named('${was.upgrade}') instead of upgrade`;
  return { effect: Effect.UNPREPARED, path: ['upgrade'], was: was.upgrade, is: is.upgrade, todo };
}

function ended({ upgrade }: DeclaredRun): string {
  return `the job was stopped with the savepoint ${upgrade}, and Flink doesn't start that run again.`;
}

/** A run that never starts, or that starts without the state of the previous run. */
function anotherRun(was: DeclaredRun, is: DeclaredRun): OfProcessor | undefined {
  const change = { effect: Effect.UNPREPARED, path: ['restoreFrom'], was: was.name, is: is.name };
  const age = ageOf(was.name, is.name);
  const hasNewPath = is.path !== undefined && age !== RunAge.FORMER;
  if (was.upgrade !== undefined) {
    if (hasNewPath || is.name === was.upgrade || continues(was, is)) return undefined;
    return { ...change, todo: `${ended(was)} Write restoreFrom: Savepoint.named('${was.upgrade}')` };
  }
  if (hasNewPath) {
    const todo = `the job is not stopped first: it may run at the same time as the new one, and the work since that savepoint is repeated. To change it, ${instead(was, is)}. If it no longer runs, let this rule through`;
    return { ...change, todo };
  }
  if (continues(was, is)) return undefined;
  if (age === RunAge.FORMER) {
    const todo =
      `Flink doesn't start a run again that has ended with a savepoint, and any other run repeats the output since its last checkpoint. Write ${restoreFrom(was)} again. ` +
      `To run another program, ${instead(was, is)}. If run ${was.name} never started, let this rule through`;
    return { ...change, todo };
  }
  const waits = age === RunAge.NEW ? `, and the new run waits for the savepoint ${is.name}` : '';
  const todo = `no savepoint is written before the job ends, so the stream stops${waits}. To change it, ${instead(was, is, age === RunAge.NEW ? is.name : undefined)}. If the first commit is already applied, let this rule through`;
  return { ...change, todo };
}

/** Whether the run finds a state from which it can start, if there is no savepoint with its name. */
function continues(was: DeclaredRun, is: DeclaredRun): boolean {
  return (
    ageOf(was.name, is.name) !== RunAge.FORMER &&
    (goesBack(is) || (is.recovers && (was.upgrade === undefined || was.folder === is.folder)))
  );
}

/** The manifests don't show the maxParallelism of a run before the previous one. It can differ if the previous run started without state. */
function keyGroupsOfEarlierRun(was: DeclaredRun, is: DeclaredRun): OfProcessor | undefined {
  if (was.maxParallelism === is.maxParallelism && !was.empty) return undefined;
  const todo = `the job only starts if run ${is.savepoint} had the maxParallelism ${is.maxParallelism} too`;
  return { effect: Effect.CONTENTS, path: ['maxParallelism'], was: was.maxParallelism, is: is.maxParallelism, todo };
}

function rolledBack(was: DeclaredRun, is: DeclaredRun): OfProcessor | undefined {
  if (!goesBack(is) || is.savepoint === was.upgrade) return undefined;
  if (ageOf(was.name, is.savepoint) === RunAge.NEW) {
    const waits = `no run has started from the savepoint ${is.savepoint}, so the new run waits for it and the stream stops. To change it, ${instead(was, is, is.name)}`;
    return { effect: Effect.UNPREPARED, path: ['restoreFrom'], was: was.name, is: is.name, todo: waits };
  }
  if (is.savepoint === was.name && was.savepoint !== was.name && !was.notesStart) {
    const waits = `run ${was.name} has left no record of its start, so the new run waits and the stream stops. Write ${restoreFrom({ ...was, name: is.name })}`;
    return { effect: Effect.UNPREPARED, path: ['restoreFrom'], was: was.name, is: is.name, todo: waits };
  }
  const todo = `the job goes back to the savepoint ${is.savepoint}, and processes all later records again${ifNeverStarted(was, is)}`;
  return { effect: Effect.STATE_REPLACED, path: ['restoreFrom'], was: was.name, is: is.name, todo };
}

/** A run that starts from a checkpoint of the previous run. Another state backend can read savepoints, but no checkpoints. */
function fromCheckpoint(was: DeclaredRun, is: DeclaredRun): OfProcessor | undefined {
  if (is.name === undefined || !is.recovers) return undefined;
  const first = `To change it, ${twoCommits(was, is.name)}`;
  if (was.folder !== is.folder) {
    const todo = `no savepoint is written first, and the new run looks for the last state in ${is.folder}, where there is none. ${first}`;
    return { effect: Effect.UNPREPARED, path: ['state'], was: was.folder, is: is.folder, todo };
  }
  const unreadable = unreadableCheckpoint(was, is, first);
  if (unreadable) return unreadable;
  const once =
    ageOf(was.name, is.name) === RunAge.UNKNOWN
      ? `. Run ${is.name} must be new: Flink doesn't start a run again that has ended`
      : '';
  const todo = `no savepoint is written first: the new run starts from the last checkpoint, and processes all later records again${once}${afterRollback(was, is)}`;
  return { effect: Effect.CONTENTS, path: ['restoreFrom'], was: was.name, is: is.name, todo };
}

/** The store shows that a run has replaced the state only if its workers have written that. Otherwise the last checkpoint is one of the run before. */
function afterRollback(was: DeclaredRun, is: DeclaredRun): string {
  if (was.notesStart || was.name === undefined || was.name === was.savepoint) return ifNeverStarted(was, is);
  return `. If run ${was.name} has never completed a checkpoint, write ${restoreFrom({ ...was, name: is.name })} instead`;
}

/** A run that follows `upgrade`. If the job never ran, there is no savepoint, and the run starts from the last state in the store. */
function fromSavepoint(was: DeclaredRun, is: DeclaredRun): OfProcessor | undefined {
  if (is.path !== undefined) return replacedState(was, is);
  const hadOtherStart = was.name !== undefined && was.name !== was.savepoint;
  if (!is.recovers || !hadOtherStart || was.folder !== is.folder) return otherFolder(was, is);
  return {
    effect: Effect.CONTENTS,
    path: ['restoreFrom'],
    was: was.name,
    is: is.name,
    todo: `the job continues from its savepoint${afterRollback(was, is)}`,
  };
}

/** The folder for the state changes, but the savepoint stays in the previous folder. */
function otherFolder(was: DeclaredRun, is: DeclaredRun): OfProcessor | undefined {
  if (was.folder === is.folder || is.path !== undefined) return undefined;
  const todo = `the job starts from a savepoint in ${was.folder}. Its pods must be able to read that folder until the first checkpoint in the new one is complete`;
  return { effect: Effect.STATE_REPLACED, path: ['state'], was: was.folder, is: is.folder, todo };
}

/** An operator takes over. It starts the job from the declared path of a savepoint, and without a path it starts the job without state. */
function handedOver(was: DeclaredRun, is: DeclaredRun): OfProcessor | undefined {
  if (is.path !== undefined && was.upgrade !== undefined) return keyGroups(was, is) ?? replacedState(was, is);
  const savepoint = was.upgrade ?? savepointName(was);
  const first =
    was.upgrade === undefined
      ? `First apply the program that runs now, without operator, with ${current(was)}upgrade: Savepoint.to('${savepoint}'). Then write`
      : 'Write';
  const why =
    is.path === undefined
      ? 'the operator starts a new job without the state of this one'
      : 'the job is not stopped first, so the work since that savepoint is repeated';
  return {
    effect: is.path === undefined ? Effect.STATE_LOST : Effect.UNPREPARED,
    path: ['operator'],
    is: 'present',
    todo:
      `${why}. ${first} restoreFrom: Savepoint.at('<path>', '${savepoint}') together with operator, with the path from ` +
      `kubectl get configmap ${savepointRecord(was.processor.name, savepoint)}${namespaceOption(was.processor)} -o jsonpath='{.data.path}'`,
  };
}

function removed(was: DeclaredRun, added: DeclaredSystem[]): OfProcessor | undefined {
  const { name, namespace } = was.processor;
  const renamed = added.map(runOf).find((run) => run && !run.byOperator && run.program === was.program);
  // A restoreFrom that was only left in the program doesn't show that the new start is intended.
  const hasNewStart =
    renamed &&
    (renamed.path !== undefined || renamed.empty) &&
    !(renamed.restore !== undefined && renamed.restore === was.restore);
  if (renamed && !hasNewStart) {
    const { processor } = renamed;
    const keep = processor.name === name ? `keep the namespace ${namespace}` : `write processorName: '${name}'`;
    const todo = `${processor.namespace}/${processor.name} seems to be its new name. State is found by name and namespace, so it starts without state: ${keep}`;
    return { effect: Effect.STATE_LOST, path: [], todo };
  }
  if (was.upgrade !== undefined) return undefined;
  const todo =
    `its job ends without a savepoint. If it has a new name, write processorName: '${name}'. If it is to end, apply it ${was.suspended ? 'without suspended and ' : ''}with ` +
    `${current(was)}upgrade: Savepoint.to('${savepointName(was)}') first, and remove it in a later change`;
  return { effect: Effect.UNPREPARED, path: [], todo };
}

/** A new processor with `restoreFrom`, for example because its declaration was copied for a new environment. */
function withoutFormerRun(is: DeclaredRun | undefined): OfProcessor | undefined {
  if (is?.savepoint === undefined || is.release !== undefined) return undefined;
  const todo = `it waits for the state of a previous run, but there was none, so it never starts. Remove restoreFrom. If ${is.processor.name} ran before, let this rule through`;
  return { effect: Effect.UNPREPARED, path: ['restoreFrom'], is: is.name, todo };
}

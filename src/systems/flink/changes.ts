import { ageOf, DeclaredRun, goesBack, nextName, restoreFrom, RunAge, runOf } from './declared-run';
import { savepointRecord } from './identity';
import { Effect } from '../../core/changes/known-kind';
import { CompareSystems, DeclaredSystem, sameSystem, SystemChange } from '../../core/changes/system-change';

/*
 * Each run of a stream processor with state is a separate Job. It starts from the last checkpoint of the previous run, or from a savepoint. Flink
 * stores the result of an ended job under the ID of its run, and never starts that run again (docs/flink/README.md, Release a new version).
 */

type OfProcessor = Pick<SystemChange, 'effect' | 'is' | 'path' | 'todo' | 'was'>;

/** Reports how changed manifests affect the state of each processor. */
export const flinkChanges: CompareSystems = (previous, next) => {
  const added = next.filter((processor) => !sameSystem(processor, previous));
  return [
    ...previous.flatMap((processor) => {
      const was = runOf(processor);
      if (!was?.keepsState || was.byOperator) return [];
      const same = sameSystem(processor, next);
      const is = same && runOf(same);
      return reported(processor, is ? changed(was, is) : removed(was, added));
    }),
    ...next.filter((processor) => !hadState(processor, previous)).flatMap((processor) => reported(processor, withoutFormerRun(runOf(processor)))),
  ];
};

function hadState(processor: DeclaredSystem, previous: DeclaredSystem[]): boolean {
  const former = sameSystem(processor, previous);
  return former !== undefined && runOf(former)?.keepsState === true;
}

function reported({ name, namespace }: DeclaredSystem, change: OfProcessor | undefined): SystemChange[] {
  return change ? [{ kind: 'StreamProcessor', name, ...namespace === undefined ? {} : { namespace }, ...change }] : [];
}

function changed(was: DeclaredRun, is: DeclaredRun): OfProcessor | undefined {
  if (!is.keepsState) {
    const todo = 'it restarts without its state, and stores no state from now on. Keep `state`; if the state is not needed, let this rule through';
    return { effect: Effect.STATE_LOST, path: ['state'], was: 'present', todo };
  }
  if (is.byOperator) return handedOver(was, is);
  if (was.name === is.name) return was.upgrade === undefined ? stopped(was, is) : notContinued(was, is);
  const begins = was.upgrade === undefined ? fromCheckpoint : fromSavepoint;
  return anotherRun(was, is) ?? keyGroups(was, is) ?? rolledBack(was, is) ?? begins(was, is) ?? stopped(was, is);
}

/** The first of two commits, which stops the processor with a savepoint. */
function stopped(was: DeclaredRun, { upgrade }: DeclaredRun): OfProcessor | undefined {
  if (upgrade === undefined || upgrade === was.upgrade) return undefined;
  const todo = `the job stops with a savepoint, and continues after the next change: write restoreFrom: Savepoint.named('${upgrade}') there instead of upgrade`;
  return { effect: Effect.CONTENTS, path: ['upgrade'], was: was.upgrade, is: upgrade, todo };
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
  if (was.upgrade !== undefined) {
    if (is.path !== undefined || is.name === was.upgrade || continues(was, is)) return undefined;
    return { ...change, todo: `${ended(was)} Write restoreFrom: Savepoint.named('${was.upgrade}')` };
  }
  if (is.path !== undefined) {
    const todo = `the job is not stopped first: it may run at the same time as the new one, and the work since that savepoint is repeated. To change it, ${instead(was, is)}. If it no longer runs, let this rule through`;
    return { ...change, todo };
  }
  if (continues(was, is)) return undefined;
  const age = ageOf(was.name, is.name);
  if (age === RunAge.FORMER) {
    const todo = `Flink doesn't start a run again that has ended with a savepoint, and any other run repeats the output since its last checkpoint. Write ${restoreFrom(was)} again. `
      + `To run another program, ${instead(was, is)}. If run ${was.name} never started, let this rule through`;
    return { ...change, todo };
  }
  const waits = age === RunAge.NEW ? `, and the new run waits for the savepoint ${is.name}` : '';
  const todo = `no savepoint is written before the job ends, so the stream stops${waits}. To change it, ${instead(was, is, age === RunAge.NEW ? is.name : undefined)}. If the first commit is already applied, let this rule through`;
  return { ...change, todo };
}

/** Whether the run finds a state from which it can start, if there is no savepoint with its name. */
function continues(was: DeclaredRun, is: DeclaredRun): boolean {
  return ageOf(was.name, is.name) !== RunAge.FORMER && (goesBack(is) || (is.recovers && (was.upgrade === undefined || was.folder === is.folder)));
}

/** Returns a hint how to declare a change of a running program. */
function instead(was: DeclaredRun, is: DeclaredRun, savepoint = nextName(was.name, is.name)): string {
  if ([was, is].some((run) => run.recovers || goesBack(run))) {
    const back = was.savepoint === undefined ? '' : `; to go back to the state from which run ${was.name} started, write Savepoint.named('${was.savepoint}', '${savepoint}')`;
    return `write restoreFrom: Savepoint.named('${savepoint}'), which starts from the last state${back}`;
  }
  return twoCommits(was, savepoint);
}

function twoCommits(was: DeclaredRun, savepoint: string): string {
  return `take two commits: first the program that runs now, with ${current(was)}upgrade: Savepoint.to('${savepoint}'); then the other one, with restoreFrom: Savepoint.named('${savepoint}') and without upgrade`;
}

/** Returns the part of the declaration that the running program already has. */
function current(was: DeclaredRun): string {
  return was.name === undefined ? '' : `${restoreFrom(was)} and `;
}

/** An explicit maxParallelism must be equal to that of the savepoint: Checkpoints.loadAndValidateCheckpoint. */
function keyGroups(was: DeclaredRun, is: DeclaredRun): OfProcessor | undefined {
  if (was.maxParallelism === is.maxParallelism || was.maxParallelism === undefined) return undefined;
  return {
    effect: Effect.UNPREPARED,
    path: ['maxParallelism'],
    was: was.maxParallelism,
    is: is.maxParallelism,
    todo: `Flink refuses state that was written with another maxParallelism, so the job never starts. Write maxParallelism: ${was.maxParallelism}`,
  };
}

function rolledBack(was: DeclaredRun, is: DeclaredRun): OfProcessor | undefined {
  if (!goesBack(is) || is.savepoint === was.upgrade) return undefined;
  if (ageOf(was.name, is.savepoint) === RunAge.NEW) {
    const waits = `no run has started from the savepoint ${is.savepoint}, so the new run waits for it and the stream stops. To change it, ${instead(was, is, is.name)}`;
    return { effect: Effect.UNPREPARED, path: ['restoreFrom'], was: was.name, is: is.name, todo: waits };
  }
  const todo = `the job goes back to the savepoint ${is.savepoint}, and processes all later records again`;
  return { effect: Effect.CONTENTS, path: ['restoreFrom'], was: was.name, is: is.name, todo };
}

/** A run that starts from a checkpoint of the previous run. Another state backend can read savepoints, but no checkpoints. */
function fromCheckpoint(was: DeclaredRun, is: DeclaredRun): OfProcessor | undefined {
  if (is.name === undefined || !is.recovers) return undefined;
  const first = `To change it, ${twoCommits(was, is.name)}`;
  if (was.folder !== is.folder) {
    const todo = `no savepoint is written first, and the new run looks for the last state in ${is.folder}, where there is none. ${first}`;
    return { effect: Effect.UNPREPARED, path: ['state'], was: was.folder, is: is.folder, todo };
  }
  if (was.stateBackend !== is.stateBackend) {
    const todo = `no savepoint is written first, and another state backend can't read a checkpoint, so the job never starts. ${first}`;
    return { effect: Effect.UNPREPARED, path: ['stateBackend'], was: was.stateBackend, is: is.stateBackend, todo };
  }
  if (was.unaligned && (was.image !== is.image || was.program !== is.program)) {
    const todo = `no savepoint is written first, and a program with other operators or record types can't read an unaligned checkpoint. ${first}`;
    return { effect: Effect.UNPREPARED, path: ['restoreFrom'], was: was.name, is: is.name, todo };
  }
  const once = ageOf(was.name, is.name) === RunAge.UNKNOWN ? `. Run ${is.name} must be new: Flink doesn't start a run again that has ended` : '';
  const todo = `no savepoint is written first: the new run starts from the last checkpoint, and processes all later records again${once}`;
  return { effect: Effect.CONTENTS, path: ['restoreFrom'], was: was.name, is: is.name, todo };
}

/** The folder for the state changes, but the savepoint stays in the previous folder. */
function fromSavepoint(was: DeclaredRun, is: DeclaredRun): OfProcessor | undefined {
  if (was.folder === is.folder || is.path !== undefined) return undefined;
  const todo = `the job starts from a savepoint in ${was.folder}. Its pods must be able to read that folder until the first checkpoint in the new one is complete`;
  return { effect: Effect.CONTENTS, path: ['state'], was: was.folder, is: is.folder, todo };
}

/** An operator takes over. It starts the job from the declared path of a savepoint, and without a path it starts the job without state. */
function handedOver(was: DeclaredRun, is: DeclaredRun): OfProcessor | undefined {
  if (is.path !== undefined && was.upgrade !== undefined) return keyGroups(was, is);
  const savepoint = was.upgrade ?? nextName(was.name);
  const { name, namespace } = was.processor;
  const first = was.upgrade === undefined ? `First apply the program that runs now, without operator, with ${current(was)}upgrade: Savepoint.to('${savepoint}'). Then write` : 'Write';
  const why = is.path === undefined ? 'the operator starts a new job without the state of this one' : 'the job is not stopped first, so the work since that savepoint is repeated';
  return {
    effect: is.path === undefined ? Effect.STATE_LOST : Effect.UNPREPARED,
    path: ['operator'],
    is: 'present',
    todo: `${why}. ${first} restoreFrom: Savepoint.at('<path>', '${savepoint}') together with operator, with the path from `
      + `kubectl get configmap ${savepointRecord(name, savepoint)}${namespace === undefined ? '' : ` -n ${namespace}`} -o jsonpath='{.data.path}'`,
  };
}

function removed(was: DeclaredRun, added: DeclaredSystem[]): OfProcessor | undefined {
  const { name, namespace } = was.processor;
  const renamed = added.map(runOf).find((run) => run && !run.byOperator && run.program === was.program);
  if (renamed && renamed.path === undefined) {
    const { processor } = renamed;
    const keep = processor.name === name ? `keep the namespace ${namespace}` : `write processorName: '${name}'`;
    const todo = `${processor.namespace}/${processor.name} seems to be its new name. State is found by name and namespace, so it starts without state: ${keep}`;
    return { effect: Effect.STATE_LOST, path: [], todo };
  }
  if (was.upgrade !== undefined) return undefined;
  const todo = `its job ends without a savepoint. If it has a new name, write processorName: '${name}'. If it is to end, apply it with `
    + `${current(was)}upgrade: Savepoint.to('${nextName(was.name)}') first, and remove it in a later change`;
  return { effect: Effect.UNPREPARED, path: [], todo };
}

/** A new processor with `restoreFrom`, for example because its declaration was copied for a new environment. */
function withoutFormerRun(is: DeclaredRun | undefined): OfProcessor | undefined {
  if (is?.savepoint === undefined) return undefined;
  const todo = `it waits for the state of a previous run, but there was none, so it never starts. Remove restoreFrom. If ${is.processor.name} ran before, let this rule through`;
  return { effect: Effect.UNPREPARED, path: ['restoreFrom'], is: is.name, todo };
}

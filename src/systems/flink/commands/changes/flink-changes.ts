import { describeEmptyStart, describeSavepointAccess } from './change-advice';
import { DeclaredRun, formatRestoreFrom, isEarlierName, readDeclaredRun } from './declared-run';
import { releaseChanges } from './release-changes';
import {
  judgeClaimMode,
  judgeForeignSavepoint,
  judgeMaxParallelism,
  incompatibleStateChanges,
  judgeUnclaimedState,
} from './state-compatibility';
import { Effect } from '../../../../core/changes/known-kind';
import {
  CompareSystems,
  DeclaredSystem,
  namespaceOption,
  findSameSystem,
  SystemChange,
} from '../../../../core/changes/system-change';
import { indexBy } from '../../../../core/manifests/lookups';
import { judgeStore, ProcessorChange } from '../../../../workloads/stream/changes/state-fit';
import { savepointRecordName } from '../../identity';

/*
 * Changes of the state of Flink jobs. release-changes.ts judges those that lead to a release, and ../operator.ts
 * the fields of a FlinkDeployment.
 */

/** Reports how changed manifests affect the state of each processor. */
export const flinkChanges: CompareSystems = (previous, next) => {
  const runs = new Map([...previous, ...next].map((processor) => [processor, readDeclaredRun(processor)]));
  const runsOf = (processors: DeclaredSystem[]) => processors.flatMap((processor) => runs.get(processor) ?? []);
  const findSame = ({ processor }: DeclaredRun, others: DeclaredSystem[]) => {
    const same = findSameSystem(processor, others);
    return same && runs.get(same);
  };
  const added = runsOf(next).filter((run) => !findSame(run, previous));
  const removed = runsOf(previous).filter((run) => !findSame(run, next));
  return [
    ...runsOf(previous).flatMap((before) => {
      if (!before.keepsState) return [];
      const { processor } = before;
      const after = findSame(before, next);
      if (before.byOperator) return after ? toSystemChanges(processor, ...operatorRunChanges(before, after)) : [];
      return after
        ? toSystemChanges(processor, ...builtinRunChanges(before, after))
        : toSystemChanges(processor, judgeRemoval(before, added));
    }),
    ...runsOf(next).flatMap((after) => {
      if (!after.keepsState) return [];
      const before = findSame(after, previous);
      // A new processor may be a removed one with a new name.
      const foreignSavepoint = judgeForeignSavepoint(after, before ? [before] : removed);
      return toSystemChanges(after.processor, foreignSavepoint, judgeClaimMode(before, after));
    }),
  ];
};

function toSystemChanges(
  { name, namespace }: DeclaredSystem,
  ...changes: (ProcessorChange | undefined)[]
): SystemChange[] {
  return changes.flatMap((change) => (change ? [{ kind: 'StreamProcessor', name, namespace, ...change }] : []));
}

/** Returns the findings for a processor that ran with state on built-in objects before the change. */
function builtinRunChanges(before: DeclaredRun, after: DeclaredRun): (ProcessorChange | undefined)[] {
  if (!after.keepsState) {
    const remedy =
      'it restarts without its state, and stores no state from now on. Keep `state`; if the state is not needed, let this rule through';
    return [{ effect: Effect.STATE_LOST, path: ['state'], was: 'present', remedy }];
  }
  if (after.byOperator) {
    return after.startsEmpty
      ? [judgeEmptyStart(before, after)]
      : [judgeMoveToOperator(before, after), ...incompatibleStateChanges(before, after, false)];
  }
  if (after.release !== undefined) return releaseChanges(before, after);
  return [judgeNamedRun(before, after), ...incompatibleStateChanges(before, after, false)];
}

/**
 * Reports manifests with another named run than the deployed ones, such as those of a reverted upgrade. A named run
 * doesn't read the records of releases.
 */
function judgeNamedRun(before: DeclaredRun, after: DeclaredRun): ProcessorChange | undefined {
  if (before.release === undefined && !before.byOperator && before.name === after.name) return undefined;
  const number = before.release === undefined ? "such as '1'" : `above ${before.release}`;
  const remedy = `a job without release may start without state, or from an old checkpoint. Synthesize it with a release ${number}`;
  return { effect: Effect.STATE_REPLACED, path: ['release'], was: before.release, remedy };
}

/** The changes of an operator's job that its FlinkDeployment alone doesn't show. ../operator.ts has the others. */
function operatorRunChanges(before: DeclaredRun, after: DeclaredRun): (ProcessorChange | undefined)[] {
  if (!after.keepsState) return [];
  if (after.release !== undefined) return releaseChanges(before, after);
  if (!after.byOperator) return [judgeNamedRun(before, after)];
  if (before.redeploys && !after.redeploys) {
    const remedy = `the job keeps its state, but a revert of this change would cancel it, and the guard would refuse the old start. Write ${formatRestoreFrom(before)} again`;
    return [{ effect: Effect.PREREQUISITE_MISSING, path: ['restoreFrom'], was: before.name, remedy }];
  }
  const redeploys =
    after.redeploys === true && (before.name !== after.name || before.restorePath !== after.restorePath);
  if (!redeploys) {
    return [
      judgeStateFolder(before, { ...after, restorePath: undefined }),
      judgeUnclaimedState(before, after),
      ...incompatibleStateChanges(before, after, false),
    ];
  }
  if (isEarlierName(before.name, after.name)) {
    const remedy = `the operator cancels the job to start run ${after.name} again, which the guard refuses if there is later state. Write ${formatRestoreFrom(before)} again`;
    return [{ effect: Effect.PREREQUISITE_MISSING, path: ['restoreFrom'], was: before.name, is: after.name, remedy }];
  }
  return after.startsEmpty ? [] : incompatibleStateChanges(before, after, true);
}

function judgeEmptyStart(before: DeclaredRun, after: DeclaredRun): ProcessorChange {
  const remedy = describeEmptyStart(before, after);
  return { effect: Effect.STATE_REPLACED, path: ['restoreFrom'], was: before.name, is: after.name, remedy };
}

/** Reports a run that starts from a path. The manifests don't show whether that is the last state. */
function judgeReplacedState(before: DeclaredRun, after: DeclaredRun): ProcessorChange {
  const remedy = `the job starts from ${after.restorePath}. If that is not its last state, it processes all later records again`;
  return { effect: Effect.STATE_REPLACED, path: ['restoreFrom'], was: before.name, is: after.name, remedy };
}

/** Reports a changed state folder, because the savepoint stays in the previous one. */
function judgeStateFolder(before: DeclaredRun, after: DeclaredRun): ProcessorChange | undefined {
  if (after.restorePath !== undefined) return undefined;
  return judgeStore(before.store, after.store, (was) => ({
    effect: Effect.STATE_REPLACED,
    remedy: `the job starts from a savepoint in ${was}. ${describeSavepointAccess(before, after)}`,
  }));
}

/**
 * Reports a move from built-in objects to the operator. The operator starts the job from the declared path of a
 * savepoint, and otherwise without state.
 */
function judgeMoveToOperator(before: DeclaredRun, after: DeclaredRun): ProcessorChange | undefined {
  if (after.restorePath !== undefined && before.stopSavepoint !== undefined) {
    return judgeMaxParallelism(before, after) ?? judgeReplacedState(before, after);
  }
  const savepoint = before.stopSavepoint ?? '<new name>';
  const firstStep =
    before.stopSavepoint === undefined
      ? `First apply the program that runs now, without operator, with upgrade: Savepoint.to('${savepoint}'). Then write`
      : 'Write';
  const problem =
    after.restorePath === undefined
      ? 'the operator starts a new job without the state of this one'
      : 'the job is not stopped first, so the work since that savepoint is repeated';
  return {
    effect: after.restorePath === undefined ? Effect.STATE_LOST : Effect.PREREQUISITE_MISSING,
    path: ['operator'],
    is: 'present',
    remedy:
      `${problem}. ${firstStep} restoreFrom: Savepoint.at('<path>', '${savepoint}') together with operator, with the path from ` +
      `kubectl get configmap ${savepointRecordName(before.processor.name, savepoint)}${namespaceOption(before.processor)} -o jsonpath='{.data.path}'`,
  };
}

const builtinRunsByProgram = indexBy(({ byOperator, program }: DeclaredRun) => (byOperator ? [] : [`${program}`]));

/** Reports a processor that is removed without a savepoint, or that seems to be renamed and so loses its state. */
function judgeRemoval(before: DeclaredRun, added: DeclaredRun[]): ProcessorChange | undefined {
  const { name, namespace } = before.processor;
  const renamed = builtinRunsByProgram(added, `${before.program}`).at(0);
  // A restoreFrom that was only left in the program doesn't show that the new start is intended.
  const hasNewStart =
    renamed &&
    (renamed.restorePath !== undefined || renamed.startsEmpty) &&
    !(renamed.restoreCode !== undefined && renamed.restoreCode === before.restoreCode);
  if (renamed && !hasNewStart) {
    const { processor } = renamed;
    const keepNameHint = processor.name === name ? `keep the namespace ${namespace}` : `write processorName: '${name}'`;
    const remedy = `${processor.namespace}/${processor.name} seems to be its new name. State is found by name and namespace, so it starts without state: ${keepNameHint}`;
    return { effect: Effect.STATE_LOST, path: [], remedy };
  }
  if (before.stopSavepoint !== undefined) return undefined;
  const remedy =
    `its job ends without a savepoint. If it has a new name, write processorName: '${name}'. If it is to end, apply it ${before.suspended ? 'without suspended and ' : ''}with ` +
    `upgrade: Savepoint.to('<new name>') first, and remove it in a later change`;
  return { effect: Effect.PREREQUISITE_MISSING, path: [], remedy };
}

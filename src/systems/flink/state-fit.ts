import { OfProcessor, withoutState } from './change-advice';
import { DeclaredRun } from './declared-run';
import { Effect } from '../../core/changes/known-kind';
import { compareMinors, majorOf } from '../../core/props/version';

/*
 * Changes after which the state of a processor no longer fits its program, with built-in objects and with an operator.
 */

/** Returns the findings for a run that starts from the state of `was`, or from an earlier one. */
export function misfits(was: DeclaredRun, is: DeclaredRun, goesBack: boolean): OfProcessor[] {
  const found = [otherVersion(was, is), otherCluster(was, is)].filter((one) => one !== undefined);
  // A rollback undoes such a change, and the manifests don't show which program wrote the earlier state.
  return goesBack
    ? found.map(({ todo: _, ...change }) => ({ ...change, effect: Effect.CONTENTS, todo: EARLIER_STATE }))
    : found;
}

const EARLIER_STATE = 'the job goes back to an earlier state, which must be from a run with this value too';

/** Returns why a version of Flink may not read the state of another one. The versions have one to three parts. */
export function versionProblem(from: string, to: string): string | undefined {
  if (majorOf(from) < majorOf(to)) {
    return `Flink doesn't guarantee that ${majorOf(to)}.x reads the state of ${majorOf(from)}.x, so the job may never start`;
  }
  const lower = [from, to].every((version) => version.includes('.'))
    ? compareMinors(to, from) < 0
    : majorOf(to) < majorOf(from);
  return lower
    ? `Flink doesn't guarantee that an older version reads the state of ${from}, so the job may never start`
    : undefined;
}

function otherVersion(was: DeclaredRun, is: DeclaredRun): OfProcessor | undefined {
  // operator/changes.ts reports the field of a FlinkDeployment
  if (was.version === undefined || is.version === undefined || (was.byOperator && is.byOperator)) return undefined;
  const problem = versionProblem(was.version, is.version);
  if (problem === undefined) return undefined;
  const todo =
    `${problem}. Restore a savepoint with this version in a second processor first, and then let this rule through. ` +
    `To start without state, write ${withoutState(was, is)}`;
  return { effect: Effect.UNPREPARED, path: ['version'], was: was.version, is: is.version, todo };
}

/** The state of a Kafka source has topics, partitions and offsets, but no cluster: KafkaPartitionSplitSerializer. */
function otherCluster(was: DeclaredRun, is: DeclaredRun): OfProcessor | undefined {
  const former = was.clusters.find((cluster) => !is.clusters.includes(cluster));
  const cluster = is.clusters.find((each) => !was.clusters.includes(each));
  if (former === undefined || cluster === undefined) return undefined;
  const todo =
    `its state has offsets of the cluster ${former}, which Flink would apply to the topics of ${cluster}, so it would skip or repeat records. ` +
    `To start without state, write ${withoutState(was, is)}. To keep the other state, give the source a new uid in the program, write ignoreUnclaimedState: true, ` +
    'and let this rule through';
  return { effect: Effect.STATE_LOST, path: ['reads'], was: former, is: cluster, todo };
}

/** An explicit maxParallelism must be equal to that of the savepoint: Checkpoints.loadAndValidateCheckpoint. */
export function keyGroups(was: DeclaredRun, is: DeclaredRun): OfProcessor | undefined {
  if (was.maxParallelism === is.maxParallelism || was.maxParallelism === undefined) return undefined;
  return {
    effect: Effect.UNPREPARED,
    path: ['maxParallelism'],
    was: was.maxParallelism,
    is: is.maxParallelism,
    todo:
      `Flink refuses state that was written with another maxParallelism, so the job never starts. Write maxParallelism: ${was.maxParallelism}, ` +
      `or start without state: ${withoutState(was, is)}`,
  };
}

/** Returns the finding for a run that could read a savepoint of `was`, but not its checkpoint. `advice`: how to take the savepoint. */
export function unreadableCheckpoint(was: DeclaredRun, is: DeclaredRun, advice: string): OfProcessor | undefined {
  if (was.stateBackend !== is.stateBackend) {
    const todo = `no savepoint is written first, and another state backend can't read a checkpoint, so the job never starts. ${advice}`;
    return { effect: Effect.UNPREPARED, path: ['stateBackend'], was: was.stateBackend, is: is.stateBackend, todo };
  }
  if (!was.unaligned || !hasOtherProgram(was, is)) return undefined;
  const todo = `no savepoint is written first, and a program with other operators or record types can't read an unaligned checkpoint. ${advice}`;
  const change = { effect: Effect.UNPREPARED, todo };
  if (is.release !== undefined) return { ...change, path: ['release'], was: was.release, is: is.release };
  return { ...change, path: ['restoreFrom'], was: was.name, is: is.name };
}

/** Returns the finding for a run that restores state, and may skip a part of it. */
export function unclaimedState(was: DeclaredRun, is: DeclaredRun): OfProcessor | undefined {
  if (!is.skipsState || (was.skipsState && !hasOtherProgram(was, is))) return undefined;
  const todo =
    'the job drops the state of each operator whose uid the program no longer has. Remove ignoreUnclaimedState unless this release removes an operator';
  return { effect: Effect.STATE_REPLACED, path: ['ignoreUnclaimedState'], was: was.skipsState, is: true, todo };
}

function hasOtherProgram(was: DeclaredRun, is: DeclaredRun): boolean {
  return was.image !== is.image || was.program !== is.program || was.script !== is.script;
}

import { OfProcessor } from './change-advice';
import { DeclaredRun, nextName } from './declared-run';
import { Effect } from '../../core/changes/known-kind';
import { compareMinors, majorOf } from '../../core/props/version';

/*
 * Changes after which the state of a processor no longer fits its program, with built-in objects and with an operator.
 */

/** Returns the findings for a run that starts from the state of `was`, or from an earlier one. */
export function misfits(was: DeclaredRun, is: DeclaredRun, goesBack: boolean): OfProcessor[] {
  const withoutState = `restoreFrom: Savepoint.none('${is.name !== undefined && is.name !== was.name ? is.name : nextName(was.name)}')`;
  const found = [otherVersion(was, is, withoutState), otherCluster(was, is, withoutState)].filter(
    (one) => one !== undefined,
  );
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

function otherVersion(was: DeclaredRun, is: DeclaredRun, withoutState: string): OfProcessor | undefined {
  // operator/changes.ts reports the field of a FlinkDeployment
  if (was.version === undefined || is.version === undefined || (was.byOperator && is.byOperator)) return undefined;
  const problem = versionProblem(was.version, is.version);
  if (problem === undefined) return undefined;
  const todo =
    `${problem}. Restore a savepoint with this version in a second processor first, and then let this rule through. ` +
    `To start without state, write ${withoutState}`;
  return { effect: Effect.UNPREPARED, path: ['version'], was: was.version, is: is.version, todo };
}

/** The state of a Kafka source has topics, partitions and offsets, but no cluster: KafkaPartitionSplitSerializer. */
function otherCluster(was: DeclaredRun, is: DeclaredRun, withoutState: string): OfProcessor | undefined {
  const former = was.clusters.find((cluster) => !is.clusters.includes(cluster));
  const cluster = is.clusters.find((each) => !was.clusters.includes(each));
  if (former === undefined || cluster === undefined) return undefined;
  const todo =
    `its state has offsets of the cluster ${former}, which Flink would apply to the topics of ${cluster}, so it would skip or repeat records. ` +
    `To start without state, write ${withoutState}. To keep the other state, give the source a new uid in the program, write ignoreUnclaimedState: true, ` +
    'and let this rule through';
  return { effect: Effect.STATE_LOST, path: ['reads'], was: former, is: cluster, todo };
}

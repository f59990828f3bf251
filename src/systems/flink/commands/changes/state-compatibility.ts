import { EMPTY_RESTORE } from './change-advice';
import { DeclaredRun } from './declared-run';
import { Effect } from '../../../../core/changes/known-kind';
import { indexBy } from '../../../../core/manifests/lookups';
import { compareMinors, majorOf } from '../../../../core/props/version';
import { judgeSources, ProcessorChange, SourceVerdicts } from '../../../../workloads/stream/changes/state-fit';
import { CLAIM_MODE_EFFECT, CLAIM_MODE_KEY } from '../../settings';
import { DEDUPLICATION_KEY } from '../../sql/captures';
import { readQuery, readTableParallelisms } from '../../sql/query';

/*
 * Changes after which the state of a processor no longer fits its program, with built-in objects and with an operator.
 */

/** Returns the findings for a run that starts from the state of `before`, or from an earlier one. */
export function incompatibleStateChanges(
  before: DeclaredRun,
  after: DeclaredRun,
  isRollback: boolean,
): ProcessorChange[] {
  const findings = [
    judgeFlinkVersion(before, after),
    judgeSources(before.sources, after.sources, sourceVerdicts(after)),
    judgeQuery(before, after),
    ...judgePlanSettings(before, after),
    judgeParallelism(before, after),
  ].filter((one) => one !== undefined);
  // A rollback undoes such a change, and the manifests don't show which program wrote the earlier state.
  return isRollback
    ? findings.map(({ remedy: _, ...change }) => ({
        ...change,
        effect: Effect.CONTENTS_CHANGED,
        remedy: EARLIER_STATE_NOTE,
      }))
    : findings;
}

const EARLIER_STATE_NOTE = 'the job goes back to an earlier state, which must be from a run with this value too';

/** Returns why a version of Flink may not read the state of another one. The versions have one to three parts. */
export function findStateVersionProblem(from: string, to: string): string | undefined {
  if (majorOf(from) < majorOf(to)) {
    return `Flink doesn't guarantee that ${majorOf(to)}.x reads the state of ${majorOf(from)}.x, so the job may never start`;
  }
  const isDowngrade = [from, to].every((version) => version.includes('.'))
    ? compareMinors(to, from) < 0
    : majorOf(to) < majorOf(from);
  return isDowngrade
    ? `Flink doesn't guarantee that an older version reads the state of ${from}, so the job may never start`
    : undefined;
}

function judgeFlinkVersion(before: DeclaredRun, after: DeclaredRun): ProcessorChange | undefined {
  // ../operator.ts reports the field of a FlinkDeployment
  if (before.version === undefined || after.version === undefined || (before.byOperator && after.byOperator)) {
    return undefined;
  }
  const problem = findStateVersionProblem(before.version, after.version);
  if (problem === undefined) return undefined;
  const remedy =
    `${problem}. Restore a savepoint with this version in a second processor first, and then let this rule through. ` +
    `To start without state, write ${EMPTY_RESTORE}`;
  return {
    effect: Effect.PREREQUISITE_MISSING,
    path: ['version'],
    was: before.version,
    is: after.version,
    remedy,
  };
}

/**
 * Returns the effects of other sources. The state of a Kafka source has topics, partitions and offsets, but no cluster
 * (KafkaPartitionSplitSerializer), and keeps the partitions of removed topics (KafkaSourceEnumerator). Sources in SQL
 * have no uid that a user could change.
 */
function sourceVerdicts(after: DeclaredRun): SourceVerdicts {
  const withoutState = `To start without state, write ${EMPTY_RESTORE}`;
  const withNewUid =
    'To keep the other state, give the source a new uid in the program, write ignoreUnclaimedState: true, and let this rule through';
  const advice = after.sqlScript === undefined ? `${withoutState}. ${withNewUid}` : withoutState;
  return {
    otherCluster: (was, is) => ({
      effect: Effect.STATE_LOST,
      remedy: `its state has offsets of ${was}, which Flink would apply to the topics of ${is}, so it would skip or repeat records. ${advice}`,
    }),
    otherTopics: (removed) => {
      if (removed === undefined) return undefined;
      return {
        effect: Effect.PREREQUISITE_MISSING,
        remedy: `its state has offsets of ${removed}, which the restored source continues to read, or fails without their ACLs. ${advice}`,
      };
    },
  };
}

/**
 * Reports changed SQL. Flink finds the state of an operator by its place in the plan, whatever it computes: after
 * `SUM(a)` became `SUM(b)`, a job added b to the restored sum of a (observed with Flink 2.3.0).
 */
function judgeQuery(before: DeclaredRun, after: DeclaredRun): ProcessorChange | undefined {
  if (before.sqlScript === undefined || after.sqlScript === undefined) return undefined;
  const [was, is] = [readQuery(before.sqlScript), readQuery(after.sqlScript)];
  if (was.join(';') === is.join(';')) return undefined;
  const remedy =
    'the changed query gets the state of the former one, so it mixes the results of both without an error, or never starts. ' +
    `Unless its aggregations, joins and sources are those of the query that wrote the last checkpoint, write ${EMPTY_RESTORE}`;
  return {
    effect: Effect.STATE_REPLACED,
    path: ['statements'],
    was: was.filter((statement) => !is.includes(statement)).join('; ') || undefined,
    is: is.filter((statement) => !was.includes(statement)).join('; ') || undefined,
    remedy,
  };
}

function judgePlanSettings({ planSettings: was }: DeclaredRun, { planSettings: is }: DeclaredRun): ProcessorChange[] {
  return Object.keys({ ...was, ...is })
    .filter((key) => was[key] !== is[key])
    .map((key) => ({
      effect: Effect.STATE_REPLACED,
      path: ['config', key],
      was: was[key],
      is: is[key],
      remedy: key === DEDUPLICATION_KEY && was[key] === undefined ? DEDUPLICATION_REMEDY : PLAN_SETTING_REMEDY,
    }));
}

const PLAN_SETTING_REMEDY =
  'this setting can change the operators of the job, which then never starts, or gives one the state of another. ' +
  `Unless EXPLAIN shows the same plan, or each operator has a uid, undo it, or write ${EMPTY_RESTORE}`;

/** The library adds this setting. A start without state alone would continue at the offsets, with empty totals. */
const DEDUPLICATION_REMEDY =
  "this setting adds an operator that counts each row of a capture once, so the job can't restore its state, and never starts. " +
  `To keep the state, write config: { '${DEDUPLICATION_KEY}': 'false' } and accept its risk. ` +
  'To count again, follow docs/flink/README.md#count-a-capture-again';

/**
 * Reports a rescale from or to the fixed parallelism of some operators, which is 1 for those of a file sink. Flink
 * chains operators with equal parallelism, and the generated IDs follow the chains (observed with Flink 2.3.0).
 */
function judgeParallelism(before: DeclaredRun, after: DeclaredRun): ProcessorChange | undefined {
  const [was, is] = [before.parallelism, after.parallelism];
  if (was === undefined || was === is) return undefined;
  const change = { effect: Effect.STATE_REPLACED, path: ['parallelism'], was, is };
  if (after.writesFiles && [was, is].includes('1')) {
    const remedy =
      'the operators of a file sink have other IDs with a parallelism of 1, so the job never starts. ' +
      `Unless each operator has a uid, write parallelism: ${was}, or ${EMPTY_RESTORE}, which drops the records of open files`;
    return { ...change, remedy };
  }
  const fixed = readTableParallelisms(after.sqlScript ?? '').find((each) => each === was || each === is);
  if (fixed === undefined) return undefined;
  const remedy =
    `a table has the parallelism ${fixed}, and the operators have other IDs if the job has it too, so the job may never start. ` +
    `Write parallelism: ${was}, or ${EMPTY_RESTORE}`;
  return { ...change, remedy };
}

/**
 * Reports a new `restoreFrom` with a path outside of the processor's folder. The finding has its own field, so that
 * the accepted `restoreFrom` of another environment doesn't cover it. `formerRuns`: those whose state it may take over.
 */
export function judgeForeignSavepoint(after: DeclaredRun, formerRuns: DeclaredRun[]): ProcessorChange | undefined {
  const path = after.restorePath;
  if (path === undefined || byRestorePath(formerRuns, path).length > 0) return undefined;
  const isOwn = (folder: string) =>
    folder === normalizeUri(after.store.folder) || byFolder(formerRuns, folder).length > 0;
  if (foldersAbove(normalizeUri(path)).some(isOwn)) return undefined;
  const remedy =
    `restoreFrom is outside of the processor's folder ${after.store.folder}, so the job gets the state and the offsets of another processor or environment. ` +
    'Write Savepoint.at only for the environment that it is meant for';
  return { effect: Effect.STATE_REPLACED, path: ['savepoint'], is: path, remedy };
}

const byRestorePath = indexBy(({ restorePath }: DeclaredRun) => (restorePath === undefined ? [] : [restorePath]));
const byFolder = indexBy(({ store }: DeclaredRun) => [normalizeUri(store.folder)]);

/** Flink has several schemes for S3, and writes `file:/` for `file:///`. */
function normalizeUri(uri: string): string {
  return uri.replace(/^s3[ap]:/, 's3:').replace(/:\/+/, ':/');
}

function foldersAbove(path: string): string[] {
  return [...path.matchAll(/(?<=.)\//g)].map(({ index }) => path.slice(0, index));
}

/** Reports that a job with state begins to claim the state that it starts from. */
export function judgeClaimMode(before: DeclaredRun | undefined, after: DeclaredRun): ProcessorChange | undefined {
  const restoresState = before !== undefined || after.restorePath !== undefined;
  if (!restoresState || !after.claimsRestoredState || before?.claimsRestoredState) return undefined;
  const remedy = `${CLAIM_MODE_EFFECT}. Remove the setting`;
  return { effect: Effect.STATE_REPLACED, path: ['config', CLAIM_MODE_KEY], is: 'CLAIM', remedy };
}

/**
 * Reports a changed maxParallelism. An explicit value must be equal to that of the savepoint:
 * Checkpoints.loadAndValidateCheckpoint.
 */
export function judgeMaxParallelism(before: DeclaredRun, after: DeclaredRun): ProcessorChange | undefined {
  if (before.maxParallelism === after.maxParallelism || before.maxParallelism === undefined) return undefined;
  return {
    effect: Effect.PREREQUISITE_MISSING,
    impossible: true,
    path: ['maxParallelism'],
    was: before.maxParallelism,
    is: after.maxParallelism,
    remedy:
      `Flink refuses state that was written with another maxParallelism, so the job never starts. Write maxParallelism: ${before.maxParallelism}, ` +
      `or start without state: ${EMPTY_RESTORE}`,
  };
}

/**
 * Returns the finding for a run that could read a savepoint of `before`, but not its checkpoint. `advice`: how to take
 * the savepoint.
 */
export function judgeUnreadableCheckpoint(
  before: DeclaredRun,
  after: DeclaredRun,
  advice: string,
): ProcessorChange | undefined {
  if (before.stateBackend !== after.stateBackend) {
    const remedy = `no savepoint is written first, and another state backend can't read a checkpoint, so the job never starts. ${advice}`;
    return {
      effect: Effect.PREREQUISITE_MISSING,
      path: ['stateBackend'],
      was: before.stateBackend,
      is: after.stateBackend,
      remedy,
    };
  }
  if (!before.hasUnalignedCheckpoints || !hasOtherProgram(before, after)) return undefined;
  const remedy = `no savepoint is written first, and a program with other operators or record types can't read an unaligned checkpoint. ${advice}`;
  return { effect: Effect.PREREQUISITE_MISSING, path: ['release'], was: before.release, is: after.release, remedy };
}

/** Returns the finding for a run that restores state, and may skip a part of it. */
export function judgeUnclaimedState(before: DeclaredRun, after: DeclaredRun): ProcessorChange | undefined {
  if (!after.ignoresUnclaimedState || (before.ignoresUnclaimedState && !hasOtherProgram(before, after))) {
    return undefined;
  }
  const remedy =
    'the job drops the state of each operator whose uid the program no longer has. Remove ignoreUnclaimedState unless this release removes an operator';
  return {
    effect: Effect.STATE_REPLACED,
    path: ['ignoreUnclaimedState'],
    was: before.ignoresUnclaimedState,
    is: true,
    remedy,
  };
}

function hasOtherProgram(before: DeclaredRun, after: DeclaredRun): boolean {
  return before.image !== after.image || before.program !== after.program || before.sqlScript !== after.sqlScript;
}

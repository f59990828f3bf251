import { describeEmptyStart, describeSavepointAccess, findRestoreCode } from './change-advice';
import { DeclaredRun } from './declared-run';
import {
  judgeMaxParallelism,
  incompatibleStateChanges,
  judgeUnclaimedState,
  judgeUnreadableCheckpoint,
} from './state-compatibility';
import { Effect } from '../../../../core/changes/known-kind';
import { ChangedField } from '../../../../core/changes/system-change';
import { stringifyJson } from '../../../../core/manifests/json-text';
import { workingFilesName } from '../../../../render/builtin/names';
import { isSameStore, judgeStore, ProcessorChange } from '../../../../workloads/stream/changes/state-fit';
import { compareReleases } from '../../../../workloads/stream/release-number';
import { deriveJobId, LEADER, RELEASE_VARIABLE, savepointRecordName, WORKER } from '../../identity';

/*
 * Changes of a processor that has `release` after the change. scripts/start-release.sh has the behaviour that they
 * predict.
 */

type OptionalChange = ProcessorChange | undefined;

/** Returns the findings for a change from a release, a named run or the operator to a release. */
export function releaseChanges(before: DeclaredRun, after: DeclaredRun): ProcessorChange[] {
  const changes = judgeRelease(before, after).filter((change) => change !== undefined);
  if (before.release === undefined || before.release === after.release) return changes;
  // Reports omit the objects that each release changes, so the processor shows the image.
  if (before.image !== after.image) {
    const remedy = changes.find(({ effect }) => effect === Effect.RESTARTED)?.remedy ?? 'its pods are replaced';
    changes.push({
      effect: Effect.RESTARTED,
      path: ['image'],
      was: before.image,
      is: after.image,
      remedy,
      stopsWork: true,
    });
  }
  const implies = releaseStepTest(before, after);
  return changes.map((change) => ({ ...change, implies }));
}

function judgeRelease(before: DeclaredRun, after: DeclaredRun): OptionalChange[] {
  if (before.release !== undefined && compareReleases(after.release!, before.release) < 0) {
    return [judgeLowerRelease(before, after)];
  }
  const hasNewRestore = after.restoreCode !== undefined && after.restoreCode !== findRestoreCode(before);
  const stateFindings = hasNewRestore ? newRestoreChanges(before, after) : continuedStateChanges(before, after);
  if (before.release === after.release) {
    return [
      ...stateFindings,
      judgeStopWithSavepoint(before, after),
      judgeResumeAfterUpgrade(before, after),
      judgeSuspension(before, after),
    ];
  }
  return [
    judgeNewRelease(before, after, hasNewRestore),
    ...stateFindings,
    judgeStopWithSavepoint(before, after),
    judgeLeftoverUpgrade(before, after),
    judgeSuspension(before, after),
  ];
}

function judgeLowerRelease(before: DeclaredRun, after: DeclaredRun): ProcessorChange {
  const remedy =
    `a lower release never starts, so the stream stops. To run this program, raise release above ${before.release}. ` +
    `If no TaskManager of a release above ${after.release} has ever started, let this rule through`;
  return {
    effect: Effect.PREREQUISITE_MISSING,
    impossible: true,
    path: ['release'],
    was: before.release,
    is: after.release,
    remedy,
  };
}

const SUSPENDED_RELEASE_NOTE = 'the release starts when suspended is removed';

function judgeNewRelease(before: DeclaredRun, after: DeclaredRun, hasNewRestore: boolean): OptionalChange {
  const change = { path: ['release'], was: before.release, is: after.release };
  if (before.byOperator && !before.suspended) {
    const remedy =
      "the release waits until the operator's JobManagers have ended. First apply suspended: true with the operator, which stops the job with a savepoint";
    return { ...change, effect: Effect.PREREQUISITE_MISSING, remedy };
  }
  if (hasNewRestore || !isSameStore(before.store, after.store)) return undefined;
  const remedy =
    before.stopSavepoint === undefined && !before.byOperator
      ? 'the job stops, continues from its last checkpoint, and processes all later records again'
      : 'the job continues from its savepoint';
  return {
    ...change,
    effect: Effect.RESTARTED,
    remedy: after.suspended ? SUSPENDED_RELEASE_NOTE : remedy,
    stopsWork: true,
  };
}

/** Returns the findings for a `restoreFrom` that the previous manifests don't have. */
function newRestoreChanges(before: DeclaredRun, after: DeclaredRun): OptionalChange[] {
  const change = {
    effect: Effect.STATE_REPLACED,
    path: ['restoreFrom'],
    was: findRestoreCode(before),
    is: after.restoreCode,
  };
  if (after.name !== undefined && after.name === before.name && before.release === undefined) {
    const remedy = `run ${before.name} has used this name, so restoreFrom has no effect. Give it a new name`;
    return [{ ...change, effect: Effect.PREREQUISITE_MISSING, remedy }];
  }
  const appliedOnceNote = 'It has no effect if the same value was applied before';
  if (after.startsEmpty) {
    const remedy = `${describeEmptyStart(before, after)}. ${appliedOnceNote}`;
    return [{ ...change, remedy }];
  }
  const remedy = `the job drops its state, goes back to ${describeRestoreTarget(after)}, and processes all later records again. ${describeEarlierReleases(before, after)}${appliedOnceNote}`;
  return [
    { ...change, remedy },
    judgeEarlierMaxParallelism(before, after),
    judgeUnclaimedState(before, after),
    ...incompatibleStateChanges(before, after, true),
  ];
}

function describeRestoreTarget({ restorePath, restoreSavepoint, startOfRelease }: DeclaredRun): string {
  if (startOfRelease !== undefined) return `the start of release ${startOfRelease}, or of the next release that ran`;
  return restorePath ?? `the savepoint ${restoreSavepoint}`;
}

/** Returns a sentence for a rollback that undoes more than the previous release, as with a typo or after a hotfix. */
function describeEarlierReleases({ release }: DeclaredRun, { startOfRelease }: DeclaredRun): string {
  if (release === undefined || startOfRelease === undefined || compareReleases(startOfRelease, release) >= 0) return '';
  return `That undoes all releases from ${startOfRelease} to ${release}, and leaves no state if none ran before them. `;
}

function judgeEarlierMaxParallelism(before: DeclaredRun, after: DeclaredRun): OptionalChange {
  if (before.maxParallelism === after.maxParallelism) return undefined;
  const remedy = `the job only starts if that state has the maxParallelism ${after.maxParallelism} too`;
  return {
    effect: Effect.CONTENTS_CHANGED,
    path: ['maxParallelism'],
    was: before.maxParallelism,
    is: after.maxParallelism,
    remedy,
  };
}

/** Returns the findings for a release that continues from the last state. */
function continuedStateChanges(before: DeclaredRun, after: DeclaredRun): OptionalChange[] {
  const hasSavepoint = before.stopSavepoint !== undefined || before.byOperator;
  const twoCommits =
    "First release the program that runs now with upgrade: Savepoint.to('<new name>'), and then this one without upgrade";
  return [
    judgeStateStore(before, after),
    judgeMaxParallelism(before, after),
    hasSavepoint ? undefined : judgeUnreadableCheckpoint(before, after, twoCommits),
    judgeRemovedRestore(before, after),
    judgeUnclaimedState(before, after),
    ...incompatibleStateChanges(before, after, false),
  ];
}

function judgeStateStore(before: DeclaredRun, after: DeclaredRun): OptionalChange {
  const firstStep =
    before.stopSavepoint === undefined
      ? "First apply upgrade: Savepoint.to('<name>') with the previous store. Then write"
      : 'Write';
  const record = savepointRecordName(before.processor.name, before.stopSavepoint ?? '<name>');
  return judgeStore(before.store, after.store, (was, is) => ({
    effect: Effect.STATE_REPLACED,
    remedy:
      `the state is in ${was}, but the release looks for it in ${is}, and waits if there is none. ` +
      `${firstStep} restoreFrom: Savepoint.at('<path>', '<new name>'), with the path in the ConfigMap ${record}. ${describeSavepointAccess(before, after)}`,
  }));
}

/** Reports a removed `restoreFrom`, because the manifests don't show whether it was ever applied. */
function judgeRemovedRestore(before: DeclaredRun, after: DeclaredRun): OptionalChange {
  const restore = findRestoreCode(before);
  if (restore === undefined || after.restoreCode !== undefined) return undefined;
  const remedy = `if no TaskManager has started since restoreFrom was added, it is never applied. If one has, removing it doesn't undo it. Keep restoreFrom: ${restore}, which takes effect only once`;
  return { effect: Effect.CONTENTS_CHANGED, path: ['restoreFrom'], was: restore, remedy };
}

function judgeStopWithSavepoint(before: DeclaredRun, after: DeclaredRun): OptionalChange {
  if (after.stopSavepoint === undefined || after.stopSavepoint === before.stopSavepoint) return undefined;
  const change = { path: ['upgrade'], was: before.stopSavepoint, is: after.stopSavepoint };
  if (after.suspended) {
    const remedy = 'a suspended job takes no savepoint. Remove suspended, and add it again after the job has stopped';
    return { ...change, effect: Effect.PREREQUISITE_MISSING, remedy };
  }
  const remedy = `the job stops with a savepoint, and continues with the next release without upgrade. No savepoint is taken if the name ${after.stopSavepoint} was used before`;
  return { ...change, effect: Effect.CONTENTS_CHANGED, remedy };
}

/**
 * Reports an attempt to resume a release after `upgrade`. Flink doesn't start a job again that was stopped with a
 * savepoint.
 */
function judgeResumeAfterUpgrade(before: DeclaredRun, after: DeclaredRun): OptionalChange {
  const resumes = before.stopSavepoint !== after.stopSavepoint || (before.suspended && !after.suspended);
  if (before.stopSavepoint === undefined || !resumes) return undefined;
  const remedy = `the job was stopped with the savepoint ${before.stopSavepoint}, and Flink doesn't start that release again. Remove upgrade, and raise release above ${before.release}`;
  return {
    effect: Effect.PREREQUISITE_MISSING,
    path: ['release'],
    was: before.release,
    is: after.release,
    remedy,
  };
}

function judgeLeftoverUpgrade(before: DeclaredRun, after: DeclaredRun): OptionalChange {
  if (after.stopSavepoint === undefined || after.stopSavepoint !== before.stopSavepoint || after.suspended) {
    return undefined;
  }
  const remedy = `the new release is stopped too if the ConfigMap of the savepoint ${after.stopSavepoint} is missing. Remove upgrade`;
  return {
    effect: Effect.PREREQUISITE_MISSING,
    path: ['upgrade'],
    was: before.stopSavepoint,
    is: after.stopSavepoint,
    remedy,
  };
}

function judgeSuspension(before: DeclaredRun, after: DeclaredRun): OptionalChange {
  if (before.suspended || !after.suspended || (before.stopSavepoint ?? after.stopSavepoint) !== undefined) {
    return undefined;
  }
  const transactionHint = after.transactions
    ? '. If its last transactions are not yet committed, a pause longer than their timeout loses their records: for such a pause, ' +
      "apply upgrade: Savepoint.to('<new name>') first"
    : '';
  const remedy = `its pods stop without a savepoint, and the job continues from its last checkpoint when suspended is removed${transactionHint}`;
  return { effect: Effect.CONTENTS_CHANGED, path: ['suspended'], is: true, remedy };
}

/** The ends of the paths with the number of the release, and with the hash of files that are compared themselves. */
const DERIVED_FIELDS = [`.env[${RELEASE_VARIABLE}].value`, '.annotations[cdk8s-data/files]'];

/**
 * Returns a test for the changes of objects that each release makes: another Job of JobManagers, whose predecessor the
 * TaskManagers delete, and its name, number and image in the other objects.
 */
function releaseStepTest(before: DeclaredRun, after: DeclaredRun): (field: ChangedField) => boolean {
  const { name, namespace } = after.processor;
  const [formerJob, job] = [before, after].map(leaderJobName);
  return ({ object, path, was, is }) => {
    if (object.namespace !== namespace) return false;
    if (path === '') {
      return (
        ['ConfigMap', 'Job'].includes(object.kind) &&
        [formerJob, job].flatMap((each) => [each, workingFilesName(each)]).includes(object.name)
      );
    }
    if (![`${name}-${LEADER}`, `${name}-${WORKER}`].includes(object.name)) return false;
    if (was === before.image && is === after.image) return true;
    return DERIVED_FIELDS.some((end) => path.endsWith(end)) || withoutRun(was, before) === withoutRun(is, after);
  };
}

function leaderJobName({ processor }: DeclaredRun): string {
  return processor.workloads.find(({ component }) => component === LEADER)!.name;
}

/** Returns a value as a text, without the name of the run and the ID of its job. */
function withoutRun(value: unknown, declared: DeclaredRun): string {
  const { name, namespace } = declared.processor;
  const run = leaderJobName(declared).slice(`${name}-${LEADER}-`.length);
  return stringifyJson(value ?? null)
    .split(deriveJobId(`/${namespace}/${name}.${run}`))
    .join('')
    .split(run)
    .join('');
}

import { Effect } from '../../../../core/changes/known-kind';
import { DeclaredSystem, SystemChange } from '../../../../core/changes/system-change';
import { indexBy } from '../../../../core/manifests/lookups';
import { at } from '../../../../core/manifests/value';
import { starterName, workingFilesName } from '../../../../render/builtin/names';
import { DRIVER } from '../../identity';

type JobChange = Pick<SystemChange, 'effect' | 'is' | 'path' | 'remedy' | 'was'>;

/** A batch job, as its manifests describe it. */
interface DeclaredJob {
  /** The kind of the object that starts it. */
  readonly kind: string;
  readonly scheduled: boolean;
  /** The times of its CronJob. */
  readonly schedule?: string;
  readonly suspended: boolean;
  /** Whether it has `after`. */
  readonly waitsForOtherRun: boolean;
  readonly podTemplate?: string;
}

/** Returns the changes of a job that keeps its name. */
export function batchChanges(before: DeclaredSystem, after: DeclaredSystem): SystemChange[] {
  const [previous, next] = [before, after].map(readJob);
  const changes =
    previous.scheduled && next.scheduled
      ? [
          ...scheduleChanges(previous, next),
          ...scheduleKindChanges(previous, next),
          ...scheduledFileChanges(before, after),
        ]
      : singleRunChanges(previous, next);
  return changes.map((change) => toSystemChange(before, change));
}

function toSystemChange({ namespace, name }: DeclaredSystem, change: JobChange): SystemChange {
  return { namespace, kind: 'BatchJob', name, ...change };
}

function readJob(system: DeclaredSystem): DeclaredJob {
  const {
    workloads,
    resources: { ScheduledSparkApplication: schedule },
  } = system;
  const driver = workloads.find(({ component }) => component === DRIVER);
  if (!driver) {
    const kind = schedule ? 'ScheduledSparkApplication' : 'SparkApplication';
    return { kind, scheduled: schedule !== undefined, suspended: schedule?.suspend === true, waitsForOtherRun: false };
  }
  // a run that waits is the template of a CronJob
  const waitsForOtherRun = workloads.some(({ name }) => name === starterName(system));
  const scheduled = !waitsForOtherRun && driver.schedule !== undefined;
  return {
    kind: scheduled ? 'CronJob' : 'Job',
    scheduled,
    schedule: driver.schedule,
    suspended: !!driver.suspended,
    waitsForOtherRun,
    podTemplate: driver.template,
  };
}

/**
 * Reports a changed schedule, which can start a run at once. A CronJob looks for missed times since its last run, with
 * the new schedule:
 * https://github.com/kubernetes/kubernetes/issues/65457
 */
function scheduleChanges({ schedule: previous }: DeclaredJob, { schedule: next }: DeclaredJob): JobChange[] {
  if (previous === undefined || next === undefined || previous === next) return [];
  const remedy =
    'if one of the new times lies between the last run and now, a run starts immediately, and may repeat the last one: apply the change before that time';
  return [{ effect: Effect.CONTENTS_CHANGED, path: ['schedule'], was: previous, is: next, remedy }];
}

/** Reports other `files` of a schedule, which are in another ConfigMap. */
function scheduledFileChanges(before: DeclaredSystem, after: DeclaredSystem): JobChange[] {
  const prefix = workingFilesName(`${before.name}-${DRIVER}`);
  const [was, is] = [before, after].map(({ files }) => Object.keys(files).find((name) => name.startsWith(prefix)));
  if (was === undefined || was === is) return [];
  const remedy = `apply it between two runs: if ${was} is pruned, an active run fails when it needs another pod`;
  return [{ effect: Effect.CONTENTS_CHANGED, path: ['files'], was, is, remedy }];
}

/**
 * Judges a move between a CronJob and a ScheduledSparkApplication. Neither takes the runs of the other into account.
 */
function scheduleKindChanges(previous: DeclaredJob, next: DeclaredJob): JobChange[] {
  if (previous.kind === next.kind) return [];
  const change = { path: ['operator'], was: previous.kind, is: next.kind };
  if (previous.suspended) {
    return [
      {
        ...change,
        effect: Effect.CONTENTS_CHANGED,
        remedy: `apply it when the last run of the ${previous.kind} has ended, and delete that object`,
      },
    ];
  }
  const remedy = `both would start each run until the ${previous.kind} is deleted, and deleting it ends an active run: write suspended: true in an earlier change`;
  return [{ ...change, effect: Effect.PREREQUISITE_MISSING, remedy }];
}

/**
 * Judges the changes of a job without a schedule that would repeat its run, or be ignored. The API server refuses a
 * changed Job. It accepts the same run as another kind of object, and a changed template of a run that waits.
 */
function singleRunChanges(previous: DeclaredJob, next: DeclaredJob): JobChange[] {
  if (previous.scheduled || next.scheduled) return [];
  const rerunAdvice = 'even if it has already succeeded: write a new name in run';
  if (previous.kind !== next.kind) {
    return [
      {
        effect: Effect.RUN_AGAIN,
        path: ['operator'],
        was: previous.kind,
        is: next.kind,
        remedy: `the ${next.kind} starts the run from its beginning, ${rerunAdvice}`,
      },
    ];
  }
  if (previous.waitsForOtherRun !== next.waitsForOtherRun) {
    const remedy = `the run gets another Job, and starts again ${rerunAdvice}, or remove the run together with the one that it follows`;
    return [
      { effect: Effect.RUN_AGAIN, path: ['after'], was: previous.waitsForOtherRun, is: next.waitsForOtherRun, remedy },
    ];
  }
  if (!next.waitsForOtherRun || previous.podTemplate === next.podTemplate) return [];
  const remedy =
    'a run that has started keeps its former program: write a new name in run. If it still waits, let this rule through';
  return [{ effect: Effect.IGNORED, path: ['application'], was: 'a template', is: 'another template', remedy }];
}

/**
 * Returns the effects of the runs that replace a removed one. Only runs such as `r3` have a known order. The Job of an
 * earlier run was deleted with the next release, so a reverted commit creates it again.
 */
export function replacedRunChanges(removed: DeclaredSystem, added: DeclaredSystem[]): SystemChange[] {
  const previous = findNumberedRun(removed);
  if (!previous) return [];
  return bySeries(added, previous.series).map((system) => {
    const next = findNumberedRun(system)!;
    const change = { path: ['run'], was: previous.run, is: next.run };
    const overlap = `apply it when ${previous.run} has ended: a tool that prunes deletes that run while it writes, and otherwise both run at the same time`;
    const revert = `a run with a lower number runs again, and overwrites the output of ${previous.run}: to go back to the old program, write it with a new run`;
    const effect =
      next.number < previous.number
        ? { effect: Effect.RUN_AGAIN, remedy: revert }
        : { effect: Effect.CONTENTS_CHANGED, remedy: overlap };
    return toSystemChange(system, { ...change, ...effect });
  });
}

const bySeries = indexBy((system: DeclaredSystem) => [findNumberedRun(system)?.series ?? []].flat());

/** Returns the run of a batch job if it is a letter and a number. `series` is the same for all such runs of the job. */
function findNumberedRun({
  namespace,
  name,
  workloads,
  resources,
}: DeclaredSystem): { series: string; run: string; number: number } | undefined {
  const [, job, letter, number] = /^(.+)-([a-z])(\d+)$/.exec(name) ?? [];
  const driver = workloads.find(({ component }) => component === DRIVER);
  // the library's ServiceAccount is named after the job without its run
  const account = driver
    ? at(JSON.parse(driver.template), 'spec', 'serviceAccountName')
    : at(resources.SparkApplication, DRIVER, 'serviceAccount');
  const [, accountJobName] = new RegExp(`^(.+)-${DRIVER}$`).exec(account) ?? [];
  const isUsersAccount = accountJobName === undefined || !`${name}-`.startsWith(`${accountJobName}-`);
  return job !== undefined && (accountJobName === job || isUsersAccount)
    ? { series: `${namespace}/${job}-${letter}`, run: `${letter}${number}`, number: Number(number) }
    : undefined;
}

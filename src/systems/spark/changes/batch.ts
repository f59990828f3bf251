import { Effect } from '../../../core/changes/known-kind';
import { DeclaredSystem, SystemChange } from '../../../core/changes/system-change';
import { at } from '../../../core/manifests/value';
import { starterName } from '../../../render/builtin/starter';
import { DRIVER } from '../identity';

type OfJob = Pick<SystemChange, 'effect' | 'is' | 'path' | 'todo' | 'was'>;

/** A batch job, as its manifests describe it. */
interface Job {
  /** The kind of the object that starts it. */
  readonly kind: string;
  readonly scheduled: boolean;
  /** The times of its CronJob. */
  readonly schedule?: string;
  readonly suspended: boolean;
  /** Whether it has `after`. */
  readonly waits: boolean;
  readonly template?: string;
}

/** Returns the changes of a job that keeps its name. */
export function batchChanges(before: DeclaredSystem, after: DeclaredSystem): SystemChange[] {
  const [was, is] = [before, after].map(jobOf);
  const changes =
    was.scheduled && is.scheduled ? [...rescheduled(was, is), ...scheduleMoved(was, is)] : runChanged(was, is);
  return changes.map((change) => ofJob(before, change));
}

function ofJob({ namespace, name }: DeclaredSystem, change: OfJob): SystemChange {
  return { namespace, kind: 'BatchJob', name, ...change };
}

function jobOf(system: DeclaredSystem): Job {
  const {
    workloads,
    resources: { ScheduledSparkApplication: schedule },
  } = system;
  const driver = workloads.find(({ component }) => component === DRIVER);
  if (!driver) {
    const kind = schedule ? 'ScheduledSparkApplication' : 'SparkApplication';
    return { kind, scheduled: schedule !== undefined, suspended: schedule?.suspend === true, waits: false };
  }
  // a run that waits is the template of a CronJob
  const waits = workloads.some(({ name }) => name === starterName(system));
  const scheduled = !waits && driver.schedule !== undefined;
  return {
    kind: scheduled ? 'CronJob' : 'Job',
    scheduled,
    schedule: driver.schedule,
    suspended: !!driver.suspended,
    waits,
    template: driver.template,
  };
}

/** A CronJob looks for missed times since its last run, with the new schedule: https://github.com/kubernetes/kubernetes/issues/65457 */
function rescheduled({ schedule: was }: Job, { schedule: is }: Job): OfJob[] {
  if (was === undefined || is === undefined || was === is) return [];
  const todo =
    'if one of the new times lies between the last run and now, a run starts immediately, and may repeat the last one: apply the change before that time';
  return [{ effect: Effect.CONTENTS, path: ['schedule'], was, is, todo }];
}

/** Neither kind sees the runs of the other. */
function scheduleMoved(was: Job, is: Job): OfJob[] {
  if (was.kind === is.kind) return [];
  const change = { path: ['operator'], was: was.kind, is: is.kind };
  if (was.suspended) {
    return [
      {
        ...change,
        effect: Effect.CONTENTS,
        todo: `apply it when the last run of the ${was.kind} has ended, and delete that object`,
      },
    ];
  }
  const todo = `both would start each run until the ${was.kind} is deleted, and deleting it ends an active run: write suspended: true in an earlier change`;
  return [{ ...change, effect: Effect.UNPREPARED, todo }];
}

/** The API server refuses a changed Job. It accepts the same run as another kind of object, and a changed template of a run that waits. */
function runChanged(was: Job, is: Job): OfJob[] {
  if (was.scheduled || is.scheduled) return [];
  const again = 'even if it has already succeeded: write a new name in run';
  if (was.kind !== is.kind) {
    return [
      {
        effect: Effect.RUN_AGAIN,
        path: ['operator'],
        was: was.kind,
        is: is.kind,
        todo: `the ${is.kind} starts the run from its beginning, ${again}`,
      },
    ];
  }
  if (was.waits !== is.waits) {
    const todo = `the run gets another Job, and starts again ${again}, or remove the run together with the one that it follows`;
    return [{ effect: Effect.RUN_AGAIN, path: ['after'], was: was.waits, is: is.waits, todo }];
  }
  if (!is.waits || was.template === is.template) return [];
  const todo =
    'a run that has started keeps its former program: write a new name in run. If it still waits, let this rule through';
  return [{ effect: Effect.IGNORED, path: ['application'], was: 'a template', is: 'another template', todo }];
}

/**
 * Returns the effects of the runs that replace a removed one. Only runs such as `r3` have a known order. The Job of an earlier run was deleted with the
 * next release, so a reverted commit creates it again.
 */
export function successors(gone: DeclaredSystem, added: DeclaredSystem[]): SystemChange[] {
  const was = runOf(gone);
  return added.flatMap((system) => {
    const is = runOf(system);
    if (!was || is?.series !== was.series) return [];
    const change = { path: ['run'], was: was.run, is: is.run };
    const overlap = `apply it when ${was.run} has ended: a tool that prunes deletes that run while it writes, and otherwise both run at the same time`;
    const revert = `a run with a lower number runs again, and overwrites the output of ${was.run}: to go back to the old program, write it with a new run`;
    const effect =
      is.number < was.number ? { effect: Effect.RUN_AGAIN, todo: revert } : { effect: Effect.CONTENTS, todo: overlap };
    return [ofJob(system, { ...change, ...effect })];
  });
}

/** Returns the run of a batch job if it is a letter and a number. `series` is the same for all such runs of the job. */
function runOf({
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
  const [, named] = new RegExp(`^(.+)-${DRIVER}$`).exec(account) ?? [];
  const isUsersAccount = named === undefined || !`${name}-`.startsWith(`${named}-`);
  return job !== undefined && (named === job || isUsersAccount)
    ? { series: `${namespace}/${job}-${letter}`, run: `${letter}${number}`, number: Number(number) }
    : undefined;
}

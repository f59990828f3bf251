/*
 * The Jobs and CronJobs that belong to a system: its setup, its backups and its drills.
 */

import { HASH_SUFFIX, isSetupJob } from './constructs';
import { Findings, NO_FINDINGS, StatusProblem, mergeFindings } from './report';
import { rerunJobsStep } from './secrets';
import { createdAt, formatRoundedDuration, HOUR, MINUTE, newestFirst, ClusterView } from './view';
import { jobState, failedOrPendingJobProblems, longRunningJobProblems } from './workloads';
import { formatCount } from '../../core/guarantees/words';
import { KubeObject, labelOf, objectNameOf } from '../../core/manifests/kube-object';
import { groupByKeys } from '../../core/manifests/lookups';
import { readReferences } from '../../core/manifests/references';
import { at } from '../../core/manifests/value';
import { maxCronIntervalSeconds } from '../../core/props/schedule';
import { BACKUP_TASK, DRILL_TASK } from '../../render/backup-schedules';
import { isLibraryObject } from '../../render/builtin/library-objects';
import { COMPONENT_LABEL } from '../../render/builtin/names';
import { BackupRun, Backups, LiveDefinition } from '../../support/model/live';
import { formatShortList } from '../../support/model/words';
import { readJobListVariable } from '../model/read/created-secrets';
import { isKeysJob } from '../model/read/generated-secrets';

type RunbookPages = Partial<LiveDefinition['runbooks']>;

/** The time that a scheduled Job may need to begin, as in the alerts. */
const START_GRACE_SECONDS = 5 * MINUTE;

function runbookHint(page: string | undefined): string | undefined {
  return page && `see ${page}`;
}

/**
 * Returns the Jobs of the current declaration. A ConfigMap names the one that was applied last; otherwise it is the
 * newest of its task.
 */
export function currentJobs(objects: readonly KubeObject[], view: ClusterView): KubeObject[] {
  const currentNames = objects.filter(isCurrentMarker).map((marker) => at(marker, 'data', 'name'));
  const jobs = objects.filter(
    (one) => one.apiVersion === 'batch/v1' && one.kind === 'Job' && view.ownerOf(one)?.kind !== 'CronJob',
  );
  const taskOf = (name: string) => name.replace(HASH_SUFFIX, '');
  const jobsByTask = groupByKeys(jobs, (job) => [
    isLibraryObject(job) ? String(labelOf(job, COMPONENT_LABEL)) : objectNameOf(job).name,
  ]);
  return [...jobsByTask.values()].flatMap((taskJobs) => {
    const current = currentNames.find((name) =>
      taskJobs.some((job) => taskOf(objectNameOf(job).name) === taskOf(name)),
    );
    return current === undefined
      ? newestFirst(taskJobs).slice(0, 1)
      : taskJobs.filter((job) => objectNameOf(job).name === current);
  });
}

function isCurrentMarker(object: KubeObject): boolean {
  return (
    object.kind === 'ConfigMap' &&
    objectNameOf(object).name.endsWith('-current') &&
    HASH_SUFFIX.test(at(object, 'data', 'name'))
  );
}

export function setupFindings(objects: readonly KubeObject[], view: ClusterView, pages: RunbookPages = {}): Findings {
  const pending = currentJobs(objects, view).filter((job) => jobState(job) !== 'complete');
  const problems = pending.flatMap((job) =>
    isSetupJob(job)
      ? failedOrPendingJobProblems(job, view, describePendingEffect(job, objects, view), runbookHint(pages.job))
      : longRunningJobProblems(job, view),
  );
  const deleted = objects
    .filter((object) => isCurrentMarker(object) && !view.inventory.findByName('batch/Job', object.data.name, object))
    .map((marker): StatusProblem => ({
      state: 'healthy',
      subjects: [`the Job ${marker.data.name}`],
      text: 'does not exist, so nothing shows that it has run',
      next: 'apply the manifests again',
    }));
  return { summary: [], problems: [...problems, ...deleted] };
}

/**
 * Returns the servers that ask for the newest backup before they start on an empty volume, and the answer of the Job
 * that searches the store: the name of a backup, or `none`. Only the servers of a cluster with backups ask.
 */
export function findBackupQuestion(
  objects: readonly KubeObject[],
  { inventory }: ClusterView,
): { readonly server: KubeObject; readonly answer?: string } | undefined {
  const server = objects.find((object) => object.kind === 'StatefulSet' && isLibraryObject(object));
  if (!server) return undefined;
  const configMaps = readReferences(server.spec).flatMap(({ kind, name }) =>
    kind === 'ConfigMap' ? (inventory.findByName(kind, name, server) ?? []) : [],
  );
  const findValue = (key: string) => configMaps.map((configMap) => at(configMap, 'data', key)).find(Boolean);
  const question: string | undefined = findValue('backup-question');
  return question === undefined ? undefined : { server, answer: findValue(question.split(/\s/)[0]) };
}

/** Returns the step that helps a server with an empty volume, if the Job that should answer it has completed. */
export function findRepeatSearchStep(objects: readonly KubeObject[], view: ClusterView): string | undefined {
  const question = findBackupQuestion(objects, view);
  if (!question || question.answer !== undefined) return undefined;
  const jobs = objects.filter(
    (one) => one.kind === 'Job' && isSetupJob(one) && labelOf(one, COMPONENT_LABEL) === BACKUP_TASK,
  );
  return jobs.length > 0 && jobs.every((job) => jobState(job) === 'complete') ? rerunJobsStep(jobs, view) : undefined;
}

/** Describes the backups of a cluster whose schedule has made none. The store may have those of an earlier install. */
function describeEarlierBackup(objects: readonly KubeObject[], view: ClusterView): string {
  const name = findBackupQuestion(objects, view)?.answer ?? '';
  const startedAt = name.replace(/^(\d{4})(\d\d)(\d\dT\d\d)(\d\d)(\d\dZ)-.*/, '$1-$2-$3:$4:$5');
  return startedAt === name
    ? 'no backup since this install'
    : `backup ${view.formatAgo(startedAt)}, before this install`;
}

function describePendingEffect(job: KubeObject, objects: readonly KubeObject[], view: ClusterView): string {
  if (labelOf(job, COMPONENT_LABEL) === BACKUP_TASK) {
    return findBackupQuestion(objects, view)?.answer === undefined
      ? ', and an empty volume waits for its search for backups'
      : '; it has searched the store, and waits until the cluster serves';
  }
  if (isKeysJob(job)) return ', so its Secret may lack keys';
  const revoked = readJobListVariable(job, 'REVOKED', view.inventory);
  if (revoked.length === 0) return ', so changes and revocations may be pending';
  return `, so changes and ${formatCount(revoked.length, 'revocation')} may be pending (${formatShortList(revoked)})`;
}

function findCronJob(objects: readonly KubeObject[], task: string): KubeObject | undefined {
  return objects.find((object) => object.kind === 'CronJob' && labelOf(object, COMPONENT_LABEL) === task);
}

/** Returns the problems of the last run of a CronJob. A failure counts until a later run has succeeded. */
export function scheduleProblems(cronJob: KubeObject, view: ClusterView, nextStep?: string): StatusProblem[] {
  const jobs = view.ownedBy(cronJob, 'Job');
  const ended = jobs.find((job) => ['complete', 'failed'].includes(jobState(job)));
  const isRepeated = jobs[0] !== ended;
  return [...new Set([jobs[0], ended])]
    .flatMap((job) => (job ? longRunningJobProblems(job, view, nextStep) : []))
    .map((problem) => ({ ...problem, isFinal: problem.isFinal && !isRepeated }));
}

/** Returns the backups that a CronJob of this library makes. */
export function scheduledBackups(objects: readonly KubeObject[], view: ClusterView): Backups | undefined {
  const object = findCronJob(objects, BACKUP_TASK);
  if (!object) return undefined;
  const { name } = objectNameOf(object);
  const runs = view
    .ownedBy(object, 'Job')
    .filter((job) => ['complete', 'running'].includes(jobState(job)))
    .map((job): BackupRun => ({
      name: objectNameOf(job).name,
      startedAt: job.status?.startTime ?? createdAt(job),
      state: jobState(job) === 'complete' ? 'complete' : 'running',
    }));
  // the CronJob's status has the last success, even if its Job was deleted
  const startedAt = at(object, 'status', 'lastSuccessfulTime');
  if (startedAt !== undefined && !runs.some(({ state }) => state === 'complete')) {
    runs.push({ name, startedAt, state: 'complete' });
  }
  const startArguments = ['create', 'job', `--from=cronjob/${name}`, `${name}-${Math.floor(view.now / 1000)}`];
  return { schedule: { object, cron: object.spec.schedule }, runs, startArguments };
}

function maxIntervalSeconds(cron: string): number {
  try {
    return maxCronIntervalSeconds('status', 'schedule', cron);
  } catch {
    // a schedule that was changed by hand, and never starts
    return Infinity;
  }
}

/**
 * Reports backups that are too old, have failed or are suspended, and a failing WAL archive. The age of a backup counts
 * from its start, because it has the data of that time. Before the first one, the age counts from the creation of the
 * schedule.
 */
function backupFindings(
  objects: readonly KubeObject[],
  backups: Backups,
  recoveryPointSeconds: number | undefined,
  view: ClusterView,
  page?: string,
): Findings {
  const { schedule, archive } = backups;
  const runs = [...backups.runs].sort((a, b) => Date.parse(b.startedAt) - Date.parse(a.startedAt));
  const newest = runs.find(({ state }) => state === 'complete');
  const age = view.secondsSince(newest?.startedAt ?? createdAt(schedule.object));
  const problem = (text: string): StatusProblem => ({ state: 'at-risk', subjects: [], text, next: runbookHint(page) });
  const lastBackupText = newest
    ? `the last backup began ${view.formatAgo(newest.startedAt)}`
    : `no backup has completed in ${formatRoundedDuration(age)}`;
  const problems: StatusProblem[] = [];
  if (archive?.error !== undefined) {
    problems.push(problem(`the WAL is not archived, so a restore would lose the latest writes: ${archive.error}`));
  }
  if (recoveryPointSeconds !== undefined && !archive && age > recoveryPointSeconds + START_GRACE_SECONDS) {
    problems.push(
      problem(`${lastBackupText}, but the recoveryPoint (RPO) is ${formatRoundedDuration(recoveryPointSeconds)}`),
    );
  } else if (age > maxIntervalSeconds(schedule.cron) * (runs[0]?.state === 'running' ? 2 : 1) + HOUR) {
    problems.push(problem(`${lastBackupText}, which is longer than its schedule allows`));
  }
  if (schedule.object.spec?.suspend) problems.push(problem('the schedule of the backups is suspended'));
  const ended = runs.find(({ state }) => state !== 'running');
  if (ended?.state === 'failed') problems.push(problem(`the backup ${ended.name} has failed: ${ended.error}`));
  const summary = newest ? `backup ${view.formatAgo(newest.startedAt)}` : describeEarlierBackup(objects, view);
  return { summary: [summary], problems };
}

function drillFindings(drill: KubeObject, view: ClusterView): Findings {
  const { lastSuccessfulTime: passed, lastScheduleTime: scheduled, active } = drill.status ?? {};
  const next = 'see docs/tasks/backup.md#test-backups-with-restore-drills';
  const problems = scheduleProblems(drill, view, next);
  const deadline = Number(at(drill, 'spec', 'jobTemplate', 'spec', 'activeDeadlineSeconds') ?? HOUR);
  const age = view.secondsSince(passed ?? createdAt(drill));
  // a failed Job is deleted after a day
  const hasFailed = !active && view.secondsSince(scheduled) < age;
  if (problems.length === 0 && (hasFailed || age > maxIntervalSeconds(drill.spec.schedule) + deadline)) {
    const text = hasFailed ? 'the last drill has failed' : `no drill has passed for ${formatRoundedDuration(age)}`;
    problems.push({ state: 'at-risk', subjects: [], text, next });
  }
  return { summary: [passed ? `restored ${view.formatAgo(passed)}` : 'no drill yet'], problems };
}

/** Returns the findings of a system's backups, of its drill, and of its other CronJobs. */
export function scheduleFindings(
  objects: readonly KubeObject[],
  view: ClusterView,
  backups: Backups | undefined,
  recoveryPointSeconds: number | undefined,
  pages: RunbookPages = {},
): Findings {
  const drill = findCronJob(objects, DRILL_TASK);
  const others = objects.filter((object) => object.kind === 'CronJob' && object !== drill);
  const pageOf = (cronJob: KubeObject) => (cronJob === backups?.schedule.object ? pages.backup : undefined);
  const { summary, problems } = mergeFindings(
    backups ? backupFindings(objects, backups, recoveryPointSeconds, view, pages.backup) : NO_FINDINGS,
    drill ? drillFindings(drill, view) : NO_FINDINGS,
  );
  // a later run may succeed
  const failures = [
    ...problems,
    ...others.flatMap((cronJob) => scheduleProblems(cronJob, view, runbookHint(pageOf(cronJob)))),
  ];
  return {
    summary: summary.length > 0 ? [summary.join(', ')] : [],
    problems: failures.map((one) => ({ ...one, isFinal: false })),
  };
}

import { Effect } from '../../../core/changes/known-kind';
import { SystemChange } from '../../../core/changes/system-change';
import { KubeObject, labelOf, objectNameOf } from '../../../core/manifests/kube-object';
import { indexBy } from '../../../core/manifests/lookups';
import { podTemplatesIn } from '../../../core/manifests/pod-specs';
import { at, isMap } from '../../../core/manifests/value';
import { sortedJson } from '../../../render/builtin/content-hash';
import { isLibraryObject } from '../../../render/builtin/library-objects';
import { INSTANCE_LABEL, workingFilesName } from '../../../render/builtin/names';
import { CONTINUES_LABEL } from '../../../workloads/training/continues';

/*
 * Changes of training runs that the API server accepts. Runs are recognized by their variable TRAINING_RUN and not by
 * their system, because a run can change its framework, and programs can add frameworks.
 */

/** A run, as its manifests describe it. */
interface Run {
  readonly namespace?: string;
  /** The job's name with its run, `mnist-r7`. */
  readonly name: string;
  /** The prop `run`, such as `r7`. */
  readonly run: string;
  /** The object with the template of its pods. */
  readonly object: KubeObject;
  /** Whether it is created in the cluster, when another job has succeeded. */
  readonly follows: boolean;
  /** Whether it is a Job or a CronJob with `files`. */
  readonly hasFiles: boolean;
  /** The job's name without its run. */
  readonly job: string;
  /** The prop `continues`. */
  readonly continues?: string;
  /** The folder of its checkpoints, with the name of the bucket or the PVC. */
  readonly checkpoints?: string;
  /** The parameters of each trial of a sweep. */
  readonly trials: string[];
}

type RunChange = Pick<SystemChange, 'effect' | 'impossible' | 'is' | 'path' | 'remedy' | 'was'>;

/** The hint for a Job of a run whose template has changed. */
export const ANOTHER_RUN_HINT = "a run can't be changed: write another run, with continues to keep its checkpoints";

/** Reports changed, removed and reverted runs. */
export function trainingChanges(previous: KubeObject[], next: KubeObject[]): SystemChange[] {
  const [before, after] = [readRuns(previous), readRuns(next)];
  const added = after.filter((run) => !findSameRun(run, before));
  const about = ({ namespace, name }: Run, changes: RunChange[]) =>
    changes.map((change) => ({ namespace, kind: 'TrainingJob', name, ...change }));
  return [
    ...before.flatMap((previousRun) => {
      const nextRun = findSameRun(previousRun, after);
      return about(
        previousRun,
        nextRun ? modifiedRunChanges(previousRun, nextRun) : removedRunChanges(previousRun, added),
      );
    }),
    ...added.flatMap((run) => about(run, continuationChanges(run, before))),
  ];
}

/** Returns the run whose pods the object describes, if this library rendered it for a `TrainingJob`. */
export function findTrainingRun(object: KubeObject): string | undefined {
  return isLibraryObject(object) ? findRunVariable(object.spec) : undefined;
}

/**
 * Returns the value of the variable TRAINING_RUN at any depth, because each controller has its pod templates in another
 * field.
 */
function findRunVariable(value: unknown): string | undefined {
  if (!isMap(value) && !Array.isArray(value)) return undefined;
  if (at(value, 'name') === 'TRAINING_RUN') return String(at(value, 'value'));
  return Object.values(value)
    .map(findRunVariable)
    .find((run) => run !== undefined);
}

const byName = indexBy((object: KubeObject) => {
  const { kind, namespace, name } = objectNameOf(object);
  return [`${kind} ${namespace}/${name}`];
});

function readRuns(objects: KubeObject[]): Run[] {
  return objects.flatMap((object) => {
    const run = findTrainingRun(object);
    const name = labelOf(object, INSTANCE_LABEL);
    if (run === undefined || name === undefined) return [];
    const { namespace } = objectNameOf(object);
    const exists = (kind: string, otherName: string) => byName(objects, `${kind} ${namespace}/${otherName}`).length > 0;
    const follows = exists('Job', `${name}-wait`);
    const hasFiles = exists('ConfigMap', workingFilesName(String(objectNameOf(object).name)));
    const job = name.slice(0, -run.length - 1);
    return [{ namespace, name, run, object, follows, hasFiles, job, ...readProgress(object, job) }];
  });
}

function readProgress(object: KubeObject, job: string): Pick<Run, 'checkpoints' | 'continues' | 'trials'> {
  const [template] = podTemplatesIn(object.spec);
  if (!template) return { trials: [] };
  const { metadata, spec } = template.pod;
  const [{ env = [], volumeMounts = [] }] = spec.containers;
  const variable = (name: string) => env.find((each) => each.name === name)?.value;
  const folder = variable('RUN_CHECKPOINT_STORE') ?? variable('CHECKPOINT_DIR');
  const mount = volumeMounts.find(({ mountPath }) => folder?.startsWith(`${mountPath}/`));
  const claim = spec.volumes?.find(({ name }) => name === mount?.name)?.persistentVolumeClaim?.claimName;
  // The scheme and the host of a URL, or rclone's options.
  const inBucket = folder?.replace(/^.*:(\/\/)?|@[^/]*/g, '');
  return {
    checkpoints: claim === undefined ? inBucket : `PVC ${claim}${folder!.slice(mount!.mountPath.length)}`,
    continues: metadata?.labels?.[CONTINUES_LABEL]?.slice(job.length + 1),
    trials: variable('RUN_TRIALS')?.split('\n') ?? [],
  };
}

const byJob = indexBy(({ namespace, job }: Run) => [`${namespace}/${job}`]);

function runsOfSameJob({ namespace, job }: Run, runs: Run[]): Run[] {
  return byJob(runs, `${namespace}/${job}`);
}

/** Returns the name that a later run must write in `continues`, to get the checkpoints of this one. */
function folderRun({ continues, run }: Run): string {
  return continues ?? run;
}

/** Reports a new run that continues another folder than the job had, or gives its checkpoints to other trials. */
function continuationChanges(run: Run, before: Run[]): RunChange[] {
  const formerRuns = runsOfSameJob(run, before).filter((other) => other.checkpoints !== undefined);
  if (run.continues === undefined || formerRuns.length === 0) return [];
  const change = { effect: Effect.RUN_AGAIN, path: ['continues'] };
  const continued = formerRuns.find(({ checkpoints }) => checkpoints === run.checkpoints);
  if (!continued) {
    const former = formerRuns.find((other) => folderRun(other) === run.continues) ?? formerRuns.at(-1)!;
    const fix =
      folderRun(former) === run.continues
        ? 'keep the store, or copy the folder and let this rule through'
        : `write continues: '${folderRun(former)}'`;
    const remedy = `${run.run} would not find the checkpoints of ${former.run}: ${fix}`;
    return [{ ...change, was: former.checkpoints, is: run.checkpoints, remedy }];
  }
  const trial = continued.trials.findIndex((parameters, index) => parameters !== (run.trials[index] ?? parameters));
  if (trial < 0) return [];
  const remedy = `trial ${trial} would resume from the checkpoints of other parameters: keep the order of the trials, and add new ones at the end`;
  return [{ ...change, was: continued.trials[trial], is: run.trials[trial], remedy }];
}

const byRun = indexBy(({ namespace, name }: Run) => [`${namespace}/${name}`]);

function findSameRun({ namespace, name }: Run, runs: Run[]): Run | undefined {
  return byRun(runs, `${namespace}/${name}`).at(0);
}

function isScheduled({ object, follows }: Run): boolean {
  return object.kind === 'CronJob' && !follows;
}

/** Describes the object that trains. It depends on the controller, the framework, `after` and `schedule`. */
function describeRunObject({ name, object, follows }: Run): string {
  // The name of a TrainingRuntime ends with a hash of its content.
  if (object.kind === 'TrainingRuntime') return `TrainJob ${name}`;
  return `${object.kind} ${objectNameOf(object).name}${follows ? ' with after' : ''}`;
}

function modifiedRunChanges(previous: Run, next: Run): RunChange[] {
  if (describeRunObject(previous) !== describeRunObject(next)) {
    const remedy =
      'the run starts again as another object, and both can write the same checkpoints until the old one is deleted: write another run';
    return [
      {
        effect: Effect.RUN_AGAIN,
        path: ['run'],
        was: describeRunObject(previous),
        is: describeRunObject(next),
        remedy,
      },
    ];
  }
  return [
    ...waitingJobChanges(previous, next),
    ...workerCountChanges(previous, next),
    ...removedFilesChanges(previous, next),
  ];
}

/** Reports a schedule that loses its `files`. The API server accepts that, and its current start still needs them. */
function removedFilesChanges(previous: Run, next: Run): RunChange[] {
  if (!isScheduled(next) || !previous.hasFiles || next.hasFiles) return [];
  const remedy =
    'pruning deletes the files, so a start that still trains could not replace a pod: write another run, or let this rule through between two starts';
  return [{ effect: Effect.PREREQUISITE_MISSING, path: ['files'], was: 'files', is: 'none', remedy }];
}

/** Reports a changed template of a run with `after`, which has no effect once its Job exists. */
function waitingJobChanges(previous: Run, next: Run): RunChange[] {
  const [before, after] = [previous, next].map(({ object }) =>
    sortedJson(at(object, 'spec', 'jobTemplate', 'spec') ?? null),
  );
  if (!next.follows || before === after) return [];
  const remedy =
    'a changed template has no effect once the Job exists: write another run, or let this rule through if the job still waits';
  return [{ effect: Effect.IGNORED, path: ['after'], was: 'a template', is: 'another template', remedy }];
}

/**
 * Reports another number of workers in a PyTorchJob that is not elastic. The training-operator accepts it, but the
 * running pods keep their WORLD_SIZE.
 */
function workerCountChanges({ object: before }: Run, { object: after }: Run): RunChange[] {
  const [was, is] = [before, after].map((object) => at(object, 'spec', 'pytorchReplicaSpecs', 'Worker', 'replicas'));
  if (was === is || at(after, 'spec', 'elasticPolicy') !== undefined) return [];
  return [
    {
      effect: Effect.RUN_AGAIN,
      impossible: true,
      path: ['workers'],
      was,
      is,
      remedy: 'the running nodes would not train with the new number of nodes: write another run',
    },
  ];
}

function removedRunChanges(previous: Run, added: Run[]): RunChange[] {
  const older = runsOfSameJob(previous, added).find((run) => isEarlierRun(run, previous));
  if (older && !isScheduled(older)) {
    const remedy =
      'an earlier run starts again with the checkpoints and the output that it has left: to go back to its program, write that with a new run';
    return [{ effect: Effect.RUN_AGAIN, path: ['run'], was: previous.run, is: older.run, remedy }];
  }
  const successors = previous.checkpoints === undefined ? [] : runsOfSameJob(previous, added);
  const heir = successors.find(({ checkpoints }) => checkpoints === previous.checkpoints);
  const [fresh] = successors.filter((run) => run.continues === undefined && !isScheduled(run));
  if (fresh && !heir && !isScheduled(previous)) {
    const remedy =
      `${fresh.run} starts from the beginning, and pruning stops ${previous.run} if it still trains: write continues: '${folderRun(previous)}' to keep ` +
      `its progress. For a new training, remove ${previous.run} in a separate change, or let this rule through`;
    return [{ effect: Effect.RUN_AGAIN, path: ['run'], was: previous.run, is: fresh.run, remedy }];
  }
  const sequel = heir ? `${heir.run} continues from its checkpoints` : 'No other run continues from its checkpoints';
  return [{ effect: Effect.CONTENTS_CHANGED, path: [], remedy: `pruning stops the run if it still trains. ${sequel}` }];
}

/** Whether both are runs of one job, and the first has the lower number. Only runs such as `r3` have a known order. */
function isEarlierRun(first: Run, second: Run): boolean {
  const [one, other] = [first, second].map(({ name }) => /^(.+-[a-z])(\d+)$/.exec(name));
  const isNumbered = [first, second].every(({ run }) => /^[a-z]\d+$/.test(run));
  return (
    isNumbered &&
    first.namespace === second.namespace &&
    one?.[1] === other?.[1] &&
    Number(one?.[2]) < Number(other?.[2])
  );
}

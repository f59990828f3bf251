import { Effect } from '../../core/changes/known-kind';
import { SystemChange } from '../../core/changes/system-change';
import { KubeObject, labelOf, nameOf } from '../../core/manifests/kube-object';
import { at, isMap } from '../../core/manifests/value';
import { sortedJson } from '../../render/builtin/content-hash';
import { INSTANCE_LABEL, MANAGED_BY_LABEL, MANAGER } from '../../render/builtin/names';

/*
 * Changes of training runs that the API server accepts. Runs are recognized by their variable TRAINING_RUN and not by their system, because a run
 * can change its framework, and programs can add frameworks.
 */

/** A run, as its manifests describe it. */
interface Run {
  readonly namespace?: string;
  /** The job's name with its run, `mnist-r7`. */
  readonly name: string;
  readonly run: string;
  /** The object with the template of its pods. */
  readonly object: KubeObject;
  /** Whether it is created in the cluster, when another job has succeeded. */
  readonly follows: boolean;
}

type OfRun = Pick<SystemChange, 'effect' | 'is' | 'path' | 'todo' | 'was'>;

/** The hint for a Job of a run whose template has changed. */
export const ANOTHER_RUN = "a run can't be changed: write another run. It starts with an empty folder for checkpoints";

/** Reports changed, removed and reverted runs. */
export function trainingChanges(previous: KubeObject[], next: KubeObject[]): SystemChange[] {
  const [before, after] = [runsOf(previous), runsOf(next)];
  const added = after.filter((run) => !sameRun(run, before));
  return before.flatMap((was) => {
    const is = sameRun(was, after);
    const changes = is ? changed(was, is) : removed(was, added);
    return changes.map((change) => ({ namespace: was.namespace, kind: 'TrainingJob', name: was.name, ...change }));
  });
}

/** Returns the run whose pods the object describes, if this library rendered it for a `TrainingJob`. */
export function trainingRunOf(object: KubeObject): string | undefined {
  return labelOf(object, MANAGED_BY_LABEL) === MANAGER ? runVariable(object.spec) : undefined;
}

/** Each controller has its pod templates in another field. */
function runVariable(value: unknown): string | undefined {
  if (!isMap(value) && !Array.isArray(value)) return undefined;
  if (at(value, 'name') === 'TRAINING_RUN') return String(at(value, 'value'));
  return Object.values(value)
    .map(runVariable)
    .find((run) => run !== undefined);
}

function runsOf(objects: KubeObject[]): Run[] {
  return objects.flatMap((object) => {
    const run = trainingRunOf(object);
    const name = labelOf(object, INSTANCE_LABEL);
    if (run === undefined || name === undefined) return [];
    const { namespace } = nameOf(object);
    const follows = objects.some(
      (other) => other.kind === 'Job' && nameOf(other).name === `${name}-wait` && nameOf(other).namespace === namespace,
    );
    return [{ namespace, name, run, object, follows }];
  });
}

function sameRun({ namespace, name }: Run, runs: Run[]): Run | undefined {
  return runs.find((run) => run.name === name && run.namespace === namespace);
}

function isScheduled({ object, follows }: Run): boolean {
  return object.kind === 'CronJob' && !follows;
}

/** Describes the object that trains. It depends on the controller, the framework, `after` and `schedule`. */
function workOf({ name, object, follows }: Run): string {
  // The name of a TrainingRuntime ends with a hash of its content.
  if (object.kind === 'TrainingRuntime') return `TrainJob ${name}`;
  return `${object.kind} ${nameOf(object).name}${follows ? ' with after' : ''}`;
}

function changed(was: Run, is: Run): OfRun[] {
  if (workOf(was) !== workOf(is)) {
    const todo =
      'the run starts again as another object, and both can write the same checkpoints until the old one is deleted: write another run';
    return [{ effect: Effect.RUN_AGAIN, path: ['run'], was: workOf(was), is: workOf(is), todo }];
  }
  return [...changedWaitingJob(was, is), ...changedWorkers(was, is)];
}

function changedWaitingJob(was: Run, is: Run): OfRun[] {
  const [before, after] = [was, is].map(({ object }) => sortedJson(at(object, 'spec', 'jobTemplate', 'spec') ?? null));
  if (!is.follows || before === after) return [];
  const todo =
    'a changed template has no effect once the Job exists: write another run, or let this rule through if the job still waits';
  return [{ effect: Effect.IGNORED, path: ['after'], was: 'a template', is: 'another template', todo }];
}

/** The training-operator accepts another number of workers, but the running pods keep their WORLD_SIZE. */
function changedWorkers({ object: before }: Run, { object: after }: Run): OfRun[] {
  const [was, is] = [before, after].map((object) => at(object, 'spec', 'pytorchReplicaSpecs', 'Worker', 'replicas'));
  if (was === is || at(after, 'spec', 'elasticPolicy') !== undefined) return [];
  return [
    {
      effect: Effect.RUN_AGAIN,
      path: ['workers'],
      was,
      is,
      todo: 'the running nodes would not train with the new number of nodes: write another run',
    },
  ];
}

function removed(was: Run, added: Run[]): OfRun[] {
  const older = added.find((is) => precedes(is, was));
  if (older && !isScheduled(older)) {
    const todo =
      'an earlier run starts again with the checkpoints and the output that it has left: to go back to its program, write that with a new run';
    return [{ effect: Effect.RUN_AGAIN, path: ['run'], was: was.run, is: older.run, todo }];
  }
  return [
    {
      effect: Effect.CONTENTS,
      path: [],
      todo: 'pruning stops the run if it still trains. No other run continues from its checkpoints by itself',
    },
  ];
}

/** Whether both are runs of one job, and the first has the lower number. Only runs such as `r3` have a known order. */
function precedes(first: Run, second: Run): boolean {
  const [one, other] = [first, second].map(({ name }) => /^(.+-[a-z])(\d+)$/.exec(name));
  const isNumbered = [first, second].every(({ run }) => /^[a-z]\d+$/.test(run));
  return (
    isNumbered &&
    first.namespace === second.namespace &&
    one?.[1] === other?.[1] &&
    Number(one?.[2]) < Number(other?.[2])
  );
}

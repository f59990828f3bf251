import { DRIVER } from './identity';
import { Effect } from '../../core/changes/known-kind';
import { CompareSystems, DeclaredSystem, sameSystem, SystemChange } from '../../core/changes/system-change';
import { at, mapsOf } from '../../core/manifests/value';
import { compareMinors } from '../../core/props/version';

/** A stream processor, as its manifests describe it. */
interface Stream {
  /** The location of its checkpoints, with the claim if they are on a shared volume. */
  readonly checkpoints: string;
  readonly partitions?: string;
  readonly version?: string;
  readonly byOperator: boolean;
}

type OfStream = Pick<SystemChange, 'effect' | 'is' | 'path' | 'todo' | 'was'>;

const LOCATION = 'spark.sql.streaming.checkpointLocation';
const PARTITIONS = 'spark.sql.shuffle.partitions';

/** Reports how changed manifests affect the checkpoints of stream processors, and the runs of batch jobs. */
export const sparkChanges: CompareSystems = (previous, next) => previous.flatMap((system) => {
  const was = streamOf(system);
  const same = sameSystem(system, next);
  if (!was) return same ? rescheduled(system, same) : reverted(system, next.filter((other) => !sameSystem(other, previous)));
  const is = same && streamOf(same);
  const changes = is ? changed(was, is) : [removed(was, next.filter((other) => !sameSystem(other, previous) && streamOf(other)))];
  return changes.map((change) => ({ namespace: system.namespace, kind: 'StreamProcessor', name: system.name, ...change }));
});

/** A CronJob looks for missed times since its last run, with the new schedule: https://github.com/kubernetes/kubernetes/issues/65457 */
function rescheduled(before: DeclaredSystem, after: DeclaredSystem): SystemChange[] {
  const [was, is] = [before, after].map(({ workloads }) => workloads.find(({ component }) => component === DRIVER)?.schedule);
  if (was === undefined || is === undefined || was === is) return [];
  const todo = 'if one of the new times lies between the last run and now, a run starts immediately, and may repeat the last one: apply the change before that time';
  return [{ namespace: before.namespace, kind: 'BatchJob', name: before.name, effect: Effect.CONTENTS, path: ['schedule'], was, is, todo }];
}

/** The Job of an earlier run was deleted with the next release, so a reverted commit creates it again. Only runs such as `r3` have a known order. */
function reverted(gone: DeclaredSystem, added: DeclaredSystem[]): SystemChange[] {
  const was = runOf(gone);
  return added.flatMap((system) => {
    const is = runOf(system);
    if (!was || is?.series !== was.series || is.number >= was.number) return [];
    const todo = `a run with a lower number runs again, and overwrites the output of ${was.run}: to go back to the old program, write it with a new run`;
    return [{ namespace: system.namespace, kind: 'BatchJob', name: system.name, effect: Effect.RUN_AGAIN, path: ['run'], was: was.run, is: is.run, todo }];
  });
}

/** Returns the run of a batch job if it is a letter and a number. `series` is the same for all such runs of the job. */
function runOf({ namespace, name, workloads, resources }: DeclaredSystem): { series: string; run: string; number: number } | undefined {
  const [, job, letter, number] = /^(.+)-([a-z])(\d+)$/.exec(name) ?? [];
  const driver = workloads.find(({ component }) => component === DRIVER);
  // the ServiceAccount is named after the job without its run
  const account = driver ? at(JSON.parse(driver.template), 'spec', 'serviceAccountName') : at(resources.SparkApplication, DRIVER, 'serviceAccount');
  return account === `${job}-${DRIVER}` ? { series: `${namespace}/${job}-${letter}`, run: `${letter}${number}`, number: Number(number) } : undefined;
}

function streamOf({ workloads, resources: { SparkApplication: application } }: DeclaredSystem): Stream | undefined {
  const driver = workloads.find(({ component }) => component === DRIVER);
  const setting = (key: string): string | undefined => at(application, 'sparkConf', key)
    ?? driver?.command.find((word) => word.startsWith(`--conf=${key}=`))?.slice(`--conf=${key}=`.length);
  const location = setting(LOCATION);
  if (location === undefined) return undefined;
  const claim = claimAt(location, driver ? JSON.parse(driver.template) : at(application, DRIVER, 'template'));
  return {
    checkpoints: claim === undefined ? location : `${location} on the claim ${claim}`,
    partitions: setting(PARTITIONS),
    version: driver?.version ?? at(application, 'sparkVersion'),
    byOperator: !driver,
  };
}

/** Returns the claim that a pod template mounts at a location. */
function claimAt(location: string, template: unknown): string | undefined {
  const mounts = mapsOf(at(template, 'spec', 'containers')).flatMap((container) => mapsOf(container.volumeMounts));
  const mount = mounts.find(({ mountPath }) => location.startsWith(`file://${mountPath}/`));
  return at(mapsOf(at(template, 'spec', 'volumes')).find(({ name }) => mount && name === mount.name), 'persistentVolumeClaim', 'claimName');
}

function changed(was: Stream, is: Stream): OfStream[] {
  if (was.checkpoints !== is.checkpoints) {
    const todo = 'the new location has no checkpoint, so the stream starts without its state and its offsets: declare the old store again, '
      + 'or stop the stream, copy the folder, and let this rule through';
    return [{ effect: Effect.STATE_LOST, path: ['state'], was: was.checkpoints, is: is.checkpoints, todo }];
  }
  const way = ({ byOperator }: Stream) => byOperator ? 'spark-operator' : undefined;
  return [
    ...was.byOperator === is.byOperator ? [] : [{
      effect: Effect.UNPREPARED,
      path: ['operator'],
      was: way(was),
      is: way(is),
      todo: `two drivers would write the same checkpoint until the old one is deleted: delete the ${was.byOperator ? 'SparkApplication' : 'StatefulSet'} first, and let this rule through`,
    }],
    ...isOlder(is.version, was.version) ? [{
      effect: Effect.UNPREPARED,
      path: ['version'],
      was: was.version,
      is: is.version,
      todo: 'an older Spark may be unable to read the checkpoint: stop the stream, restore the copy of its folder from before the upgrade, and let this rule through',
    }] : [],
    ...was.partitions === is.partitions ? [] : [{
      effect: Effect.IGNORED,
      path: ['config', PARTITIONS],
      was: was.partitions,
      is: is.partitions,
      todo: 'a query keeps the number of partitions that is stored in its checkpoint: only new queries use the new value',
    }],
  ];
}

/** Patch versions have the same format of checkpoints. */
function isOlder(version?: string, than?: string): boolean {
  return compareMinors(String(version), String(than)) < 0;
}

function removed({ checkpoints }: Stream, [successor]: DeclaredSystem[]): OfStream {
  const renamed = successor ? `${successor.name} seems to be its new name, but starts without the checkpoint: keep the old name and namespace. ` : '';
  return { effect: Effect.STATE_LOST, path: [], todo: `${renamed}the stream stops, and nothing uses its checkpoint in ${checkpoints}: to end it on purpose, let this rule through once` };
}

import { Effect } from '../../../core/changes/known-kind';
import { DeclaredSystem, SystemChange } from '../../../core/changes/system-change';
import { at, mapsOf } from '../../../core/manifests/value';
import { compareMinors } from '../../../core/props/version';
import { DRIVER } from '../identity';

/** A stream processor, as its manifests describe it. */
interface Stream {
  /** The location of its checkpoints, with the claim if they are on a shared volume. */
  readonly checkpoints: string;
  readonly partitions?: string;
  readonly version?: string;
  readonly byOperator: boolean;
  readonly suspended: boolean;
  /** The hosts of the declared Kafka clusters that it reads. */
  readonly clusters: string[];
}

type OfStream = Pick<SystemChange, 'effect' | 'is' | 'path' | 'todo' | 'was'>;

const LOCATION = 'spark.sql.streaming.checkpointLocation';
const PARTITIONS = 'spark.sql.shuffle.partitions';

/** Returns the changes of a stream processor. `after` is undefined if it is removed. */
export function streamChanges(
  before: DeclaredSystem,
  after: DeclaredSystem | undefined,
  added: DeclaredSystem[],
): SystemChange[] {
  const was = streamOf(before)!,
    is = after && streamOf(after);
  const changes = is ? changed(was, is) : [removed(was, added.filter(streamOf))];
  return changes.map((change) => ({
    namespace: before.namespace,
    kind: 'StreamProcessor',
    name: before.name,
    ...change,
  }));
}

/** Returns undefined for a batch job. */
export function streamOf({
  workloads,
  mounted = [],
  resources: { SparkApplication: application },
}: DeclaredSystem): Stream | undefined {
  const driver = workloads.find(({ component }) => component === DRIVER);
  const setting = (key: string): string | undefined =>
    at(application, 'sparkConf', key) ??
    driver?.command.find((word) => word.startsWith(`--conf=${key}=`))?.slice(`--conf=${key}=`.length);
  const location = setting(LOCATION);
  if (location === undefined) return undefined;
  const claim = claimAt(location, driver ? JSON.parse(driver.template) : at(application, DRIVER, 'template'));
  return {
    checkpoints: claim === undefined ? location : `${location} on the PVC ${claim}`,
    partitions: setting(PARTITIONS),
    version: driver?.version ?? at(application, 'sparkVersion'),
    byOperator: !driver,
    suspended: driver ? !!driver.suspended : application?.suspend === true,
    clusters: mounted
      .flatMap((files) => /^bootstrap\.servers=([^:\n]+)/m.exec(files['consumer.properties'] ?? '')?.[1] ?? [])
      .sort(),
  };
}

/** Returns the claim that a pod template mounts at a location. */
function claimAt(location: string, template: unknown): string | undefined {
  const mounts = mapsOf(at(template, 'spec', 'containers')).flatMap((container) => mapsOf(container.volumeMounts));
  const mount = mounts.find(({ mountPath }) => location.startsWith(`file://${mountPath}/`));
  return at(
    mapsOf(at(template, 'spec', 'volumes')).find(({ name }) => mount && name === mount.name),
    'persistentVolumeClaim',
    'claimName',
  );
}

function changed(was: Stream, is: Stream): OfStream[] {
  if (was.checkpoints !== is.checkpoints) {
    const todo =
      'the new location has no checkpoint, so the stream starts without its state and its offsets: declare the old store again, ' +
      'or apply suspended: true first, copy the folder, and let this rule through';
    return [{ effect: Effect.STATE_LOST, path: ['state'], was: was.checkpoints, is: is.checkpoints, todo }];
  }
  return [
    ...otherClusters(was, is),
    ...otherWay(was, is),
    ...(isOlder(is.version, was.version)
      ? [
          {
            effect: Effect.UNPREPARED,
            path: ['version'],
            was: was.version,
            is: is.version,
            todo: 'an older Spark may be unable to read the checkpoint: apply suspended: true first, restore the copy of its folder from before the upgrade, and let this rule through',
          },
        ]
      : []),
    ...(was.partitions === is.partitions
      ? []
      : [
          {
            effect: Effect.IGNORED,
            path: ['config', PARTITIONS],
            was: was.partitions,
            is: is.partitions,
            todo: 'a query keeps the number of partitions that is stored in its checkpoint: only new queries use the new value',
          },
        ]),
  ];
}

/** A checkpoint has the offsets of topics and partitions, and does not name their cluster. Its sources are matched by their order. */
function otherClusters({ clusters: was }: Stream, { clusters: is }: Stream): OfStream[] {
  if (was.length === 0 || was.join() === is.join()) return [];
  const change = { path: ['reads'], was: was.join(', '), is: is.join(', ') || undefined };
  const gone = was.filter((host) => !is.includes(host)),
    come = is.filter((host) => !was.includes(host));
  if (gone.length > 0 && come.length > 0) {
    const todo =
      `the offsets of ${gone.join(', ')} in the checkpoint would be used for ${come.join(', ')}, so the query skips records or fails. ` +
      'Declare a second processor for that cluster';
    return [{ ...change, effect: Effect.STATE_LOST, todo }];
  }
  const todo =
    "a query can't continue from its checkpoint with other sources: declare a second processor. If only whole queries are added or removed, let this rule through";
  return [{ ...change, effect: Effect.UNPREPARED, todo }];
}

function otherWay(was: Stream, is: Stream): OfStream[] {
  if (was.byOperator === is.byOperator) return [];
  const way = ({ byOperator }: Stream) => (byOperator ? 'spark-operator' : undefined);
  const change = { path: ['operator'], was: way(was), is: way(is) };
  const former = was.byOperator ? 'SparkApplication' : 'StatefulSet';
  if (was.suspended) {
    return [
      {
        ...change,
        effect: Effect.CONTENTS,
        todo: `apply it when the former driver has stopped, and delete the ${former}`,
      },
    ];
  }
  const todo = `two drivers would write the same checkpoint until the ${former} is deleted: write suspended: true in an earlier change`;
  return [{ ...change, effect: Effect.UNPREPARED, todo }];
}

/** Patch versions have the same format of checkpoints. */
function isOlder(version?: string, than?: string): boolean {
  return compareMinors(String(version), String(than)) < 0;
}

function removed({ checkpoints }: Stream, [successor]: DeclaredSystem[]): OfStream {
  const renamed = successor
    ? `${successor.name} seems to be its new name, but starts without the checkpoint: keep the old name and namespace. `
    : '';
  return {
    effect: Effect.STATE_LOST,
    path: [],
    todo: `${renamed}the stream stops, and nothing uses its checkpoint in ${checkpoints}: to end it on purpose, let this rule through once`,
  };
}

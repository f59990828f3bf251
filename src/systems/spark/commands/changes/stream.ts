import { Effect } from '../../../../core/changes/known-kind';
import { DeclaredSystem, SystemChange } from '../../../../core/changes/system-change';
import { at } from '../../../../core/manifests/value';
import { compareMinors } from '../../../../core/props/version';
import {
  judgeSources,
  judgeStore,
  ProcessorChange,
  SourceVerdicts,
} from '../../../../workloads/stream/changes/state-fit';
import {
  describeStateStore,
  KafkaSource,
  readKafkaSources,
  readStateStore,
  StateStore,
} from '../../../../workloads/stream/changes/stream-state';
import { CHECKPOINT_LOCATION, DRIVER } from '../../identity';

/** A stream processor, as its manifests describe it. */
interface DeclaredStream {
  readonly store: StateStore;
  readonly shufflePartitions?: string;
  readonly version?: string;
  readonly hasOperator: boolean;
  readonly suspended: boolean;
  readonly sources: KafkaSource[];
}

const PARTITIONS_SETTING = 'spark.sql.shuffle.partitions';

/** Returns the changes of a stream processor. A removed one has no `after`, but may have a `successor`. */
export function streamChanges(
  before: DeclaredSystem,
  after: DeclaredSystem | undefined,
  successor: DeclaredSystem | undefined,
): SystemChange[] {
  const previous = readStream(before)!,
    next = after && readStream(after);
  const changes = next ? editedStreamChanges(previous, next) : [removedStreamChange(previous, successor)];
  return changes.map((change) => ({
    namespace: before.namespace,
    kind: 'StreamProcessor',
    name: before.name,
    ...change,
  }));
}

/** Reads a stream processor from its manifests. Returns undefined for a batch job. */
export function readStream(system: DeclaredSystem): DeclaredStream | undefined {
  const application = system.resources.SparkApplication;
  const driver = system.workloads.find(({ component }) => component === DRIVER);
  const setting = (key: string): string | undefined =>
    at(application, 'sparkConf', key) ??
    driver?.command.find((word) => word.startsWith(`--conf=${key}=`))?.slice(`--conf=${key}=`.length);
  const location = setting(CHECKPOINT_LOCATION);
  if (location === undefined) return undefined;
  const template = driver ? JSON.parse(driver.template) : at(application, DRIVER, 'template');
  return {
    store: readStateStore(location, template, (name) => setting(`spark.hadoop.fs.s3a.${name}`)),
    shufflePartitions: setting(PARTITIONS_SETTING),
    version: driver?.version ?? at(application, 'sparkVersion'),
    hasOperator: !driver,
    suspended: driver ? !!driver.suspended : application?.suspend === true,
    sources: readKafkaSources(system),
  };
}

function editedStreamChanges(previous: DeclaredStream, next: DeclaredStream): ProcessorChange[] {
  const storeChange = judgeStore(previous.store, next.store, () => ({
    effect: Effect.STATE_LOST,
    remedy:
      'the new location has no checkpoint, so the stream starts without its state and its offsets: declare the old store again, ' +
      'or apply suspended: true first, copy the folder, and let this rule through',
  }));
  if (storeChange) return [storeChange];
  // A source that the program has configured itself may be the one that it declares afterwards.
  const sourceChange = previous.sources.length > 0 && judgeSources(previous.sources, next.sources, SOURCE_VERDICTS);
  return [
    ...(sourceChange ? [sourceChange] : []),
    ...operatorChanges(previous, next),
    ...(isOlderMinor(next.version, previous.version)
      ? [
          {
            effect: Effect.PREREQUISITE_MISSING,
            path: ['version'],
            was: previous.version,
            is: next.version,
            remedy:
              'an older Spark may be unable to read the checkpoint: apply suspended: true first, restore the copy of its folder from before the upgrade, and let this rule through',
          },
        ]
      : []),
    ...(previous.shufflePartitions === next.shufflePartitions
      ? []
      : [
          {
            effect: Effect.IGNORED,
            impossible: true,
            path: ['config', PARTITIONS_SETTING],
            was: previous.shufflePartitions,
            is: next.shufflePartitions,
            remedy:
              'a query keeps the number of partitions that is stored in its checkpoint: only new queries use the new value',
          },
        ]),
  ];
}

/**
 * A checkpoint has the offsets of topics and partitions, and does not name their cluster. Its sources are matched by
 * their order, and Spark doesn't allow changes of their topics (its guide, Recovery Semantics after Changes).
 */
const SOURCE_VERDICTS: SourceVerdicts = {
  otherCluster: (was, is) => ({
    effect: Effect.STATE_LOST,
    remedy: `the offsets of ${was} in the checkpoint would be used for ${is}, so the query skips records or fails. Declare a second processor for that cluster`,
  }),
  otherTopics: () => ({
    effect: Effect.PREREQUISITE_MISSING,
    remedy:
      "a query can't continue from its checkpoint with other sources: declare a second processor. If only whole queries are added or removed, let this rule through",
  }),
};

function operatorChanges(previous: DeclaredStream, next: DeclaredStream): ProcessorChange[] {
  if (previous.hasOperator === next.hasOperator) return [];
  const operatorName = ({ hasOperator }: DeclaredStream) => (hasOperator ? 'spark-operator' : undefined);
  const change = { path: ['operator'], was: operatorName(previous), is: operatorName(next) };
  const formerKind = previous.hasOperator ? 'SparkApplication' : 'StatefulSet';
  if (previous.suspended) {
    return [
      {
        ...change,
        effect: Effect.CONTENTS_CHANGED,
        remedy: `apply it when the former driver has stopped, and delete the ${formerKind}`,
      },
    ];
  }
  const remedy = `two drivers would write the same checkpoint until the ${formerKind} is deleted: write suspended: true in an earlier change`;
  return [{ ...change, effect: Effect.PREREQUISITE_MISSING, remedy }];
}

/**
 * Whether `version` has a lower major or minor version than the other one. Patch versions have the same format of
 * checkpoints.
 */
function isOlderMinor(version?: string, than?: string): boolean {
  return compareMinors(String(version), String(than)) < 0;
}

function removedStreamChange({ store }: DeclaredStream, successor: DeclaredSystem | undefined): ProcessorChange {
  const renamed = successor
    ? `${successor.name} seems to be its new name, but starts without the checkpoint: keep the old name and namespace. `
    : '';
  return {
    effect: Effect.STATE_LOST,
    path: [],
    remedy: `${renamed}the stream stops, and nothing uses its checkpoint in ${describeStateStore(store)}: to end it on purpose, let this rule through once`,
  };
}

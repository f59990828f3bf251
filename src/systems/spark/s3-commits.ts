import { refuse, warn } from '../../core/guarantees/message';
import { ObjectStoreKind, PodOptions } from '../../core/plan';
import { StoreMount } from '../../core/store/store-mounts';

/*
 * Spark's default committer and its writer of checkpoints depend on atomic renames, which S3 lacks. Their replacements
 * are in the jar spark-hadoop-cloud: https://spark.apache.org/docs/latest/cloud-integration.html.
 */

type Settings = Record<string, string>;

const CLOUD_PACKAGE = 'org.apache.spark.internal.io.cloud';
const COMMITTER_NAME = 'spark.hadoop.fs.s3a.committer.name';
const OVERWRITE_MODE = 'spark.sql.sources.partitionOverwriteMode';
const PROTOCOL = 'spark.sql.sources.commitProtocolClass';

/** Other file systems keep their committers with these settings. */
const COMMITTER: Settings = {
  [COMMITTER_NAME]: 'magic',
  'spark.sql.parquet.output.committer.class': `${CLOUD_PACKAGE}.BindingParquetOutputCommitter`,
  [PROTOCOL]: `${CLOUD_PACKAGE}.PathOutputCommitProtocol`,
};
/** It writes the same files as the default, but fails on other file systems, also for the log of a file sink. */
const CHECKPOINT_MANAGER: Settings = {
  'spark.sql.streaming.checkpointFileManagerClass': `${CLOUD_PACKAGE}.AbortableStreamBasedCheckpointFileManager`,
};

const isInS3 = ({ store }: StoreMount) => store.objects?.kind === ObjectStoreKind.S3;

/** The stores of a program. */
interface Stores {
  /** Those in `reads` and `writes`. */
  readonly data: StoreMount[];
  readonly checkpoints?: StoreMount;
  /** The user's additions to the pods, whose volumes the program may use too. */
  readonly pods?: PodOptions;
}

/** Whether the program commits to S3, and `config` doesn't choose the committer that renames. */
function needsCommitter(data: StoreMount[], config: Settings): boolean {
  return config[COMMITTER_NAME] !== 'file' && data.some((each) => isInS3(each) && !each.readOnly);
}

/** Returns the settings that replace renames in S3. */
export function s3CommitSettings({ data, checkpoints, pods }: Stores, config: Settings): Settings {
  const usesOnlyS3 = checkpoints && [checkpoints, ...data].every(isInS3) && !pods?.addedVolumeMounts?.length;
  return { ...(needsCommitter(data, config) && COMMITTER), ...(usesOnlyS3 && CHECKPOINT_MANAGER) };
}

/**
 * Refuses the dynamic overwrite mode, in which the committers for S3 fail at their start. Table formats such as Iceberg
 * use that mode without a committer, so a program that declares one gets a warning.
 */
export function checkOverwriteMode(path: string, data: StoreMount[], config: Settings): void {
  const { [OVERWRITE_MODE]: mode, [PROTOCOL]: protocol, [COMMITTER_NAME]: committer } = { ...COMMITTER, ...config };
  if (mode?.toLowerCase() !== 'dynamic' || protocol !== COMMITTER[PROTOCOL] || !needsCommitter(data, config)) return;
  const complaint = {
    path,
    what: `config['${OVERWRITE_MODE}']`,
    problem: `the ${committer} committer for S3 fails when Spark overwrites partitions of files in the dynamic mode`,
    change: 'remove it, and overwrite only the folder of the partition, such as <root>/day=<day>',
  };
  const usesTableFormat = Object.keys(config).some(
    (key) => key.startsWith('spark.sql.catalog.') || key === 'spark.sql.extensions',
  );
  if (!usesTableFormat) refuse(complaint);
  warn('spark/dynamic-overwrite', complaint);
}

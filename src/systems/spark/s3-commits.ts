import { warn } from '../../core/guarantees/message';
import { ObjectStoreKind } from '../../core/plan';
import { StoreRequest } from '../../core/store/store';

/*
 * Spark's default committer and its writer of checkpoints depend on atomic renames, which S3 lacks: https://spark.apache.org/docs/latest/cloud-integration.html.
 * The library does not set the replacements, because they need another jar, and refuse other file systems and dynamic partition overwrites.
 */

/** The settings that replace renames. The first one chooses the replacement. */
interface Replacement {
  readonly settings: Record<string, string>;
  /** Spark's part that renames files by default. */
  readonly part: string;
}

const CLOUD = 'org.apache.spark.internal.io.cloud';

export const COMMITTER: Replacement = {
  part: 'committer',
  settings: {
    'spark.hadoop.fs.s3a.committer.name': 'magic',
    'spark.sql.parquet.output.committer.class': `${CLOUD}.BindingParquetOutputCommitter`,
    'spark.sql.sources.commitProtocolClass': `${CLOUD}.PathOutputCommitProtocol`,
  },
};
export const CHECKPOINT_MANAGER: Replacement = {
  part: 'writer of checkpoints',
  settings: { 'spark.sql.streaming.checkpointFileManagerClass': `${CLOUD}.AbortableStreamBasedCheckpointFileManager` },
};

/** Warns if a guarantee of delivery depends on renames in S3. Any value of the setting counts as the user's choice. */
export function warnOfRenames(path: string, stores: StoreRequest[], { settings, part }: Replacement, config: Record<string, string> = {}): void {
  const bucket = stores.find(({ objects }) => objects?.kind === ObjectStoreKind.S3)?.objects?.bucket;
  if (bucket === undefined || Object.keys(settings)[0] in config) return;
  const written = Object.entries(settings).map(([key, value]) => `'${key}': '${value}'`).join(', ');
  warn({
    path,
    what: 'guarantees.delivery',
    problem: `Spark's default ${part} renames files, which is not atomic in the bucket ${bucket}`,
    change: `add spark-hadoop-cloud to the image, and write config: { ${written} }`,
  });
}

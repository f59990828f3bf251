import { warn } from '../guarantees/message';
import { ObjectStoreKind } from '../plan';
import { StoreRequest } from '../store/store';

/*
 * Spark's default committer and its writer of checkpoints depend on atomic renames, which S3 lacks: https://spark.apache.org/docs/latest/cloud-integration.html.
 * The library does not set the replacements, because they need another jar, and refuse other file systems and dynamic partition overwrites.
 */

/** A setting that replaces renames. */
interface Replacement {
  readonly key: string;
  /** Spark's part that renames files by default. */
  readonly part: string;
}

export const COMMITTER: Replacement = { key: 'spark.hadoop.fs.s3a.committer.name', part: 'committer' };
export const CHECKPOINT_MANAGER: Replacement = { key: 'spark.sql.streaming.checkpointFileManagerClass', part: 'writer of checkpoints' };

/** Warns if a guarantee of delivery depends on renames in S3. Any value of the setting counts as the user's choice. */
export function warnOfRenames(path: string, stores: StoreRequest[], { key, part }: Replacement, config: Record<string, string> = {}): void {
  const bucket = stores.find(({ objects }) => objects?.kind === ObjectStoreKind.S3)?.objects?.bucket;
  if (bucket === undefined || key in config) return;
  warn({
    path,
    what: 'guarantees.delivery',
    problem: `Spark's default ${part} renames files, which is not atomic in the bucket ${bucket}`,
    change: `add spark-hadoop-cloud to the image, and ${key} to config; "Write to S3" in docs/batch.md has the settings`,
  });
}

import { ServerAccessOptions } from '../../../workloads/cluster/existing/existing-props';
import { PostgresAddress } from '../existing/existing-postgres-props';

/**
 * The database that `importFrom` copies. Its `login` must be able to read all tables, and needs no superuser. The
 * source is never changed.
 */
export interface PostgresImport extends ServerAccessOptions, PostgresAddress {
  /**
   * The name of the database in the source.
   * @default - the name of the declared database
   */
  readonly database?: string;
  /**
   * Whether the database is copied although clients may write to it. **Their changes after the start of the copy are
   * missing in it.**
   * @default false - the Job refuses such a source
   */
  readonly acceptsWriters?: boolean;
  /**
   * Extensions of the source that are not copied, such as those of its provider. The import fails if a table or an
   * index needs one.
   * @default - none
   */
  readonly omittedExtensions?: string[];
  /**
   * Whether the event triggers of the source are left out, because only a superuser can create them. The Job's log has
   * the statements that create them.
   * @default false - the Job refuses a source with event triggers
   */
  readonly omitsEventTriggers?: boolean;
}

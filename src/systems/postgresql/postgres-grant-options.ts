import { PostgresUser } from './postgres-user';
import { UrlGrantOptions } from '../../workloads/cluster/clients/grant-options';

/**
 * An address of a PostgreSQL server.
 */
export enum PostgresEndpoint {
  /** The primary, without a pooler. On an existing server it is `admin.host`, if that is set. */
  PRIMARY = 'primary',
  /** The standbys of a declared cluster. They accept no writes, and can lag behind the primary. */
  REPLICAS = 'replicas',
  /** The cluster's `pooler`. On an existing server it is `host`, if `admin` has another address. */
  POOLER = 'pooler',
}

/**
 * Options of a grant.
 */
export interface PostgresGrantOptions extends UrlGrantOptions {
  /**
   * The address in `PGHOST`, `{host}` and the URL.
   * @default - the pooler if there is one, otherwise the primary. Migrations bypass a pooler in transaction mode: these
   * are the Jobs, CronJobs and init containers with `grantReadWrite()`
   */
  readonly endpoint?: PostgresEndpoint;
  /**
   * The user as which the workload connects.
   * @default - that of an earlier grant, otherwise a new user with the workload's ID
   */
  readonly user?: PostgresUser;
  /**
   * The beginning of the variables' names: `ORDERS_` gives `ORDERS_PGHOST`. A workload that uses two clusters needs it
   * for one of them.
   * @default - none
   */
  readonly variablePrefix?: string;
  /**
   * Whether the client's user can't read the folder in `HOME`, as after an entry script that leaves root. libpq then
   * fails, because it looks for a client certificate there. The option sets `PGSSLCERT`, without a prefix, to a file
   * that does not exist. It is only for libpq and its drivers, such as those of PHP and psycopg: asyncpg fails with it.
   * @default false
   */
  readonly unreadableHome?: boolean;
}

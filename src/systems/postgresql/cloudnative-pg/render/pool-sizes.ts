import { refuse, warn } from '../../../../core/guarantees/message';
import { groupByKeys } from '../../../../core/manifests/lookups';
import { ComponentPlan, PrincipalPlan } from '../../../../core/plan';
import { PostgresPoolMode } from '../../postgres-options';
import { DEFAULT_CONNECTIONS } from '../../settings/connection-memory';

/** PgBouncer's default. More parallel transactions of one user seldom finish sooner. */
const MAX_TRANSACTION_POOL_SIZE = 20;

/** The server keeps this share for the superuser, the Jobs, PgBouncer's lookup of passwords, and direct logins. */
const DIRECT_SHARE = 0.2;
const MIN_DIRECT_CONNECTIONS = 10;

/** The server, its pooler, and its users. */
export interface Pools {
  readonly server: ComponentPlan;
  readonly pooler: ComponentPlan;
  readonly principals: PrincipalPlan[];
}

/**
 * PgBouncer has a pool for each pair of user and database in each pod, and no limit for their sum. In transaction mode
 * each pool gets an equal share, so that no user can starve another. In session mode a client holds its connection, so
 * the users of a database share one limit.
 */
function poolBudget({ server, pooler, principals }: Pools) {
  const maxConnections = Number(server.settings!.max_connections) || DEFAULT_CONNECTIONS;
  const pooled = maxConnections - Math.max(MIN_DIRECT_CONNECTIONS, Math.ceil(maxConnections * DIRECT_SHARE));
  const pools = principals.flatMap(({ pooledDatabases = [] }) => pooledDatabases);
  const isSession = pooler.settings!.pool_mode === PostgresPoolMode.SESSION;
  const shares = Math.max(1, isSession ? new Set(pools).size : pools.length) * pooler.replicas;
  const share = Math.floor(pooled / shares);
  const size = isSession ? share : Math.min(share, MAX_TRANSACTION_POOL_SIZE);
  const settings = { default_pool_size: String(size), ...(isSession && { max_db_connections: String(size) }) };
  return { maxConnections, pools, shares, size, settings };
}

/** Returns the settings with which the pools together fit the server. */
export function poolSizes(pools: Pools): Record<string, string> {
  return poolBudget(pools).settings;
}

/** Refuses more pools than the server has connections, and warns of a user's sizes that exceed it. */
export function checkPoolSizes(path: string, input: Pools): void {
  const { maxConnections, pools, shares, size, settings } = poolBudget(input);
  const { replicas, settings: own } = input.pooler;
  if (size < 1) {
    const needed = Math.max(shares + MIN_DIRECT_CONNECTIONS, Math.ceil(shares / (1 - DIRECT_SHARE)));
    refuse({
      path,
      what: 'pooler',
      problem: `its pods need ${shares} connections, one for each pool, and max_connections of ${maxConnections} leaves too few for direct logins`,
      change: `write config: { max_connections: '${needed}' }`,
    });
  }
  const all: Record<string, string> = { ...settings, ...own };
  // PgBouncer reads 0 as no limit.
  const limit = (name: string) => Number(all[name]) || Infinity;
  const poolSize = Math.min(
    limit('default_pool_size') + Number(all.reserve_pool_size ?? 0),
    limit('max_user_connections'),
  );
  const perDatabase = [...groupByKeys(pools, (database) => [database]).values()].map(({ length }) =>
    Math.min(length * poolSize, limit('max_db_connections')),
  );
  const total = replicas * perDatabase.reduce((sum, count) => sum + count, 0);
  if (total <= maxConnections - MIN_DIRECT_CONNECTIONS) return;
  warn('postgresql/pools-fill-server', {
    path,
    what: 'pooler.config',
    problem: `the pools can take ${total} connections and max_connections is ${maxConnections}, so busy users can lock out the others`,
    change: 'remove the sizes of the pools from pooler.config, or raise max_connections',
  });
}

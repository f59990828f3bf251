// PostgreSQL, with and without its operator: all connections, sorts, parallel hash joins and an index build.
import { LocalCluster } from '../../harness/cluster/cluster';
import { expected } from '../../harness/guarantees/broken';
import { namespaceOf } from '../../harness/kubernetes/namespace';
import { rolledOut, rolloutRestart } from '../../harness/kubernetes/rollout';
import { MemberSize } from '../../harness/member-size';
import { installObjectStore } from '../../harness/object-store';
import { Figures } from '../../harness/record';
import { POSTGRESQL_IMAGE } from '../../images/postgresql/recipe';
import { Client } from '../../systems/postgresql/client';
import { PostgresDeclaration } from '../../systems/postgresql/declaration';
import { PostgresWorld, SERVER } from '../../systems/postgresql/world';
import { Destination, LoadedSystem } from '../loaded-system';
import { Loads } from '../loads';
import { whileRefreshingMounts } from '../mounts';

/** The workload that runs pgbench. */
export const LOAD_CLIENT = 'load';

/** pgbench's scale. Each unit has 100,000 accounts in 15 MiB, so the tables are larger than `shared_buffers`. */
const SCALES = { development: 8, default: 35 };
const MEASURED_SCALE = 2;

/** The connections that remain for the witness, the index build and the shell's queries. */
const FREE_CONNECTIONS = 5;
const JOINING_CLIENTS = 3;
const ROUND_SECONDS = 10;

/** It needs more than `work_mem` at both sizes, and holds its memory for a second, as it does for a slow client. */
const SORT = `BEGIN;
DECLARE sorted CURSOR FOR SELECT * FROM pgbench_accounts WHERE aid <= 45000 ORDER BY abalance, aid DESC;
FETCH 1 FROM sorted;
\\sleep 5 s
COMMIT;`;
const JOIN = 'SELECT count(a.filler) FROM pgbench_accounts a JOIN pgbench_accounts b ON a.aid = b.aid + b.abalance * 0';

export const POSTGRESQL_UPSTREAM = {
  image: POSTGRESQL_IMAGE,
  user: 999,
  script: `initdb --pgdata=/data/pgdata
    echo 'host all all all trust' >> /data/pgdata/pg_hba.conf
    install --mode=600 /tls/tls.key /data
    exec postgres -D /data/pgdata --ssl=on --ssl_cert_file=/tls/tls.crt --ssl_key_file=/data/tls.key`,
  port: 5432,
};

async function shell(client: Client, script: string): Promise<string> {
  const { code, out, err } = await client.run('bash', '-c', script);
  if (code !== 0) {
    throw new Error(`${script.slice(0, 80)}: ${err.slice(-500)}`);
  }
  return out;
}

export async function measurePostgres(client: Client, { address, tls }: Destination): Promise<number> {
  const upstream = `PGHOST=${address} PGUSER=postgres PGDATABASE=postgres PGSSLMODE=${tls ? 'require' : 'disable'}`;
  const report = await shell(
    client,
    `${address ? `unset PGSSLROOTCERT; export ${upstream}` : ''}
    pgbench --initialize --quiet --scale=${MEASURED_SCALE} && pgbench --client=8 --time=4`,
  );
  return Number(/^tps = ([\d.]+)/m.exec(report)![1]);
}

/** Returns the number of further connections that the server accepts from a client. */
async function countFreeConnections(client: Client): Promise<number> {
  const { err } = await client.run('pgbench', '--no-vacuum', '--select-only', '--client=1000', '--transactions=1');
  expected(/too many clients|remaining connection slots/.test(err), `a full server has answered: ${err}`);
  return Number(/could not create connection for client (\d+)/.exec(err)![1]);
}

/** Some connections join or build an index. Half of the others write, and half sort. */
export async function fillPostgres(client: Client, size: MemberSize, loads: Loads): Promise<Figures> {
  await shell(client, `pgbench --initialize --quiet --init-steps=dtGvp --scale=${SCALES[size]}`);
  // The index is built on a copy, because it would block the writes to its table.
  await client.query('CREATE TABLE indexed AS SELECT aid, md5(aid::text) FROM pgbench_accounts LIMIT 800000');
  const plan = (await client.query(`EXPLAIN ${JOIN}`)).join('\n');
  expected(plan.includes('Parallel Hash Join'), `the join has the plan ${plan}`);
  const connections = await countFreeConnections(client);
  const remaining = connections - JOINING_CLIENTS - FREE_CONNECTIONS;
  const sorters = Math.floor(remaining / 2);
  const writers = remaining - sorters;
  const pgbench = (clients: number) => `pgbench --no-vacuum --time=${ROUND_SECONDS} --client=${clients}`;
  loads.repeat('writes', () => shell(client, `${pgbench(writers)} --rate=100`), 0.5);
  loads.repeat('sorts', () => shell(client, `${pgbench(sorters)} --file=- <<< '${SORT}'`), 0.5);
  loads.repeat('parallel hash joins', () => shell(client, `${pgbench(JOINING_CLIENTS)} --file=- <<< '${JOIN}'`), 5);
  loads.repeat('index build', () => client.query('BEGIN; CREATE INDEX ON indexed (md5 COLLATE "C"); ROLLBACK'), 5);
  const [bytes] = await client.query('SELECT pg_database_size(current_database())');
  return { dataMebibytes: Math.round(Number(bytes) / 1024 / 1024), connections };
}

export function postgresDeclaration(size: MemberSize): PostgresDeclaration {
  const namespace = `load-postgresql-${size}`;
  return { namespace, name: 'shop', size, witness: true, writers: [LOAD_CLIENT], backup: '0 3 1 1 *' };
}

export function loadedPostgres(cluster: LocalCluster, size: MemberSize): LoadedSystem {
  const world = new PostgresWorld(cluster, postgresDeclaration(size));
  const { api, namespace, declaration } = world;
  const statefulSet = `${declaration.name}-${SERVER}`;
  const labels = `app.kubernetes.io/component=${SERVER}`;
  const client = world.client(LOAD_CLIENT);
  return {
    namespace,
    labels,
    container: SERVER,
    upstream: { ...POSTGRESQL_UPSTREAM, certificate: `${statefulSet}-tls` },
    async install() {
      await api.apply(namespaceOf(namespace));
      await installObjectStore(cluster, namespace);
      await whileRefreshingMounts(api, { apiVersion: 'v1', kind: 'Pod', namespace, labels }, () => world.settle());
    },
    measure: (destination) => measurePostgres(client, destination),
    write: () => world.writer.beginPeriod(),
    fill: (loads) => fillPostgres(client, size, loads),
    backUp: () => world.backUp('on-demand'),
    beginRollingRestart: () => rolloutRestart(api, namespace, statefulSet),
    settled: (seconds) => rolledOut(api, namespace, statefulSet, seconds),
    remove: () => world.remove(),
  };
}

// The permissions of clients, and their way through the pooler.
import { expected } from '../../../../harness/guarantees/broken';
import { Figures, seconds } from '../../../../harness/record';
import { Client } from '../../client';
import { AUDITOR, CLUSTER, DATABASE, Declaration, INTERN, READER, STRANGER } from '../declaration';
import { CloudNativePgWorld, HEALING_SECONDS } from '../world';

type Variables = Readonly<Record<string, string>>;

const POOLERS = 'cnpg.io/poolerName',
  POOLER_METRICS_PORT = 9127;
const direct = ({ namespace }: CloudNativePgWorld): Variables => ({ PGHOST: `${CLUSTER}-rw.${namespace}.svc` });

async function refused(client: Client, sql: string, variables: Variables, reason: RegExp): Promise<void> {
  const { code, err } = await client.attempt(sql, variables);
  expected(
    code !== 0 && reason.test(err),
    `${sql} with ${JSON.stringify(variables)}: expected ${reason}, got ${err.trim() || 'no error'}`,
  );
}

/** Tries each permission through the pooler, and directly at the primary. */
export async function rights(world: CloudNativePgWorld): Promise<Figures> {
  const reader = world.client(READER),
    stranger = world.client(STRANGER);
  const forbidden: [Client, string, Variables, RegExp][] = [
    [reader, "INSERT INTO witness VALUES ('read-only')", {}, /permission denied/],
    [reader, 'CREATE TABLE mine ()', {}, /permission denied/],
    [reader, 'SELECT 1', { PGPASSWORD: 'wrong' }, /authentication failed/],
    [reader, 'SELECT 1', { PGSSLMODE: 'disable' }, /SSL required|no encryption/],
    [stranger, 'SELECT 1', { PGDATABASE: DATABASE }, /permission denied for database/],
    [stranger, 'DROP DATABASE notes', { PGDATABASE: 'postgres' }, /pg_hba.conf rejects/],
  ];
  const ways = [{}, direct(world)];
  for (const way of ways) {
    // The witness created the first table after the grants; initSql created the second one, with a type of the
    // extension.
    const rows = await reader.query("SELECT (SELECT count(*) > 0 FROM witness), place <-> '[0,0]' FROM items", way);
    expected(rows.join() === 't|5', `the reader got ${rows}`);
    for (const [client, sql, variables, reason] of forbidden) {
      await refused(client, sql, { ...way, ...variables }, reason);
    }
  }
  return { refused: forbidden.length * ways.length };
}

/**
 * The poolers must have a client for each pod of the witness, and all sessions must use TLS. Addresses don't show it,
 * because kube-proxy replaces them.
 */
export async function pooled(world: CloudNativePgWorld): Promise<Figures> {
  let clients = 0;
  for (const { status } of await world.api.list(world.of('Pod', 'v1', POOLERS))) {
    const text = await (
      await fetch(`http://${status.podIP}:${POOLER_METRICS_PORT}/metrics`, { signal: AbortSignal.timeout(30_000) })
    ).text();
    clients += Number(/^cnpg_pgbouncer_pools_cl_active\{.*user="witness"\} (\d+)$/m.exec(text)?.[1] ?? 0);
  }
  const plain = await world.sql(
    await world.primary(),
    "SELECT bool_or(NOT ssl) FROM pg_stat_activity JOIN pg_stat_ssl USING (pid) WHERE usename = 'witness'",
  );
  expected(clients === 2, `the poolers have ${clients} clients of the witness, which has two pods`);
  expected(plain === 'f', 'the witness has a session without TLS, or none');
  return { clients };
}

/**
 * The default database has the built-in locale provider, and the one with a locale and pg_stat_statements works too.
 */
export async function databases(world: CloudNativePgWorld): Promise<Figures> {
  const providers = await world
    .client(STRANGER)
    .query("SELECT datname, datlocprovider FROM pg_database WHERE datname IN ('notes', 'orders') ORDER BY 1");
  expected(providers.join() === 'notes|c,orders|b', `the locale providers: got ${providers}`);
  await world.client(STRANGER).query('SELECT count(*) FROM pg_stat_statements');
  return { databases: providers.length };
}

/**
 * A user that owns the tables and creates databases keeps only a grant for data, while it has a session that acts as
 * the owner.
 */
export async function reduce(world: CloudNativePgWorld, declaration: Declaration): Promise<Figures> {
  const { client } = world.writer,
    primary = await world.primary();
  const { data } = (await world.api.get('v1', 'Secret', `${CLUSTER}-${INTERN}-password`, world.namespace))!;
  const login = { ...direct(world), PGUSER: INTERN, PGPASSWORD: Buffer.from(data.password, 'base64').toString() };
  const sessions = () =>
    world.sql(primary, `SELECT count(*) FROM pg_stat_activity WHERE usename = '${INTERN}' AND wait_event = 'PgSleep'`);
  for (const sql of ['CREATE DATABASE test_orders', 'DROP DATABASE test_orders']) {
    await client.query(sql, { ...login, PGDATABASE: 'postgres' });
  }
  const session = client.attempt('SELECT pg_sleep(115)', login);
  await world.local.until('the session is open', async () => (await sessions()) === '1', HEALING_SECONDS);
  const done = await seconds(async () => {
    await world.apply(declaration);
    await world.setUp();
  });
  const { err } = await session;
  expected(
    /terminating connection/.test(err),
    `the session of a former owner: got ${err.trim() || 'no error'}, expected its end`,
  );
  await client.query('UPDATE items SET name = name', login);
  await refused(client, 'DROP TABLE items', login, /must be owner/);
  await refused(client, 'CREATE DATABASE test_orders', login, /permission denied/);
  return { done };
}

/** A user that owns the tables becomes a reader after its Secret was deleted, so the operator can't change its role. */
export async function reduceWithoutSecret(world: CloudNativePgWorld, client: Client): Promise<Figures> {
  const { api, namespace, declaration } = world;
  const login = { ...direct(world), PGUSER: AUDITOR, PGPASSWORD: 'chosen' };
  const secret = {
    apiVersion: 'v1',
    kind: 'Secret',
    metadata: { name: AUDITOR, namespace, labels: { 'cnpg.io/reload': 'true' } },
    type: 'kubernetes.io/basic-auth',
    stringData: { username: AUDITOR, password: login.PGPASSWORD },
  };
  await api.apply(secret);
  await world.apply({ ...declaration, auditor: 'allowReadWrite' });
  await world.setUp();
  await client.query('CREATE TABLE findings (id int)', login);

  await api.delete(secret);
  const done = await seconds(async () => {
    await world.apply({ ...declaration, auditor: 'allowRead' });
    await world.setUp();
  });
  await world.until('the operator skips the user', ({ status }) =>
    Boolean(status.managedRolesStatus?.cannotReconcile?.[AUDITOR]),
  );
  await client.query('SELECT FROM findings', login);
  await refused(client, 'INSERT INTO findings VALUES (1)', login, /permission denied/);
  await refused(client, 'DROP TABLE findings', login, /must be owner/);
  return { done };
}

/** The reader is removed from the program, but its pod still has the password. */
export async function revoke(world: CloudNativePgWorld, declaration: Declaration): Promise<Figures> {
  const reader = world.client(READER);
  await world.apply(declaration);
  const poolers = (await world.api.list(world.of('Pod', 'v1', POOLERS))).map(({ status }) => ({
    PGHOSTADDR: status.podIP,
  }));
  const rejected = (way: Variables, reason: RegExp) =>
    world.local.until(
      `the removed user is rejected with ${reason}`,
      async () => reason.test((await reader.attempt('SELECT 1', way)).err),
      HEALING_SECONDS / 2,
    );
  const rejectedAfter = await seconds(async () => {
    await rejected(direct(world), /pg_hba.conf rejects/);
    for (const pooler of poolers) {
      await rejected(pooler, /login rejected/);
    }
  });
  await world.setUp();
  return { rejectedAfter };
}

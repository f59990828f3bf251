// Tests grants and passwords, and their changes.
import { FIRST_PASSWORD } from './installation';
import { expected } from '../../../harness/guarantees/broken';
import { condition } from '../../../harness/kubernetes/status';
import { Figures, seconds } from '../../../harness/record';
import { Outcome, PATIENCE_SECONDS } from '../client';
import { OWN_USER, PostgresDeclaration } from '../declaration';
import { WITNESS } from '../witness';
import { nameOf, PostgresWorld } from '../world';
import { READER, SECOND_WRITER } from '../worlds';

function rejected(what: string, { code, err }: Outcome, reason: RegExp): void {
  expected(code !== 0 && reason.test(err), `${what}: got ${err.trim() || 'no error'}, expected ${reason}`);
}

/**
 * A second writer can use and alter the tables of the first one, also in a new schema. A reader can read them, and
 * change nothing.
 */
export async function grants(world: PostgresWorld): Promise<Figures> {
  const reader = world.client(READER);
  await world.writer.client.query(
    "CREATE SCHEMA sales; CREATE TABLE sales.invoices (id serial PRIMARY KEY, state text); INSERT INTO sales.invoices (state) VALUES ('open')",
  );
  await world
    .client(SECOND_WRITER)
    .query(
      "UPDATE sales.invoices SET state = 'paid'; INSERT INTO sales.invoices (state) VALUES ('open'); ALTER TABLE sales.invoices ADD due date",
    );
  const rows = await reader.query('SELECT id, state FROM sales.invoices ORDER BY id');
  expected(rows.join() === '1|paid,2|open', `the reader got ${rows}, expected the rows of both writers`);
  const changes = [
    "INSERT INTO witness VALUES ('reader')",
    'DELETE FROM sales.invoices',
    'DROP TABLE sales.invoices',
    "SELECT nextval('sales.invoices_id_seq')",
    'CREATE TABLE own (id int)',
    'CREATE SCHEMA own',
  ];
  for (const sql of changes) {
    rejected(`the reader runs ${sql}`, await reader.attempt(sql), /permission denied|must be owner/);
  }
  return { rejected: changes.length };
}

/** Returns the variables with which any client can log in as a user with a random password. */
async function loginOf(world: PostgresWorld, user: string): Promise<Record<string, string>> {
  return { PGUSER: user, PGPASSWORD: await world.secret(`${world.declaration.name}-${user}-password`, 'password') };
}

/** Starts a query that waits. Its session is open when the promise resolves. */
async function openSession(world: PostgresWorld, login: Record<string, string>): Promise<{ ended: Promise<Outcome> }> {
  const ended = world.writer.client.attempt('SELECT pg_sleep(115)', login);
  await world.eventually(
    async () =>
      (
        await world.asSuperuser(
          `SELECT pid FROM pg_stat_activity WHERE usename = '${login.PGUSER}' AND wait_event = 'PgSleep'`,
        )
      ).length > 0,
  );
  return { ended };
}

/**
 * A removed user has neither LOGIN nor a password. The server checks the password first, so only the catalog shows
 * both.
 */
async function lockedOut(what: string, world: PostgresWorld, login: Record<string, string>): Promise<void> {
  rejected(
    `a login of ${what}`,
    await world.writer.client.attempt('SELECT 1', login),
    /password authentication failed/,
  );
  const locked = await world.asSuperuser(
    `SELECT rolname FROM pg_authid WHERE rolname = '${login.PGUSER}' AND NOT rolcanlogin AND rolpassword IS NULL`,
  );
  expected(locked.length === 1, `${what} still has LOGIN or a password`);
}

/**
 * Removes the grant of the second writer: its session ends, and its tables stay. Then the Job of the earlier manifests
 * runs again, as if its node had returned. It must not bring the grant back.
 */
export async function removeGrant(world: PostgresWorld): Promise<Figures> {
  const { client } = world.writer,
    login = await loginOf(world, SECOND_WRITER),
    earlier = world.objects,
    job = world.setupJob;
  await client.query('CREATE TABLE receipts AS SELECT 1 AS id', login);
  const session = await openSession(world, login);
  const done = await seconds(() => world.settle({ ...world.declaration, writers: [] }));
  rejected('the session of a removed user', await session.ended, /terminating connection/);
  await lockedOut('a removed user', world, login);
  await client.query('UPDATE receipts SET id = 2');

  const current = world.objects.map(nameOf);
  await world.api.applyAll(
    earlier.filter((object) => ['ConfigMap', 'Job'].includes(object.kind) && !current.includes(nameOf(object))),
  );
  const left = await world.api.until(
    'the older Job has ended',
    world.jobs,
    (jobs) => jobs.every((one) => one.metadata.name !== job.metadata.name || condition(one, 'Complete')),
    PATIENCE_SECONDS,
  );
  await lockedOut('a removed user after the older Job', world, login);
  expected(
    !left.some(({ metadata }) => metadata.name === job.metadata.name),
    'the older Job counts as complete, so its declaration could not be applied again',
  );
  return { done };
}

/** Changes the password in a user's own Secret, and runs the setup Job again. Generated passwords stay. */
export async function changePassword(world: PostgresWorld): Promise<Figures> {
  const { client } = world.writer,
    login = (password: string) => ({ PGUSER: OWN_USER, PGPASSWORD: password });
  await client.query('SELECT 1', login(FIRST_PASSWORD));
  await world.setOwnPassword('second');
  const done = await seconds(() => world.repeatSetup());
  await client.query('SELECT 1', login('second'));
  rejected(
    'a login with the old password',
    await client.attempt('SELECT 1', login(FIRST_PASSWORD)),
    /password authentication failed/,
  );
  await client.query('SELECT 1');
  return { done };
}

/** Adds a user, removes it, and adds it again with `kubectl apply`, which leaves the Jobs of earlier declarations. */
export async function goBack(world: PostgresWorld): Promise<Figures> {
  const { client } = world.writer,
    without = world.declaration,
    withIntern: PostgresDeclaration = { ...without, users: { intern: 'owner' } };
  const settle = async (declaration: PostgresDeclaration) => {
    await world.applyWithoutPruning(declaration);
    await world.completed(world.setupJob.metadata.name);
  };
  await settle(withIntern);
  const login = await loginOf(world, 'intern');
  await client.query('SELECT 1', login);
  const done = await seconds(() => settle(without));
  await lockedOut('a user that the earlier declaration lacks', world, login);
  await settle(withIntern);
  await client.query('SELECT 1', login);
  return { done };
}

/** A writer becomes a reader while it has a session that acts as the owner. The sessions of other users continue. */
export async function reduceGrant(world: PostgresWorld): Promise<Figures> {
  const { client } = world.writer,
    others = `SELECT pid FROM pg_stat_activity WHERE usename = '${WITNESS}' ORDER BY pid`;
  await world.settle({ ...world.declaration, users: { intern: 'owner' } });
  const login = await loginOf(world, 'intern'),
    session = await openSession(world, login),
    before = await world.asSuperuser(others);
  const done = await seconds(() => world.settle({ ...world.declaration, users: { intern: 'reader' } }));
  const left = await world.asSuperuser("SELECT pid FROM pg_stat_activity WHERE usename = 'intern'");
  expected(left.length === 0, 'the session of a former writer still acts as the owner');
  rejected('the session of a former writer', await session.ended, /terminating connection/);
  rejected('a former writer', await client.attempt('DROP TABLE witness', login), /must be owner/);
  expected((await world.asSuperuser(others)).join() === before.join(), 'the sessions of another user were ended');
  return { done };
}

/**
 * A user with a grant for data changes rows of tables from before and after the grant, within their policies, and
 * cancels its own query.
 */
export async function dataGrant(world: PostgresWorld): Promise<Figures> {
  const { client } = world.writer;
  await client.query(`CREATE SCHEMA crm; CREATE TABLE crm.leads (id serial, tenant text); INSERT INTO crm.leads (tenant) VALUES ('clerk'), ('other');
    ALTER TABLE crm.leads ENABLE ROW LEVEL SECURITY; CREATE POLICY own ON crm.leads USING (tenant = current_user)`);
  await world.settle({ ...world.declaration, users: { clerk: 'data' } });
  await client.query('CREATE TABLE later (id serial)');
  const login = await loginOf(world, 'clerk');
  await client.query(
    "INSERT INTO crm.leads (tenant) VALUES ('clerk'); INSERT INTO later DEFAULT VALUES; UPDATE later SET id = 2; DELETE FROM later",
    login,
  );
  const rows = await client.query('SELECT tenant FROM crm.leads', login);
  expected(rows.join() === 'clerk,clerk', `got the rows of ${rows}, expected only those that the policy allows`);
  const changes = [
    'DROP TABLE later',
    'TRUNCATE crm.leads',
    'ALTER TABLE crm.leads DISABLE ROW LEVEL SECURITY',
    'CREATE TABLE own (id int)',
  ];
  for (const sql of changes) {
    rejected(
      `a user with a grant for data runs ${sql}`,
      await client.attempt(sql, login),
      /permission denied|must be owner/,
    );
  }

  const session = await openSession(world, login);
  await client.query("SELECT pg_cancel_backend(pid) FROM pg_stat_activity WHERE query = 'SELECT pg_sleep(115)'", login);
  rejected('a query that its user cancels', await session.ended, /canceling statement/);
  return { rejected: changes.length };
}

/** A test runner creates, uses and drops its database, as Django does, until that right is removed. */
export async function createDatabases(world: PostgresWorld): Promise<Figures> {
  const { client } = world.writer;
  await world.settle({ ...world.declaration, users: { tests: 'creator' } });
  const login = await loginOf(world, 'tests'),
    inPostgres = { ...login, PGDATABASE: 'postgres' };
  await client.query('CREATE DATABASE test_orders', inPostgres);
  await client.query('CREATE TABLE cases (id int)', { ...login, PGDATABASE: 'test_orders' });
  await client.query('DROP DATABASE test_orders', inPostgres);
  rejected(
    'another user in the database postgres',
    await client.attempt('SELECT 1', { PGDATABASE: 'postgres' }),
    /pg_hba.conf rejects/,
  );
  await world.settle({ ...world.declaration, users: { tests: 'owner' } });
  rejected(
    'a former test runner in the database postgres',
    await client.attempt('SELECT 1', inPostgres),
    /pg_hba.conf rejects/,
  );
  rejected(
    'a former test runner',
    await client.attempt('CREATE DATABASE test_orders', { ...login, PGOPTIONS: '-c role=none' }),
    /permission denied/,
  );
  return { rejected: 3 };
}

/**
 * A database that is set up earlier has a typing error in its `initSql`. A new user of another database must get its
 * password and its rights.
 */
export async function wrongInitSql(world: PostgresWorld): Promise<Figures> {
  const { declaration, api, namespace } = world;
  await world.apply({
    ...declaration,
    users: { newcomer: 'owner' },
    earlierDatabase: { locale: 'en_US.utf8', initSql: ['CREATE TABEL typo ()'] },
  });
  const log = () =>
    api.run('logs', '-n', namespace, '--selector', `job-name=${world.setupJob.metadata.name}`, '--tail=-1').out;
  // The second error shows that the Job has tried all steps once.
  expected(
    await world.eventually(async () => log().split('syntax error').length > 2),
    'the Job does not report the error',
  );
  const { code, out, err } = await world.writer.client.attempt('SELECT current_user', await loginOf(world, 'newcomer'));
  expected(
    code === 0 && out.trim() === 'orders_owner',
    `a new user of another database: got ${err.trim() || out}, expected a session as the owner`,
  );
  const corrected = await seconds(() =>
    world.settle({
      ...world.declaration,
      earlierDatabase: { locale: 'en_US.utf8', initSql: ['CREATE TABLE typo ()'] },
    }),
  );
  return { corrected };
}

// Tests grants and passwords, and their changes.
import { FIRST_PASSWORD } from './installation';
import { expected } from '../../../harness/promises/broken';
import { Figures, seconds } from '../../../harness/record';
import { Outcome } from '../client';
import { OWN_USER } from '../declaration';
import { nameOf, PostgresWorld } from '../world';
import { READER, SECOND_WRITER } from '../worlds';

function rejected(what: string, { code, err }: Outcome, reason: RegExp): void {
  expected(code !== 0 && reason.test(err), `${what}: got ${err.trim() || 'no error'}, expected ${reason}`);
}

/** A second writer can use and alter the tables of the first one, also in a new schema. A reader can read them, and change nothing. */
export async function grants(world: PostgresWorld): Promise<Figures> {
  const reader = world.client(READER);
  await world.writer.client.query("CREATE SCHEMA sales; CREATE TABLE sales.invoices (id serial PRIMARY KEY, state text); INSERT INTO sales.invoices (state) VALUES ('open')");
  await world.client(SECOND_WRITER).query("UPDATE sales.invoices SET state = 'paid'; INSERT INTO sales.invoices (state) VALUES ('open'); ALTER TABLE sales.invoices ADD due date");
  const rows = await reader.query('SELECT id, state FROM sales.invoices ORDER BY id');
  expected(rows.join() === '1|paid,2|open', `the reader got ${rows}, expected the rows of both writers`);
  const changes = [
    "INSERT INTO witness VALUES ('reader')", 'DELETE FROM sales.invoices', 'DROP TABLE sales.invoices', "SELECT nextval('sales.invoices_id_seq')",
    'CREATE TABLE own (id int)', 'CREATE SCHEMA own',
  ];
  for (const sql of changes) { rejected(`the reader runs ${sql}`, await reader.attempt(sql), /permission denied|must be owner/); }
  return { rejected: changes.length };
}

/** Returns the variables with which any client can log in as the second writer. */
async function secondWriter(world: PostgresWorld): Promise<Record<string, string>> {
  return { PGUSER: SECOND_WRITER, PGPASSWORD: await world.secret(`${world.declaration.name}-${SECOND_WRITER}-password`, 'password') };
}

const NO_LOGIN = /not permitted to log in/;

/**
 * Removes the grant of the second writer: its session ends, and its tables stay. Then the Job of the earlier manifests runs again, as if its node had
 * returned. It must not bring the grant back.
 */
export async function removeGrant(world: PostgresWorld): Promise<Figures> {
  const { client } = world.writer, login = await secondWriter(world), earlier = world.objects, job = world.setupJob;
  await client.query('CREATE TABLE receipts AS SELECT 1 AS id', login);
  const session = client.attempt('SELECT pg_sleep(115)', login);
  await world.eventually(async () => (await world.asSuperuser(`SELECT pid FROM pg_stat_activity WHERE usename = '${SECOND_WRITER}' AND wait_event = 'PgSleep'`)).length > 0);
  const done = await seconds(() => world.settle({ ...world.declaration, writers: [] }));
  rejected('the session of a removed user', await session, /terminating connection/);
  rejected('a login of a removed user', await client.attempt('SELECT 1', login), NO_LOGIN);
  await client.query('UPDATE receipts SET id = 2');

  const current = world.objects.map(nameOf);
  await world.api.applyAll(earlier.filter((object) => ['ConfigMap', 'Job'].includes(object.kind) && !current.includes(nameOf(object))));
  await world.completed(job.metadata.name);
  rejected('a login of a removed user after the older Job', await client.attempt('SELECT 1', login), NO_LOGIN);
  return { done };
}

/** Changes the password in a user's own Secret, and runs the setup Job again. Generated passwords stay. */
export async function changePassword(world: PostgresWorld): Promise<Figures> {
  const { client } = world.writer, login = (password: string) => ({ PGUSER: OWN_USER, PGPASSWORD: password });
  await client.query('SELECT 1', login(FIRST_PASSWORD));
  await world.setOwnPassword('second');
  const done = await seconds(() => world.repeatSetup());
  await client.query('SELECT 1', login('second'));
  rejected('a login with the old password', await client.attempt('SELECT 1', login(FIRST_PASSWORD)), /password authentication failed/);
  await client.query('SELECT 1');
  return { done };
}

// Experiments with the permissions of a user on a table that it has created.
import { expected } from '../../../harness/guarantees/broken';
import { Figures } from '../../../harness/record';
import { READER } from '../client';
import { CassandraDeclaration, KEYSPACE, TABLE } from '../declaration';
import { CassandraWorld } from '../world';

const OWN = `${KEYSPACE}."Notes"`;
const WRITE = `INSERT INTO ${OWN} (id) VALUES (1)`,
  alter = (table: string) => `ALTER TABLE ${table} WITH comment = 'migrated'`;

async function change(world: CassandraWorld, changes: Partial<CassandraDeclaration>): Promise<void> {
  await world.apply(changes);
  await world.setUp();
}

async function isRefused(world: CassandraWorld, cql: string): Promise<boolean> {
  return /Unauthorized/.test((await world.attempt({ cql }, READER)).error ?? '');
}

/** A writer creates a table and becomes a reader. It can then only read that table. */
export async function reduceGrant(world: CassandraWorld): Promise<Figures> {
  await world.query({ cql: `CREATE TABLE IF NOT EXISTS ${OWN} (id int PRIMARY KEY)` }, READER);
  await world.query({ cql: WRITE }, READER);
  await change(world, { readerWrites: false });
  // the members cache permissions for some seconds
  await world.eventually("the reader can't write to its own table", () => isRefused(world, WRITE));
  const forbidden = [`TRUNCATE ${OWN}`, alter(OWN), `DROP TABLE ${OWN}`, `GRANT MODIFY ON ${OWN} TO ${READER}`];
  for (const cql of forbidden) {
    expected(await isRefused(world, cql), `${cql} is accepted from a reader`);
  }
  expected(
    (await world.query({ cql: `SELECT id FROM ${OWN}` }, READER)).length === 1,
    'the reader finds no row in its own table',
  );
  return { rejected: forbidden.length + 1 };
}

/** The user is removed, and declared again as a writer. It can alter its own table, but no other. */
export async function restoreGrant(world: CassandraWorld): Promise<Figures> {
  await change(world, { withoutReader: true });
  await world.eventually('the user is dropped', async () =>
    /AuthenticationFailed/.test((await world.attempt({ cql: WRITE }, READER)).error ?? ''),
  );
  await change(world, { withoutReader: false, readerWrites: true });
  await world.query({ cql: alter(OWN) }, READER);
  expected(await isRefused(world, alter(TABLE)), 'a writer can alter a table of the declared schema');
  return { rejected: 1 };
}

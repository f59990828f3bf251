// An import from a source behind PgBouncer.
import { countWarnings, fillSource } from './import-access';
import { Move, refusedWith, SOURCE } from './importing';
import { same, succeeded } from './provider';
import { expected } from '../../../harness/guarantees/broken';
import { Figures } from '../../../harness/record';
import { startPgBouncer } from '../obstacles/pgbouncer';

/** The login's search path hides a function of PostgreSQL that the Job calls. */
export async function pooledSource(move: Move): Promise<Figures> {
  await fillSource(
    move,
    [],
    'CREATE TABLE items AS SELECT 1 AS id',
    "CREATE FUNCTION pg_size_pretty(bigint) RETURNS text LANGUAGE sql AS 'SELECT ''a wrong function'''",
    `ALTER ROLE app IN DATABASE "${SOURCE}" SET search_path = public, pg_catalog`,
  );
  await move.setUp();
  const importThroughPooler = async (ignoresOptions: boolean) => {
    const port = await startPgBouncer(move.source, { mode: 'session', ignoresOptions });
    // The pooler's own session looks like a writer.
    return move.import(undefined, { SOURCE_PORT: String(port), ACCEPTS_WRITERS: 'true' });
  };
  refusedWith(await importThroughPooler(false), 'a pooler such as PgBouncer', 'importFrom.host');

  const log = succeeded(await importThroughPooler(true));
  expected(log.includes('warning: a pooler') && !log.includes('a wrong function'), `the log: ${log}`);
  same((await move.attempt('web', 'TABLE items')).out, '1\n', 'the rows');
  return countWarnings(log);
}

// Tests the return to an earlier declaration with plain kubectl apply, which deletes nothing.
import { expected } from '../../../harness/guarantees/broken';
import { Figures } from '../../../harness/record';
import { READER } from '../client';
import { TABLE } from '../declaration';
import { CassandraWorld } from '../world';

const WRITE = { cql: `DELETE FROM ${TABLE} WHERE id = 'none'` };

/**
 * A reader gets the right to write, and the commit is reverted. The Job of the first declaration has run before, and
 * must run again.
 */
export async function revertGrant(world: CassandraWorld): Promise<Figures> {
  await world.apply({ readerWrites: true });
  await world.setUp();
  await world.query(WRITE, READER);
  await world.apply({ readerWrites: false });
  await world.setUp();
  // the members cache permissions for some seconds
  await world.eventually('the reader has lost the right to write', async () =>
    /Unauthorized/.test((await world.attempt(WRITE, READER)).error ?? ''),
  );
  const jobs = await world.api.list({
    apiVersion: 'batch/v1',
    kind: 'Job',
    namespace: world.namespace,
    labels: 'app.kubernetes.io/component=setup',
  });
  expected(jobs.length === 1, `${jobs.length} setup Jobs remain, expected 1`);
  return {};
}

// Upgrades PostgreSQL 17 to 18 with the steps of the manual.
import { RESTORED_18, WRITER } from './declaration';
import { expected } from '../../harness/guarantees/broken';
import { namespaceOf } from '../../harness/kubernetes/namespace';
import { isReady } from '../../harness/kubernetes/status';
import { installObjectStore } from '../../harness/object-store';
import { Figures, seconds } from '../../harness/record';
import { refuses } from '../../systems/postgresql/experiments/failures';
import { PostgresWorld } from '../../systems/postgresql/world';
import { PostgresVersion } from 'cdk8s-data';

const ROWS = 10_000;
const FILL = `CREATE TABLE notes (id serial PRIMARY KEY, body text NOT NULL);
  CREATE INDEX ON notes USING gin (body gin_trgm_ops);
  INSERT INTO notes (body) SELECT md5(n::text) FROM generate_series(1, ${ROWS}) n`;
const CHECKSUM = 'SELECT count(*), sum(hashtext(body)) FROM notes';

export async function install17(world: PostgresWorld): Promise<Figures> {
  await world.api.apply(namespaceOf(world.namespace));
  await installObjectStore(world.cluster, world.namespace);
  const ready = await seconds(() => world.settle());
  await world.client(WRITER).query(FILL);
  return { ready, rows: ROWS };
}

/**
 * The image of version 18 has another default folder for its data. It must find the old data and refuse it, instead of
 * starting empty.
 */
export async function changeOnlyVersion(world: PostgresWorld): Promise<Figures> {
  const { declaration } = world;
  const before = await world.asSuperuser(CHECKSUM);
  const pod = await world.server();
  await world.apply({ ...declaration, version: PostgresVersion.V18 });
  await refuses(world, pod, /refused: the volume has data of PostgreSQL 17, which version 18 can't read/);
  await world.settle(declaration);
  await world.server('runs version 17 again', (one) => isReady(one) && one.spec.containers[0].image.includes(':17.'));
  expected((await world.asSuperuser(CHECKSUM)).join() === before.join(), 'the rows have changed');
  return { refusedStarts: 1 };
}

/** The grant moves to a new cluster that starts from the last backup. Its rows must also be there after a restart. */
export async function restoreInto18(old: PostgresWorld, next: PostgresWorld): Promise<Figures> {
  const before = await old.asSuperuser(CHECKSUM);
  await old.backUp('last');
  await old.apply({ ...old.declaration, writers: [], users: { [WRITER]: 'owner' } });
  const ready = await seconds(() => next.settle(RESTORED_18));
  await next.restarted(await next.deletePod());
  await next.backUp('first');

  const client = next.client(WRITER);
  const [version] = await client.query('SHOW server_version_num');
  expected(version.startsWith('18'), `the client is connected to version ${version}`);
  const after = await client.query(CHECKSUM);
  expected(after.join() === before.join(), `rows and their checksum: got ${after}, expected ${before}`);
  const [id] = await client.query("INSERT INTO notes (body) VALUES ('new') RETURNING id");
  expected(Number(id) === ROWS + 1, `the sequence continues with ${id}`);
  return { ready, rows: ROWS };
}

// Tests the loss of the Kubernetes cluster: all objects are gone, the store and possibly the volumes remain, and the
// same manifests are applied.
import * as fs from 'fs';
import { refuses } from './failures';
import { expected } from '../../../harness/guarantees/broken';
import { namespaceOf } from '../../../harness/kubernetes/namespace';
import { isReady } from '../../../harness/kubernetes/status';
import { loseClaim, loseObjects } from '../../../harness/lost-cluster';
import { installObjectStore } from '../../../harness/object-store';
import { Figures, seconds } from '../../../harness/record';
import { DATABASE } from '../declaration';
import { PostgresWorld } from '../world';
import { SECOND_WRITER } from '../worlds';

async function loseCluster(
  { api, namespace, objects, claimName }: PostgresWorld,
  volume: 'kept' | 'lost',
): Promise<void> {
  await loseObjects(api, namespace, objects);
  if (volume === 'lost') {
    await loseClaim(api, namespace, claimName);
  }
}

/**
 * The client has only the variables of its grant, so it also shows that the new password and the new authority work.
 */
async function hasNotes(world: PostgresWorld, ...notes: string[]): Promise<void> {
  const rows = await world.client(SECOND_WRITER).query('SELECT note FROM notes ORDER BY id');
  expected(rows.join() === notes.join(), `the rows: got ${rows}, expected ${notes}`);
}

function addNote(world: PostgresWorld, note: string): Promise<string[]> {
  return world
    .client(SECOND_WRITER)
    .query(`CREATE TABLE IF NOT EXISTS notes (id serial, note text); INSERT INTO notes (note) VALUES ('${note}')`);
}

/** The server refuses to start after the loss, and then starts with the program that its message asks for. */
async function refusesUntilRestored(world: PostgresWorld, reason: RegExp): Promise<Figures> {
  const before = await world.server();
  await loseCluster(world, 'lost');
  const rejectedAfter = await seconds(async () => {
    await world.apply();
    await refuses(world, before, reason);
  });
  expected(!fs.existsSync(await world.dataFolder()), 'the volume was initialized');
  const restoredAfter = await seconds(() =>
    world.settle({ ...world.declaration, restore: { clusterName: world.declaration.name } }),
  );
  return { rejectedAfter, restoredAfter };
}

/** Installs a cluster with backups. One row is in its backup, and a later one only on its volume. */
export async function installWithBackup(world: PostgresWorld): Promise<Figures> {
  await world.api.apply(namespaceOf(world.namespace));
  await installObjectStore(world.cluster, world.namespace);
  const ready = await seconds(() => world.settle());
  await addNote(world, 'backed up');
  await world.backUp('first');
  await addNote(world, 'only on the volume');
  return { ready };
}

export async function loseClusterButVolume(world: PostgresWorld): Promise<Figures> {
  await loseCluster(world, 'kept');
  const ready = await seconds(() => world.settle());
  await hasNotes(world, 'backed up', 'only on the volume');
  return { ready };
}

export async function loseClusterAndVolume(world: PostgresWorld): Promise<Figures> {
  const figures = await refusesUntilRestored(
    world,
    /refused: the volume is empty, but the store has the backup .* write restore: .* clusterName: 'shop'/,
  );
  await hasNotes(world, 'backed up');
  return figures;
}

/**
 * Follows the steps of a major upgrade. The old database is made read-only before its last backup, so that no client
 * writes later.
 */
export async function restoreFrozen(old: PostgresWorld, next: PostgresWorld): Promise<Figures> {
  await old.asSuperuser(`ALTER DATABASE ${DATABASE} SET default_transaction_read_only = on`);
  await old.backUp('frozen');
  await loseCluster(old, 'lost');
  const ready = await seconds(async () => {
    await next.apply();
    const pod = await next.server(
      'is Ready or has failed',
      (one) => isReady(one) || one.status?.containerStatuses?.[0]?.restartCount > 0,
    );
    expected(isReady(pod), `the restore has failed: ${(await next.log().catch(String)).slice(-500)}`);
    await next.settle();
  });
  await hasNotes(next, 'backed up');
  const [advice] = /ALTER DATABASE .*/.exec(await next.log()) ?? [];
  expected(advice !== undefined, 'the log does not say that the restored database is read-only');
  await next.client(SECOND_WRITER).query(advice!, { PGOPTIONS: '-c default_transaction_read_only=off' });
  return { ready };
}

/** The program still restores the old cluster, although the new one has its own backup. */
export async function loseClusterWithForgottenRestore(world: PostgresWorld): Promise<Figures> {
  await addNote(world, 'after the upgrade');
  await world.backUp('upgraded');
  const figures = await refusesUntilRestored(
    world,
    /refused: restore chooses the backup .* but the newest backup of this cluster is .* clusterName: 'upgraded'/,
  );
  await hasNotes(world, 'backed up', 'after the upgrade');
  return figures;
}

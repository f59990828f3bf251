// Tests that one apply takes over an installation of the release 622ad5b.
import { FIRST_PASSWORD } from './installation';
import { releasedObjects } from '../../../../test/released/releases';
import { expected } from '../../../harness/guarantees/broken';
import { KubeObject } from '../../../harness/kubernetes/api';
import { installObjectStore } from '../../../harness/object-store';
import { Figures } from '../../../harness/record';
import { OWN_USER } from '../declaration';
import { PostgresWorld } from '../world';
import { READER } from '../worlds';

/** The manifests of the release for the declaration `TAKEN_OVER`. */
function releasedCluster(): KubeObject[] {
  return releasedObjects('622ad5b', 'postgresql');
}

async function installRelease(world: PostgresWorld): Promise<void> {
  await world.setOwnPassword(FIRST_PASSWORD);
  await installObjectStore(world.cluster, world.namespace, world.declaration.store);
  world.objects = releasedCluster();
  await world.api.applyAll(world.objects);
  await world.completed(world.setupJob.metadata.name);
  await world.writer.goesOn();
  await world.backUp('released');
}

async function clientPods({ api, namespace }: PostgresWorld): Promise<string> {
  const pods = await api.list({ apiVersion: 'v1', kind: 'Pod', namespace, labels: 'conformance/client' });
  return pods
    .map(({ metadata }) => metadata.uid)
    .sort()
    .join();
}

/** The clients keep their pods, and so the passwords and the authority that they started with. */
export async function takeOver(world: PostgresWorld): Promise<Figures> {
  await installRelease(world);
  const server = await world.server(),
    clients = await clientPods(world),
    began = Date.now();
  await world.applyWithoutPruning(world.declaration);
  await world.restarted(server);
  for (const { metadata } of world.objects.filter(({ kind }) => kind === 'Job')) {
    await world.completed(metadata.name);
  }
  const figures = await world.writer.judge(began);

  expected((await clientPods(world)) === clients, 'the pods of the clients were replaced');
  const rows = await world.client(READER).query('SELECT name FROM items');
  expected(rows.join() === 'cup', `the reader got ${rows}, expected the row of initSql once`);
  await world.writer.client.query('SELECT 1', { PGUSER: OWN_USER, PGPASSWORD: FIRST_PASSWORD });
  await world.backUp('taken-over');
  return figures;
}

// Tests that one apply takes over an installation of the release 622ad5b.
import { releasedObjects } from '../../../../test/released/releases';
import { expected } from '../../../harness/guarantees/broken';
import { KubeObject } from '../../../harness/kubernetes/api';
import { Figures } from '../../../harness/record';
import { CassandraDeclaration, DISKS } from '../declaration';
import { survived } from '../judge';
import { CassandraWorld } from '../world';

export const TAKEN_OVER: CassandraDeclaration = { ...DISKS, namespace: 'cassandra-released' };

/** The manifests of the release for that declaration. */
function releasedRing(): KubeObject[] {
  return releasedObjects('622ad5b', 'cassandra');
}

/** The witness keeps its pod, and so the password that it started with. */
export async function takeOver(world: CassandraWorld): Promise<Figures> {
  const clients = async () =>
    (await world.api.list({ apiVersion: 'v1', kind: 'Pod', namespace: world.namespace, labels: 'conformance/client' }))
      .map(({ metadata }) => metadata.uid)
      .sort()
      .join();
  await world.apply({}, releasedRing());
  await world.settled();
  await world.setUp();
  const before = await clients();
  const figures = await survived(world, async (pods) => {
    await world.apply();
    await world.settled(pods);
    await world.setUp();
  });
  expected((await clients()) === before, 'the pods of the clients were replaced');
  return figures;
}

// Tests the loss of the Kubernetes cluster, after which the same manifests are applied to the same volumes.
import * as fs from 'fs';
import * as path from 'path';
import { volumeFolder } from '../../../harness/cluster/volumes';
import { expected } from '../../../harness/guarantees/broken';
import { KubeObject } from '../../../harness/kubernetes/api';
import { loseObjects } from '../../../harness/lost-cluster';
import { Figures, seconds } from '../../../harness/record';
import { CLUSTER, declare, MEMBER, MEMBERS } from '../declaration';
import { oneRing, stored } from '../judge';
import { CassandraWorld } from '../world';

const FIRST = `${MEMBERS}-0`;

function moveFiles(from: string, to: string): void {
  for (const name of fs.readdirSync(from)) {
    fs.renameSync(path.join(from, name), path.join(to, name));
  }
}

/**
 * Starts only the first pod, with an empty volume, as if the snapshots of the others took longer. Returns its log when
 * it has decided.
 */
async function startAloneAndEmpty(world: CassandraWorld, objects: KubeObject[]): Promise<string> {
  const { api, namespace, cluster } = world;
  const volume = volumeFolder(
    cluster.parts.folder,
    (await api.get('v1', 'PersistentVolumeClaim', `data-${FIRST}`, namespace))!,
  );
  const aside = fs.mkdtempSync(`${volume}-aside-`);
  moveFiles(volume, aside);
  const alone = objects
    .filter(({ kind }) => kind !== 'Deployment')
    .map((object) => (object.kind === 'StatefulSet' ? { ...object, spec: { ...object.spec, replicas: 1 } } : object));
  await api.applyAll(alone);
  const log = await world.eventually(`${FIRST} has decided`, async () => {
    const text = await api.logs(namespace, FIRST, MEMBER);
    return /founding the ring|may have the data of a ring/.test(text) && text;
  });
  await loseObjects(api, namespace, alone);
  moveFiles(aside, volume);
  return log;
}

/**
 * An empty pod must not found a second ring. With the volumes and the Secret of the superuser, the ring must have all
 * rows.
 */
export async function loseCluster(world: CassandraWorld): Promise<Figures> {
  const { api, namespace } = world,
    objects = declare(world.declaration);
  const before = await stored(world);
  const {
    metadata: { name },
    data,
  } = (await api.get('v1', 'Secret', `${CLUSTER}-admin-password`, namespace))!;
  await loseObjects(api, namespace, objects);
  expected(
    !(await startAloneAndEmpty(world, objects)).includes('founding the ring'),
    'a pod with an empty volume founds a second ring',
  );

  await api.apply({ apiVersion: 'v1', kind: 'Secret', metadata: { name, namespace }, data });
  const ready = await seconds(() => world.apply().then(() => world.settled()));
  await oneRing(world, await world.members());
  await world.setUp();
  const after = new Set(await stored(world));
  const lost = before.filter((row) => !after.has(row)).length;
  expected(before.length > 0 && lost === 0, `${lost} of ${before.length} rows are lost`);
  return { rows: before.length, lost, ready };
}

// Follows the uninstall and the rename of docs/tasks/maintain.md with kubectl, which prunes nothing.
import { UNINSTALL } from './commands';
import { BOTH, installed } from './programs';
import { TaskWorld } from './world';
import { PATIENCE_SECONDS } from './writers';
import { sectionOf } from '../harness/documented';

const CLUSTERS = ['db', 'sessions'];

/** Deletes the objects of a cluster, and waits until its pods are gone. */
export async function removeCluster(world: TaskWorld, name: string): Promise<void> {
  await world.run(UNINSTALL.deleteObjects, { 'instance=db': `instance=${name}` });
  const hasEnded = ({ status }: Record<string, any>) => status.phase === 'Succeeded';
  await world.api.until(`${name} has stopped`, world.podsOf(name), (pods) => pods.every(hasEnded), PATIENCE_SECONDS);
}

/** Deletes the listed objects, except those of another cluster. The page's table must name each of them. */
export async function deleteData(world: TaskWorld, name: string, otherCluster?: string): Promise<void> {
  const section = sectionOf('tasks/maintain.md', 'Delete the data');
  const patterns = [...section.matchAll(/`<cluster>(-[\w*-]+)`/g)].map(([, suffix]) => suffix.replaceAll('*', '.*'));
  const inTable = new RegExp(`^persistentvolumeclaim/|/${name}(${patterns.join('|')})$`);
  const listed = (await world.run(UNINSTALL.listData, { 'db-': `${name}-` })).split('\n');
  const objects = listed.filter((object) => otherCluster === undefined || !object.includes(otherCluster));
  expect(objects.filter((object) => !inTable.test(object))).toEqual([]);
  await world.run(`kubectl delete -n shop ${objects.join(' ')}`);
}

async function uninstall(world: TaskWorld): Promise<void> {
  await world.run('kubectl delete -n shop deployment/shop');
  await world.apply(installed(false));
  await world.jobsComplete();
  await world.writers.pods(0);
  await Promise.all(CLUSTERS.map((name) => removeCluster(world, name)));
}

export async function rename(world: TaskWorld) {
  await world.prepare();
  await world.install(installed());
  const servers = () => Promise.all(CLUSTERS.map((name) => world.serverIds(name)));
  const before = await servers();
  await world.install(installed(true, '-renamed'), { prune: true });
  expect(await servers()).toEqual(before);
  return world.writers.checkKept(...BOTH);
}

export async function reinstallWithData(world: TaskWorld) {
  await uninstall(world);
  await world.install(installed());
  return world.writers.checkKept(...BOTH);
}

export async function reinstallWithoutData(world: TaskWorld) {
  const { writers } = world;
  await uninstall(world);
  const former = BOTH.flatMap((system) => writers.acknowledged(system));
  for (const name of CLUSTERS) await deleteData(world, name);
  writers.forget();
  await world.install(installed());
  await world.run('npx cdk8s-data status -n shop --wait 10m');
  for (const system of BOTH) {
    expect((await writers.stored(system)).filter((id) => former.includes(id))).toEqual([]);
  }
  return writers.checkKept(...BOTH);
}

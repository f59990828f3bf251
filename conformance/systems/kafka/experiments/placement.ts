// Tests the scheduling of dozens of members on dozens of nodes. The pods are scheduled, but no processes run.
import { spread } from './installation';
import { LocalCluster } from '../../../harness/cluster/cluster';
import { isFake } from '../../../harness/cluster/fake-nodes';
import { ZONE_LABEL, zonesOfNodes } from '../../../harness/cluster/zones';
import { KubeObject } from '../../../harness/kubernetes/api';
import { isReady } from '../../../harness/kubernetes/status';
import { Component, KafkaWorld } from '../world';

/** The scheduler retries pending pods after at most 10 s in most cases, and otherwise about once a minute. */
const PLACED_SECONDS = 120;

/**
 * Installs a cluster while a zone accepts no pods. The other zones must only hold their share. Then the zone becomes
 * available. Then it is lost again, and its members lose their disks. They must stay pending, although only the
 * placement keeps them from the other zones. A member of another zone that loses its disk must be scheduled again.
 */
export async function placeAmongDozens(
  cluster: LocalCluster,
  world: KafkaWorld,
  zone: string,
): Promise<{ brokers: number; waiting: number }> {
  const { api } = cluster;
  const share = (component: Component) => Math.ceil(world.count(component) / world.declaration.zones.length);
  const withoutZone = () =>
    Promise.all(
      (['broker', 'controller'] as const).map((component) =>
        api.until(
          `${world.namespace}: all ${component}s except those of ${zone} are scheduled`,
          world.pods(component),
          (pods) =>
            pods.length === world.count(component) &&
            pods.filter(isReady).length === pods.length - share(component) &&
            pods.filter(isUnschedulable).length === share(component),
          PLACED_SECONDS,
          placed,
        ),
      ),
    );
  const whole = async () => {
    await world.allReady(PLACED_SECONDS);
    await spread(world);
  };

  await open(cluster, zone, false);
  await world.applyUnwatched();
  // If a zone could hold more than its share, all pods would be scheduled, and this would fail with an error about the
  // placement.
  await api.until(
    `${world.namespace}: every member is Ready or unschedulable`,
    world.pods(),
    (pods) =>
      pods.length === world.count('broker') + world.count('controller') &&
      pods.every((p) => isReady(p) || isUnschedulable(p)),
    PLACED_SECONDS,
    placed,
  );
  await spread(world);
  await withoutZone();
  await open(cluster, zone, true);
  await whole();

  const zones = await zonesOfNodes(api);
  const members = await world.members();
  await open(cluster, zone, false);
  const lost = members.filter((p) => zones.get(p.spec.nodeName) === zone);
  await loseWithDisk(world, [...lost, members.find((p) => !lost.includes(p))!]);
  await withoutZone();
  await spread(world);
  await open(cluster, zone, true);
  await whole();
  return { brokers: world.count('broker'), waiting: share('broker') };
}

/** Sets whether the fake nodes of a zone accept pods. */
async function open(cluster: LocalCluster, zone: string, takes: boolean): Promise<void> {
  const nodes = await cluster.api.list({ apiVersion: 'v1', kind: 'Node' });
  for (const node of nodes.filter((n) => isFake(n) && n.metadata.labels?.[ZONE_LABEL] === zone)) {
    await cluster.api.patch({ ...node, apiVersion: 'v1', kind: 'Node' }, { spec: { unschedulable: !takes } });
  }
}

async function loseWithDisk(world: KafkaWorld, pods: readonly KubeObject[]): Promise<void> {
  for (const pod of pods) {
    const claim = `data-${pod.metadata.name}`;
    await world.api.delete({
      apiVersion: 'v1',
      kind: 'PersistentVolumeClaim',
      metadata: { name: claim, namespace: world.namespace },
    });
    await world.api.delete(pod, { gracePeriodSeconds: 0 });
  }
}

function isUnschedulable(pod: KubeObject): boolean {
  const conditions: { type: string; status: string; reason?: string }[] = pod.status?.conditions ?? [];
  return conditions.some((c) => c.type === 'PodScheduled' && c.status === 'False' && c.reason === 'Unschedulable');
}

function placed(pods: readonly KubeObject[]): string {
  const other = pods.find((p) => !isReady(p));
  const [ready, refused] = [isReady, isUnschedulable].map((is) => pods.filter(is).length);
  return `${pods.length} pods, ${ready} Ready, ${refused} unschedulable; conditions of one that is not Ready: ${JSON.stringify(other?.status?.conditions)}`;
}

// Tests the installation of clusters.
import { LocalCluster } from '../../../harness/cluster/cluster';
import { zonesOfNodes } from '../../../harness/cluster/zones';
import { Broken } from '../../../harness/guarantees/broken';
import { isReady } from '../../../harness/kubernetes/status';
import { CLUSTER } from '../declaration';
import { KafkaWorld, PATIENCE_SECONDS } from '../world';

/** Applies the manifests, and returns the seconds until all members are Ready. */
export async function install(world: KafkaWorld, seconds = PATIENCE_SECONDS): Promise<{ ready: number }> {
  const began = Date.now();
  await world.apply();
  await world.allReady(seconds);
  return { ready: (Date.now() - began) / 1000 };
}

/**
 * Installs a cluster while a zone is missing. The others must bootstrap the cluster, on any of the remaining nodes, and
 * keep space for the missing members. A topic with three copies needs the third broker, so its Job retries until then.
 */
export async function installWithZoneMissing(
  cluster: LocalCluster,
  world: KafkaWorld,
  zone: string,
): Promise<{ readyWithoutZone: number; readyAfterZone: number }> {
  await cluster.loseZone(zone);
  const began = Date.now();
  await world.apply();
  const here = (n: number) => n - Math.ceil(n / world.declaration.zones.length);
  await Promise.all((['broker', 'controller'] as const).map((c) => world.readyOf(c, here(world.count(c)))));
  const readyWithoutZone = (Date.now() - began) / 1000;
  await spread(world);
  await cluster.regainZone(zone);
  const back = Date.now();
  await world.allReady(PATIENCE_SECONDS);
  const readyAfterZone = (Date.now() - back) / 1000;
  await spread(world);
  await world.jobDone();
  await world.writer.goesOn(120);
  return { readyWithoutZone, readyAfterZone };
}

/**
 * Delays the disk of the controller that bootstraps the cluster by minutes. No other member may do it instead, and none
 * may fail.
 */
export async function installWithFounderLate(
  cluster: LocalCluster,
  world: KafkaWorld,
  seconds: number,
): Promise<{ ready: number; readyAfterFounder: number }> {
  const claim = `data-${CLUSTER}-controller-0`;
  cluster.holdVolume(world.namespace, claim);
  const began = Date.now();
  await world.apply();
  await world.api.until(
    `${world.namespace}: all other members run`,
    world.pods(),
    (pods) =>
      pods.filter((p) => p.status?.phase === 'Running').length ===
      world.count('broker') + world.count('controller') - 1,
    PATIENCE_SECONDS,
  );
  // the delay is part of the experiment
  await new Promise((go) => setTimeout(go, Math.max(0, began + seconds * 1000 - Date.now())));
  const tooEarly = (await world.members()).filter(isReady).map((p) => p.metadata.name);
  if (tooEarly.length > 0) {
    throw new Broken(`Ready before there was a quorum: ${tooEarly}`);
  }
  await cluster.releaseVolume(world.namespace, claim);
  const released = Date.now();
  await world.allReady(PATIENCE_SECONDS);
  const ready = (Date.now() - began) / 1000,
    readyAfterFounder = (Date.now() - released) / 1000;
  await spread(world);
  await world.jobDone();
  await world.writer.goesOn(120);
  return { ready, readyAfterFounder };
}

/** Checks that no zone and no node holds more members than may be lost. */
export async function spread(world: KafkaWorld): Promise<void> {
  const nodes = await zonesOfNodes(world.api);
  for (const component of ['broker', 'controller'] as const) {
    const placed = (await world.members(component)).filter((p) => p.spec.nodeName);
    const most = (of: (node: string) => string) =>
      Math.max(
        ...Object.values(
          placed.reduce<Record<string, number>>((count, p) => {
            count[of(p.spec.nodeName)] = (count[of(p.spec.nodeName)] ?? 0) + 1;
            return count;
          }, {}),
        ),
      );
    const allowed = Math.ceil(world.count(component) / world.declaration.zones.length);
    if (most((node) => nodes.get(node)!) > allowed) {
      throw new Broken(
        `placement: ${most((node) => nodes.get(node)!)} ${component}s in one zone, no more than ${allowed} may be lost with it`,
      );
    }
    if (most((node) => node) > 1) {
      throw new Broken(`placement: ${most((node) => node)} ${component}s on one node`);
    }
  }
}

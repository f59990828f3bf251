// Simulates failures of processes, zones and disks.
import { setTimeout as sleep } from 'timers/promises';
import { replaceLastLeader } from './empty-volumes';
import { Figures, underLoad } from './experiment';
import { REQUEST_TIMEOUT_SECONDS } from './maintenance';
import { LocalCluster } from '../../../harness/cluster/cluster';
import { NODE_GRACE_SECONDS } from '../../../harness/cluster/control-plane';
import { zonesOfNodes } from '../../../harness/cluster/zones';
import { Broken, expected } from '../../../harness/guarantees/broken';
import { KubeObject } from '../../../harness/kubernetes/api';
import { isReady } from '../../../harness/kubernetes/status';
import { Component, CONNECTED, KafkaWorld, PATIENCE_SECONDS } from '../world';

/**
 * The time after which an unresponsive broker counts as lost, and its partitions get new leaders:
 * broker.session.timeout.ms, 9 s by default.
 */
const SESSION_TIMEOUT_SECONDS = 9;

/** Kills the process of a member with SIGKILL. */
export async function killOne(
  cluster: LocalCluster,
  world: KafkaWorld,
  component: Component,
  ordinal: number,
): Promise<Figures> {
  return underLoad(
    world,
    { copiesSuffice: true, gapBelow: SESSION_TIMEOUT_SECONDS + REQUEST_TIMEOUT_SECONDS },
    async () => {
      const pod = await world.member(component, ordinal);
      cluster.killContainer(pod, world.containerOf(pod));
      await world.allReady(PATIENCE_SECONDS, [pod]);
    },
  );
}

/** Returns the ordinal of the active controller. */
export async function activeController(world: KafkaWorld): Promise<number> {
  const status = await world.admin(`kafka_tool 60 kafka-metadata-quorum.sh ${CONNECTED} describe --status`);
  const leader = /LeaderId:\s+(\d+)/.exec(status.out)?.[1];
  if (!leader) {
    throw new Error(`no leader in: ${status.out}${status.err}`);
  }
  return Number(leader) % 1000; // the node IDs of controllers start at 1000
}

/**
 * Kills the processes of all members at once. Writes stop and resume automatically, and no acknowledged message is
 * lost.
 */
export async function killAll(cluster: LocalCluster, world: KafkaWorld): Promise<Figures> {
  return underLoad(world, { copiesSuffice: false }, async () => {
    const pods = await world.members();
    for (const pod of pods) {
      cluster.killContainer(pod, world.containerOf(pod));
    }
    await world.allReady(PATIENCE_SECONDS, pods);
  });
}

/** Restarts all members, with empty disks for the broker and the controller of one ordinal. */
export async function loseDisks(
  cluster: LocalCluster,
  world: KafkaWorld,
  ordinal: number,
  prepare?: () => Promise<void>,
): Promise<Figures> {
  let elections = 0;
  const back = async (before: KubeObject[]) => {
    elections = Number(await replaceLastLeader(cluster, world, ordinal));
    await world.allReady(PATIENCE_SECONDS, before);
  };
  return { ...(await restartAll(cluster, world, back, ordinal, prepare)), elections };
}

/** Freezes the brokers until the controllers have fenced them. */
async function fence(cluster: LocalCluster, world: KafkaWorld, brokers: readonly KubeObject[]): Promise<void> {
  for (const pod of brokers) cluster.signalContainer(pod, world.containerOf(pod), 'SIGSTOP');
  await sleep(2 * SESSION_TIMEOUT_SECONDS * 1000);
}

/** Like `loseDisks`, after the other brokers have stopped first, so that the empty one is the last leader of all partitions. */
export async function loseLastLeader(cluster: LocalCluster, world: KafkaWorld, ordinal: number): Promise<Figures> {
  const figures = await loseDisks(cluster, world, ordinal, async () => {
    const others = (await world.members('broker')).filter((_, i) => i !== ordinal);
    await fence(cluster, world, others);
  });
  expected(figures.elections === 1, 'the empty broker has started as the last leader');
  return figures;
}

/**
 * Like `loseDisks`, without waiting for that broker, which may never become ready: data without other copies is lost, and its
 * partitions may have no leader. It is fenced first, because as the last leader of other topics it would need a person.
 */
export function loseOnlyDisks(cluster: LocalCluster, world: KafkaWorld, ordinal: number): Promise<Figures> {
  const prepare = async () => fence(cluster, world, [await world.member('broker', ordinal)]);
  return restartAll(cluster, world, (before) => world.othersReady(ordinal, before), ordinal, prepare);
}

/**
 * Deletes all pods at once, as in a power failure, and empties the disks of the members with the ordinal `emptied`.
 * `back` waits for the new pods.
 */
async function restartAll(
  cluster: LocalCluster,
  world: KafkaWorld,
  back: (before: KubeObject[]) => Promise<unknown>,
  emptied: number,
  prepare?: () => Promise<void>,
): Promise<Figures> {
  return underLoad(world, { copiesSuffice: false }, async () => {
    await prepare?.();
    const pods = await world.members();
    for (const pod of pods) {
      cluster.killContainer(pod, world.containerOf(pod));
    }
    for (const component of ['broker', 'controller'] as const) {
      await cluster.emptyVolume(world.namespace, world.claimName(component, emptied));
    }
    // New pods, so that data in memory can't replace the data on the disk.
    for (const pod of pods) {
      await world.api.delete(pod, { gracePeriodSeconds: 0 });
    }
    await back(pods);
  });
}

/**
 * Simulates the loss of a zone. Meanwhile a broker in another zone restarts. Then the zone returns. Several clusters
 * may run there, and all of them must keep their guarantees.
 */
export async function loseZone(cluster: LocalCluster, worlds: readonly KafkaWorld[], zone: string): Promise<Figures[]> {
  const inner = async (rest: readonly KafkaWorld[], deed: () => Promise<void>): Promise<Figures[]> => {
    if (rest.length === 0) {
      await deed();
      return [];
    }
    const [world, ...others] = rest;
    let inside: Figures[] = [];
    // With a lost zone and a restarting broker, only one of three copies may be left. Writes then wait, so only lost
    // messages are checked here.
    const own = await underLoad(world, { copiesSuffice: false }, async () => {
      inside = await inner(others, deed);
    });
    return [own, ...inside];
  };
  const served: Record<string, number> = {};
  const figures = await inner(worlds, async () => {
    const lostAt = Date.now();
    const before = await Promise.all(worlds.map((w) => w.members()));
    await cluster.loseZone(zone);
    for (const world of worlds) {
      // With only the zone lost, writes continue.
      await world.writer.goesOn(NODE_GRACE_SECONDS + REQUEST_TIMEOUT_SECONDS);
      served[world.namespace] = world.writer.longestGap(lostAt);
      if (served[world.namespace] > SESSION_TIMEOUT_SECONDS + REQUEST_TIMEOUT_SECONDS) {
        throw new Broken(`gap: no message was acknowledged for ${served[world.namespace]} s after a zone was lost`);
      }
    }
    const gone = before.map((pods) => pods.filter((p) => cluster.zoneOfNode(p.spec.nodeName) === zone));
    await Promise.all(
      worlds.map(async (world) => {
        const mover = (await world.members('broker')).find((p) => cluster.zoneOfNode(p.spec.nodeName) !== zone)!;
        await world.api.delete(mover, { gracePeriodSeconds: 1 });
        await world.api.until(
          `${world.namespace}: ${mover.metadata.name} runs again while ${zone} is lost`,
          world.pods('broker'),
          (pods) =>
            pods.some(
              (p) => p.metadata.name === mover.metadata.name && p.metadata.uid !== mover.metadata.uid && isReady(p),
            ),
          PATIENCE_SECONDS,
        );
        const waiting = (await world.members()).filter((p) => !p.spec.nodeName);
        if (waiting.length > 0) {
          throw new Broken(`${waiting.map((p) => p.metadata.name)} could not be scheduled while ${zone} was lost`);
        }
      }),
    );
    await cluster.regainZone(zone);
    await Promise.all(worlds.map((world, i) => world.allReady(PATIENCE_SECONDS, gone[i])));
  });
  return figures.map((f, i) => ({ ...f, gapWithoutZone: served[worlds[i].namespace] }));
}

/**
 * How long the members are observed after the change. Without the guard, the StatefulSet controller deletes the first
 * ones immediately.
 */
const WATCHED_SECONDS = 30;

/**
 * Changes a setting that restarts all brokers while a zone is lost. With `guards.rollout`, no member of another zone
 * may stop until the zone returns. Then the rolling restart continues automatically.
 */
export async function rollWithoutZone(cluster: LocalCluster, world: KafkaWorld): Promise<Figures> {
  const brokers = await world.members('broker');
  // The StatefulSet controller starts with the last broker, which must be a healthy one. The witness runs in the first
  // zone.
  const healthy = [world.declaration.zones[0], cluster.zoneOfNode(brokers[brokers.length - 1].spec.nodeName)];
  const zone = world.declaration.zones.find((one) => !healthy.includes(one))!;
  const others = (await world.members())
    .filter((p) => cluster.zoneOfNode(p.spec.nodeName) !== zone)
    .map((p) => p.metadata.uid!);
  let gapWithoutZone = 0;
  const figures = await underLoad(
    world,
    { copiesSuffice: true, gapBelow: SESSION_TIMEOUT_SECONDS + REQUEST_TIMEOUT_SECONDS },
    async () => {
      const lostAt = Date.now();
      let stopped: string[] = [];
      await cluster.loseZone(zone);
      try {
        await Promise.all(
          (['broker', 'controller'] as const).map((component) => world.readyOf(component, world.count(component) - 1)),
        );
        await world.apply({ ...world.declaration, config: { ...world.declaration.config, 'num.io.threads': '4' } });
        const gone = (pods: KubeObject[]) =>
          others.filter((uid) => !pods.some((p) => p.metadata.uid === uid && !p.metadata.deletionTimestamp));
        stopped = await world.api
          .until(
            `${world.namespace}: a member is stopped`,
            world.pods(),
            (pods) => gone(pods).length > 0,
            WATCHED_SECONDS,
          )
          .then(gone, () => []); // the expected result
        await world.writer.goesOn(REQUEST_TIMEOUT_SECONDS);
        gapWithoutZone = world.writer.longestGap(lostAt);
      } finally {
        await cluster.regainZone(zone);
      }
      if (stopped.length > 0) {
        throw new Broken(`restarted: ${stopped.length} members were stopped while ${zone} was lost`);
      }
      await world.rolled();
    },
  );
  return { ...figures, gapWithoutZone };
}

/**
 * Stops a broker while writes continue. Then the other brokers stop, and the one that missed messages returns first. It
 * must not become leader, because messages that the others acknowledged would be lost.
 */
export async function laggardComesBackFirst(world: KafkaWorld): Promise<Figures> {
  return underLoad(world, { copiesSuffice: false }, async () => {
    const [one, two, laggard] = await world.members('broker');
    const zoneOf = await zonesOfNodes(world.api);
    /** Sets whether the zones of these pods accept pods. */
    const cordon = (pods: readonly KubeObject[], on: boolean) => {
      const zones = pods.map((p) => zoneOf.get(p.spec.nodeName));
      const there = [...zoneOf.keys()].filter((node) => zones.includes(zoneOf.get(node)));
      const done = world.api.run(on ? 'cordon' : 'uncordon', ...there);
      if (done.code !== 0) {
        throw new Error(done.err);
      }
    };
    try {
      cordon([laggard], true);
      await world.api.delete(laggard, { gracePeriodSeconds: 1 });
      await world.writer.goesOn(60, 200);
      cordon([one, two], true);
      await Promise.all([one, two].map((pod) => world.api.delete(pod, { gracePeriodSeconds: 1 })));
      await world.api.until('the others are gone', world.pods('broker'), (pods) => pods.every((p) => !isReady(p)), 120);
      cordon([laggard], false);
      await unfenced(world, 2, 180); // leaders are elected in the same step, if any may lead
    } finally {
      cordon([one, two, laggard], false);
    }
    await world.allReady(PATIENCE_SECONDS);
  });
}

/** Waits until the controllers consider the broker available. */
async function unfenced(world: KafkaWorld, ordinal: number, seconds: number): Promise<void> {
  for (const end = Date.now() + seconds * 1000; ;) {
    const known = await world.admin(`kafka_tool 60 kafka-broker-api-versions.sh ${CONNECTED}`, ordinal);
    if (known.out.includes(`(id: ${ordinal} `)) {
      return;
    }
    if (Date.now() > end) {
      throw new Error(
        `broker ${ordinal} was not unfenced in ${seconds} s: ${known.out.slice(-300)}${known.err.slice(-300)}`,
      );
    }
    await new Promise((go) => setTimeout(go, 500));
  }
}

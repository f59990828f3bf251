// Tests planned maintenance: rolling restarts, evictions and node drains.
import { Figures, underLoad } from './experiment';
import { Broken } from '../../../harness/guarantees/broken';
import { KubeObject } from '../../../harness/kubernetes/api';
import { isReady } from '../../../harness/kubernetes/status';
import { partitions } from '../assignment';
import { CLUSTER } from '../declaration';
import { hasStarted } from '../server-log';
import { Component, CONNECTED, KafkaWorld, PATIENCE_SECONDS } from '../world';

/**
 * The limit for writes during maintenance. Leadership moves during a controlled shutdown, and clients learn it
 * immediately. A request to a stopped broker waits for `request.timeout.ms`, 30 s by default.
 */
export const REQUEST_TIMEOUT_SECONDS = 30;

/** Restarts the members like `kubectl rollout restart`: one at a time, each after the previous one is in sync again. */
export async function roll(world: KafkaWorld, components: readonly Component[]): Promise<Figures> {
  let mostDown = 0;
  const figures = await underLoad(world, { copiesSuffice: true, gapBelow: REQUEST_TIMEOUT_SECONDS }, async () => {
    await Promise.all(
      components.map(async (component) => {
        const before = new Set((await world.members(component)).map((p) => p.metadata.uid));
        await world.restart(component);
        await world.api.until(
          `${world.namespace}: all ${component}s have restarted`,
          world.pods(component),
          (pods) => {
            const down = world.count(component) - pods.filter(isReady).length;
            mostDown = Math.max(mostDown, down);
            return (
              down === 0 && pods.length === world.count(component) && pods.every((p) => !before.has(p.metadata.uid))
            );
          },
          PATIENCE_SECONDS + 60 * world.count(component),
        );
      }),
    );
  });
  if (mostDown !== 1) {
    throw new Broken(`down at once: ${mostDown} members of a kind`);
  }
  return { ...figures, mostDown };
}

/**
 * How long a broker that can't catch up is observed. Without the readiness probe the next one would restart within a
 * second.
 */
const WATCHED_SECONDS = 30;

/**
 * Restarts the members while copies catch up slowly, as after a long downtime. Here replication is throttled
 * to nearly zero. The second broker may only restart when the first is in sync, however long that takes.
 */
export async function rollWhileBehind(world: KafkaWorld): Promise<Figures> {
  await world.jobDone(); // a running Job could remove the throttles of the experiment
  return underLoad(world, { copiesSuffice: true }, async () => {
    const before = await world.members('broker');
    const uids = before.map((b) => b.metadata.uid);
    const same = (pods: KubeObject[]) =>
      pods.filter((p) => uids.includes(p.metadata.uid) && !p.metadata.deletionTimestamp).length;
    const runsAgain = (p: KubeObject) => !uids.includes(p.metadata.uid) && p.status?.containerStatuses?.[0]?.started;
    let lag: string | undefined;
    await throttle(world, true);
    try {
      await world.restart('broker');
      const brokers = await world.api.until(
        `${world.namespace}: the first broker runs again`,
        world.pods('broker'),
        (pods) => pods.some(runsAgain),
        PATIENCE_SECONDS,
      );
      const goes = await world.api
        .until(
          `${world.namespace}: another broker stops`,
          world.pods('broker'),
          (pods) => same(pods) < before.length - 1,
          WATCHED_SECONDS,
        )
        .then(
          () => true,
          () => false,
        ); // false is the expected result
      if (goes) {
        lag = await describeLag(world, brokers.find(runsAgain)!);
      }
    } finally {
      await throttle(world, false);
    }
    await world.api.until(
      `${world.namespace}: all brokers have restarted`,
      world.pods('broker'),
      (pods) => same(pods) === 0 && pods.filter(isReady).length === before.length,
      PATIENCE_SECONDS,
    );
    if (lag !== undefined) {
      throw new Broken(`behind: another broker went while ${lag}`);
    }
  });
}

/**
 * Says how far a restarted broker is from being in sync. Its log shows immediately that it is still starting, whereas
 * Kafka may answer only after all brokers have restarted.
 */
async function describeLag(world: KafkaWorld, restarted: KubeObject): Promise<string> {
  if (!(await hasStarted(world, restarted))) return 'the first was still starting';
  const lacking = (await partitions(world)).filter((p) => p.inSync.length < p.replicas.length);
  return `${lacking.length} partitions lacked a copy`;
}

/**
 * Throttles replication of the witness's topic to brokers that are not in sync. Brokers in sync are never throttled.
 * The leaders throttle, because a broker catches up after a short restart despite the followers' throttle.
 */
async function throttle(world: KafkaWorld, on: boolean): Promise<void> {
  const change = (entity: string, key: string, value: string) =>
    `kafka_tool 60 kafka-configs.sh ${CONNECTED} --alter ${entity} ${on ? `--add-config '${key}=${value}'` : `--delete-config ${key}`}`;
  const brokers = (await world.members('broker')).map((_, id) =>
    change(`--entity-type brokers --entity-name ${id}`, 'leader.replication.throttled.rate', '1'),
  );
  const topic = change(
    `--entity-type topics --entity-name ${world.topic}`,
    'leader.replication.throttled.replicas',
    '*',
  );
  await world.insist([topic, ...brokers].join(' && '));
}

/** Requests evictions of two members at the same time. One must be granted and the other rejected. */
export async function evictTwo(world: KafkaWorld, component: Component): Promise<Figures> {
  let granted = 0;
  const figures = await underLoad(world, { copiesSuffice: true, gapBelow: REQUEST_TIMEOUT_SECONDS }, async () => {
    const [one, other] = await world.members(component);
    const answers = await Promise.all([one, other].map((pod) => world.api.evict(pod)));
    granted = answers.filter((a) => a.status < 300).length;
    const refused = answers.filter((a) => a.status === 429).length;
    if (granted !== 1 || refused !== 1) {
      throw new Broken(`evictions granted: ${granted}, refused: ${refused}; expected one of each`);
    }
    await world.allReady(PATIENCE_SECONDS, [answers[0].status < 300 ? one : other]);
  });
  return { ...figures, granted };
}

/** Drains a node, and makes it available again. */
export async function drain(world: KafkaWorld, node: string): Promise<Figures> {
  return underLoad(world, { copiesSuffice: true, gapBelow: REQUEST_TIMEOUT_SECONDS }, async () => {
    const there = (await world.members()).filter((p) => p.spec.nodeName === node);
    if (there.length === 0) {
      throw new Error(`no member is on ${node}`);
    }
    const drained = world.api.run(
      'drain',
      node,
      '--ignore-daemonsets',
      '--delete-emptydir-data',
      `--timeout=${PATIENCE_SECONDS}s`,
      `--pod-selector=app.kubernetes.io/instance=${CLUSTER}`,
    );
    world.api.run('uncordon', node);
    if (drained.code !== 0) {
      throw new Broken(`drain: ${drained.err.trim().split('\n').pop()}`);
    }
    await world.allReady(PATIENCE_SECONDS, there);
  });
}

// Applies the current manifests to a cluster that was installed by the first release.
import { Figures, underLoad } from './experiment';
import { REQUEST_TIMEOUT_SECONDS } from './maintenance';
import { LocalCluster } from '../../../harness/cluster/cluster';
import { Broken } from '../../../harness/guarantees/broken';
import { KubeObject } from '../../../harness/kubernetes/api';
import { condition, isReady } from '../../../harness/kubernetes/status';
import { CLUSTER, declare } from '../declaration';
import { releasedChange, releasedCluster } from '../released';
import { Component, CONNECTED, KafkaWorld, PATIENCE_SECONDS } from '../world';

const MAINTAINED = { copiesSuffice: true, gapBelow: REQUEST_TIMEOUT_SECONDS };
const JOBS = { apiVersion: 'batch/v1', kind: 'Job' },
  STATEFUL_SETS = { apiVersion: 'apps/v1', kind: 'StatefulSet' };

const nameOf = ({ kind, metadata: { name } }: KubeObject) => `${kind} ${name}`;
const isWorkload = ({ kind }: KubeObject) => kind === 'StatefulSet';
const isThrough = (job: KubeObject) => condition(job, 'Complete') || condition(job, 'Failed');
const failedAttempts = (job: KubeObject): number => job.status?.failed ?? 0;

/** Applies the release's manifests to an empty cluster, and returns the seconds until all members are Ready. */
export async function installReleased(world: KafkaWorld): Promise<{ ready: number }> {
  const began = Date.now();
  world.objects = releasedCluster();
  await world.applyUnwatched();
  world.writer.follow();
  await world.allReady();
  const ready = (Date.now() - began) / 1000;
  await world.jobDone(PATIENCE_SECONDS, 'topics');
  await world.jobDone(PATIENCE_SECONDS, 'rebalance');
  return { ready };
}

/**
 * Changes the declaration of the release while a broker is down, so the rebalance Job of that change can't succeed.
 * Then applies all current objects except the StatefulSets. The rebalance Job of the release must end while the broker
 * is still down, and the broker must start from its previous pod template.
 */
export async function interrupt(world: KafkaWorld): Promise<Figures & { superseded: number }> {
  let superseded = 0;
  const figures = await underLoad(world, MAINTAINED, async () => {
    const away = await world.member('broker', 2);
    kubectl(world, 'cordon', away.spec.nodeName);
    try {
      await world.api.delete(away);
      await world.api.until(
        `${world.namespace}: broker 2 is down`,
        world.pods('broker'),
        (pods) => pods.some((p) => p.metadata.name === away.metadata.name && p.metadata.uid !== away.metadata.uid),
        PATIENCE_SECONDS,
      );
      await world.api.applyAll(releasedChange());
      world.objects = [...releasedChange(), ...world.objects]; // its Jobs come first, so that jobName() finds them
      await logs(world, 'rebalance', /^waiting: broker 2 does not serve yet/);
      const rebalance = world.jobName('rebalance'),
        began = Date.now();
      world.objects = declare(world.declaration);
      await world.api.applyAll(world.objects.filter((o) => !isWorkload(o)));
      await world.api.until(
        `${rebalance} has ended`,
        { ...JOBS, namespace: world.namespace },
        (jobs) => jobs.some((job) => job.metadata.name === rebalance && isThrough(job)),
        PATIENCE_SECONDS,
      );
      superseded = (Date.now() - began) / 1000;
    } finally {
      kubectl(world, 'uncordon', away.spec.nodeName);
    }
    await world.readyOf('broker', world.count('broker'));
  });
  return { ...figures, superseded };
}

/** Applies the current manifests, and checks that no pod is replaced more than once. */
export async function takeOver(world: KafkaWorld): Promise<Figures & { replaced: number }> {
  let replaced = 0;
  const figures = await underLoad(world, MAINTAINED, async () => {
    world.objects = declare(world.declaration);
    await world.api.applyAll(world.objects);
    replaced = await rolledOnce(world);
  });
  return { ...figures, replaced };
}

/**
 * Does the same, and immediately deletes all objects that are no longer declared. When the first pod is replaced, the
 * processes of the broker and the controller that are replaced last are killed. They must start again, although the
 * ConfigMaps and other objects of their pods are deleted.
 */
export async function takeOverAndPrune(
  cluster: LocalCluster,
  world: KafkaWorld,
): Promise<Figures & { replaced: number; pruned: number }> {
  let replaced = 0,
    pruned = 0;
  const figures = await underLoad(world, { copiesSuffice: false }, async () => {
    const before = world.objects,
      members = await world.members();
    world.objects = declare(world.declaration);
    await world.api.applyAll(world.objects);
    const declared = new Set(world.objects.map(nameOf)),
      gone = before.filter((o) => !declared.has(nameOf(o)));
    for (const object of gone) {
      await world.api.delete(object);
    }
    pruned = gone.length;
    const crashes = (['broker', 'controller'] as const).map((component) => crash(cluster, world, component, members));
    [replaced] = await Promise.all([rolledOnce(world), ...crashes]);
  });
  return { ...figures, replaced, pruned };
}

/**
 * Waits until the last member is replaced, and then kills the process of the first one. It must become Ready again in
 * the same pod.
 */
async function crash(
  cluster: LocalCluster,
  world: KafkaWorld,
  component: Component,
  members: readonly KubeObject[],
): Promise<void> {
  const [first, , last] = members.filter((pod) => pod.metadata.labels!['app.kubernetes.io/component'] === component);
  await world.api.until(
    `${world.namespace}: ${last.metadata.name} is replaced`,
    world.pods(component),
    (pods) =>
      pods.some((p) => p.metadata.name === last.metadata.name && p.metadata.uid !== last.metadata.uid && isReady(p)),
    PATIENCE_SECONDS,
  );
  cluster.killContainer(await world.member(component, 0), component);
  await world.api.until(
    `${world.namespace}: ${first.metadata.name} has started again`,
    world.pods(component),
    (pods) => {
      const same = pods.find((p) => p.metadata.uid === first.metadata.uid);
      if (!same) {
        throw new Broken(`crash: ${first.metadata.name} did not start again before it was replaced`);
      }
      return isReady(same) && same.status.containerStatuses[0].restartCount > 0;
    },
    PATIENCE_SECONDS,
  );
}

/** Waits until all members run with the newest template, and returns the number of replaced pods. */
async function rolledOnce(world: KafkaWorld): Promise<number> {
  const count = world.count('broker') + world.count('controller');
  const sets = await world.api.until(
    `${world.namespace}: the StatefulSets are observed`,
    { ...STATEFUL_SETS, namespace: world.namespace },
    (all) => all.every(({ metadata, status }) => status?.observedGeneration === metadata.generation),
    60,
  );
  const revisions = sets.map(({ status }) => status.updateRevision);
  const uids = new Map<string, Set<string>>();
  await world.api.until(
    `${world.namespace}: all members are updated`,
    world.pods(),
    (pods) => {
      for (const {
        metadata: { name, uid },
      } of pods) {
        uids.set(name, (uids.get(name) ?? new Set()).add(uid!));
      }
      return (
        pods.length === count &&
        pods.every((p) => isReady(p) && revisions.includes(p.metadata.labels!['controller-revision-hash']))
      );
    },
    PATIENCE_SECONDS + 60 * count,
  );
  const more = [...uids].filter(([, own]) => own.size > 2).map(([name, own]) => `${name} ${own.size - 1} times`);
  if (more.length > 0) {
    throw new Broken(`replaced more than once: ${more}`);
  }
  return [...uids].filter(([, own]) => own.size === 2).length;
}

/**
 * The last change of the release set another retention, and its Job for topics still tries. The current network policy
 * locks that Job out, so it uses up its attempts, which takes 40 minutes. Waits until it has lost one more attempt, and
 * all other Jobs have ended. The topic must have the current retention.
 */
export async function topicsAsDeclared(world: KafkaWorld): Promise<{ jobs: number }> {
  const lockedOut = releasedChange().find(
    ({ kind, metadata }) => kind === 'Job' && metadata.name.startsWith(`${CLUSTER}-topics-`),
  )!.metadata.name;
  const failedBefore = failedAttempts((await world.api.get('batch/v1', 'Job', lockedOut, world.namespace))!);
  const isSettled = (job: KubeObject) =>
    job.metadata.name === lockedOut ? failedAttempts(job) > failedBefore : isThrough(job);
  const jobs = await world.api.until(
    `${world.namespace}: ${lockedOut} has failed again, and the other Jobs have ended`,
    { ...JOBS, namespace: world.namespace },
    (all) => all.every(isSettled),
    PATIENCE_SECONDS,
    (all) =>
      all
        .filter((job) => !isSettled(job))
        .map((job) => job.metadata.name)
        .join(),
  );
  const said = await world.insist(`kafka_tool 60 kafka-topics.sh ${CONNECTED} --describe --topic ${world.topic}`);
  const declared = world.declaration.topicConfig!['retention.ms'],
    retention = /retention\.ms=(\d+)/.exec(said)?.[1];
  if (retention !== declared) {
    throw new Broken(`topics: retention.ms is ${retention}, expected ${declared}`);
  }
  return { jobs: jobs.length };
}

/** Waits until the Job's pod logs a line that matches. */
async function logs(world: KafkaWorld, task: string, line: RegExp): Promise<void> {
  const labels = `batch.kubernetes.io/job-name=${world.jobName(task)}`;
  const [pod] = await world.api.until(
    `${CLUSTER}-${task} runs`,
    { apiVersion: 'v1', kind: 'Pod', namespace: world.namespace, labels },
    (pods) => pods.some((p) => p.status?.phase === 'Running'),
    PATIENCE_SECONDS,
  );
  const seen: string[] = [];
  await world.api.lines(`/api/v1/namespaces/${world.namespace}/pods/${pod.metadata.name}/log?follow=true`, (text) => {
    seen.push(text);
    return line.test(text);
  });
  if (!seen.some((text) => line.test(text))) {
    throw new Error(`${pod.metadata.name} ended without ${line}: ${seen.slice(-5).join(' | ')}`);
  }
}

function kubectl(world: KafkaWorld, ...args: string[]): void {
  const done = world.api.run(...args);
  if (done.code !== 0) {
    throw new Error(`kubectl ${args.join(' ')}: ${done.err}`);
  }
}

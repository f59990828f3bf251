// Tests changes over the lifetime of a cluster: versions, settings, certificates and disks.
import { Figures, underLoad } from './experiment';
import { REQUEST_TIMEOUT_SECONDS } from './maintenance';
import { LocalCluster } from '../../../harness/cluster/cluster';
import { Broken } from '../../../harness/guarantees/broken';
import { KubeObject } from '../../../harness/kubernetes/api';
import { condition, containerId, isReady } from '../../../harness/kubernetes/status';
import { CLUSTER, KafkaDeclaration } from '../declaration';
import { serverLog } from '../server-log';
import { Component, CONNECTED, KafkaWorld, PATIENCE_SECONDS } from '../world';

const MAINTAINED = { copiesSuffice: true, gapBelow: REQUEST_TIMEOUT_SECONDS };

/**
 * Installs Kafka 4.2.0. If a controller's registration times out once, as on a busy machine, it never retries
 * (KAFKA-20247). It is then not Ready, and must be restarted, as docs/kafka/changes.md describes.
 */
export async function installOld(world: KafkaWorld): Promise<{ ready: number; restarted: number }> {
  const began = Date.now();
  await world.apply();
  await world.readyOf('broker', world.count('broker'));
  const controllers = await world.members('controller');
  const logs = await Promise.all(controllers.map((pod) => serverLog(world, pod)));
  const stuck = controllers.filter(
    (_, i) =>
      /channel manager timed out before sending the request/.test(logs[i]) &&
      !/registration has been persisted/.test(logs[i]),
  );
  for (const pod of stuck) {
    await world.api.delete(pod);
  }
  await world.allReady();
  return { ready: (Date.now() - began) / 1000, restarted: stuck.length };
}

/**
 * Changes the version of binaries and metadata in one commit while the first member of each kind can't restart. The
 * metadata version must only be raised after that member runs the new version. A manual attempt must be rejected as
 * well.
 */
export async function upgrade(world: KafkaWorld, declaration: KafkaDeclaration): Promise<Figures> {
  const before = world.declaration.metadataVersion!,
    after = declaration.metadataVersion!;
  return underLoad(world, MAINTAINED, async () => {
    world.holdBack(1);
    await world.apply(declaration);
    await world.api.until(
      `${world.namespace}: all except the first are updated`,
      { apiVersion: 'apps/v1', kind: 'StatefulSet', namespace: world.namespace },
      (sets) =>
        sets.every(
          ({ metadata, spec, status }) =>
            status?.observedGeneration === metadata.generation &&
            status.updatedReplicas === spec.replicas - 1 &&
            status.readyReplicas === spec.replicas,
        ),
      2 * PATIENCE_SECONDS,
    );
    const byHand = await world.admin(
      `kafka_tool 60 kafka-features.sh ${CONNECTED} upgrade --release-version ${after}`,
      1,
    );
    if (byHand.code === 0 || !/only supports versions/.test(byHand.out + byHand.err)) {
      throw new Broken(`metadata: raised although a member is too old: ${byHand.out}${byHand.err}`);
    }
    if (!/^features: waiting: .* only supports versions/m.test(await jobLog(world))) {
      throw new Broken(`features: the log does not name the old member: ${await jobLog(world)}`);
    }
    await expectMetadata(world, before);
    world.holdBack(0);
    await world.apply();
    await world.rolled();
    await succeeds(world);
    await expectMetadata(world, after);
  });
}

/** Declares an older metadata version. The task must reject it permanently and change nothing. */
export async function lower(world: KafkaWorld, metadataVersion: string): Promise<{ refused: number }> {
  const now = world.declaration;
  await world.apply({ ...now, metadataVersion });
  if (!condition(await world.jobDone(), 'Failed')) {
    throw new Broken('features: an older metadata version was not rejected');
  }
  await expectMetadata(world, now.metadataVersion!);
  await world.apply(now);
  return { refused: 1 };
}

/**
 * Changes a setting that Kafka applies at run time. No process restarts, and all brokers have the value. Without the
 * declaration it returns to the default.
 */
export async function configureLive(world: KafkaWorld, key: string, value: string): Promise<Figures> {
  const { config, ...rest } = world.declaration;
  const fallback = await effective(world, key);
  return underLoad(world, MAINTAINED, () =>
    untouched(world, async () => {
      await world.apply({ ...rest, config: { ...config, [key]: value } });
      await succeeds(world);
      await expectSetting(world, key, value);
      await world.apply({ ...rest, config });
      await succeeds(world);
      await expectSetting(world, key, fallback[0]);
    }),
  );
}

/** Changes a setting that needs a restart. The members restart one at a time. */
export async function configureByRoll(world: KafkaWorld, key: string, value: string): Promise<Figures> {
  return underLoad(world, MAINTAINED, async () => {
    await world.apply({ ...world.declaration, config: { ...world.declaration.config, [key]: value } });
    await world.rolled();
    await expectSetting(world, key, value);
  });
}

/**
 * Members check for a new certificate one after the other, a 24th of a round apart. That must be longer than a restart,
 * like the default of 15 minutes. Otherwise a member stops as soon as the previous one is in sync, which is before its
 * probe makes it Ready.
 */
const SHORTEST_ROUND_SECONDS = 24 * 90;
/** The time for a rolling restart and a renewal. If they take longer, the experiment waits for the next round. */
const PREPARATION_SECONDS = 300;

/**
 * Returns the length of a round that begins within half a minute after a time. Rounds are counted from the start of
 * Unix time.
 */
function roundThatBegins(unixSeconds: number): number {
  let round = SHORTEST_ROUND_SECONDS;
  while (round - (unixSeconds % round) > 30) {
    round++;
  }
  return round;
}

/**
 * Renews the members' certificates, as cert-manager does. Each member restarts itself, and only one of each kind at a
 * time.
 */
export async function renew(world: KafkaWorld): Promise<Figures & { mostDown: number }> {
  const names = (['broker', 'controller'] as const).map((component) => `${CLUSTER}-${component}`);
  const roundSeconds = roundThatBegins(Math.floor(Date.now() / 1000) + PREPARATION_SECONDS);
  await world.apply({ ...world.declaration, renewal: { ...world.declaration.renewal!, roundSeconds } });
  await world.rolled();
  let mostDown = 0;
  const figures = await underLoad(world, MAINTAINED, async () => {
    const before = await serials(world),
      started = await world.members();
    for (const name of names) {
      const certificate = (await world.api.get('cert-manager.io/v1', 'Certificate', name, world.namespace))!;
      const conditions = [
        ...certificate.status.conditions,
        { type: 'Issuing', status: 'True', reason: 'ManuallyTriggered', lastTransitionTime: new Date().toISOString() },
      ];
      await world.api.patch(certificate, { status: { conditions } }, '/status');
    }
    const again = (p: KubeObject) => isReady(p) && !started.some((s) => containerId(s) === containerId(p));
    await world.api.until(
      `${world.namespace}: all have restarted with a new certificate`,
      world.pods(),
      (pods) => {
        for (const name of names) {
          const down = pods.filter((p) => p.metadata.name.startsWith(`${name}-`) && !isReady(p)).length;
          mostDown = Math.max(mostDown, down);
        }
        return pods.every(again);
      },
      roundSeconds + PATIENCE_SECONDS,
    );
    const after = await serials(world);
    for (const [member, serial] of Object.entries(after).filter(([m, s]) => before[m] === s)) {
      throw new Broken(`renewal: ${member} still has ${serial}`);
    }
  });
  if (mostDown !== 1) {
    throw new Broken(`down at once: ${mostDown} members of a kind`);
  }
  return { ...figures, mostDown };
}

/** Returns the serial numbers of the certificates that the members use. */
async function serials(world: KafkaWorld): Promise<Record<string, string>> {
  const rows = (await world.members()).map(async ({ metadata: { name, labels } }) => {
    const told = await world.api.exec(world.namespace, name, labels!['app.kubernetes.io/component'], [
      'openssl',
      'x509',
      '-noout',
      '-serial',
      '-in',
      '/run/member/keystore.pem',
    ]);
    if (told.code !== 0) {
      throw new Error(`${name}: ${told.err}`);
    }
    return [name, told.out.trim()];
  });
  return Object.fromEntries(await Promise.all(rows));
}

/** Replaces the disk of one member with an empty one, as after the loss of a node. The others must restore its data. */
export async function loseDisk(
  cluster: LocalCluster,
  world: KafkaWorld,
  component: Component,
  ordinal: number,
): Promise<Figures> {
  return underLoad(world, { copiesSuffice: true }, async () => {
    const pod = await world.member(component, ordinal);
    cluster.killContainer(pod, component);
    await cluster.emptyVolume(world.namespace, `data-${CLUSTER}-${component}-${ordinal}`);
    await world.api.delete(pod, { gracePeriodSeconds: 0 });
    await world.allReady(PATIENCE_SECONDS, [pod]);
  });
}

async function succeeds(world: KafkaWorld): Promise<void> {
  if (condition(await world.jobDone(2 * PATIENCE_SECONDS), 'Failed')) {
    throw new Broken(`job: failed: ${await jobLog(world)}`);
  }
}

/** Returns the logs of the Job's pods. */
async function jobLog(world: KafkaWorld): Promise<string> {
  const pods = await world.api.list({
    apiVersion: 'v1',
    kind: 'Pod',
    namespace: world.namespace,
    labels: `batch.kubernetes.io/job-name=${world.jobName()}`,
  });
  // not started yet
  const said = await Promise.all(pods.map((pod) => world.api.logs(world.namespace, pod.metadata.name).catch(() => '')));
  return said.join('');
}

/** Runs a function during which no process may restart. */
async function untouched(world: KafkaWorld, deed: () => Promise<void>): Promise<void> {
  const ids = (pods: KubeObject[]) =>
    pods.map((p) => `${p.metadata.name} ${p.metadata.uid} ${p.status?.containerStatuses?.[0]?.restartCount}`);
  const before = ids(await world.members());
  await deed();
  await world.rolled(); // no restart is pending
  const changed = ids(await world.members()).filter((id) => !before.includes(id));
  if (changed.length > 0) {
    throw new Broken(`restarted: ${changed}`);
  }
}

/** Checks the metadata version of a release, such as `4.3`, which is its last metadata version. */
export async function expectMetadata(world: KafkaWorld, release: string): Promise<void> {
  const said = await world.insist(`kafka_tool 60 kafka-features.sh ${CONNECTED} describe`);
  const version = /^Feature: metadata\.version\s.*FinalizedVersionLevel: (\S+)/m.exec(said)?.[1];
  if (version?.split('-')[0] !== release) {
    throw new Broken(`metadata: its version is ${version}, expected ${release}`);
  }
}

/** Checks the value of a setting on each broker. */
async function effective(world: KafkaWorld, key: string): Promise<string[]> {
  const ids = Array.from({ length: world.count('broker') }, (_, id) => id);
  const said = await Promise.all(
    ids.map((id) =>
      world.insist(
        `kafka_tool 60 kafka-configs.sh ${CONNECTED} --describe --all --entity-type brokers --entity-name ${id} | grep -F '  ${key}='`,
      ),
    ),
  );
  return said.map((line) => new RegExp(`^  ${key.replace(/\./g, '\\.')}=(\\S*) `, 'm').exec(line)?.[1] ?? 'nothing');
}

async function expectSetting(world: KafkaWorld, key: string, value: string): Promise<void> {
  const values = await effective(world, key);
  if (values.some((v) => v !== value)) {
    throw new Broken(`setting: ${key} is ${values} on the brokers, expected ${value}`);
  }
}

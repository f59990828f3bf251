// The experiments with several brokers whose steps differ from those on built-in objects.
import { ReplicatedWorld } from './replicated-world';
import { API_VERSION, PATIENCE_SECONDS } from './world';
import { status } from '../../../harness/commands';
import { expected } from '../../../harness/guarantees/broken';
import { poll } from '../../../harness/poll';
import { Figures, seconds } from '../../../harness/record';
import { partitions } from '../assignment';
import { CLUSTER } from '../declaration';
import { underLoad } from '../experiments/experiment';
import { REQUEST_TIMEOUT_SECONDS } from '../experiments/maintenance';

const UNDISTURBED = { copiesSuffice: true, gapBelow: REQUEST_TIMEOUT_SECONDS };

/** Changes the number of brokers in one commit. Each must then hold copies, and no other broker may have restarted. */
export function scale(world: ReplicatedWorld, brokers: number): Promise<Figures> {
  return underLoad(world, UNDISTURBED, async () => {
    const staying = (await world.members('broker')).slice(0, brokers).map(({ metadata }) => metadata.uid);
    await world.apply({ ...world.declaration, brokers });
    const isRebalanced = async () => {
      const kafka = await world.api.get(API_VERSION, 'Kafka', CLUSTER, world.namespace);
      if (kafka!.status.autoRebalance?.state !== 'Idle') return false;
      const all = await partitions(world);
      const holders = new Set(all.flatMap(({ replicas }) => replicas));
      return holders.size === brokers && all.every(({ inSync, moves }) => inSync.length === 3 && !moves);
    };
    await poll(`${brokers} brokers hold the partitions`, isRebalanced, { seconds: PATIENCE_SECONDS, pauseMs: 3000 });
    const running = (await world.allReady()).map(({ metadata }) => metadata.uid);
    expected(
      staying.every((uid) => running.includes(uid)),
      'a broker was restarted',
    );
  });
}

async function untilStatusSays({ strimzi, namespace }: ReplicatedWorld, state: string): Promise<void> {
  const attempt = async () => {
    const { out, err } = await status(strimzi.cluster, CLUSTER, '-n', namespace);
    expected(new RegExp(`^${CLUSTER} +Kafka.* ${state}\\b`, 'm').test(out), `status printed:\n${out}${err}`);
  };
  await poll(`status says ${state}`, attempt, { seconds: 90, pauseMs: 3000 });
}

/** Keeps a broker from starting, and then lets it return. */
export async function reportMissingBroker(world: ReplicatedWorld): Promise<Figures> {
  await untilStatusSays(world, 'healthy');
  const broker = await world.member('broker', 2);
  const openNodes = await world.strimzi.cluster.closeNodes();
  await world.api.delete(broker);
  const named = await seconds(() => untilStatusSays(world, 'at risk')).finally(openNodes);
  await world.allReady(PATIENCE_SECONDS, [broker]);
  await untilStatusSays(world, 'healthy');
  return { named };
}

/** Removes the witness's topic from the manifests. */
export function pruneTopic(world: ReplicatedWorld): Promise<Figures> {
  return underLoad(world, UNDISTURBED, () =>
    world.strimzi.sync(world.objects.filter(({ kind }) => kind !== 'KafkaTopic')),
  );
}

/** Removes the witness's user, but not its NetworkPolicy. The brokers must refuse writes on its open connections. */
export async function revokeGrant({ objects, strimzi, writer }: ReplicatedWorld): Promise<Figures> {
  await writer.goesOn(REQUEST_TIMEOUT_SECONDS);
  const since = Date.now();
  await strimzi.sync(objects.filter(({ kind }) => kind !== 'KafkaUser'));
  const isRefused = async () => Object.keys(writer.refusals(since)).some((reason) => reason.includes('Authorization'));
  await poll('the writer is refused', isRefused, { seconds: 90 });
  return {};
}

// The loss of the volumes of some members, on any backend.
import { setTimeout as sleep } from 'timers/promises';
import { LocalCluster } from '../../../harness/cluster/cluster';
import { status } from '../../../harness/commands';
import { documentedCommands, runCommands } from '../../../harness/documented';
import { expected } from '../../../harness/guarantees/broken';
import { Selection } from '../../../harness/kubernetes/api';
import { isReady } from '../../../harness/kubernetes/status';
import { poll } from '../../../harness/poll';
import { Figures } from '../../../harness/record';
import { CLUSTER } from '../declaration';
import { electUncleanly } from '../runbook';
import { hasStarted, serverLog } from '../server-log';
import { KafkaWorld, PATIENCE_SECONDS } from '../world';

/** Longer than members with empty volumes need to become Ready if nothing stops them. */
const OBSERVED_SECONDS = 45;
const SECTION = 'recover-from-the-loss-of-all-volumes';

/** Checks that `count` members wait on their empty volumes and stay unready, and that `status` names that cause. */
export async function expectWaiting(cluster: LocalCluster, members: Selection, count: number): Promise<Figures> {
  const { api } = cluster;
  const namespace = members.namespace!;
  const allWait = async () => {
    const pods = await api.list(members);
    const logs = await Promise.all(
      pods.map(({ metadata, spec }) => api.logs(namespace, metadata.name, spec.containers[0].name)),
    );
    return logs.filter((log) => log.trimEnd().endsWith(SECTION)).length === count;
  };
  await poll(`${count} members wait on their empty volumes`, allWait, { seconds: 300 });
  await sleep(OBSERVED_SECONDS * 1000);
  expected((await allWait()) && !(await api.list(members)).some(isReady), 'the cluster has opened empty');
  const { exitCode, out } = await status(cluster, '-n', namespace);
  expected(exitCode === 1 && / down .*\n.*its volume is empty/.test(out) && out.includes(SECTION), `status: ${out}`);
  return { waiting: count };
}

/** Runs the manual's commands with which brokers may start without their records. An apply must follow. */
export function permitEmptyStart(cluster: LocalCluster, namespace: string): Promise<void> {
  const commands = documentedCommands('kafka/changes.md', 'Recover from the loss of all volumes');
  return runCommands(cluster, commands.replaceAll('-n orders', `-n ${namespace}`));
}

/**
 * Follows the manual if an empty broker waits because Kafka has fenced it last, and returns whether it did. Kafka
 * chooses that order.
 */
export async function replaceLastLeader(cluster: LocalCluster, world: KafkaWorld, ordinal: number): Promise<boolean> {
  const isUp = async (broker: number) => hasStarted(world, await world.member('broker', broker));
  const isWaiting = async () =>
    (await serverLog(world, await world.member('broker', ordinal))).includes('was the last leader');
  const others = [0, 1, 2].filter((broker) => broker !== ordinal);
  const isDecided = async () =>
    (await Promise.all(others.map(isUp))).every(Boolean) && ((await isWaiting()) || isUp(ordinal));
  await poll('the empty broker starts or waits', isDecided, { seconds: PATIENCE_SECONDS, pauseMs: 2000 });
  if (!(await isWaiting())) return false;
  const { out } = await status(cluster, '-n', world.namespace);
  expected(/ down .*\n.*was the last leader/.test(out) && out.includes('#restore-a-lost-disk'), `status: ${out}`);
  await electUncleanly(cluster, await world.member('broker', others[0]));
  return true;
}

export async function expectRecord({ api }: LocalCluster, namespace: string): Promise<void> {
  const isRecorded = async () =>
    (await api.get('v1', 'ConfigMap', `${CLUSTER}-initialized`, namespace))?.data?.initialized === 'true';
  await poll('the cluster is recorded', isRecorded, { seconds: 300 });
}

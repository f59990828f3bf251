// The loss of all volumes of some members, on any backend.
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

export async function expectRecord({ api }: LocalCluster, namespace: string): Promise<void> {
  const isRecorded = async () => (await api.get('v1', 'ConfigMap', `${CLUSTER}-initialized`, namespace)) !== undefined;
  await poll('the cluster is recorded', isRecorded, { seconds: 300 });
}

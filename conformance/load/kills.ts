// Watches pods for processes that the kernel kills for memory, and for containers that restart.
import { readFileSync } from 'fs';
import { join } from 'path';
import { setTimeout as sleep } from 'timers/promises';
import { nodeCgroup } from '../harness/cluster/cgroups';
import { LocalCluster } from '../harness/cluster/cluster';
import { expected } from '../harness/guarantees/broken';
import { KubeObject } from '../harness/kubernetes/api';
import { Figures } from '../harness/record';

const MIB = 1024 * 1024;

/** The root and the files of the memory controller, in version 1 and 2 of cgroups. */
const CONTROLLERS = [
  { root: '/sys/fs/cgroup/memory', events: 'memory.oom_control', limit: 'memory.limit_in_bytes', anonymous: 'rss' },
  { root: '/sys/fs/cgroup', events: 'memory.events', limit: 'memory.max', anonymous: 'anon' },
];

interface ContainerStatus {
  readonly name: string;
  readonly containerID?: string;
  readonly restartCount: number;
  readonly lastState?: { readonly terminated?: { readonly exitCode: number } };
}

interface Memory {
  readonly kills: number;
  /** The anonymous and the shared memory. The kernel can't reclaim them, unlike the page cache. */
  readonly usedBytes: number;
  readonly limitBytes: number;
}

/** Returns undefined if the container has ended. */
function readMemory(cluster: LocalCluster, pod: KubeObject, { containerID = '' }: ContainerStatus): Memory | undefined {
  const node = nodeCgroup(cluster.parts.run, Number(pod.spec.nodeName.replace('node-', '')));
  const qosClass = pod.status.qosClass === 'Guaranteed' ? '' : pod.status.qosClass.toLowerCase();
  const cgroup = join(node, 'kubepods', qosClass, `pod${pod.metadata.uid}`, containerID.split('//')[1] ?? 'none');
  for (const { root, events, limit, anonymous } of CONTROLLERS) {
    const read = (file: string) => readFileSync(join(root, cgroup, file), 'utf8');
    const field = (text: string, name: string) => Number(new RegExp(`^${name} (\\d+)$`, 'm').exec(text)![1]);
    try {
      const statistics = read('memory.stat');
      return {
        kills: field(read(events), 'oom_kill'),
        usedBytes: field(statistics, anonymous) + field(statistics, 'shmem'),
        limitBytes: Number(read(limit)),
      };
    } catch {
      // the other version, or the container has ended
    }
  }
  return undefined;
}

/** Whether a restarted container has ended without an error, as CloudNativePG's primary does in a switchover. */
async function hasEndedOnPurpose({ api }: LocalCluster, pod: KubeObject, status: ContainerStatus): Promise<boolean> {
  const { namespace, uid, labels = {} } = pod.metadata;
  if (!('cnpg.io/cluster' in labels) || status.lastState?.terminated?.exitCode !== 0) return false;
  // A server that a probe stops can have the same exit code.
  const events = await api.list({ apiVersion: 'v1', kind: 'Event', namespace });
  return !events.some(({ involvedObject, message }) => involvedObject.uid === uid && /failed \w+ probe/.test(message));
}

interface Watched {
  readonly namespace: string;
  readonly labels: string;
  /** The container whose memory is reported. */
  readonly container: string;
}

/**
 * Runs an action, and throws a Broken error as soon as a process is killed for memory or a container restarts. Adds the
 * limit of a container and the most memory that it has used to the figures.
 */
export async function withoutKills(
  cluster: LocalCluster,
  { namespace, labels, container }: Watched,
  action: () => Promise<Figures>,
): Promise<Figures> {
  const knownRestarts = new Map<string, number>();
  let peak: Memory | undefined;
  const look = async (isFirst: boolean) => {
    for (const pod of await cluster.api.list({ apiVersion: 'v1', kind: 'Pod', namespace, labels })) {
      for (const status of (pod.status?.containerStatuses ?? []) as ContainerStatus[]) {
        const place = `${status.name} of ${pod.metadata.name}`;
        const id = `${pod.metadata.uid}/${status.name}`;
        const hasRestarted = !isFirst && status.restartCount > (knownRestarts.get(id) ?? 0);
        knownRestarts.set(id, status.restartCount);
        const wasKilled = hasRestarted && !(await hasEndedOnPurpose(cluster, pod, status));
        expected(!wasKilled, `killed: the container ${place} has restarted: ${JSON.stringify(status.lastState)}`);
        const memory = readMemory(cluster, pod, status);
        expected(!memory?.kills, `killed: a process in the container ${place} has exceeded the memory limit`);
        if (memory && status.name === container && memory.usedBytes > (peak?.usedBytes ?? 0)) {
          peak = memory;
        }
      }
    }
  };
  await look(true);
  const ended = new AbortController();
  const watch = async () => {
    while (!ended.signal.aborted) {
      await sleep(1000);
      await look(false);
    }
  };
  const [figures] = await Promise.all([action().finally(() => ended.abort()), watch()]);
  if (!peak) {
    throw new Error(`no container ${container} has a cgroup, so no kill could have been seen`);
  }
  return { limitMebibytes: peak.limitBytes / MIB, peakMebibytes: Math.ceil(peak.usedBytes / MIB), ...figures };
}

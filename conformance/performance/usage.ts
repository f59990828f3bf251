// Reads the CPU time and the memory of a pod from the kernel, and separates the servers from everything else.
import * as fs from 'fs';
import { cpuSecondsOfPod, nodeCgroup, processesIn } from '../harness/cluster/cgroups';
import { LocalCluster } from '../harness/cluster/cluster';
import { KubeObject } from '../harness/kubernetes/api';

/** The programs of the systems themselves. All other processes of a pod count as probes and scripts. */
const SERVERS = ['haproxy', 'java', 'manager', 'pause', 'pgbouncer', 'postgres', 'valkey-server'];

/**
 * Servers that start processes for their own work. The ended children of other servers are those of the script that
 * became the server.
 */
const FORKING = ['manager', 'postgres'];

/** USER_HZ, which is the same on all architectures that Kubernetes supports. */
const TICKS_PER_SECOND = 100;

/** An amount for a whole pod, and the part of it that is not the servers'. */
export interface Share {
  readonly all: number;
  readonly scripts: number;
}

interface Usage {
  /** Since the start of the pod, with its init containers. */
  readonly cpuSeconds: Share;
  /** The proportional set size: pages that several processes share are divided between them. */
  readonly mebibytes: Share;
}

interface Process {
  readonly name: string;
  readonly cpuSeconds: number;
  readonly mebibytes: number;
}

export function usageOf(cluster: LocalCluster, pod: KubeObject): Usage {
  const node = nodeCgroup(cluster.parts.run, Number(pod.spec.nodeName.replace('node-', ''))),
    uid = pod.metadata.uid!;
  const processes = processesIn(node, `pod${uid}`).flatMap(readProcess);
  const cpuSeconds = cpuSecondsOfPod(node, uid);
  const servers = processes.filter(({ name }) => SERVERS.includes(name));
  if (servers.every(({ name }) => name === 'pause')) {
    throw new Error(`${pod.metadata.name} has no known server among ${processes.map(({ name }) => name)}`);
  }
  const sum = (of: Process[], amount: 'cpuSeconds' | 'mebibytes') =>
    of.reduce((total, process) => total + process[amount], 0);
  const mebibytes = sum(processes, 'mebibytes');
  return {
    cpuSeconds: { all: cpuSeconds, scripts: cpuSeconds - sum(servers, 'cpuSeconds') },
    mebibytes: { all: mebibytes, scripts: mebibytes - sum(servers, 'mebibytes') },
  };
}

/** Returns nothing if the process has ended. */
function readProcess(pid: number): Process[] {
  let stat: string, maps: string;
  try {
    stat = fs.readFileSync(`/proc/${pid}/stat`, 'utf8');
    maps = fs.readFileSync(`/proc/${pid}/smaps_rollup`, 'utf8');
  } catch {
    return [];
  }
  const [, name, fields] = /^\d+ \((.*)\) (.*)$/s.exec(stat)!;
  // fields 14 to 17 of proc_pid_stat(5)
  const [user, system, childrenUser, childrenSystem] = fields.split(' ').slice(11, 15).map(Number);
  const ticks = user + system + (FORKING.includes(name) ? childrenUser + childrenSystem : 0);
  return [
    { name, cpuSeconds: ticks / TICKS_PER_SECOND, mebibytes: Number(/^Pss: +(\d+) kB/m.exec(maps)?.[1] ?? 0) / 1024 },
  ];
}

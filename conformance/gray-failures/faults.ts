// The faults. Each begins on one member, and returns the function that ends it. Pods of other namespaces are not
// affected.
import { execFile } from 'child_process';
import { setTimeout as sleep } from 'timers/promises';
import { promisify } from 'util';
import type { Member } from './target';
import { LocalCluster } from '../harness/cluster/cluster';
import { Disk } from '../harness/cluster/disks';
import { HOST } from '../harness/cluster/network';
import { volumeFolder } from '../harness/cluster/volumes';
import { KubeObject } from '../harness/kubernetes/api';

/** The place of a fault. */
export interface Victim {
  readonly cluster: LocalCluster;
  readonly namespace: string;
  readonly member: Member;
  readonly container: string;
  /** All members, including this one. */
  readonly members: readonly Member[];
}

export type EndFault = () => Promise<void>;
export type Fault = (victim: Victim) => Promise<EndFault>;

/** The faults of the schedules. */
export const FAULTS = {
  'frozen-process': freeze,
  'frozen-sidecar': freeze,
  'hung-disk': hangDisk,
  'full-disk': fillDisk,
  'partition': cutFromAllPods,
  'partition-from-peers': (victim) => cutFrom(victim, peers(victim)),
  'partial-partition': (victim) => cutFrom(victim, peers(victim).slice(0, 1)),
  'one-way-partition': dropOwnConnections,
  'no-dns': (victim) => cutSystemFromPort(victim, 53),
  'no-api-server': (victim) => cutSystemFromPort(victim, 6443),
  'crash': crash,
} satisfies Record<string, Fault>;

export type FaultName = keyof typeof FAULTS;

export const FAULT_NAMES = Object.keys(FAULTS) as FaultName[];
export const DISK_FAULTS: readonly FaultName[] = ['hung-disk', 'full-disk'];
/** The faults that need a second member. */
export const PEER_FAULTS: readonly FaultName[] = ['partition-from-peers', 'partial-partition', 'one-way-partition'];

/** How long a signal waits for a container that another fault or a rolling restart has stopped. */
const CONTAINER_WAIT_SECONDS = 30;

/** Stops all processes of the container with SIGSTOP. The kubelet can still kill them, which ends the fault. */
async function freeze(victim: Victim): Promise<EndFault> {
  const pod = await signal(victim, 'SIGSTOP');
  return async () => {
    if (pod) {
      victim.cluster.signalContainer(pod, victim.container, 'SIGCONT');
    }
  };
}

async function crash(victim: Victim): Promise<EndFault> {
  await signal(victim, 'SIGKILL');
  return async () => {};
}

/** Returns the pod that got the signal, or undefined if the container stays down. */
async function signal(victim: Victim, name: NodeJS.Signals): Promise<KubeObject | undefined> {
  const { cluster, namespace, member, container } = victim;
  for (let second = 0; second < CONTAINER_WAIT_SECONDS; second++) {
    const pod = await cluster.api.get('v1', 'Pod', member.pod, namespace);
    if (pod && cluster.signalContainer(pod, container, name)) {
      return pod;
    }
    await sleep(1000);
  }
  process.stdout.write(`  no ${name} for ${member.pod}, because its container ${container} is down\n`);
  return undefined;
}

async function hangDisk(victim: Victim): Promise<EndFault> {
  const disk = await findDisk(victim);
  await disk.freeze();
  return () => disk.thaw();
}

/** Also takes the space that the server frees meanwhile. */
async function fillDisk(victim: Victim): Promise<EndFault> {
  const disk = await findDisk(victim);
  const stop = await everySecond(() => disk.fill());
  return () => stop().finally(() => disk.free());
}

export async function findDisk({ cluster, namespace, member }: Victim): Promise<Disk> {
  const claim = member.claim && (await cluster.api.get('v1', 'PersistentVolumeClaim', member.claim, namespace));
  if (!claim) {
    throw new Error(`${member.pod} has no claim. Add the faults of disks to \`without\` of the role ${member.role}.`);
  }
  return Disk.at(volumeFolder(cluster.parts.folder, claim));
}

/** Returns the other members of the group, beginning with the next one. */
function peers({ member, members }: Victim): Member[] {
  const group = members.filter((other) => other.group === member.group);
  const index = group.findIndex(({ pod }) => pod === member.pod);
  return [...group.slice(index + 1), ...group.slice(0, index)];
}

/** The member still reaches DNS and the API server. The kubelet and clients in the test's process still reach it. */
function cutFromAllPods(victim: Victim): Promise<EndFault> {
  return dropPackets(victim, (addresses) =>
    addresses([victim.member]).flatMap((own) => [`FORWARD --source ${own}`, `FORWARD --destination ${own}`]),
  );
}

function cutFrom(victim: Victim, others: readonly Member[]): Promise<EndFault> {
  return dropPackets(victim, (addresses) => [
    ...between(addresses([victim.member]), addresses(others)),
    ...between(addresses(others), addresses([victim.member])),
  ]);
}

/** The member's connections to all other members hang, while their connections to it work. */
function dropOwnConnections(victim: Victim): Promise<EndFault> {
  const others = victim.members.filter(({ pod }) => pod !== victim.member.pod);
  return dropPackets(victim, (addresses) => openedBy(addresses([victim.member]), addresses(others)));
}

/** The connections of its peers to the member hang, while its own connections work. */
export function dropIncomingConnections(victim: Victim): Promise<EndFault> {
  return dropPackets(victim, (addresses) => openedBy(addresses(peers(victim)), addresses([victim.member])));
}

/** No member reaches this port of the control plane. Clients and the kubelets still do. */
function cutSystemFromPort(victim: Victim, port: number): Promise<EndFault> {
  return dropPackets(victim, (addresses) =>
    addresses(victim.members).flatMap((source) =>
      ['tcp', 'udp'].map((protocol) => `INPUT --source ${source} --destination ${HOST} -p ${protocol} --dport ${port}`),
    ),
  );
}

function between(sources: readonly string[], destinations: readonly string[]): string[] {
  return sources.flatMap((source) => destinations.map((to) => `FORWARD --source ${source} --destination ${to}`));
}

/** Matches only the connections that the sources have opened. */
function openedBy(sources: readonly string[], destinations: readonly string[]): string[] {
  return between(sources, destinations).map((rule) => `${rule} --match conntrack --ctdir ORIGINAL`);
}

/**
 * Drops packets on the cluster's bridge, and renews the rules when pods get other addresses. The table `mangle` sees
 * the pod behind the address of a Service, and comes before the rules of NetworkPolicies.
 */
async function dropPackets(
  { cluster, namespace }: Victim,
  rulesFor: (addresses: (members: readonly Member[]) => string[]) => string[],
): Promise<EndFault> {
  const active = new Set<string>();
  const iptables = (verb: string, rule: string) =>
    promisify(execFile)('iptables', ['--wait', '--table', 'mangle', verb, ...rule.split(' '), '--jump', 'DROP'], {
      env: cluster.processEnv(),
    });
  const setRules = async (wanted: readonly string[]) => {
    for (const rule of wanted.filter((each) => !active.has(each))) {
      await iptables('--append', rule);
      active.add(rule);
    }
    for (const rule of [...active].filter((each) => !wanted.includes(each))) {
      await iptables('--delete', rule);
      active.delete(rule);
    }
  };
  const stop = await everySecond(async () => {
    const pods = await cluster.api.list({ apiVersion: 'v1', kind: 'Pod', namespace });
    const address = ({ pod }: Member) => pods.find(({ metadata }) => metadata.name === pod)?.status.podIP ?? [];
    await setRules(rulesFor((members) => members.flatMap(address)));
  });
  return () => stop().finally(() => setRules([]));
}

/** Runs an action now, and then every second. The returned function stops that, and throws if an action has failed. */
async function everySecond(action: () => Promise<void>): Promise<() => Promise<void>> {
  await action();
  let stopped = false;
  const repeat = async () => {
    for (await sleep(1000); !stopped; await sleep(1000)) {
      await action();
    }
  };
  const repeating = repeat();
  repeating.catch(() => {}); // the returned function reports it
  return () => {
    stopped = true;
    return repeating;
  };
}

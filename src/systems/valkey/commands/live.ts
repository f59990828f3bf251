import { join } from 'path';
import { scriptReader } from '../../../core/script/script-folder';
import {
  execArguments,
  findFact,
  Fault,
  CheckResults,
  LiveDefinition,
  healthCheckScript,
  CheckOutput,
  findVolumeFault,
  isOnlyFull,
  LoggedFault,
  RunningPod,
} from '../../../support/model/live';
import { parseImage } from '../../../support/model/read/image';

const readScript = scriptReader(join(__dirname, 'scripts'));
const readPodScript = scriptReader(join(__dirname, '../scripts'));

const ALERTS_PAGE = 'docs/runbooks/valkey.md';
const CONNECTIONS_RUNBOOK = `${ALERTS_PAGE}#valkeyconnectionsnearlimit`;
const DNS_RUNBOOK = 'docs/troubleshooting.md#pods-cant-resolve-dns-names';

/** A single server, or pods with a server, a Sentinel and a proxy each. */
export const VALKEY_LIVE: LiveDefinition = {
  deepHealth: {
    checks: (ready) =>
      ready.map((member) => ({
        candidates: [member],
        script: healthCheckScript(readPodScript('proxy-state.sh') + readScript('health.sh')),
        timeoutSeconds: 90,
      })),
    faults(results) {
      const blocking = writeFaults(results);
      return [
        ...results.outputs.filter(lacksDns).map(dnsFault),
        ...blocking,
        ...results.outputs.flatMap((output) => memberFaults(output, blocking.length > 0)),
      ];
    },
  },

  findFaultInPeerLog: findRepeatedSynchronization,

  clientArguments([member]) {
    const program = parseImage(member.object?.spec.containers[0].image).name === 'redis' ? 'redis-cli' : 'valkey-cli';
    const throughProxy = ['--tls', '--cacert', '/etc/tls/ca.crt', '-p', '6380'];
    return execArguments(member, program, ...(member.pool.replicas > 1 ? throughProxy : ['-s', '/tmp/valkey.sock']));
  },

  runbooks: {
    volume: `${ALERTS_PAGE}#valkeyvolumefilling`,
    job: `${ALERTS_PAGE}#valkeyjobfailed`,
    backup: `${ALERTS_PAGE}#valkeybackupold`,
  },
};

/**
 * Returns a fault if no primary accepts writes. There may be several, because a deposed primary keeps its role for a
 * while.
 */
function writeFaults({ outputs, isComplete }: CheckResults): Fault[] {
  const primaries = outputs.filter((output) => findFact(output, 'role') === 'master');
  if (!isComplete || primaries.some((output) => findWriteRefusal(output) === undefined)) return [];
  const full = outputs.find(isServerFull);
  if (full && primaries.length === 0) {
    // A single server keeps its clients, and so do proxies until their checks have failed.
    if (!outputs.every((output) => findFact(output, 'proxy') === 'none')) return [];
    const text = 'has no free connection for the checks of the proxies, which therefore refuse all clients';
    return [{ effect: 'blocked', member: full.member.name, text, runbook: CONNECTIONS_RUNBOOK }];
  }
  if (primaries.length === 0) {
    return [
      { effect: 'blocked', text: 'no Ready server answers as the primary', runbook: `${ALERTS_PAGE}#valkeynoprimary` },
    ];
  }
  const [primary] = primaries;
  const { text, alert } = findWriteRefusal(primary)!;
  const runbook = `${ALERTS_PAGE}#${alert}`;
  return [{ effect: 'blocked', member: primary.member.name, text: `refuses writes: ${text}`, runbook }];
}

function isServerFull({ facts }: CheckOutput): boolean {
  return facts.has('server-full');
}

function lacksDns({ facts }: CheckOutput): boolean {
  return facts.has('unresolved');
}

function dnsFault(output: CheckOutput): Fault {
  const text = `can't resolve DNS names such as ${findFact(output, 'unresolved')}`;
  return { effect: 'impaired', member: output.member.name, text, runbook: DNS_RUNBOOK };
}

function lacksReplicas(primary: CheckOutput): boolean {
  return Number(findFact(primary, 'min_slaves_good_slaves')) < Number(findFact(primary, 'required-replicas'));
}

function findWriteRefusal(primary: CheckOutput): { text: string; alert: string } | undefined {
  const number = (key: string) => Number(findFact(primary, key));
  if (findFact(primary, 'aof_last_write_status') === 'err') {
    return { text: "it can't write to its volume", alert: 'valkeyvolumefilling' };
  }
  if (lacksReplicas(primary)) return { text: 'too few replicas follow it', alert: 'valkeyreplicamissing' };
  // a refused command frees its buffers, so the usage stays just below the limit
  const isFull = number('maxmemory') > 0 && number('used_memory') >= 0.99 * number('maxmemory');
  return isFull && findFact(primary, 'maxmemory_policy') === 'noeviction'
    ? { text: 'its memory is full', alert: 'valkeymemoryfilling' }
    : undefined;
}

/** `isBlocked`: whether no primary accepts writes, which explains the state of each proxy. */
function memberFaults(output: CheckOutput, isBlocked: boolean): Fault[] {
  const member = output.member.name;
  const volume = findVolumeFault(output);
  if (isServerFull(output)) return isBlocked ? [] : [connectionsFault(output)];
  if (!output.facts.has('role')) {
    return [
      {
        effect: 'impaired',
        member,
        text: volume ?? 'does not answer',
        runbook: `${ALERTS_PAGE}#valkeyservernotanswering`,
      },
    ];
  }
  // a cache has a small volume that it doesn't write to
  if (!volume || output.member.pool.storage.value === 'pod') return replicationFaults(output, isBlocked);
  const fault = { member, text: volume, runbook: VALKEY_LIVE.runbooks.volume };
  return isOnlyFull(output) && findFact(output, 'aof_last_write_status') !== 'err'
    ? [{ ...fault, effect: 'endangered' }, ...replicationFaults(output, isBlocked)]
    : [{ ...fault, effect: 'impaired' }];
}

function connectionsFault({ member }: CheckOutput): Fault {
  const text = 'refuses new clients, because all connections are used';
  return { effect: 'warning', member: member.name, text, runbook: CONNECTIONS_RUNBOOK };
}

/** Returns the faults of a member's link to the primary, of its Sentinel and of its proxy. */
function replicationFaults(output: CheckOutput, isBlocked: boolean): Fault[] {
  // DNS explains them all: Sentinel blocks in each lookup, so it only seems frozen.
  if (lacksDns(output)) return [];
  const impaired = (text: string, runbook: string): Fault[] => [
    { effect: 'impaired', member: output.member.name, text, runbook },
  ];
  const [sentinel, proxy] = [findFact(output, 'sentinel'), findFact(output, 'proxy')];
  const frozenPage = 'docs/valkey/README.md#frozen-processes-and-probes';
  if (findFact(output, 'master_link_status') === 'down') {
    return impaired('does not follow the primary', `${ALERTS_PAGE}#valkeyreplicadisconnected`);
  }
  if (sentinel === '') return impaired('has a Sentinel that does not answer', frozenPage);
  if (sentinel?.startsWith('OK') === false) {
    return !isBlocked && findFact(output, 'role') === 'master' && lacksReplicas(output)
      ? impaired(
          'is a former primary that is cut off from the other pods, and its last writes are lost',
          `${ALERTS_PAGE}#valkeyreplicadisconnected`,
        )
      : impaired('has a Sentinel that reaches no majority', `${ALERTS_PAGE}#valkeynoprimary`);
  }
  if (proxy === 'full') return [connectionsFault(output)];
  if (proxy === undefined || proxy === 'master' || (proxy === 'none' && isBlocked)) return [];
  return impaired('has a proxy that leads to no primary', frozenPage);
}

const SYNCHRONIZATION_PAGE = 'docs/valkey/README.md#full-synchronization-under-writes';
const OVERFLOW =
  / (addr=\S+) .* flags=S .* (omem=\d+) .*?((scheduled to be )?closed .*for overcoming of output buffer limits)/;
const TIMEOUT = /Disconnecting timedout replica/;

/** Returns a fault if the log of the primary shows that the full synchronizations of a replica don't end. */
function findRepeatedSynchronization(
  { name }: RunningPod,
  primary: RunningPod,
  lines: readonly string[],
): LoggedFault | undefined {
  const starts = findFullSynchronizations(name, lines);
  const since = lines.slice(starts[0]).reverse();
  const overflow = since.map((line) => OVERFLOW.exec(line)).find(Boolean);
  const timeout = since.find((line) => TIMEOUT.test(line) && line.includes(`${name}.`));
  if (starts.length < (overflow || timeout ? 2 : 3)) return undefined;
  const text = `has started ${starts.length} full synchronizations without catching up`;
  const fault = { effect: 'impaired', member: name, runbook: SYNCHRONIZATION_PAGE } as const;
  if (overflow) {
    return {
      ...fault,
      text: `${text}: the writes during each one exceed its output buffer on ${primary.name}`,
      next: 'raise resources.memory, or write less until it has caught up',
      line: `Client ${overflow.slice(1, 4).join(' ')}`,
    };
  }
  if (!timeout) return { ...fault, text, next: `read its log and that of ${primary.name}` };
  const next = 'look for a slow disk, CPU or network';
  return { ...fault, text: `${text}: ${primary.name} disconnects it after a timeout`, next, line: timeout };
}

/**
 * Returns the lines at which the primary forks for a replica. Its requests can't be counted, because a synchronization
 * with two channels has three.
 */
function findFullSynchronizations(replica: string, lines: readonly string[]): number[] {
  const starts: number[] = [];
  let isWaiting = false;
  for (const [i, line] of lines.entries()) {
    if (line.includes(` ${replica}.`) && /asks for synchronization|request from \S+ accepted/.test(line)) {
      isWaiting = line.includes('asks for');
    } else if (isWaiting && line.includes('Starting BGSAVE for SYNC')) {
      starts.push(i);
      isWaiting = false;
    }
  }
  return starts;
}

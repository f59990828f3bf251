import { execIn, factOf, Fault, Hearing, LiveDefinition, questionScript, Reply, volumeFault } from '../live';
import { imageOf } from '../read/image';

const ALERTS = 'docs/valkey/alerts.md';

/** A single server, or pods with a server, a Sentinel and a proxy each. */
export const VALKEY_LIVE: LiveDefinition = {
  inquiry: {
    questions: (ready) =>
      ready.map((member) => ({ members: [member], script: questionScript('valkey.sh'), seconds: 80 })),
    faults: (hearing) => [...writeFaults(hearing), ...hearing.replies.flatMap(memberFault)],
  },

  client([member]) {
    const program = imageOf(member.object?.spec.containers[0].image).name === 'redis' ? 'redis-cli' : 'valkey-cli';
    const throughProxy = ['--tls', '--cacert', '/etc/tls/ca.crt', '-p', '6380'];
    return execIn(member, program, ...(member.pool.replicas > 1 ? throughProxy : ['-s', '/tmp/valkey.sock']));
  },

  pages: {
    volume: `${ALERTS}#valkeyvolumefilling`,
    job: `${ALERTS}#valkeyjobfailed`,
    backup: `${ALERTS}#valkeybackupold`,
  },
};

/** A deposed primary keeps its role for a while, so writes work if any primary accepts them. */
function writeFaults({ replies, isComplete }: Hearing): Fault[] {
  const primaries = replies.filter((reply) => factOf(reply, 'role') === 'master');
  if (!isComplete || primaries.some((reply) => refusal(reply) === undefined)) return [];
  if (primaries.length === 0) {
    return [{ effect: 'blocked', text: 'no Ready server answers as the primary', page: `${ALERTS}#valkeynoprimary` }];
  }
  const [primary] = primaries;
  const text = `refuses writes: ${refusal(primary)}`;
  return [{ effect: 'blocked', member: primary.member.name, text, page: `${ALERTS}#valkeywritesrefused` }];
}

function refusal(primary: Reply): string | undefined {
  const number = (key: string) => Number(factOf(primary, key));
  if (factOf(primary, 'aof_last_write_status') === 'err') return "it can't write to its volume";
  if (number('min_slaves_good_slaves') < number('required-replicas')) return 'too few replicas follow it';
  // a refused command frees its buffers, so the usage stays just below the limit
  const isFull = number('maxmemory') > 0 && number('used_memory') >= 0.99 * number('maxmemory');
  return isFull && factOf(primary, 'maxmemory_policy') === 'noeviction' ? 'its memory is full' : undefined;
}

function memberFault(reply: Reply): Fault[] {
  const impaired = (text: string, page: string): Fault[] => [
    { effect: 'impaired', member: reply.member.name, text, page },
  ];
  const volume = volumeFault(reply);
  const [sentinel, proxy] = [factOf(reply, 'sentinel'), factOf(reply, 'proxy')];
  const frozen = 'docs/valkey/README.md#frozen-processes-and-probes';
  if (!reply.facts.has('role')) return impaired(volume ?? 'does not answer', `${ALERTS}#valkeyservernotanswering`);
  // a cache has a small volume that it doesn't write to
  if (volume && reply.member.pool.storage.value !== 'pod') return impaired(volume, `${ALERTS}#valkeyvolumefilling`);
  if (factOf(reply, 'master_link_status') === 'down') {
    return impaired('does not follow the primary', `${ALERTS}#valkeyreplicadisconnected`);
  }
  if (sentinel === '') return impaired('has a Sentinel that does not answer', frozen);
  if (sentinel?.startsWith('OK') === false) {
    return impaired('has a Sentinel that reaches no majority', `${ALERTS}#valkeynoprimary`);
  }
  return proxy === undefined || proxy === 'master' ? [] : impaired('has a proxy that leads to no primary', frozen);
}

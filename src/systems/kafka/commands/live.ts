import { join } from 'path';
import { formatCount } from '../../../core/guarantees/words';
import { groupByKeys } from '../../../core/manifests/lookups';
import { asMaps } from '../../../core/manifests/value';
import { scriptReader } from '../../../core/script/script-folder';
import {
  execArguments,
  Fault,
  CheckOutput,
  CheckResults,
  findVolumeFault,
  HealthCheck,
  LiveDefinition,
  healthCheckScript,
  isOnlyFull,
  RunningPod,
} from '../../../support/model/live';
import { formatShortList } from '../../../support/model/words';

const readScript = scriptReader(join(__dirname, 'scripts'));

const PAGE = 'docs/runbooks/kafka.md';

/** The check fails in a member that is cut off, so a second one is tried. */
const MAX_MEMBERS_TRIED = 2;
/** The controllers fence a broker after 9 s without a heartbeat. */
const MAX_LAG_MILLISECONDS = 10_000;

const LIST_TOPICS =
  '. /run/member/files/kafka-member.sh; kafka_tool 60 kafka-topics.sh --bootstrap-server "$(own_name):$BROKER_PORT" ' +
  '--command-config "$(admin_configuration 60)" --describe';

export const KAFKA_LIVE: LiveDefinition = {
  deepHealth: {
    checks: (ready) =>
      [
        healthCheck('quorum', membersWithRole('controller', ready)),
        healthCheck('partitions', membersWithRole('broker', ready)),
        ...ready.map((member) => healthCheck('volume', [member])),
      ].filter(({ candidates }) => candidates.length > 0),
    faults: (results) => [
      ...results.outputs.flatMap(volumeFaults),
      ...partitionFaults(results),
      ...quorumFaults(results),
    ],
  },
  clientArguments: (ready) => execArguments(membersWithRole('broker', ready)[0] ?? ready[0], 'bash', '-c', LIST_TOPICS),
  runbooks: { volume: `${PAGE}#kafkavolumefull`, job: `${PAGE}#kafkajobfailed` },
};

function healthCheck(subject: string, members: readonly RunningPod[]): HealthCheck {
  const script = healthCheckScript(readScript('health.sh'));
  return { candidates: members.slice(0, MAX_MEMBERS_TRIED), script, args: [subject], timeoutSeconds: 110 };
}

function volumeFaults(output: CheckOutput): Fault[] {
  const text = findVolumeFault(output);
  const runbook = output.facts.has('stalled-seconds') ? `${PAGE}#kafkabrokerstalled` : KAFKA_LIVE.runbooks.volume;
  const effect = isOnlyFull(output) ? 'endangered' : 'impaired';
  return text ? [{ effect, member: output.member.name, text, runbook }] : [];
}

/** Returns the brokers or the controllers. A member may have both roles. */
function membersWithRole(role: string, members: readonly RunningPod[]): RunningPod[] {
  return members.filter(({ pool }) => pool.role.includes(role));
}

function nodeIdOf({ object, ordinal }: RunningPod): string {
  const offset = asMaps(object?.spec.containers[0].env).find(({ name }) => name === 'NODE_ID_OFFSET');
  return String(Number(offset?.value ?? 0) + ordinal);
}

function factRows({ outputs }: CheckResults, key: string): string[][] {
  return outputs.flatMap(({ facts }) => facts.get(key) ?? []).map((line) => line.split(' '));
}

interface Partition {
  readonly name: string;
  readonly inSync: readonly string[];
  /** The replicas that are neither in sync nor still being added. */
  readonly lagging: readonly string[];
}

function readPartitions(results: CheckResults, key: string): Partition[] {
  return factRows(results, key).map(([name, ...lists]) => {
    const [replicas, inSync, adding] = lists.map((ids) => ids.split(',').filter(Boolean));
    return { name, inSync, lagging: replicas.filter((id) => !inSync.includes(id) && !adding.includes(id)) };
  });
}

function partitionFaults(results: CheckResults): Fault[] {
  const ready = membersWithRole('broker', results.members).filter(({ isReady }) => isReady);
  const underMinIsr = readPartitions(results, 'under-min-isr');
  const names = `${formatCount(underMinIsr.length, 'partition')} (${formatShortList(
    underMinIsr.map(({ name }) => name),
    2,
  )})`;
  const isolated = findIsolatedLeader(underMinIsr, ready);
  if (isolated) {
    const text = `is the only in-sync replica of ${names}, although the others are Ready; they refuse writes`;
    return [{ effect: 'blocked', member: isolated.name, text, runbook: `${PAGE}#kafkabrokerisolated` }];
  }
  const lagging = groupByKeys(readPartitions(results, 'under-replicated'), (partition) => partition.lagging);
  const faults = ready.flatMap((broker): Fault[] => {
    const partitions = lagging.get(nodeIdOf(broker))?.length ?? 0;
    const text = `is missing from the in-sync replicas (ISR) of ${formatCount(partitions, 'partition')}`;
    return partitions === 0
      ? []
      : [{ effect: 'impaired', member: broker.name, text, runbook: `${PAGE}#kafkaunderreplicated` }];
  });
  if (underMinIsr.length === 0) return faults;
  const text = `too few replicas are in sync for writes to ${names}`;
  return [{ effect: 'blocked', text, runbook: `${PAGE}#kafkaunderminisr` }, ...faults];
}

/**
 * Returns the broker that is the only in-sync replica of all these partitions although the others are Ready. A leader
 * that the other brokers don't reach removes them from its ISRs, so that they seem to be at fault.
 */
function findIsolatedLeader(underMinIsr: readonly Partition[], ready: readonly RunningPod[]): RunningPod | undefined {
  const byId = new Map(ready.map((broker) => [nodeIdOf(broker), broker]));
  const remaining = new Set(underMinIsr.flatMap(({ inSync }) => inSync));
  const othersAreReady = underMinIsr.every(({ lagging }) => lagging.every((id) => byId.has(id)));
  return remaining.size === 1 && othersAreReady ? byId.get([...remaining][0]) : undefined;
}

/**
 * Returns a fault for each Ready member that lags behind the metadata quorum. In the output, a member with a replaced
 * disk has two rows, and one that has been down for long has none.
 */
function quorumFaults(results: CheckResults): Fault[] {
  const rows = factRows(results, 'node');
  if (rows.length === 0) return [];
  const caughtUpIds = new Set(rows.filter(([, , , lag]) => Number(lag) <= MAX_LAG_MILLISECONDS).map(([id]) => id));
  return results.members
    .filter((member) => member.isReady && !caughtUpIds.has(nodeIdOf(member)))
    .map(({ name }) => ({
      effect: 'impaired',
      member: name,
      text: 'does not follow the active controller',
      runbook: `${PAGE}#kafkametadatalag`,
    }));
}

import { join } from 'path';
import { formatCount } from '../../../core/guarantees/words';
import { KubeObject } from '../../../core/manifests/kube-object';
import { groupByKeys } from '../../../core/manifests/lookups';
import { asMaps, at } from '../../../core/manifests/value';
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
import { podSpecOf } from '../../../support/model/read/workload';
import { formatShortList } from '../../../support/model/words';

const readScript = scriptReader(join(__dirname, 'scripts'));

const PAGE = 'docs/runbooks/kafka.md';
const RUNBOOKS = { volume: `${PAGE}#kafkavolumefull`, job: `${PAGE}#kafkajobfailed` };

/** The check fails in a member that is cut off, so a second one is tried. */
const MAX_MEMBERS_TRIED = 2;
/** The controllers fence a broker after 9 s without a heartbeat. */
const MAX_LAG_MILLISECONDS = 10_000;

const LIST_TOPICS =
  'kafka_tool 60 kafka-topics.sh --bootstrap-server "$(own_name):$BROKER_PORT" ' +
  '--command-config "$(admin_configuration 60)" --describe';

/** The user's name in a principal, with or without a certificate. */
const PRINCIPAL = /User:(?:CN=)?([^,\s]+)/;

/**
 * The refusals that stop a producer or a consumer: StandardAuthorizerData.logAuditMessage. Clients get over others,
 * such as that of a topic's settings.
 */
const DENIED = new RegExp(
  `Principal = ${PRINCIPAL.source}\\S* is Denied operation = (?:READ|WRITE|DESCRIBE .* request = (?:Metadata|FindCoordinator)) `,
);

interface Backend {
  /** The file in a member with the functions of kafka-member.sh. */
  readonly functions: string;
  /** A script that may end a health check before it sources that file. */
  readonly guardScript?: string;
  declaredUsers(objects: readonly KubeObject[]): string[];
}

export function kafkaLive({ functions, guardScript, declaredUsers }: Backend): LiveDefinition {
  const healthCheck = (subject: string, members: readonly RunningPod[]): HealthCheck => ({
    candidates: members.slice(0, MAX_MEMBERS_TRIED),
    script: healthCheckScript(
      `FUNCTIONS=${functions}\n${guardScript ? readScript(guardScript) : ''}${readScript('health.sh')}`,
    ),
    args: [subject],
    timeoutSeconds: 110,
  });
  return {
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
    refusals: { pattern: DENIED, text: 'has been denied access', declaredUsers },
    clientArguments: (ready) =>
      execArguments(membersWithRole('broker', ready)[0] ?? ready[0], 'bash', '-c', `. ${functions}; ${LIST_TOPICS}`),
    runbooks: RUNBOOKS,
  };
}

export const KAFKA_LIVE = kafkaLive({ functions: '/run/member/files/kafka-member.sh', declaredUsers: usersOfJob });

/** The Job has the principals in a variable, or in ConfigMaps if they are many. */
function usersOfJob(objects: readonly KubeObject[]): string[] {
  const variables = objects.flatMap((one) => asMaps(podSpecOf(one).containers)).flatMap(({ env }) => asMaps(env));
  const lists = [
    ...variables.filter(({ name }) => name === 'PRINCIPALS').map(({ value }) => value),
    ...objects.map((one) => at(one, 'data', 'PRINCIPALS')),
  ];
  return lists.flatMap((list) => String(list).split('\n')).flatMap((line) => PRINCIPAL.exec(line)?.[1] ?? []);
}

function volumeFaults(output: CheckOutput): Fault[] {
  const text = findVolumeFault(output);
  const runbook = output.facts.has('stalled-seconds') ? `${PAGE}#kafkabrokerstalled` : RUNBOOKS.volume;
  const effect = isOnlyFull(output) ? 'endangered' : 'impaired';
  return text ? [{ effect, member: output.member.name, text, runbook }] : [];
}

/** Returns the brokers or the controllers. A member may have both roles. */
function membersWithRole(role: string, members: readonly RunningPod[]): RunningPod[] {
  return members.filter(({ pool }) => pool.role.includes(role));
}

/** The name of a pod ends with its ordinal, and on Strimzi with its node ID. */
function nodeIdOf(member: RunningPod): string {
  const offset = asMaps(member.object?.spec.containers[0].env).find(({ name }) => name === 'NODE_ID_OFFSET');
  return String(Number(offset?.value ?? 0) + Number(member.name.split('-').at(-1)));
}

function factRows({ outputs }: CheckResults, key: string): string[][] {
  return outputs.flatMap(({ facts }) => facts.get(key) ?? []).map((line) => line.split(' '));
}

interface Partition {
  readonly name: string;
  readonly hasLeader: boolean;
  readonly inSync: readonly string[];
  /** The replicas that are neither in sync nor still being added. */
  readonly lagging: readonly string[];
}

function readPartitions(results: CheckResults, key: string): Partition[] {
  return factRows(results, key).map(([name, ...lists]) => {
    const [replicas, inSync, adding, , leader] = lists.map((ids) => ids.split(',').filter(Boolean));
    const lagging = replicas.filter((id) => !inSync.includes(id) && !adding.includes(id));
    return { name, hasLeader: leader?.[0] !== 'none', inSync, lagging };
  });
}

function formatPartitions(partitions: readonly Partition[]): string {
  const names = partitions.map(({ name }) => name);
  return `${formatCount(names.length, 'partition')} (${formatShortList(names, 2)})`;
}

function partitionFaults(results: CheckResults): Fault[] {
  const ready = membersWithRole('broker', results.members).filter(({ isReady }) => isReady);
  const underMinIsr = readPartitions(results, 'under-min-isr');
  const offline = underMinIsr.filter(({ hasLeader }) => !hasLeader);
  if (offline.length > 0) {
    const text = `no broker leads ${formatPartitions(offline)}`;
    return [{ effect: 'blocked', text, runbook: `${PAGE}#kafkaofflinepartitions` }];
  }
  const names = formatPartitions(underMinIsr);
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

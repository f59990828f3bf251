import { join } from 'path';
import { at } from '../../../core/manifests/value';
import { MIN_FREE_CASSANDRA_VOLUME_RATIO } from '../../../core/metrics/thresholds';
import { scriptReader } from '../../../core/script/script-folder';
import {
  execArguments,
  findFact,
  Fault,
  CheckResults,
  LiveDefinition,
  healthCheckScript,
  CheckOutput,
  RunningPod,
  findVolumeFault,
  isOnlyFull,
} from '../../../support/model/live';
import { formatShortList } from '../../../support/model/words';
import { INTERNODE_PORT } from '../identity';

const readScript = scriptReader(join(__dirname, 'scripts'));

const PAGE = 'docs/runbooks/cassandra.md';
const MEMBER_DOWN_PAGE = `${PAGE}#cassandramemberdown`;

export const CASSANDRA_LIVE: LiveDefinition = {
  deepHealth: {
    checks: (ready) =>
      ready.map((member) => ({
        candidates: [member],
        script: healthCheckScript(readScript('health.sh')),
        args: [String(INTERNODE_PORT.containerPort)],
        timeoutSeconds: 95,
      })),
    faults: (results) => [...results.outputs.flatMap(memberFaults), ...ringFaults(results)],
  },
  minFreeVolumeRatio: MIN_FREE_CASSANDRA_VOLUME_RATIO,
  clientArguments: ([member]) => execArguments(member, 'cqlsh'),
  runbooks: { volume: `${PAGE}#cassandravolumefilling`, job: `${PAGE}#cassandrajobfailed` },
};

function memberFaults(output: CheckOutput): Fault[] {
  const baseFault = { effect: 'impaired', member: output.member.name } as const;
  const volume = findVolumeFault(output);
  if (volume) {
    const effect = isOnlyFull(output) ? 'endangered' : 'impaired';
    return [{ ...baseFault, effect, text: volume, runbook: CASSANDRA_LIVE.runbooks.volume }];
  }
  const error = findFact(output, 'silent');
  return error === undefined
    ? []
    : [{ ...baseFault, text: `does not answer nodetool${error && `: ${error}`}`, runbook: MEMBER_DOWN_PAGE }];
}

/**
 * Compares the members' views of the ring, and their connections to each other. The view of a member that reaches no
 * other member is not evidence against the others.
 */
function ringFaults({ outputs, members, inventory }: CheckResults): Fault[] {
  // the ring lists a member under the address of its Service, and a replacement under that of its pod
  const addresses = ({ name, object, pool }: RunningPod) => [
    at(inventory.findByName('Service', name, pool.source), 'spec', 'clusterIP'),
    at(object, 'status', 'podIP'),
  ];
  const isAmong = (listed: readonly unknown[], member: RunningPod) =>
    addresses(member).some((one) => listed.includes(one));
  const ready = members.filter(({ isReady }) => isReady);
  const views = outputs
    .filter(({ facts }) => facts.has('ring'))
    .map(({ member, facts }) => {
      const up = (facts.get('ring') ?? []).filter((line) => line.startsWith('U')).map((line) => line.split(' ')[1]);
      const others = ready.filter((other) => other !== member);
      const down = others.filter((other) => !isAmong(up, other));
      const unreachable = others.filter((other) => isAmong(facts.get('unreachable') ?? [], other));
      return { member, others, down, unreachable };
    });
  const connected = views.filter(({ others, down, unreachable }) => down.length + unreachable.length < others.length);
  const memberStateFaults = ready.flatMap((member): Fault[] => {
    const fault = (effect: Fault['effect'], text: string) => [
      { effect, member: member.name, text, runbook: MEMBER_DOWN_PAGE },
    ];
    const ownView = views.find((view) => view.member === member);
    if (ownView && ownView.others.length > 0 && !connected.includes(ownView)) {
      return fault('impaired', 'reaches no other member');
    }
    const witnesses = connected.filter((view) => view !== ownView);
    const reportedDownBy = witnesses.filter(({ down }) => down.includes(member)).map((view) => view.member.name);
    if (reportedDownBy.length === 0) return [];
    return fault(
      reportedDownBy.length === witnesses.length ? 'impaired' : 'warning',
      `is down in the ring of ${formatShortList(reportedDownBy)}`,
    );
  });
  const connectionFaults = connected.flatMap(({ member, unreachable }) => unreachablePeerFaults(member, unreachable));
  return [...memberStateFaults, ...connectionFaults];
}

/** A member keeps sending requests to the peers that are up in its ring, also if it can't connect to them. */
function unreachablePeerFaults({ name }: RunningPod, unreachable: RunningPod[]): Fault[] {
  if (unreachable.length === 0) return [];
  const peers = formatShortList(unreachable.map((peer) => peer.name));
  const text = `can't connect to ${peers}, so the requests that it coordinates can time out`;
  return [{ effect: 'warning', member: name, text, runbook: `${PAGE}#cassandratimeouts` }];
}

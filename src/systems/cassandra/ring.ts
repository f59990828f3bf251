import { CassandraOptions } from './cassandra-options';
import { NODE, SINGLE_RACK } from './identity';
import { majorityOf } from '../../core/guarantees/arithmetic';
import { PropEdits } from '../../core/guarantees/declaration';
import { COUNTING_RULES } from '../../core/guarantees/edits';
import { fix } from '../../core/guarantees/fix';
import { refuse } from '../../core/guarantees/message';
import { formatCount, suggestLowerSurvives } from '../../core/guarantees/words';
import { Domain, Failure, GroupPlan, LossEffect, PlacementPlan, Takeover, WorkloadPlan } from '../../core/plan';
import { checkWholeNumber } from '../../core/props/values';
import { optionEdit } from '../../workloads/cluster/cluster-declaration';
import { PlanRequest } from '../../workloads/cluster/engine';
import { RequestWithOptions } from '../../workloads/cluster/library-engine';
import { drainingOrdinals } from '../../workloads/cluster/members/draining';
import { memberPlacement } from '../../workloads/cluster/members/placement';

/** How the copies of the data are distributed. */
export interface Ring {
  /** The replication factor of all keyspaces. */
  readonly copies: number;
  /** The zones that are racks. Empty if all members are in one rack. */
  readonly zones: string[];
}

/** @throws if Cassandra can't distribute the copies evenly */
export function resolveRing(
  { path, replicas, site, guarantees }: PlanRequest,
  { replicationFactor, singleRack }: CassandraOptions,
): Ring {
  const copies = checkWholeNumber(path, 'replicationFactor', replicationFactor ?? (replicas === 1 ? 1 : 3), 1, 3);
  const zones = singleRack || replicas === 1 || site.zones.length < 2 ? [] : [...site.zones].sort();
  const needsZones = guarantees.survives === Failure.ZONE;
  const orOneRack = needsZones ? '' : ', or write singleRack: true';
  if (replicas < copies) {
    const minReplicas = zones.length > 0 ? Math.ceil(copies / zones.length) * zones.length : copies;
    const change = `write replicas: ${minReplicas}${replicationFactor === undefined ? '' : ', or lower replicationFactor'}`;
    refuse({
      path,
      what: 'replicas',
      problem: `${copies} copies of each row need ${copies} members, not ${replicas}`,
      change,
    });
  }
  if (singleRack && needsZones) {
    const problem = 'Cassandra may store all copies of a row in one zone, unless each zone is a rack';
    refuse({ path, what: 'singleRack', problem, change: `remove singleRack, or ${suggestLowerSurvives(guarantees)}` });
  }
  if (zones.length > 0 && zones.length < copies) {
    refuse({
      path,
      what: 'platform',
      problem: `${zones.length} zones can't hold ${copies} copies evenly, and Cassandra allocates tokens only for one rack or for at least as many racks as copies`,
      change: `declare ${copies} zones${zones.length >= 3 ? `, or write replicationFactor: ${zones.length}` : ''}${orOneRack}`,
    });
  }
  if (zones.length > 0 && replicas % zones.length !== 0) {
    const lowerMultiple = replicas - (replicas % zones.length);
    refuse({
      path,
      what: 'replicas',
      got: String(replicas),
      expected: `a multiple of the ${formatCount(zones.length, 'zone')}, because each zone is a rack, and the members of a smaller rack hold more data`,
      change: `write replicas: ${lowerMultiple + zones.length}${lowerMultiple >= copies ? ` or ${lowerMultiple}` : ''}${orOneRack}`,
    });
  }
  return { copies, zones };
}

/** Returns the edit to the usual replication factor, for the errors of rules. */
export function replicationFactorEdits(): PropEdits<RequestWithOptions<CassandraOptions>> {
  const threeCopies = optionEdit<CassandraOptions>(fix`write replicationFactor: 3`, () => ({ replicationFactor: 3 }));
  return { rules: COUNTING_RULES, edits: [threeCopies] };
}

/** The zones that are the racks of a planned cluster. Empty if it has one rack. */
export function rackZones({ components: [node] }: WorkloadPlan): string[] {
  const racks = node.fixedOnDisk?.racks ?? SINGLE_RACK;
  return racks === SINGLE_RACK ? [] : racks.split(' ');
}

/**
 * Returns the placement of the members. A member can't change its rack, so if zones are racks, the spread over zones is
 * required whatever the guarantees are.
 */
export function ringPlacement({ guarantees, site, replicas }: PlanRequest, { zones }: Ring): PlacementPlan[] {
  return memberPlacement(guarantees, site, replicas).map((placement) =>
    placement.domain === Domain.ZONE && zones.length > 0 ? { ...placement, required: true } : placement,
  );
}

/** Returns the members as a group for the rules. Clients read and write with a quorum of the copies. */
export function ringGroup({ guarantees }: PlanRequest, { copies, zones }: Ring): GroupPlan {
  return {
    name: 'ring',
    components: [NODE],
    copies,
    servesWith: majorityOf(copies),
    acknowledgedBy: guarantees.keepsAcknowledgedWrites ? majorityOf(copies) : 1,
    ...(zones.length > 0 && { spreadOver: Domain.ZONE }),
    ...(copies > 1
      ? { takeover: Takeover.SYSTEM, lossOfOne: LossEffect.NOTHING }
      : { takeover: Takeover.SAME_POD, lossOfOne: LossEffect.PAUSE }),
    holdsState: true,
  };
}

/**
 * Returns the members that a person has decommissioned. Kafka's `draining` is refused, because nothing would move the
 * data.
 */
export function resolveDecommissioned(
  { path, replicas, operatorName }: PlanRequest,
  options: CassandraOptions,
  { copies }: Ring,
): number[] {
  const { decommissioned = [] } = options;
  if (operatorName !== undefined && decommissioned.length > 0) {
    refuse({
      path,
      what: 'decommissioned',
      problem: 'the operator decommissions members itself',
      change: 'remove decommissioned, and lower replicas',
    });
  }
  const ordinals = drainingOrdinals(path, 'members', replicas, decommissioned, 'decommissioned');
  if (replicas - ordinals.length < copies) {
    const problem = `${formatCount(replicas - ordinals.length, 'member')} can't hold ${formatCount(copies, 'copy', 'copies')} of each row`;
    refuse({ path, what: 'decommissioned', problem, change: `keep at least ${formatCount(copies, 'member')}` });
  }
  return ordinals;
}

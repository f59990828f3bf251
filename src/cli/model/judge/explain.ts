/*
 * Finds the cause of an outcome by judging the outage again without it: with durable volumes, or with one pod down at a
 * time.
 */

import { hasReliableReadiness } from './outages';
import { TopologyLevel, DEFAULT_ZONE_COUNT } from './scheduling-rules';
import { SystemState } from './system-state';
import { at, Fields, asMap } from '../../../core/manifests/value';
import { USE_CLAIM_ADVICE } from '../../../support/model/read/storage';
import {
  DownPod,
  Outage,
  Outcome,
  ServingCondition,
  MemberPod,
  Pool,
  totalReplicas,
} from '../../../support/model/system';
import { DecidingField, Judgement, Verdict, VERDICTS } from '../../../support/model/verdict';
import { commonRole, decidingField, formatShortList, isOrAre, plural } from '../../../support/model/words';
import { RECREATE_ADVICE, SEPARATE_CLAIMS_ADVICE } from '../read/sharing';
import { EventName } from '../report';

export function isWorseVerdict(verdict: Verdict, other: Verdict): boolean {
  return VERDICTS.indexOf(verdict) > VERDICTS.indexOf(other);
}

interface Cause {
  readonly reason?: string;
  readonly change: string;
  readonly fields: DecidingField[];
}

/** Adds the deciding fields to an outcome, and replaces its change if a smaller one helps. */
export function explainOutcome(
  state: SystemState,
  event: EventName,
  condition: ServingCondition,
  outage: Outage,
  outcome: Outcome,
): Judgement {
  const pools = outage.down.length > 0 ? [...new Set(outage.down.map(({ pod }) => pod.pool))] : [...condition.pools];
  const fields = [...(outcome.fields ?? condition.fields), ...pools.map(({ replicasField }) => replicasField)];
  const downBefore = outage.down.filter((down) => down.alreadyDown);
  const newOutage = { ...outage, down: outage.down.filter((down) => !down.alreadyDown) };
  if (downBefore.length > 0 && isWorseVerdict(outcome.verdict, condition.judge(newOutage).verdict)) {
    const names = formatShortList(downBefore.map(({ pod }) => pod.name));
    return {
      verdict: outcome.verdict,
      reason: `${outcome.reason}; ${names} ${isOrAre(downBefore.length)} down already`,
      change: 'repair the members that are down; cdk8s-data status names the causes',
      fields: [],
    };
  }
  if (outcome.verdict === 'serves') {
    return {
      verdict: outcome.verdict,
      reason: outcome.reason,
      fields: distinctFields([...fields, ...(findJointOutageCause(state, event, pools, 1)?.fields ?? [])]),
    };
  }
  const { reason, change, fields: deciding } = diagnoseOutcome(state, event, condition, outage, outcome, pools);
  const storageFields =
    outcome.verdict === 'pauses'
      ? []
      : pools.filter(({ storage }) => storage.value !== 'none').map(({ storage }) => storage.field);
  return {
    verdict: outcome.verdict,
    reason: reason === undefined ? outcome.reason : `${outcome.reason}; ${reason}`,
    change,
    fields: distinctFields([...deciding, ...fields, ...storageFields]),
  };
}

function diagnoseOutcome(
  state: SystemState,
  event: EventName,
  condition: ServingCondition,
  outage: Outage,
  outcome: Outcome,
  pools: readonly Pool[],
): Cause {
  const judge = (down: readonly DownPod[]) => condition.judge({ ...outage, down });
  const improves = (down: readonly DownPod[]) => isWorseVerdict(outcome.verdict, judge(down).verdict);
  const [firstEmpty] = outage.down.filter(({ hasLostData }) => hasLostData);
  if (firstEmpty && event !== 'volume-loss') {
    const storage = storageCause(firstEmpty.pod.pool, needsZoneAdvice(state, event, [firstEmpty.pod.pool]));
    const durable = judge(outage.down.map((down) => ({ ...down, hasLostData: false })));
    if (isWorseVerdict(outcome.verdict, durable.verdict)) return storage;
    // a single server would also lose writes with a volume
    if (outage.down.length === 1 && durable.change !== outcome.change) {
      return { ...storage, change: joinChanges(storage.change, durable.change) };
    }
  }
  const defaultCause = (): Cause => {
    const isCrowded = outage.down.length > 1 && outage.down.every((down) => improves([down]));
    const tolerated = () => outage.down.findIndex((_, last) => !improves(outage.down.slice(0, last + 1)));
    // a PDB for these pods alone would still let a drain stop those with another role, such as Sentinels
    const hasOtherRoles =
      event === 'drain' && condition.pools.some(({ role }) => pools.every((pool) => pool.role !== role));
    const jointCause = () =>
      hasOtherRoles ? evictionCause(state, condition.pools, 1) : findJointOutageCause(state, event, pools, tolerated());
    const simultaneousCause = isCrowded ? jointCause() : undefined;
    return (
      simultaneousCause ?? {
        change: joinChanges(
          outcome.change,
          ...(needsMoreCopies(outcome) ? prerequisitesOfCopies(state, event, pools) : []),
        ),
        fields: [],
      }
    );
  };
  const pinned = outage.down.some(({ staysDown }) => staysDown)
    ? pools.map((pool) => findPinningCause(state, pool)).find(Boolean)
    : undefined;
  if (!pinned) return defaultCause();
  const isBoundByVolume = ({ pool }: MemberPod) =>
    pool.isBoundToNode || (event === 'zone-loss' && pool.storage.value === 'zone');
  const unpinned = outage.down.map((down) => ({ ...down, staysDown: isBoundByVolume(down.pod) }));
  return improves(unpinned) ? pinned : { ...pinned, change: joinChanges(pinned.change, defaultCause().change) };
}

/** Joins changes that only help together. */
export function joinChanges(...changes: (string | undefined)[]): string {
  return [...new Set(changes.flatMap((change) => change?.split('; ') ?? []))].join('; ');
}

function needsMoreCopies({ change = '', lacksCopies }: Outcome): boolean {
  return change.startsWith('run ') || (lacksCopies === true && !change.startsWith('accept '));
}

/** Returns the changes without which more pods or copies would not help, because the event would stop them together. */
function prerequisitesOfCopies(state: SystemState, event: EventName, pools: readonly Pool[]): string[] {
  const overZones = needsZoneAdvice(state, event, pools);
  const domains: TopologyLevel[] = overZones ? ['node', 'zone'] : ['node'];
  const isApart = (pool: Pool) =>
    domains.every((over) =>
      state.rules.byPool
        .get(pool)
        ?.limits.some((limit) => limit.over === over || (limit.over === 'zone' && limit.maxPods === 1)),
    );
  const readyTooEarlyPool = pools.find(
    (pool) => event === 'rolling-restart' && pool.restartBatchSize.value !== 'operator' && !hasReliableReadiness(pool),
  );
  const placementAdvice =
    pools[0]?.scheduling.advice?.[overZones ? 'zone' : 'node'] ??
    `keep the pods on different nodes${overZones ? ' and spread them over the zones' : ''}`;
  const hasOneClaim = pools.some(
    ({ source, storage }) => source.kind === 'Deployment' && ['zone', 'region'].includes(storage.value),
  );
  return [
    ...(hasOneClaim ? [SEPARATE_CLAIMS_ADVICE] : []),
    ...(pools.every(isApart) ? [] : [placementAdvice]),
    ...(readyTooEarlyPool ? [readinessProbeAdvice(readyTooEarlyPool)] : []),
  ];
}

/**
 * Whether the suggested change should mention zones. It doesn't for pods that may only run in one zone, unless the
 * event is the loss of that zone.
 */
function needsZoneAdvice({ rules }: SystemState, event: EventName, pools: readonly Pool[]): boolean {
  return event === 'zone-loss' || new Set(pools.flatMap((pool) => rules.byPool.get(pool)?.zones ?? [])).size !== 1;
}

function readinessProbeAdvice({ role, demand }: Pool): string {
  if (demand) return `accept this: the operator has no readiness probe that waits until the ${role} has caught up`;
  return `add a readiness probe that passes only when the ${role} has rejoined and caught up`;
}

/** Returns the change without which two pods of a Deployment would use its new PVC at the same time. */
function findExclusiveClaimAdvice({ source, replicas }: Pool): string | undefined {
  if (source.kind !== 'Deployment') return undefined;
  if (replicas > 1) return SEPARATE_CLAIMS_ADVICE;
  return at(source, 'spec', 'strategy', 'type') === 'Recreate' ? undefined : RECREATE_ADVICE;
}

function storageCause(pool: Pool, overZones: boolean): Cause {
  const { storage, misplaced } = pool;
  const fields = [storage.field];
  if (misplaced || storage.value === 'pod') {
    const { reason, change } = misplaced ?? { reason: 'no persistent volume holds it', change: USE_CLAIM_ADVICE };
    const addsClaim = change.includes(USE_CLAIM_ADVICE);
    return { reason, change: joinChanges(change, addsClaim ? findExclusiveClaimAdvice(pool) : undefined), fields };
  }
  return {
    reason: 'the volumes are on the node',
    change: `use a storage class with network disks, or keep each copy on another node${overZones ? ' and in another zone' : ''}`,
    fields,
  };
}

/** Returns the cause if the pool is pinned to one node, in which case more pods would not help. */
function findPinningCause({ rules }: SystemState, pool: Pool): Cause | undefined {
  const node = rules.byPool.get(pool)?.pinnedNode;
  if (node === undefined) return undefined;
  const {
    source,
    scheduling: { spec, path },
    role,
    replicas,
  } = pool;
  const key = pinningField(spec, node);
  const pods = replicas === 1 ? role : plural(role);
  return {
    reason: `only the node ${node} may run the ${pods}`,
    change: `remove the ${key} that pins the ${pods} to ${node}`,
    fields: [decidingField(source, `${path} ${key}`, node)],
  };
}

function pinningField(spec: Fields, node: string): string {
  if (spec.nodeName === node) return 'nodeName';
  return Object.values(asMap(spec.nodeSelector)).includes(node) ? 'nodeSelector' : 'nodeAffinity';
}

/**
 * Returns the reason why the event stops several pods at the same time. `tolerated` is the number of pods that may be
 * down together.
 */
function findJointOutageCause(
  state: SystemState,
  event: EventName,
  pools: readonly Pool[],
  tolerated: number,
): Cause | undefined {
  switch (event) {
    case 'node-loss':
      return placementCause(state, 'node', pools, tolerated);
    case 'zone-loss':
      return findSingleZoneCause(state, pools) ?? placementCause(state, 'zone', pools, tolerated);
    case 'drain':
      return evictionCause(state, pools, tolerated);
    case 'rolling-restart':
      return restartCause(pools);
    case 'volume-loss':
      return undefined;
  }
}

/** Returns the cause if all members run in one zone. A spread constraint has no effect in a cluster with one zone. */
function findSingleZoneCause({ runningPlacement }: SystemState, pools: readonly Pool[]): Cause | undefined {
  if (!runningPlacement?.hasZones || new Set(runningPlacement.positions.zones.values()).size > 1) return undefined;
  return {
    reason: 'all members run in one zone',
    change: `run the ${plural(commonRole(pools))} on nodes in ${DEFAULT_ZONE_COUNT} zones`,
    fields: [],
  };
}

function placementCause(
  { rules }: SystemState,
  domain: TopologyLevel,
  pools: readonly Pool[],
  tolerated: number,
): Cause {
  const pods = plural(commonRole(pools));
  const limits = pools.flatMap(
    (pool) => rules.byPool.get(pool)?.limits.filter((limit) => limit.over === domain || domain === 'node') ?? [],
  );
  const pinned = pools.filter((pool) => domain === 'zone' && (rules.byPool.get(pool)?.zones.length ?? 0) < 3);
  const fields = [
    ...limits.map(({ field }) => field),
    ...pinned.map((pool) =>
      decidingField(
        pool.source,
        `${pool.scheduling.path}.affinity`,
        `zones ${rules.byPool.get(pool)?.zones.join(', ')}`,
      ),
    ),
  ];
  const advice = pools[0]?.scheduling.advice?.[domain];
  if (fields.length > 0) {
    const racks = domain === 'zone' ? ', or make the system spread its copies over the zones' : '';
    return {
      reason: `the rules let them share a ${domain}`,
      change: `permit at most ${tolerated} of the ${pods} ${domain === 'node' ? 'on' : 'in'} one ${domain}${racks}`,
      fields,
    };
  }
  const zones = Math.ceil(totalReplicas(pools) / tolerated);
  const spreading =
    zones > DEFAULT_ZONE_COUNT && pools.length === 1
      ? `spread the ${pods} over ${zones} zones with DoNotSchedule, or over ${DEFAULT_ZONE_COUNT} if the system can keep its copies in different zones`
      : `spread the ${pods} by topology.kubernetes.io/zone, with DoNotSchedule and a labelSelector`;
  const [name, change] =
    domain === 'node'
      ? ['affinity', `require anti-affinity by kubernetes.io/hostname between the ${pods}`]
      : ['topologySpreadConstraints', spreading];
  const unsetFields = pools.map(({ source, scheduling }) =>
    decidingField(
      source,
      `${scheduling.path}.${name}`,
      scheduling.spec[name] === undefined ? undefined : `no required rule for these pods by ${domain}`,
    ),
  );
  return {
    reason: `no required rule keeps them ${domain === 'node' ? 'on different nodes' : 'in different zones'}`,
    change: advice ?? change,
    fields: unsetFields,
  };
}

function evictionCause(state: SystemState, pools: readonly Pool[], tolerated: number): Cause {
  const sharedNode = placementCause(state, 'node', pools, tolerated);
  const budgets = [...new Set(pools.flatMap((pool) => state.budgets.get(pool) ?? []))];
  const fields = [...budgets.map(({ field }) => field), ...sharedNode.fields];
  const readyTooEarlyPool = pools.find((pool) => !hasReliableReadiness(pool));
  if (readyTooEarlyPool) {
    return {
      reason: `they may share a node, and ${describeEarlyReadiness(readyTooEarlyPool)}`,
      change: sharedNode.change,
      fields: [readyTooEarlyPool.readiness.field, ...fields],
    };
  }
  const unguarded = pools.some((pool) => (state.budgets.get(pool) ?? []).length === 0);
  const roles = [...new Set(pools.map(({ role }) => plural(role)))];
  const budgetGap = describeBudgetGap(unguarded, budgets);
  return {
    reason: `they may share a node, and ${budgetGap}`,
    change: `cover the ${roles.join(' and ')} with one PodDisruptionBudget with maxUnavailable: ${tolerated}${budgets.length > 0 ? ', in place of the present ones' : ''}`,
    fields,
  };
}

function describeBudgetGap(unguarded: boolean, budgets: readonly { readonly allowedEvictions: number }[]): string {
  if (unguarded) return 'no PDB covers them';
  return budgets.length > 1 ? 'they have separate PDBs' : `the PDB allows ${budgets[0].allowedEvictions} evictions`;
}

function restartCause(pools: readonly Pool[]): Cause {
  const fields = pools.flatMap((pool) =>
    pool.restartBatchSize.value === 'operator' ? [] : [pool.restartBatchSize.field, pool.readiness.field],
  );
  const readyTooEarlyPool = pools.find((pool) => !hasReliableReadiness(pool) && pool.replicas > 1);
  const sequentialAdvice =
    pools.length > 1 ? 'restart the workloads one after the other, with the update strategy OnDelete' : undefined;
  const probes = pools.filter((pool) => !hasReliableReadiness(pool)).map(readinessProbeAdvice);
  if (readyTooEarlyPool) {
    return {
      reason: describeEarlyReadiness(readyTooEarlyPool),
      change: joinChanges(...probes, sequentialAdvice),
      fields,
    };
  }
  if (sequentialAdvice) {
    return { reason: `${pools.length} workloads restart at the same time`, change: sequentialAdvice, fields };
  }
  return { reason: 'the update strategy stops them together', change: 'restart one pod at a time', fields };
}

function describeEarlyReadiness({ readiness }: Pool): string {
  return readiness.value === 'port'
    ? 'the next pod may stop before the last one has caught up, because Ready only means an open port'
    : 'the next pod may stop before the last one is back, because there is no readiness probe';
}

export function distinctFields(fields: readonly DecidingField[]): DecidingField[] {
  return [...new Map(fields.map((field) => [`${field.object} ${field.path} ${field.value}`, field])).values()];
}

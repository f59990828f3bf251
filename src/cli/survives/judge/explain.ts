/*
 * Finds the cause of an outcome by judging the outage again without it: with durable volumes, or with one pod down at a time.
 */

import { waitsForMember } from './outages';
import { Domain, USUAL_ZONES } from './rules';
import { Subject } from './subject';
import { Fields, mapOf } from '../../../core/manifests/value';
import { someOf } from '../../command/lines';
import { Down, Outage, Outcome, Part, Pod, Pool, sizeOf } from '../model';
import { OWN_CLAIMS } from '../read/sharing';
import { DecidingField, EventName, Judgement, Verdict, VERDICTS } from '../report';
import { be, fieldOf, plural, roleOf } from '../words';

export function isWorse(one: Verdict, other: Verdict): boolean {
  return VERDICTS.indexOf(one) > VERDICTS.indexOf(other);
}

interface Cause {
  readonly reason?: string;
  readonly change: string;
  readonly fields: DecidingField[];
}

/** Adds the deciding fields to an outcome, and replaces its change if a smaller one helps. */
export function explain(subject: Subject, event: EventName, part: Part, outage: Outage, outcome: Outcome): Judgement {
  const pools = outage.down.length > 0 ? [...new Set(outage.down.map(({ pod }) => pod.pool))] : [...part.pools];
  const fields = [...(outcome.fields ?? part.fields), ...pools.map(({ replicasField }) => replicasField)];
  const already = outage.down.filter((down) => down.already);
  const others = { ...outage, down: outage.down.filter((down) => !down.already) };
  if (already.length > 0 && isWorse(outcome.verdict, part.judge(others).verdict)) {
    const names = someOf(already.map(({ pod }) => pod.name));
    return {
      verdict: outcome.verdict,
      reason: `${outcome.reason}; ${names} ${be(already.length)} down already`,
      change: 'repair the members that are down; cdk8s-data status names the causes',
      fields: [],
    };
  }
  if (outcome.verdict === 'serves') {
    return {
      verdict: outcome.verdict,
      reason: outcome.reason,
      fields: distinct([...fields, ...(separation(subject, event, pools, 1)?.fields ?? [])]),
    };
  }
  const { reason, change, fields: deciding } = causeOf(subject, event, part, outage, outcome, pools);
  const stored =
    outcome.verdict === 'pauses'
      ? []
      : pools.filter(({ storage }) => storage.value !== 'none').map(({ storage }) => storage.field);
  return {
    verdict: outcome.verdict,
    reason: reason === undefined ? outcome.reason : `${outcome.reason}; ${reason}`,
    change,
    fields: distinct([...deciding, ...fields, ...stored]),
  };
}

function causeOf(
  subject: Subject,
  event: EventName,
  part: Part,
  outage: Outage,
  outcome: Outcome,
  pools: readonly Pool[],
): Cause {
  const judge = (down: readonly Down[]) => part.judge({ ...outage, down });
  const improves = (down: readonly Down[]) => isWorse(outcome.verdict, judge(down).verdict);
  const [first] = outage.down.filter(({ empty }) => empty);
  if (first && event !== 'volume-loss') {
    const storage = lostStorage(first.pod.pool, zonesHelp(subject, event, [first.pod.pool]));
    const durable = judge(outage.down.map((down) => ({ ...down, empty: false })));
    if (isWorse(outcome.verdict, durable.verdict)) return storage;
    // a single server would also lose writes with a volume
    if (outage.down.length === 1 && durable.change !== outcome.change) {
      return { ...storage, change: steps(storage.change, durable.change) };
    }
  }
  const usual = (): Cause => {
    const isCrowded = outage.down.length > 1 && outage.down.every((down) => improves([down]));
    const tolerated = () => outage.down.findIndex((_, last) => !improves(outage.down.slice(0, last + 1)));
    const apart = isCrowded ? separation(subject, event, pools, tolerated()) : undefined;
    return (
      apart ?? {
        change: steps(outcome.change, ...(needsMoreCopies(outcome) ? conditionsOfCopies(subject, event, pools) : [])),
        fields: [],
      }
    );
  };
  const pinned = outage.down.some(({ waits }) => waits)
    ? pools.map((pool) => pinning(subject, pool)).find(Boolean)
    : undefined;
  if (!pinned) return usual();
  const stays = ({ pool }: Pod) => pool.bound || (event === 'zone-loss' && pool.storage.value === 'zone');
  const unpinned = outage.down.map((down) => ({ ...down, waits: stays(down.pod) }));
  return improves(unpinned) ? pinned : { ...pinned, change: steps(pinned.change, usual().change) };
}

/** Joins changes that only help together. */
export function steps(...changes: (string | undefined)[]): string {
  return [...new Set(changes.flatMap((change) => change?.split('; ') ?? []))].join('; ');
}

function needsMoreCopies({ change = '', lacksCopies }: Outcome): boolean {
  return change.startsWith('run ') || (lacksCopies === true && !change.startsWith('accept '));
}

/** More pods or copies help only if the event does not stop them together. */
function conditionsOfCopies(subject: Subject, event: EventName, pools: readonly Pool[]): string[] {
  const overZones = zonesHelp(subject, event, pools);
  const domains: Domain[] = overZones ? ['node', 'zone'] : ['node'];
  const isApart = (pool: Pool) =>
    domains.every((over) =>
      subject.rules.of
        .get(pool)
        ?.limits.some((limit) => limit.over === over || (limit.over === 'zone' && limit.most === 1)),
    );
  const early = event === 'rolling-restart' ? pools.find((pool) => !waitsForMember(pool)) : undefined;
  const hasOneClaim = pools.some(
    ({ source, storage }) => source.kind === 'Deployment' && ['zone', 'region'].includes(storage.value),
  );
  return [
    ...(hasOneClaim ? [OWN_CLAIMS] : []),
    ...(pools.every(isApart)
      ? []
      : [`keep the pods on different nodes${overZones ? ' and spread them over the zones' : ''}`]),
    ...(early ? [betterProbe(early)] : []),
  ];
}

/** Pods that may only run in one zone get no advice about zones, unless the event is the loss of that zone. */
function zonesHelp({ rules }: Subject, event: EventName, pools: readonly Pool[]): boolean {
  return event === 'zone-loss' || new Set(pools.flatMap((pool) => rules.of.get(pool)?.zones ?? [])).size !== 1;
}

function betterProbe({ role }: Pool): string {
  return `add a readiness probe that passes only when the ${role} has rejoined and caught up`;
}

function lostStorage({ storage, misplaced }: Pool, overZones: boolean): Cause {
  const fields = [storage.field];
  if (misplaced) return { ...misplaced, fields };
  if (storage.value === 'pod') {
    return { reason: 'no persistent volume holds it', change: 'keep the data on a PVC', fields };
  }
  return {
    reason: 'the volumes are on the node',
    change: `use a storage class with network disks, or keep each copy on another node${overZones ? ' and in another zone' : ''}`,
    fields,
  };
}

/** No number of pods helps while all of them must run on one node. */
function pinning({ rules }: Subject, pool: Pool): Cause | undefined {
  const node = rules.of.get(pool)?.node;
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
    fields: [fieldOf(source, `${path} ${key}`, node)],
  };
}

function pinningField(spec: Fields, node: string): string {
  if (spec.nodeName === node) return 'nodeName';
  return Object.values(mapOf(spec.nodeSelector)).includes(node) ? 'nodeSelector' : 'nodeAffinity';
}

/** Returns what lets several pods stop at the same time. */
function separation(subject: Subject, event: EventName, pools: readonly Pool[], tolerated: number): Cause | undefined {
  switch (event) {
    case 'node-loss':
      return placement(subject, 'node', pools, tolerated);
    case 'zone-loss':
      return sharedZone(subject, pools) ?? placement(subject, 'zone', pools, tolerated);
    case 'drain':
      return eviction(subject, pools, tolerated);
    case 'rolling-restart':
      return restart(pools);
    case 'volume-loss':
      return undefined;
  }
}

/** A spread constraint does not bind in a cluster with one zone. */
function sharedZone({ running }: Subject, pools: readonly Pool[]): Cause | undefined {
  if (!running?.hasZones || new Set(running.positions.zones.values()).size > 1) return undefined;
  return {
    reason: 'all members run in one zone',
    change: `run the ${plural(roleOf(pools))} on nodes in ${USUAL_ZONES} zones`,
    fields: [],
  };
}

function placement({ rules }: Subject, over: Domain, pools: readonly Pool[], tolerated: number): Cause {
  const pods = plural(roleOf(pools));
  const limits = pools.flatMap(
    (pool) => rules.of.get(pool)?.limits.filter((limit) => limit.over === over || over === 'node') ?? [],
  );
  const pinned = pools.filter((pool) => over === 'zone' && (rules.of.get(pool)?.zones.length ?? 0) < 3);
  const fields = [
    ...limits.map(({ field }) => field),
    ...pinned.map((pool) =>
      fieldOf(pool.source, `${pool.scheduling.path}.affinity`, `zones ${rules.of.get(pool)?.zones.join(', ')}`),
    ),
  ];
  const advice = pools[0]?.scheduling.advice?.[over];
  if (fields.length > 0) {
    const racks = over === 'zone' ? ', or make the system spread its copies over the zones' : '';
    return {
      reason: `the rules let them share a ${over}`,
      change: `permit at most ${tolerated} of the ${pods} ${over === 'node' ? 'on' : 'in'} one ${over}${racks}`,
      fields,
    };
  }
  const zones = Math.ceil(sizeOf(pools) / tolerated);
  const spreading =
    zones > USUAL_ZONES && pools.length === 1
      ? `spread the ${pods} over ${zones} zones with DoNotSchedule, or over ${USUAL_ZONES} if the system can keep its copies in different zones`
      : `spread the ${pods} by topology.kubernetes.io/zone, with DoNotSchedule and a labelSelector`;
  const [name, change] =
    over === 'node'
      ? ['affinity', `require anti-affinity by kubernetes.io/hostname between the ${pods}`]
      : ['topologySpreadConstraints', spreading];
  const absent = pools.map(({ source, scheduling }) =>
    fieldOf(
      source,
      `${scheduling.path}.${name}`,
      scheduling.spec[name] === undefined ? undefined : `no required rule for these pods by ${over}`,
    ),
  );
  return {
    reason: `no required rule keeps them ${over === 'node' ? 'on different nodes' : 'in different zones'}`,
    change: advice ?? change,
    fields: absent,
  };
}

function eviction(subject: Subject, pools: readonly Pool[], tolerated: number): Cause {
  const apart = placement(subject, 'node', pools, tolerated);
  const budgets = [...new Set(pools.flatMap((pool) => subject.budgets.get(pool) ?? []))];
  const fields = [...budgets.map(({ field }) => field), ...apart.fields];
  const early = pools.find((pool) => !waitsForMember(pool));
  if (early) {
    return {
      reason: `they may share a node, and ${readyTooEarly(early)}`,
      change: apart.change,
      fields: [early.readiness.field, ...fields],
    };
  }
  const unguarded = pools.some((pool) => (subject.budgets.get(pool) ?? []).length === 0);
  const why = describeBudgetGap(unguarded, budgets);
  return {
    reason: `they may share a node, and ${why}`,
    change: `cover the ${plural(roleOf(pools))} with one PodDisruptionBudget with maxUnavailable: ${tolerated}`,
    fields,
  };
}

function describeBudgetGap(unguarded: boolean, budgets: readonly { readonly allowed: number }[]): string {
  if (unguarded) return 'no PDB covers them';
  return budgets.length > 1 ? 'they have separate PDBs' : `the PDB allows ${budgets[0].allowed} evictions`;
}

function restart(pools: readonly Pool[]): Cause {
  const fields = pools.flatMap((pool) =>
    pool.restart.value === 'operator' ? [] : [pool.restart.field, pool.readiness.field],
  );
  const early = pools.find((pool) => !waitsForMember(pool) && pool.replicas > 1);
  const inTurn =
    pools.length > 1 ? 'restart the workloads one after the other, with the update strategy OnDelete' : undefined;
  const probes = pools.filter((pool) => !waitsForMember(pool)).map(betterProbe);
  if (early) return { reason: readyTooEarly(early), change: steps(...probes, inTurn), fields };
  if (inTurn) return { reason: `${pools.length} workloads restart at the same time`, change: inTurn, fields };
  return { reason: 'the update strategy stops them together', change: 'restart one pod at a time', fields };
}

function readyTooEarly({ readiness }: Pool): string {
  return readiness.value === 'port'
    ? 'the next pod may stop before the last one has caught up, because Ready only means an open port'
    : 'the next pod may stop before the last one is back, because there is no readiness probe';
}

export function distinct(fields: readonly DecidingField[]): DecidingField[] {
  return [...new Map(fields.map((field) => [`${field.object} ${field.path} ${field.value}`, field])).values()];
}

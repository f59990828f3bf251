import { judgeEvent, judgeIncident } from './judge/events';
import { placementOf, positionsOf } from './judge/layout';
import { rulesOf, Select } from './judge/rules';
import { crowded } from './judge/search';
import { Subject } from './judge/subject';
import { Budget, Part, Pool, sizeOf, System, Template } from './model';
import { anyOf } from './parts/stateless';
import { declaredBudgets } from './read/budgets';
import { findSystems, Found } from './read/find';
import { Inventory } from './read/inventory';
import { runningPositions } from './read/running';
import { selectorIndex } from './read/selectors';
import { AcceptedRisk, DecidingField, EventName, EVENTS, Finding, Judgement, Report, SystemReport } from './report';
import { plural, referenceTo } from './words';
import { count } from '../../core/guarantees/words';
import { annotationOf, KubeObject, nameOf } from '../../core/manifests/kube-object';
import { indexed } from '../../core/manifests/once';
import { Manifests } from '../../core/manifests/read/manifests';
import { mapsOf } from '../../core/manifests/value';
import { RISKS_ANNOTATION } from '../../render/builtin/accepted-risks';
import { progress } from '../command/progress';
import { placeOf } from '../repository/places';

/** The search for the worst placement places each pod several times. */
const MOST_PODS = 1000;

/** Finds the data systems in the manifests, and judges each event for each of them. */
export function survey({ objects, notes }: Manifests, shared?: Inventory): Report {
  const { systems, doubts, judge } = prepare(new Inventory(objects, shared));
  return {
    systems: systems.map((system, i) => {
      progress('judging system', i, systems.length);
      return judge(system);
    }),
    notes,
    skipped: [],
    notJudged: doubts.map(({ object, reason, next }) => {
      const name = [nameOf(object).namespace, referenceTo(object)].filter(Boolean).join('/');
      return { name, object: referenceTo(object), reason, next, place: placeOf(object) };
    }),
  };
}

/** Finds the data systems, and returns a function that judges one of them. */
export function prepare(inventory: Inventory): Found & { judge(system: System): SystemReport } {
  const found = findSystems(inventory);
  const select = selectorIndex(found.templates);
  const budgets = declaredBudgets(inventory, select);
  return {
    ...found,
    judge: (system) =>
      reportOf(system, (selector) => select(nameOf(system.objects[0]).namespace, selector), budgets, inventory),
  };
}

function reportOf(
  system: System,
  select: Select,
  budgets: ReadonlyMap<Template, Budget[]>,
  inventory: Inventory,
): SystemReport {
  const { name, engine, pools, objects, sources } = system;
  const described = {
    name,
    namespace: nameOf(objects[0]).namespace,
    place: placeOf(objects[0]),
    objects: objects.map(referenceTo),
    engine,
    summary: summaryOf(system),
    groups: pools.map(({ name: group, source, role, replicas, storage }) => ({
      name: group,
      object: referenceTo(source),
      role,
      replicas: replicas || 0,
      storage: storage.value,
    })),
    risks: risksOf([...objects, ...pools.map(({ source }) => source)]),
    sources,
    siteLoss: system.siteLoss,
  };
  const unknown = obstacleOf(system);
  if (unknown) {
    const placement = { zones: [] };
    return {
      ...described,
      placement,
      events: forEvents(() => placed(unknown, objects)),
      whatIf: () => ({ ...unknown, placement, members: {} }),
    };
  }
  const pods = pools.flatMap((pool) =>
    Array.from({ length: pool.replicas }, (_, ordinal) => ({
      name: `${podPrefix(pool, pools)}-${ordinal}`,
      pool,
      ordinal,
    })),
  );
  const covering = new Map(pools.map((pool) => [pool, [...pool.budgets, ...(budgets.get(pool) ?? [])]]));
  const subject: Subject = { pods, rules: rulesOf(pools, select), budgets: covering };
  // pods that the system doesn't need can still block a drain
  const needed = new Set(allParts(system).flatMap((part) => part.pools));
  const parts = [
    ...system.parts,
    ...pools.filter((pool) => !needed.has(pool) && pool.replicas > 0).map((pool) => anyOf([pool], 0)),
  ];
  const running = runningPositions(pods, inventory);
  return {
    ...described,
    placement: placementOf(crowded(subject), subject.rules.zones),
    ...(running && { running: placementOf(running, []) }),
    events: judgeEvents(subject, parts, objects),
    whatIf(incident, placement) {
      if (!placement) {
        return judgeIncident({ ...subject, rules: rulesOf(pools, select, incident.lostZones) }, parts, incident);
      }
      return { ...judgeIncident(subject, parts, incident, positionsOf(placement, pods)), placement };
    },
  };
}

/** A Deployment may have the name of a StatefulSet. */
function podPrefix(pool: Pool, pools: readonly Pool[]): string {
  const first = pools.findIndex(({ name }) => name === pool.name);
  return pools[first] === pool ? pool.name : `${pool.name}-${pools.indexOf(pool)}`;
}

/** The copy of the subject lets the placements that the search remembers for it be freed. */
function judgeEvents(
  { ...subject }: Subject,
  parts: System['parts'],
  objects: readonly KubeObject[],
): Record<EventName, Finding> {
  return forEvents((event) => placed(judgeEvent(subject, parts, event), objects));
}

function placed(finding: Finding, objects: readonly KubeObject[]): Finding {
  const holderOf = ({ object }: DecidingField) => objects.find((one) => referenceTo(one) === object);
  const field = finding.fields.find((one) => one.path.startsWith('spec.') && holderOf(one));
  const place = field ? placeOf(holderOf(field) as KubeObject, field.path) : placeOf(objects[0]);
  return place ? { ...finding, place } : finding;
}

function forEvents(judge: (event: EventName) => Finding): Record<EventName, Finding> {
  return Object.fromEntries(EVENTS.map((event) => [event, judge(event)])) as Record<EventName, Finding>;
}

function allParts({ parts }: System): Part[] {
  return parts.flatMap((part) => ('cases' in part ? part.cases.map((one) => one.part) : [part]));
}

/** Returns the reason why a system can't be judged at all. */
function obstacleOf(system: System): Judgement | undefined {
  const { pools } = system;
  const fields = pools.map(({ replicasField }) => replicasField);
  if (pools.some(({ replicas }) => Number.isNaN(replicas))) {
    return { verdict: 'unknown', reason: 'the number of pods is not a whole number', change: 'write a number', fields };
  }
  if (sizeOf(pools) > MOST_PODS) {
    return {
      verdict: 'unknown',
      reason: `the system has more than ${MOST_PODS} pods`,
      change: 'judge it with fewer replicas',
      fields,
    };
  }
  const needed = allParts(system);
  if (needed.length > 0 && needed.every((part) => sizeOf(part.pools) > 0)) return undefined;
  return {
    verdict: 'unknown',
    reason: 'the input defines no pods that hold its data',
    change: 'add the manifests of all its members to the input',
    fields,
  };
}

export function summaryOf({ title, version, form, pools }: System): string {
  const roles = [...indexed(pools, ({ role }) => [role])]
    .filter(([, some]) => sizeOf(some) > 0)
    .map(([role, some]) => count(sizeOf(some), role, plural(role)));
  return [[title, version, form].filter(Boolean).join(' '), ...roles].join(', ');
}

function risksOf(objects: readonly KubeObject[]): AcceptedRisk[] {
  const risks = objects.flatMap((object) => {
    try {
      return mapsOf(JSON.parse(annotationOf(object, RISKS_ANNOTATION) ?? '[]'));
    } catch {
      return [];
    }
  });
  const valid = risks.filter(({ rule, reason }) => typeof rule === 'string' && typeof reason === 'string');
  return [...new Map(valid.map(({ rule, reason }) => [`${rule} ${reason}`, { rule, reason }])).values()];
}

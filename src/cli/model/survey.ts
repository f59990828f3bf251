import { judgeEvent, judgeIncident, judgePresent } from './judge/events';
import { toPlacement, toPositions } from './judge/placement';
import { readSchedulingRules } from './judge/scheduling-rules';
import { mostCrowdedPositions } from './judge/search';
import { healthyState, findReasonNotToJudge, conditionsToJudge, runningState, Surroundings } from './judge/setup';
import { SystemState } from './judge/system-state';
import { findSystems, FoundSystems } from './read/find';
import { reportsUnreadyPods, runningPods, runningPositions } from './read/running';
import { AcceptedRisk, EventName, EVENTS, Finding, Report, SystemReport } from './report';
import { withSteps } from './steps/plan';
import { fitToVersion, judgeForeignSetting } from './version-fit';
import { SERVERS } from '../../catalogue/systems';
import { formatCount } from '../../core/guarantees/words';
import { annotationOf, PATCHED_ANNOTATION, KubeObject, objectNameOf } from '../../core/manifests/kube-object';
import { groupByKeys } from '../../core/manifests/lookups';
import { Manifests } from '../../core/manifests/read/manifests';
import { asMaps } from '../../core/manifests/value';
import { RISKS_ANNOTATION } from '../../render/builtin/annotations/accepted-risks';
import { isLibraryObject } from '../../render/builtin/library-objects';
import { declaredBudgets } from '../../support/model/read/budgets';
import { Inventory } from '../../support/model/read/inventory';
import { selectorIndex } from '../../support/model/read/selectors';
import { USE_CLAIM_ADVICE } from '../../support/model/read/storage';
import { PodSet, System, totalReplicas } from '../../support/model/system';
import { Judgement, DecidingField } from '../../support/model/verdict';
import { plural, kindAndName } from '../../support/model/words';
import { reportProgress } from '../command/progress';
import { locateField } from '../repository/source-locations';

/**
 * Finds the data systems in the manifests, and judges each event for each of them.
 * @param assumesHealthy whether to ignore the health and the placement of the Pods in an export
 */
export function surveyManifests(
  { objects, notes }: Manifests,
  shared?: Inventory,
  assumesHealthy: boolean = false,
): Report {
  const { systems, unjudged, judge } = prepareSurvey(new Inventory(objects, shared), assumesHealthy);
  return {
    systems: systems.map((system, i) => {
      reportProgress('judging system', i, systems.length);
      return judge(system);
    }),
    notes,
    skipped: [],
    notJudged: unjudged.map(({ object, reason, next, data }) => {
      const name = [objectNameOf(object).namespace, kindAndName(object)].filter(Boolean).join('/');
      return { name, object: kindAndName(object), reason, next, data, place: locateField(object) };
    }),
  };
}

/** The data systems of an input, before they are judged. */
export interface PreparedSurvey extends FoundSystems {
  surroundingsOf(system: System): Surroundings;
  judge(system: System): SystemReport;
}

/** Finds the data systems of an inventory, and returns them with a function that judges one of them. */
export function prepareSurvey(inventory: Inventory, assumesHealthy: boolean = true): PreparedSurvey {
  const found = findSystems(inventory);
  const select = selectorIndex(found.podSets);
  // An export also has the PDB that an operator's pools already describe.
  const guarded = new Set<PodSet>(found.systems.flatMap(({ pools }) => pools).filter((one) => one.budgets.length > 0));
  const budgets = declaredBudgets(inventory, select, (pods, budget) => guarded.has(pods) && found.owned.has(budget));
  const surroundingsOf = ({ objects }: System): Surroundings => ({
    select: (selector) => select(objectNameOf(objects[0]).namespace, selector),
    budgets,
  });
  return {
    ...found,
    surroundingsOf,
    judge: (system) => judgeSystem(system, surroundingsOf(system), inventory, assumesHealthy),
  };
}

function judgeSystem(
  system: System,
  surroundings: Surroundings,
  inventory: Inventory,
  assumesHealthy: boolean,
): SystemReport {
  const { name, engine, pools, objects, sources } = system;
  const description = {
    name,
    namespace: objectNameOf(objects[0]).namespace,
    place: locateField(objects[0]),
    objects: objects.map(kindAndName),
    engine,
    summary: summarizeSystem(system),
    groups: pools.map(({ name: group, source, role, replicas, storage }) => ({
      name: group,
      object: kindAndName(source),
      role,
      replicas: replicas || 0,
      storage: storage.value,
    })),
    risks: readAcceptedRisks([...objects, ...pools.map(({ source }) => source)]),
    sources,
    siteLoss: system.siteLoss,
  };
  const obstacle = findReasonNotToJudge(system) ?? judgeForeignSetting(system);
  const members = obstacle ? undefined : runningPods(system, inventory);
  const unknown = obstacle ?? (members || assumesHealthy ? undefined : judgeMissingPods(system));
  if (unknown) {
    const placement = { zones: [] };
    return {
      ...description,
      placement,
      events: findingsByEvent(() => withSourcePlace(unknown, objects)),
      whatIf: () => ({ ...unknown, placement, members: {} }),
    };
  }
  const conditions = conditionsToJudge(system);
  const healthy = healthyState(system, surroundings, members);
  const state = members && !assumesHealthy ? runningState(healthy, members) : healthy;
  const notReady = [...state.unavailable.keys()].map((pod) => pod.name);
  const isPlaced = members && (state.runningPlacement || members.every(({ node }) => node !== undefined));
  const events = judgeEvents(state, conditions, objects);
  const withAdvice = <J extends Judgement>(judgement: J) =>
    withPropsOfConstruct(fitToVersion(withSteps(judgement, system, events), system), system);
  return {
    ...description,
    placement: toPlacement(mostCrowdedPositions(healthy), healthy.rules.zones),
    ...(isPlaced && { running: toPlacement(runningPositions(members), []) }),
    ...(state.runningPlacement && { present: { ...judgePresent(state, conditions), notReady } }),
    events: findingsByEvent((event) => withAdvice(events[event])),
    whatIf(incident, placement) {
      if (!placement) {
        const rules = readSchedulingRules(pools, surroundings.select, incident.lostZones);
        return withAdvice(judgeIncident({ ...state, rules }, conditions, incident));
      }
      const result = judgeIncident(state, conditions, incident, toPositions(placement, state.pods));
      return { ...withAdvice(result), placement };
    },
  };
}

/** Returns the verdict `unknown` for an export without Pods, if it shows that members are down but not which. */
function judgeMissingPods({ pools }: System): Judgement | undefined {
  const unreadyPool = pools.find(reportsUnreadyPods);
  if (!unreadyPool) return undefined;
  return {
    verdict: 'unknown',
    reason: `${kindAndName(unreadyPool.source)} is not ready, and the input lacks its Pods`,
    change: 'add pods and nodes to the export, or judge a healthy system with --assume-healthy',
    fields: [],
  };
}

/**
 * Judges all events. It copies the state, so that the placements that the search caches for the copy can be garbage
 * collected.
 */
function judgeEvents(
  { ...state }: SystemState,
  conditions: System['conditions'],
  objects: readonly KubeObject[],
): Record<EventName, Finding> {
  return findingsByEvent((event) => withSourcePlace(judgeEvent(state, conditions, event), objects));
}

/** Adds the file and line of the first deciding field in an object's spec, or else those of the first object. */
function withSourcePlace(finding: Finding, objects: readonly KubeObject[]): Finding {
  const findObject = ({ object }: DecidingField) => objects.find((one) => kindAndName(one) === object);
  const field = finding.fields.find((one) => one.path.startsWith('spec.') && findObject(one));
  const place = field ? locateField(findObject(field) as KubeObject, field.path) : locateField(objects[0]);
  return place ? { ...finding, place } : finding;
}

function findingsByEvent(judge: (event: EventName) => Finding): Record<EventName, Finding> {
  return Object.fromEntries(EVENTS.map((event) => [event, judge(event)])) as Record<EventName, Finding>;
}

export function summarizeSystem({ title, version, form, pools }: System): string {
  const roles = [...groupByKeys(pools, ({ role }) => [role])]
    .filter(([, rolePools]) => totalReplicas(rolePools) > 0)
    .map(([role, rolePools]) => formatCount(totalReplicas(rolePools), role, plural(role)));
  return [[title, version, form].filter(Boolean).join(' '), ...roles].join(', ');
}

function readAcceptedRisks(objects: readonly KubeObject[]): AcceptedRisk[] {
  const risks = objects.flatMap((object) => {
    try {
      return asMaps(JSON.parse(annotationOf(object, RISKS_ANNOTATION) ?? '[]'));
    } catch {
      return [];
    }
  });
  const valid = risks.filter(({ rule, reason }) => typeof rule === 'string' && typeof reason === 'string');
  return [...new Map(valid.map(({ rule, reason }) => [`${rule} ${reason}`, { rule, reason }])).values()];
}
/*
 * Turns the advice for a construct of this library into its props, because its users don't write the fields of objects.
 */

const MORE_MEMBERS = /^run (\d+|three) /;
/** The clauses about placement, copies and the settings for them. A construct derives all that from its guarantees. */
const FOLLOWS_FROM_GUARANTEES = /^(keep the pods|spread|require anti-affinity|permit at most|give|set|make any one) /;
/** A condition under which the advice holds. */
const CONDITION = /, if .*/;

/** The fewest members with which a quorum survives the loss of one. */
const MIN_REPLICAS = 3;

/** Returns a judgement whose change names the props to write. It keeps the clauses that no prop carries out. */
function withPropsOfConstruct<J extends Judgement>(judgement: J, { objects, pools, family }: System): J {
  const isPatched = objects.some((object) => annotationOf(object, PATCHED_ANNOTATION));
  if (judgement.change === undefined || !isLibraryObject(objects[0]) || isPatched) return judgement;
  const clauses = judgement.change.split('; ');
  const derived = clauses.filter((clause) => MORE_MEMBERS.test(clause) || FOLLOWS_FROM_GUARANTEES.test(clause));
  const counts = clauses.map((clause) => Number(MORE_MEMBERS.exec(clause)?.[1]) || MIN_REPLICAS);
  const lacksMembers = pools.some(({ replicas, storage }) => storage.value !== 'none' && replicas < MIN_REPLICAS);
  const failure = derived.some((clause) => clause.includes('zone')) ? 'ZONE' : 'NODE';
  const props = [
    ...(clauses.includes(USE_CLAIM_ADVICE) ? ['storage: DataStorage.persistent(size)'] : []),
    ...(SERVERS.get(family)?.steps?.props ?? []).flatMap(({ clause, code }) =>
      clauses.some((one) => clause.test(one)) ? code : [],
    ),
    ...(derived.some((one) => lacksMembers || MORE_MEMBERS.test(one)) ? [`replicas: ${Math.max(...counts)}`] : []),
    ...(derived.length > 0 ? [`guarantees: { survives: Failure.${failure} }`] : []),
  ];
  if (props.length === 0) return judgement;
  const conditions = derived.flatMap((clause) => CONDITION.exec(clause) ?? []).join('');
  const others = clauses.filter((clause) => clause !== USE_CLAIM_ADVICE && !derived.includes(clause));
  return { ...judgement, change: [`write ${props.join(', ')}${conditions}`, ...others].join('; ') };
}

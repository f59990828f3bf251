import { distinctFields, explainOutcome, isWorseVerdict, joinChanges } from './explain';
import {
  crashedPods,
  drainedPods,
  permittedEvictions,
  volumeLossOutages,
  refusedEvictions,
  restartOutages,
} from './outages';
import { toPlacement, PodPositions } from './placement';
import { representativeNodes, representativeZones, FailureScenario, worstCaseScenarios } from './search';
import { SystemState, withUnavailable } from './system-state';
import { downInPools } from '../../../support/model/conditions/outcomes';
import {
  SystemDesign,
  DownPod,
  UncertainCondition,
  Outage,
  ServingCondition,
  Pool,
} from '../../../support/model/system';
import { Judgement, Verdict } from '../../../support/model/verdict';
import { IncidentResult, EventName, Finding, Incident, MemberState, Placement, VERDICT_LABELS } from '../report';

/*
 * A readiness probe that runs a command or sends a request is assumed to pass only when the member has caught up. The
 * PDBs of other applications, which can block a drain too, are not judged.
 */

/** The verdict of a condition in one outage. Only the worst one is explained. */
interface Evaluation {
  readonly verdict: Verdict;
  readonly downCount: number;
  readonly scenario?: FailureScenario;
  judgement(): Judgement;
}

/** Returns the worst result of an event: in the running placement, or else in any permitted one. */
export function judgeEvent(state: SystemState, conditions: SystemDesign['conditions'], event: EventName): Finding {
  const { judgement, scenario } = judgeConditions(conditions, (condition) => {
    if (event === 'rolling-restart') {
      return restartOutages(state, condition.pools).map((outage) => evaluateOutage(state, event, condition, outage));
    }
    if (event === 'volume-loss') {
      return volumeLossOutages(state, condition.pools).map((outage) => evaluateOutage(state, event, condition, outage));
    }
    return scenariosForEvent(state, condition.pools, event).flatMap((one) => evaluateScenario(state, condition, one));
  });
  return {
    ...judgement,
    ...(scenario && { worst: { incident: scenario.incident, placement: scenarioPlacement(state, scenario) } }),
  };
}

/**
 * Returns whether the system serves without any further event. Failovers after earlier crashes are assumed to be
 * complete.
 */
export function judgePresent(state: SystemState, conditions: SystemDesign['conditions']): Judgement {
  const zones = state.runningPlacement?.positions.zones;
  return judgeConditions(conditions, (condition) => [
    evaluateOutage(state, 'drain', condition, { down: [], cause: 'eviction', zones }),
  ]).judgement;
}

function scenarioPlacement({ runningPlacement, rules }: SystemState, { positions }: FailureScenario): Placement {
  return toPlacement(positions, positions === runningPlacement?.positions ? [] : rules.zones);
}

function scenariosForEvent(state: SystemState, pools: readonly Pool[], event: EventName): FailureScenario[] {
  const { runningPlacement } = state;
  if (!runningPlacement || (event === 'zone-loss' && !runningPlacement.hasZones)) {
    const domains = event === 'zone-loss' ? representativeZones(state, pools) : representativeNodes(state, pools);
    return domains.flatMap((domain) => worstCaseScenarios(state, pools, singleIncident(event, domain)));
  }
  const { positions } = runningPlacement;
  const placed = [...(event === 'zone-loss' ? positions.zones : positions.nodes)];
  const domains = new Set(placed.filter(([{ pool }]) => pools.includes(pool)).map(([, domain]) => domain));
  if (domains.size === 0) return [{ incident: {}, positions }];
  return [...domains].map((domain) => ({ incident: singleIncident(event, domain), positions }));
}

/** Returns the result of an incident in the given placement, or in the worst one. */
export function judgeIncident(
  state: SystemState,
  conditions: SystemDesign['conditions'],
  incident: Incident,
  positions?: PodPositions,
): IncidentResult {
  const scenariosFor = ({ pools }: ServingCondition) =>
    positions ? [{ incident, positions }] : worstCaseScenarios(state, pools, incident);
  const worst = judgeConditions(conditions, (condition) =>
    scenariosFor(condition).flatMap((one) => evaluateScenario(state, condition, one)),
  );
  const scenario = worst.scenario as FailureScenario;
  const failed = crashedPods(state, scenario);
  const evicted = drainedPods(state, scenario, failed);
  const refused = refusedEvictions(state, withoutAlreadyDown(state, evicted), withUnavailable(state, failed));
  const members = Object.fromEntries(
    withUnavailable(state, [...failed, ...evicted]).map((down) => [
      down.pod.name,
      memberState(down, refused.has(down.pod)),
    ]),
  );
  const judgement: Judgement =
    Object.keys(members).length > 0
      ? worst.judgement
      : { verdict: 'serves', reason: 'no member runs there', fields: [] };
  return { ...judgement, members, placement: scenarioPlacement(state, scenario) };
}

function withoutAlreadyDown({ unavailable }: SystemState, down: readonly DownPod[]): DownPod[] {
  return down.filter(({ pod }) => !unavailable.has(pod));
}

function memberState({ hasLostData, staysDown }: DownPod, isEvictionRefused: boolean): MemberState {
  if (isEvictionRefused) return 'stays';
  if (staysDown) return 'waits';
  return hasLostData ? 'returns-empty' : 'returns';
}

function singleIncident(event: EventName, domain: string): Incident {
  if (event === 'zone-loss') return { lostZones: [domain] };
  return event === 'drain' ? { drainedNode: domain } : { lostNodes: [domain] };
}

function evaluateOutage(
  state: SystemState,
  event: EventName,
  condition: ServingCondition,
  stopped: Outage,
  scenario?: FailureScenario,
): Evaluation {
  const outage = { ...stopped, down: downInPools(withUnavailable(state, stopped.down), condition.pools) };
  const outcome = condition.judge(outage);
  return {
    verdict: outcome.verdict,
    downCount: outage.down.length,
    scenario,
    judgement: () => explainOutcome(state, event, condition, outage, outcome),
  };
}

/** Evaluates a condition for each set of pods that the scenario can stop together, and for a refused eviction. */
function evaluateScenario(state: SystemState, condition: ServingCondition, scenario: FailureScenario): Evaluation[] {
  const {
    incident,
    positions: { zones },
  } = scenario;
  const allFailed = crashedPods(state, scenario);
  const allEvicted = drainedPods(state, scenario, allFailed);
  const absent = withUnavailable(state, allFailed);
  const refused = refusedEvictions(state, withoutAlreadyDown(state, allEvicted), absent);
  const [failed, evicted] = [downInPools(allFailed, condition.pools), downInPools(allEvicted, condition.pools)];
  const event = incidentEvent(incident);
  const blocked = evicted
    .flatMap(({ pod }) => refused.get(pod) ?? [])
    .slice(0, 1)
    .map((judgement): Evaluation => ({
      verdict: judgement.verdict,
      downCount: 0,
      scenario,
      judgement: () => judgement,
    }));
  const evictionSets = permittedEvictions(
    state,
    withoutAlreadyDown(state, evicted).filter(({ pod }) => !refused.has(pod)),
    absent,
  );
  // a member that is already down needs no eviction, but its local disk is lost with the node
  const alwaysDown = [...failed, ...evicted.filter(({ pod }) => state.unavailable.has(pod))];
  const cause = withoutAlreadyDown(state, failed).length > 0 ? 'crash' : 'eviction';
  return [
    ...blocked,
    ...evictionSets.map((down) =>
      evaluateOutage(state, event, condition, { down: [...alwaysDown, ...down], cause, zones }, scenario),
    ),
  ];
}

/** Returns the event of the widest failure in an incident. */
export function incidentEvent(incident: Incident): EventName {
  if (incident.lostZones?.length) return 'zone-loss';
  return incident.lostNodes?.length ? 'node-loss' : 'drain';
}

/**
 * Returns the first evaluation with the worst verdict, which has the fewest pods down. If the condition holds in all of
 * them, returns the one with the most pods down.
 */
function worstEvaluation(evaluations: readonly Evaluation[]): Evaluation {
  return evaluations.reduce((worst, next) =>
    isWorseVerdict(next.verdict, worst.verdict) || (worst.verdict === 'serves' && next.downCount > worst.downCount)
      ? next
      : worst,
  );
}

/**
 * Merges the changes and fields of all conditions with the worst verdict, because the verdict improves only if it does
 * in each of them.
 */
function mergeJudgements(worst: Evaluation, evaluations: readonly Evaluation[]): Judgement {
  const first = worst.judgement();
  const others =
    first.verdict === 'serves'
      ? []
      : evaluations.filter((one) => one !== worst && one.verdict === worst.verdict).map((one) => one.judgement());
  const withOtherChange = others.filter(({ change }) => change !== first.change);
  if (withOtherChange.length === 0) return first;
  const judgements = [first, ...withOtherChange];
  return {
    ...first,
    change: joinChanges(...judgements.map(({ change }) => change)),
    fields: distinctFields(judgements.flatMap(({ fields }) => fields)),
  };
}

/**
 * Returns the worst result of all conditions. It is `unknown` if a setting outside of the manifests can make it worse
 * than the best case.
 */
function judgeConditions(
  conditions: SystemDesign['conditions'],
  evaluate: (condition: ServingCondition) => Evaluation[],
): { judgement: Judgement; scenario?: FailureScenario } {
  const ranges = conditions.map((condition) => {
    const caseResults = ('cases' in condition ? condition.cases.map((one) => one.condition) : [condition]).map((one) =>
      worstEvaluation(evaluate(one)),
    );
    // among cases with the same verdict, the safest one needs the most pods down, so its placement has that verdict in
    // all cases
    const best = caseResults.reduce((a, b) =>
      isWorseVerdict(a.verdict, b.verdict) || (a.verdict === b.verdict && b.downCount >= a.downCount) ? b : a,
    );
    return { part: condition, caseResults, best, worst: worstEvaluation(caseResults) };
  });
  const bestCase = ranges
    .map(({ best }) => best)
    .reduce((a, b) =>
      isWorseVerdict(b.verdict, a.verdict) || (a.verdict === 'serves' && a.downCount === 0 && b.downCount > 0) ? b : a,
    );
  const worstCase = ranges.reduce((a, b) => (isWorseVerdict(b.worst.verdict, a.worst.verdict) ? b : a));
  if (!isWorseVerdict(worstCase.worst.verdict, bestCase.verdict)) {
    return {
      judgement: mergeJudgements(
        bestCase,
        ranges.map(({ best }) => best),
      ),
      scenario: bestCase.scenario,
    };
  }
  const { missingInformation, change, cases } = worstCase.part as UncertainCondition;
  const verdicts = worstCase.caseResults.map(({ verdict }) =>
    isWorseVerdict(bestCase.verdict, verdict) ? bestCase.verdict : verdict,
  );
  const results = cases.map(({ when }, i) => `${VERDICT_LABELS[verdicts[i]]} ${when}`);
  return {
    judgement: {
      verdict: 'unknown',
      reason: `${missingInformation}: ${results.join(', ')}`,
      change,
      fields: worstCase.worst.judgement().fields,
    },
    scenario: worstCase.worst.scenario,
  };
}

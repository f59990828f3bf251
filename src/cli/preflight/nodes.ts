/*
 * Places the pods on the nodes as the scheduler would, by their required rules and their requests.
 * Source: https://kubernetes.io/docs/concepts/scheduling-eviction/
 */

import type { PreflightFacts } from './collect';
import {
  objectReferences,
  PreflightCheck,
  PreflightFinding,
  formatDistinctNames,
  findingsOrPassed,
  unreadableFinding,
} from './finding';
import { initAndMainContainers, existingPods, RequiredPodSet } from './requirements';
import { chooseFix } from './volumes';
import { formatMiBOrGiB, formatCount } from '../../core/guarantees/words';
import { KubeObject, labelOf, objectNameOf } from '../../core/manifests/kube-object';
import { memoize } from '../../core/manifests/lookups';
import { permittedLabelValues } from '../../core/manifests/node-selection';
import { at, Fields, asMap, asMaps } from '../../core/manifests/value';
import { parseQuantity } from '../../render/builtin/quantity';
import { valueOrUndefined } from '../cluster/lists';
import { effectivePodRequest } from '../cost/read/pods';
import { isZoneKey } from '../model/judge/scheduling-rules';
import { isNodeLost } from '../model/read/health';
import { toLabels, selectorMatches } from '../model/read/selectors';

const REQUIRED_TERMS_KEY = 'requiredDuringSchedulingIgnoredDuringExecution';

const labelsOfNode = memoize((node: KubeObject) => toLabels(node.metadata.labels));

export function zonesOfNodes(nodes: readonly KubeObject[]): string[] {
  const zones = nodes.flatMap((node) => Object.entries(labelsOfNode(node)).filter(([key]) => isZoneKey(key)));
  return [...new Set(zones.map(([, zone]) => zone))].sort();
}

export const checkZones: PreflightCheck = ({ podSets }, facts) => {
  const { nodes, hasAutoscaler } = facts;
  const zoned = podSets.flatMap(({ source, spec }) => {
    const zones = permittedLabelValues(spec, isZoneKey);
    return zones ? [{ source, zones }] : [];
  });
  if (zoned.length === 0) return [];
  if ('failure' in nodes) return [unreadableFinding('the nodes', nodes)];
  const actual = zonesOfNodes(nodes.value);
  const declared = [...new Set(zoned.flatMap(({ zones }) => zones))];
  const missing = declared.filter((zone) => !actual.includes(zone));
  if (missing.length === 0) return findingsOrPassed([], formatDistinctNames(declared));
  const isWrong = missing.length === declared.length && !(hasAutoscaler && actual.length === 0);
  const sources = zoned.filter(({ zones }) => zones.some((zone) => missing.includes(zone))).map(({ source }) => source);
  const renameHint = `write zones: [${actual.map((zone) => `'${zone}'`).join(', ')}] in the platform`;
  return [
    {
      // checkNodes fails if the pods don't fit into the remaining zones
      outcome: isWrong ? 'failed' : 'warning',
      text: `no node is in ${formatDistinctNames(missing)}; ${actual.length > 0 ? `the nodes are in ${formatDistinctNames(actual)}` : 'they have no zone label'}`,
      objects: objectReferences(...sources),
      fix: chooseFix(sources, facts, {
        withData: "add nodes there, because volumes can't leave their zone",
        firstInstall: isWrong && actual.length > 0 ? renameHint : 'add nodes there, or correct zones in the platform',
      }),
    },
  ];
};

function selectsNode({ nodeSelector, affinity, nodeName }: Fields, node: KubeObject): boolean {
  const terms = asMaps(at(affinity, 'nodeAffinity', REQUIRED_TERMS_KEY, 'nodeSelectorTerms'));
  // a label selector lacks the comparisons of numbers, which are assumed to hold
  const matchesTerm = (term: Fields) =>
    selectorMatches(
      { matchExpressions: asMaps(term.matchExpressions).filter(({ operator }) => !['Gt', 'Lt'].includes(operator)) },
      labelsOfNode(node),
    );
  return (
    (nodeName ?? objectNameOf(node).name) === objectNameOf(node).name &&
    selectorMatches({ matchLabels: nodeSelector }, labelsOfNode(node)) &&
    (terms.length === 0 || terms.some(matchesTerm))
  );
}

function toleratesNode({ tolerations }: Fields, node: KubeObject): boolean {
  const tolerates = (taint: Fields, { key, operator, value = '', effect }: Fields) =>
    (!effect || effect === taint.effect) &&
    (operator === 'Exists' ? !key || key === taint.key : key === taint.key && value === (taint.value ?? ''));
  return asMaps(node.spec?.taints)
    .filter(({ effect }) => effect !== 'PreferNoSchedule')
    .every((taint) => asMaps(tolerations).some((toleration) => tolerates(taint, toleration)));
}

type ResourceAmounts = Map<string, number>;

function requestsOf(spec: Fields): ResourceAmounts {
  const names = initAndMainContainers(spec).flatMap(({ resources }) =>
    Object.keys({ ...asMap(resources?.limits), ...asMap(resources?.requests) }),
  );
  return new Map([...new Set(names)].map((name) => [name, effectivePodRequest(spec, name) ?? 0]));
}

function allocatableOf(node: KubeObject): ResourceAmounts {
  return new Map(
    Object.entries(asMap(node.status?.allocatable)).map(([name, value]) => [name, parseQuantity(value) ?? 0]),
  );
}

function reserveResources(free: ResourceAmounts | undefined, requests: ResourceAmounts): void {
  for (const [name, amount] of requests) free?.set(name, (free.get(name) ?? 0) - amount);
}

/**
 * A rule that keeps the pods of a set apart. `maxPods` returns the largest number of pods for a domain, given those in
 * all domains.
 */
interface TopologyRule {
  readonly key: string;
  /** Whether nodes without the label can't be used. */
  readonly needsLabel: boolean;
  maxPods(counts: readonly number[]): number;
}

function topologyRules({ spec, labels }: RequiredPodSet): TopologyRule[] {
  const selectsOwnPods = ({ labelSelector }: Fields) => selectorMatches(labelSelector, labels);
  const antiAffinityTerms = asMaps(at(spec, 'affinity', 'podAntiAffinity', REQUIRED_TERMS_KEY)).filter(selectsOwnPods);
  const spreadConstraints = asMaps(spec.topologySpreadConstraints).filter(
    (one) => selectsOwnPods(one) && one.whenUnsatisfiable !== 'ScheduleAnyway',
  );
  return [
    ...antiAffinityTerms.map(({ topologyKey }) => ({ key: topologyKey, needsLabel: false, maxPods: () => 1 })),
    ...spreadConstraints.map(({ topologyKey, maxSkew, minDomains = 1 }) => ({
      key: topologyKey,
      needsLabel: true,
      maxPods: (counts: readonly number[]) => maxSkew + (counts.length < minDomains ? 0 : Math.min(...counts)),
    })),
  ];
}

/** Returns how many pods fit. It takes their requests from `free`; without that, nodes have unlimited resources. */
function simulateScheduling(
  pods: RequiredPodSet,
  podCount: number,
  nodes: readonly KubeObject[],
  free?: Map<KubeObject, ResourceAmounts>,
): number {
  const requests = requestsOf(pods.spec);
  const rules = topologyRules(pods).map((rule) => ({
    ...rule,
    counts: new Map(nodes.flatMap((node) => labelOf(node, rule.key) ?? []).map((domain) => [domain, 0])),
  }));
  const hasRoom = (node: KubeObject) =>
    !free || [...requests].every(([name, amount]) => amount <= (free.get(node)?.get(name) ?? 0));
  for (let placed = 0; placed < podCount; placed++) {
    const limits = rules.map(({ maxPods, counts }) => maxPods([...counts.values()]));
    const isAllowed = (node: KubeObject) =>
      rules.every(({ key, counts, needsLabel }, i) => {
        const podsInDomain = counts.get(labelOf(node, key) as string);
        return podsInDomain === undefined ? !needsLabel : podsInDomain < limits[i];
      });
    const chosen = nodes.find((node) => hasRoom(node) && isAllowed(node));
    if (!chosen) return placed;
    reserveResources(free?.get(chosen), requests);
    for (const { key, counts } of rules) {
      const domain = labelOf(chosen, key);
      if (domain !== undefined) counts.set(domain, (counts.get(domain) ?? 0) + 1);
    }
  }
  return podCount;
}

function describeRequests(spec: Fields): string {
  return [...requestsOf(spec)]
    .map(
      ([name, amount]) => `${/memory|storage/.test(name) ? formatMiBOrGiB(amount) : Number(amount.toFixed(3))} ${name}`,
    )
    .join(', ');
}

function eligibleNodes({ spec }: RequiredPodSet, nodes: readonly KubeObject[]): KubeObject[] {
  return nodes.filter((node) => selectsNode(spec, node) && toleratesNode(spec, node));
}

/** Returns why the pods don't fit even if the nodes are empty. */
function findSchedulingProblem(
  pods: RequiredPodSet,
  nodes: readonly KubeObject[],
  facts: PreflightFacts,
): Pick<PreflightFinding, 'text' | 'fix'> | undefined {
  const { spec, replicas } = pods;
  const eligible = eligibleNodes(pods, nodes);
  if (eligible.length === 0) {
    return nodes.some((node) => selectsNode(spec, node))
      ? { text: 'all nodes that the pods may use have a taint', fix: 'write its toleration in pods.tolerations' }
      : {
          text: 'no Ready node has the labels that the pods select',
          fix: 'add such nodes, or correct pods.nodeSelector',
        };
  }
  const fitByTopology = simulateScheduling(pods, replicas, eligible);
  if (fitByTopology < replicas) {
    const keys = formatDistinctNames(topologyRules(pods).map(({ key }) => key));
    return {
      text: `only ${fitByTopology} of ${replicas} pods fit on ${formatCount(eligible.length, 'eligible node')}, because they keep apart by ${keys}`,
      fix: chooseFix([pods.source], facts, {
        withData: 'add nodes',
        firstInstall: 'add nodes, or declare fewer replicas and a lower guarantees.survives',
      }),
    };
  }
  const fitByResources = simulateScheduling(
    pods,
    replicas,
    eligible,
    new Map(eligible.map((node) => [node, allocatableOf(node)])),
  );
  if (fitByResources === replicas) return undefined;
  return {
    text: `only ${fitByResources} of ${formatCount(replicas, 'pod')} with ${describeRequests(spec)} fit on the nodes`,
    fix: 'add larger nodes, or lower resources',
  };
}

/** Returns the sets whose new pods don't fit beside the running pods and each other. */
function setsWithoutCapacity(
  sets: readonly RequiredPodSet[],
  nodes: readonly KubeObject[],
  facts: PreflightFacts,
): RequiredPodSet[] {
  const free = new Map(nodes.map((node) => [node, allocatableOf(node)]));
  const byName = new Map(nodes.map((node) => [objectNameOf(node).name, free.get(node)]));
  for (const { spec } of valueOrUndefined(facts.pods) ?? []) {
    reserveResources(byName.get(spec?.nodeName), requestsOf(asMap(spec)));
  }
  const memoryOf = ({ spec }: RequiredPodSet) => effectivePodRequest(spec, 'memory') ?? 0;
  return [...sets]
    .sort((a, b) => memoryOf(b) - memoryOf(a))
    .filter((pods) => {
      const scheduled = existingPods(pods, valueOrUndefined(facts.namespaces.get(pods.namespace)?.pods) ?? []).filter(
        ({ spec }) => spec?.nodeName,
      );
      const podCount = Math.max(0, pods.replicas - scheduled.length);
      return simulateScheduling(pods, podCount, eligibleNodes(pods, nodes), free) < podCount;
    });
}

export const checkNodes: PreflightCheck = ({ podSets }, facts) => {
  const sets = podSets.filter(({ replicas }) => replicas > 0);
  if (sets.length === 0) return [];
  if ('failure' in facts.nodes) return [unreadableFinding('the nodes', facts.nodes)];
  const nodes = facts.nodes.value.filter((node) => !isNodeLost(node) && !node.spec?.unschedulable);
  const actual = zonesOfNodes(facts.nodes.value);
  // checkZones reports the others
  const inZones = sets.filter(
    ({ spec }) => permittedLabelValues(spec, isZoneKey)?.some((zone) => actual.includes(zone)) ?? true,
  );
  const problemsBySet = new Map(inZones.map((pods) => [pods, findSchedulingProblem(pods, nodes, facts)]));
  const findings = [...problemsBySet].flatMap(([{ source }, problem]): PreflightFinding[] => {
    if (!problem) return [];
    const text = facts.hasAutoscaler ? `${problem.text}; an autoscaler may add nodes` : problem.text;
    return [
      { ...problem, text, outcome: facts.hasAutoscaler ? 'warning' : 'failed', objects: objectReferences(source) },
    ];
  });
  const withoutCapacity = setsWithoutCapacity(
    inZones.filter((pods) => pods.startsOnApply && !problemsBySet.get(pods)),
    nodes,
    facts,
  );
  if (withoutCapacity.length > 0) {
    const objects = objectReferences(...withoutCapacity.map(({ source }) => source));
    findings.push({
      outcome: 'warning',
      text: 'the nodes have too little room beside other pods',
      objects,
      fix: 'add nodes, or lower resources',
    });
  }
  if ('failure' in facts.pods) {
    findings.push(unreadableFinding('the pods of other namespaces, and so the free room,', facts.pods));
  }
  return inZones.length === 0 ? [] : findingsOrPassed(findings, `the pods fit on ${formatCount(nodes.length, 'node')}`);
};

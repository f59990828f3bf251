/*
 * Places the pods on the nodes as the scheduler would, by their required rules and their requests.
 * Source: https://kubernetes.io/docs/concepts/scheduling-eviction/
 */

import { detectAutoscaler } from './autoscaling';
import {
  findingsOrPassed,
  formatDistinctNames,
  objectReferences,
  PreflightCheck,
  PreflightFacts,
  PreflightFinding,
  unreadableFinding,
} from './finding';
import { initAndMainContainers, existingPods, RequiredPodSet } from './requirements';
import { chooseFix } from './volumes';
import { formatMiBOrGiB, formatCount } from '../../core/guarantees/words';
import { KubeObject, labelOf, objectNameOf } from '../../core/manifests/kube-object';
import { memoize } from '../../core/manifests/lookups';
import { permittedLabelValues } from '../../core/manifests/node-selection';
import { at, Fields, asMap, asMaps } from '../../core/manifests/value';
import { isMetBy } from '../../core/plan/node-labels';
import { parseQuantity } from '../../render/builtin/quantity';
import { effectivePodRequest } from '../../support/cost/pods';
import { isNodeLost } from '../../support/model/read/health';
import { isZoneKey, selectorMatches, toLabels } from '../../support/model/read/selectors';
import { valueOrUndefined } from '../cluster/lists';
import { selectableZones } from '../model/read/zones';

const REQUIRED_TERMS_KEY = 'requiredDuringSchedulingIgnoredDuringExecution';

const labelsOfNode = memoize((node: KubeObject) => toLabels(node.metadata.labels));

function selectsNode({ nodeSelector, affinity, nodeName }: Fields, node: KubeObject): boolean {
  const terms = asMaps(at(affinity, 'nodeAffinity', REQUIRED_TERMS_KEY, 'nodeSelectorTerms'));
  const meetsAll = (requirements: unknown, values: Readonly<Record<string, string>>) =>
    asMaps(requirements).every(({ key, operator, values: listed }) =>
      isMetBy({ key, operator, values: [listed ?? []].flat().map(String) }, values[key]),
    );
  const matchesTerm = ({ matchExpressions, matchFields }: Fields) =>
    meetsAll(matchExpressions, labelsOfNode(node)) &&
    meetsAll(matchFields, { 'metadata.name': objectNameOf(node).name });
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

export function topologyRules({ spec, labels }: RequiredPodSet): TopologyRule[] {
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
  if (nodes.length === 0) return { text: 'the cluster has no Ready node', fix: 'add nodes' };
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

/** Softens a finding about missing nodes if an autoscaler may add them, or if that is unknown. */
export function shortageFinding(finding: PreflightFinding, facts: PreflightFacts): PreflightFinding {
  const hasAutoscaler = detectAutoscaler(facts);
  const { outcome, text, fix } = finding;
  if ('failure' in hasAutoscaler) {
    if (outcome !== 'failed') return finding;
    const doubt = `whether an autoscaler adds nodes can't be read: ${hasAutoscaler.failure}`;
    return { ...finding, outcome: 'unknown', text: `${text}; ${doubt}`, fix: `unless one does, ${fix}` };
  }
  if (!hasAutoscaler.value) return finding;
  return {
    ...finding,
    outcome: 'warning',
    text: `${text}; an autoscaler may add nodes`,
    fix: `if its node pools can't, ${fix}`,
  };
}

export const checkNodes: PreflightCheck = ({ podSets }, facts) => {
  const sets = podSets.filter(({ replicas }) => replicas > 0);
  if (sets.length === 0) return [];
  if ('failure' in facts.nodes) return [unreadableFinding('the nodes', facts.nodes)];
  const nodes = facts.nodes.value.filter((node) => !isNodeLost(node) && !node.spec?.unschedulable);
  const zones = selectableZones(facts.nodes.value);
  // checkZones reports the others
  const inZones = sets.filter(
    ({ spec }) => permittedLabelValues(spec, isZoneKey)?.some((zone) => zones.has(zone)) ?? true,
  );
  const problemsBySet = new Map(inZones.map((pods) => [pods, findSchedulingProblem(pods, nodes, facts)]));
  const findings = [...problemsBySet].flatMap(([{ source }, problem]): PreflightFinding[] => {
    if (!problem) return [];
    return [shortageFinding({ ...problem, outcome: 'failed', objects: objectReferences(source) }, facts)];
  });
  const withoutCapacity = setsWithoutCapacity(
    inZones.filter((pods) => pods.startsOnApply && !problemsBySet.get(pods)),
    nodes,
    facts,
  );
  if (withoutCapacity.length > 0) {
    const objects = objectReferences(...withoutCapacity.map(({ source }) => source));
    const text = 'the nodes have too little room beside other pods';
    findings.push(shortageFinding({ outcome: 'warning', text, objects, fix: 'add nodes, or lower resources' }, facts));
  }
  if ('failure' in facts.pods) {
    findings.push(unreadableFinding('the pods of other namespaces, and so the free room,', facts.pods));
  }
  return inZones.length === 0 ? [] : findingsOrPassed(findings, `the pods fit on ${formatCount(nodes.length, 'node')}`);
};

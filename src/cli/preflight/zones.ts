/*
 * Compares the zones that pods need with those of the nodes.
 */

import {
  findingsOrPassed,
  formatDistinctNames,
  objectReferences,
  PreflightCheck,
  PreflightFacts,
  PreflightFinding,
  unreadableFinding,
} from './finding';
import { shortageFinding, topologyRules } from './nodes';
import { RequiredPodSet } from './requirements';
import { chooseFix } from './volumes';
import { KubeObject, labelOf } from '../../core/manifests/kube-object';
import { permittedLabelValues } from '../../core/manifests/node-selection';
import { ZONE_LABEL } from '../../core/platform/site';
import { isZoneKey } from '../../support/model/read/selectors';
import { selectableZones, zonesOfNodes } from '../model/read/zones';

export const REGION_LABEL = 'topology.kubernetes.io/region';

/** Pods that may only run in certain zones. */
interface ZonedPods {
  readonly source: KubeObject;
  readonly zones: readonly string[];
}

export const checkZones: PreflightCheck = ({ podSets }, facts) => {
  const zoned = podSets.flatMap(({ source, spec }) => {
    const zones = permittedLabelValues(spec, isZoneKey);
    return zones ? [{ source, zones }] : [];
  });
  if ('failure' in facts.nodes) return zoned.length > 0 ? [unreadableFinding('the nodes', facts.nodes)] : [];
  const nodes = facts.nodes.value;
  if (zoned.length === 0) return spreadWithoutZones(podSets, nodes);
  const present = selectableZones(nodes);
  const findings = zoned
    .filter(({ zones }) => zones.some((zone) => !present.has(zone)))
    .map((pods) => emptyZoneFinding(pods, present, nodes, facts));
  const unzoned = podSets.filter(({ spec }) => !permittedLabelValues(spec, isZoneKey));
  return findingsOrPassed(
    [...findings, ...spreadWithoutZones(unzoned, nodes)],
    formatDistinctNames(zoned.flatMap(({ zones }) => zones)),
  );
};

function emptyZoneFinding(
  { source, zones }: ZonedPods,
  present: ReadonlySet<unknown>,
  nodes: readonly KubeObject[],
  facts: PreflightFacts,
): PreflightFinding {
  const missing = zones.filter((zone) => !present.has(zone));
  const actual = zonesOfNodes(nodes);
  const hasNoZone = missing.length === zones.length;
  const finding = {
    text: `no node is in ${formatDistinctNames(missing)}; ${describeZones(nodes, actual)}`,
    objects: objectReferences(source),
    fix: chooseFix([source], facts, {
      withData: "add nodes there, because volumes can't leave their zone",
      firstInstall:
        hasNoZone && nodes.length > 0 ? correctZonesHint(actual) : 'add nodes there, or correct zones in the platform',
    }),
  };
  // checkNodes fails if the pods don't fit into the remaining zones
  const outcome = hasNoZone ? 'failed' : 'warning';
  if (!mayBeInRegion(missing, actual, nodes)) return { ...finding, outcome };
  return shortageFinding({ ...finding, outcome }, facts);
}

function describeZones(nodes: readonly KubeObject[], zones: readonly string[]): string {
  if (nodes.length === 0) return 'the cluster has no nodes';
  return zones.length > 0 ? `the nodes are in ${formatDistinctNames(zones)}` : 'the nodes have no availability zone';
}

function correctZonesHint(zones: readonly string[]): string {
  return zones.length > 0
    ? `write zones: [${zones.map((zone) => `'${zone}'`).join(', ')}] in the platform`
    : 'add nodes there, or remove zones from the platform and declare at most guarantees.survives: Failure.NODE';
}

/** Whether one of the missing zones may exist beside the nodes. In a cloud, its name begins with that of the region. */
function mayBeInRegion(missing: readonly string[], actual: readonly string[], nodes: readonly KubeObject[]): boolean {
  const regions = [...new Set(nodes.flatMap((node) => labelOf(node, REGION_LABEL) ?? []))];
  const isInRegion = (zone: string) => regions.some((region) => zone.startsWith(region));
  return regions.length === 0 || !actual.every(isInRegion) || missing.some(isInRegion);
}

/** Warns of pods that keep apart by zone, if the nodes have none. They may start, but share one zone. */
function spreadWithoutZones(podSets: readonly RequiredPodSet[], nodes: readonly KubeObject[]): PreflightFinding[] {
  const spread = podSets.filter(
    (pods) => pods.replicas > 1 && topologyRules(pods).some(({ key }) => key === ZONE_LABEL),
  );
  if (spread.length === 0 || nodes.length === 0 || zonesOfNodes(nodes).length > 0) return [];
  return [
    {
      outcome: 'warning',
      text: 'the pods keep apart by zone, but the nodes have no availability zone, so one outage may stop all of them',
      objects: objectReferences(...spread.map(({ source }) => source)),
      fix: 'add nodes in availability zones',
    },
  ];
}

/*
 * Describes a cluster as the `Platform` of a program.
 */

import { parseKubernetesMinor } from './api';
import type { ClusterFacts } from './collect';
import { findDefaultStorageClass } from './storage';
import { KubeObject, labelOf, objectNameOf } from '../../core/manifests/kube-object';
import { ZONE_LABEL } from '../../core/platform/site';
import { valueOrUndefined } from '../cluster/lists';

const REGION_LABEL = 'topology.kubernetes.io/region';

/** The placeholder for a value that the factory needs, but that could not be read. */
const PLACEHOLDER = '...';

export interface PlatformSuggestion {
  /** `Platform.eks({ ... }).applyTo(app);` */
  readonly line: string;
  /** What could not be read, or needs a decision. */
  readonly remarks: readonly string[];
}

type Props = Record<string, string | boolean | readonly string[] | undefined>;

function valuesOfLabel(nodes: readonly KubeObject[], label: string): string[] {
  return [...new Set(nodes.flatMap((node) => labelOf(node, label) ?? []))].sort();
}

function detectPlatformFactory(
  { version, versionsByGroup }: ClusterFacts,
  nodes: readonly KubeObject[],
): [factory: string, props: Props] {
  const hasNodeLabel = (label: string, value?: string) =>
    valuesOfLabel(nodes, label).some((one) => one === (value ?? one));
  if (versionsByGroup.has('config.openshift.io')) return ['openShift', {}];
  if (valueOrUndefined(version)?.includes('-eks-')) {
    return ['eks', { autoMode: hasNodeLabel('eks.amazonaws.com/compute-type', 'auto') || undefined }];
  }
  if (valueOrUndefined(version)?.includes('-gke.')) {
    return ['gke', { autopilot: nodes.some(isAutopilotNode) || undefined }];
  }
  return hasNodeLabel('kubernetes.azure.com/cluster') ? ['aks', {}] : ['onPrem', {}];
}

/** Autopilot is recognized by the names of its nodes, because Standard clusters have the same API groups. */
function isAutopilotNode(node: KubeObject): boolean {
  return objectNameOf(node).name.startsWith('gk3-');
}

export function suggestPlatform(cluster: ClusterFacts): PlatformSuggestion {
  const nodes = valueOrUndefined(cluster.nodes) ?? [];
  const classes = valueOrUndefined(cluster.storageClasses) ?? [];
  const [factory, factoryProps] = detectPlatformFactory(cluster, nodes);
  const isCloud = !['onPrem', 'openShift'].includes(factory);
  // nodes of AKS without an availability zone have the number of their fault domain
  const zones = valuesOfLabel(nodes, ZONE_LABEL).filter((zone) => factory !== 'aks' || !/^\d+$/.test(zone));
  const chosenClass = findDefaultStorageClass(classes) ?? (classes.length === 1 ? classes[0] : undefined);
  const version = valueOrUndefined(cluster.version);
  const props: Props = {
    region: isCloud ? (valuesOfLabel(nodes, REGION_LABEL)[0] ?? PLACEHOLDER) : undefined,
    zones: zones.length > 0 ? zones : undefined,
    storageClass: chosenClass ? objectNameOf(chosenClass).name : undefined,
    volumesFollowPods: chosenClass && chosenClass.volumeBindingMode !== 'WaitForFirstConsumer' ? false : undefined,
    kubernetesVersion: version && `1.${parseKubernetesMinor(version)}`,
    ...factoryProps,
  };
  if (factory === 'eks') props.storageClass ??= PLACEHOLDER;
  const remarks = Object.entries({
    'the version': cluster.version,
    'the nodes': cluster.nodes,
    'the StorageClasses': cluster.storageClasses,
  }).flatMap(([what, read]) => ('failure' in read ? [`${what} can't be read: ${read.failure}`] : []));
  if (classes.length > 1) {
    remarks.push(`the StorageClasses are ${classes.map((one) => objectNameOf(one).name).join(', ')}`);
  }
  if (factory === 'aks') remarks.push('add automatic: true for AKS Automatic');
  return { line: `Platform.${factory}(${formatPropsLiteral(props)}).applyTo(app);`, remarks };
}

function formatPropsLiteral(props: Props): string {
  const fields = Object.entries(props)
    .filter(([, value]) => value !== undefined)
    .map(([name, value]) => `${name}: ${JSON.stringify(value).replaceAll('"', "'").replaceAll("','", "', '")}`);
  return fields.length > 0 ? `{ ${fields.join(', ')} }` : '';
}

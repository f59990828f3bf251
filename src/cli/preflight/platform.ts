/*
 * Describes a cluster as the `Platform` of a program.
 */

import { parseKubernetesMinor } from './api';
import { autoModeShare, detectAutoscaler, isAutopilot } from './autoscaling';
import type { ClusterFacts } from './finding';
import { AUTO_MODE_DRIVER, findDriverProblem } from './storage';
import { REGION_LABEL } from './zones';
import { KubeObject, labelOf, objectNameOf } from '../../core/manifests/kube-object';
import { findDefaultStorageClass, isDefaultStorageClass } from '../../support/model/read/storage';
import { valueOrUndefined } from '../cluster/lists';
import { AKS_NODE_LABEL, zoneOfNode } from '../model/read/zones';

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

function detectPlatformFactory(cluster: ClusterFacts, nodes: readonly KubeObject[]): [factory: string, props: Props] {
  const version = valueOrUndefined(cluster.version);
  if (cluster.versionsByGroup.has('config.openshift.io')) return ['openShift', {}];
  if (version?.includes('-eks-')) return ['eks', { autoMode: autoModeShare(cluster) !== 'none' || undefined }];
  if (version?.includes('-gke.')) return ['gke', { autopilot: isAutopilot(cluster) || undefined }];
  return valuesOfLabel(nodes, AKS_NODE_LABEL).length > 0 ? ['aks', {}] : ['onPrem', {}];
}

export function suggestPlatform(cluster: ClusterFacts): PlatformSuggestion {
  const nodes = valueOrUndefined(cluster.nodes) ?? [];
  const [factory, factoryProps] = detectPlatformFactory(cluster, nodes);
  const isCloud = !['onPrem', 'openShift'].includes(factory);
  const zones = [...new Set(nodes.flatMap((node) => zoneOfNode(node) ?? []))].sort();
  const chosenClass = chooseStorageClass(cluster);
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
  if ('value' in cluster.nodes) remarks.push(...zoneRemarks(nodes, props, cluster));
  remarks.push(...storageRemarks(cluster, props));
  if (factory === 'gke' && !props.autopilot && (nodes.length === 0 || !cluster.gkeResources)) {
    remarks.push('add autopilot: true for Autopilot');
  }
  if (factory === 'aks') remarks.push('add automatic: true for AKS Automatic');
  return { line: `Platform.${factory}(${formatPropsLiteral(props)}).applyTo(app);`, remarks };
}

function zoneRemarks(nodes: readonly KubeObject[], { region, zones }: Props, cluster: ClusterFacts): string[] {
  if (nodes.length === 0) return [`the cluster has no nodes yet: write ${region ? 'its region and ' : ''}its zones`];
  if (zones === undefined) return ['the nodes have no availability zone, so no system survives the loss of one'];
  if (valueOrUndefined(detectAutoscaler(cluster)) === false) return [];
  return ['these are the zones of the present nodes: add those in which an autoscaler may start others'];
}

/** Returns the default class, or else the only one. Classes whose PVCs would stay Pending don't count. */
function chooseStorageClass(cluster: ClusterFacts): KubeObject | undefined {
  const usable = (valueOrUndefined(cluster.storageClasses) ?? []).filter((one) => !findDriverProblem(one, cluster));
  return findDefaultStorageClass(usable) ?? (usable.length === 1 ? usable[0] : undefined);
}

function storageRemarks(cluster: ClusterFacts, { storageClass, autoMode }: Props): string[] {
  const classes = valueOrUndefined(cluster.storageClasses) ?? [];
  const namesOf = (some: readonly KubeObject[]) => some.map((one) => objectNameOf(one).name).join(', ');
  const defaults = classes.filter(isDefaultStorageClass);
  const remarks = classes.length > 1 ? [`the StorageClasses are ${namesOf(classes)}`] : [];
  if (defaults.length > 1) remarks.push(`${namesOf(defaults)} are marked as the default; Kubernetes uses the newest`);
  remarks.push(...classes.flatMap((one) => findDriverProblem(one, cluster)?.text ?? []));
  if (autoMode && storageClass === PLACEHOLDER) {
    remarks.push(`write a storageClass with the provisioner ${AUTO_MODE_DRIVER}; Auto Mode creates none`);
  }
  return remarks;
}

function formatPropsLiteral(props: Props): string {
  const fields = Object.entries(props)
    .filter(([, value]) => value !== undefined)
    .map(([name, value]) => `${name}: ${JSON.stringify(value).replaceAll('"', "'").replaceAll("','", "', '")}`);
  return fields.length > 0 ? `{ ${fields.join(', ')} }` : '';
}

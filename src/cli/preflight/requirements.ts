/* The namespaces, pods and PVCs that the manifests require of a cluster. */

import { isClusterScoped } from '../../core/manifests/kinds';
import { groupKindOf, KubeObject, namespaceOf, objectNameOf } from '../../core/manifests/kube-object';
import { at, Fields, isMap, asMap, asMaps } from '../../core/manifests/value';
import { Inventory } from '../../support/model/read/inventory';
import { toLabels } from '../../support/model/read/selectors';
import {
  claimTemplatesOf,
  parseCount,
  podSpecOf,
  readMinReplicas,
  REPLICATED_KINDS,
} from '../../support/model/read/workload';
import { findSystems } from '../model/read/find';
import { RELEASE_KINDS } from '../model/read/not-judged';

export const CRD_KIND = 'apiextensions.k8s.io/CustomResourceDefinition';

/** The pods that the manifests create from one template. */
export interface RequiredPodSet {
  readonly source: KubeObject;
  readonly namespace: string;
  readonly replicas: number;
  readonly labels: Record<string, string>;
  /** The spec of a pod. That of an operator's member has only its requests and its scheduling rules. */
  readonly spec: Fields;
  /** Whether `spec` is the complete spec that the API server will receive. */
  readonly hasCompleteSpec: boolean;
  /** Whether the pods are created when the manifests are applied, and not on a schedule. */
  readonly startsOnApply: boolean;
  /** The specs of the claims of each pod. */
  readonly claims: readonly Fields[];
}

export interface ManifestRequirements {
  /** Each object has a namespace, unless its kind is known to have none. */
  readonly inventory: Inventory;
  readonly namespaces: readonly string[];
  readonly podSets: readonly RequiredPodSet[];
  /** Whether the manifests have releases that a controller renders, and that may install anything. */
  readonly hasReleases: boolean;
}

/**
 * Returns the namespaces and pods that the manifests need. `namespace`: the one in which kubectl creates the objects
 * that name none.
 */
export function readRequirements(manifests: readonly KubeObject[], namespace: string): ManifestRequirements {
  const objects = manifests.map((object) =>
    isClusterScoped(groupKindOf(object)) || objectNameOf(object).namespace !== undefined
      ? object
      : { ...object, metadata: { ...object.metadata, namespace } },
  );
  const inventory = new Inventory(objects);
  const members = operatorPodSets(inventory);
  const operatorResources = new Set(members.map(({ source }) => source));
  return {
    inventory,
    namespaces: [...new Set(objects.flatMap((object) => objectNameOf(object).namespace ?? []))].sort(),
    podSets: [
      ...objects.filter((one) => !operatorResources.has(one)).flatMap((one) => readPodSets(one, inventory)),
      ...members,
    ],
    hasReleases: RELEASE_KINDS.some((kind) => inventory.ofKind(kind).length > 0),
  };
}

function operatorPodSets(inventory: Inventory): RequiredPodSet[] {
  return findSystems(inventory)
    .systems.flatMap(({ pools }) => pools)
    .flatMap(({ source, replicas, labels, scheduling, demand }): RequiredPodSet[] => {
      if (!demand) return [];
      const { nodeSelector, affinity, topologySpreadConstraints } = scheduling.spec;
      // operators have their tolerations in different places
      const tolerations = nestedValuesWhere(source.spec, (key) => key === 'tolerations').flatMap(asMaps);
      const spec = { ...demand.pod, nodeSelector, affinity, topologySpreadConstraints, tolerations };
      const namespace = namespaceOf(source);
      return [
        {
          source,
          namespace,
          replicas: replicas || 0,
          labels,
          spec,
          hasCompleteSpec: false,
          startsOnApply: true,
          claims: demand.claims,
        },
      ];
    });
}

function readPodSets(source: KubeObject, inventory: Inventory): RequiredPodSet[] {
  const podSet = (template: unknown, replicas: number, overrides: Partial<RequiredPodSet> = {}): RequiredPodSet => {
    const spec = asMap(at(template, 'spec'));
    const ephemeral = asMaps(spec.volumes).flatMap(
      (volume) => at(volume, 'ephemeral', 'volumeClaimTemplate', 'spec') ?? [],
    );
    return {
      source,
      namespace: namespaceOf(source),
      replicas: replicas || 0,
      labels: toLabels(at(template, 'metadata', 'labels')),
      spec,
      hasCompleteSpec: true,
      startsOnApply: true,
      claims: [...claimTemplatesOf(source).map((claim) => asMap(claim.spec)), ...ephemeral],
      ...overrides,
    };
  };
  const jobPodSet = (spec: unknown, startsOnApply: boolean) => {
    const parallelPods = Math.min(
      parseCount(at(spec, 'parallelism'), 1),
      parseCount(at(spec, 'completions'), Infinity),
    );
    return podSet(at(spec, 'template'), parallelPods, { startsOnApply });
  };
  const kind = groupKindOf(source);
  if (REPLICATED_KINDS.includes(kind)) return [podSet(source.spec?.template, readMinReplicas(source, inventory).value)];
  if (kind === 'batch/Job') return [jobPodSet(source.spec, !source.spec?.suspend)];
  if (kind === 'batch/CronJob') return [jobPodSet(at(source, 'spec', 'jobTemplate', 'spec'), false)];
  if (kind === 'Pod') return [podSet({ ...source, spec: podSpecOf(source) }, 1)];
  if (kind === CRD_KIND) return [];
  // the templates in other resources, of which an operator makes an unknown number of pods
  const templates = nestedValuesWhere(source.spec, (_, value) => Array.isArray(at(value, 'spec', 'containers')));
  return templates.map((template) =>
    podSet(template, 1, { hasCompleteSpec: kind === 'apps/DaemonSet', startsOnApply: false }),
  );
}

/** Returns the values at any depth that a test accepts. */
export function nestedValuesWhere(value: unknown, isWanted: (key: string, value: unknown) => boolean): unknown[] {
  if (!isMap(value) && !Array.isArray(value)) return [];
  return Object.entries(value).flatMap(([key, inner]) =>
    isWanted(key, inner) ? [inner] : nestedValuesWhere(inner, isWanted),
  );
}

export function initAndMainContainers({ initContainers, containers }: Fields): Fields[] {
  return [...asMaps(initContainers), ...asMaps(containers)];
}

/** Returns the pods of a set that the cluster has from an earlier apply. A Job that has ended needs no new ones. */
export function existingPods({ source, namespace, labels }: RequiredPodSet, pods: readonly KubeObject[]): KubeObject[] {
  const isOwnedByJob = (pod: KubeObject) =>
    asMaps(pod.metadata.ownerReferences).some(({ name }) => name === objectNameOf(source).name);
  const hasLabels = (pod: KubeObject) =>
    !['Succeeded', 'Failed'].includes(pod.status?.phase) &&
    Object.keys(labels).length > 0 &&
    Object.entries(labels).every(([key, value]) => at(pod, 'metadata', 'labels', key) === value);
  return pods.filter(
    (pod) => pod.metadata.namespace === namespace && (source.kind === 'Job' ? isOwnedByJob(pod) : hasLabels(pod)),
  );
}

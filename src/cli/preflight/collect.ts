/*
 * Reads the facts for `preflight`. The number of calls depends on the namespaces and API groups of the manifests, not
 * on the cluster's size.
 */

import { Permission, permissionKey, requiredPermissions } from './access';
import { ObjectsRead, ClusterFacts, NamespaceFacts, PreflightFacts } from './finding';
import { ManifestRequirements } from './requirements';
import { snapshotUses } from './snapshots';
import { SNAPSHOT_GROUP } from '../../core/manifests/kinds';
import { KubeObject, objectNameOf } from '../../core/manifests/kube-object';
import { isNotFound, Kubectl, KubectlResult } from '../cluster/kubectl';
import * as lists from '../cluster/lists';
import {
  groupOfVersion,
  listObjects,
  ApiResource,
  listApiResources,
  servedVersions,
  valueOrUndefined,
} from '../cluster/lists';

const CERT_MANAGER = 'cert-manager.io/v1';
const ISSUERS: ApiResource = { apiVersion: CERT_MANAGER, kind: 'Issuer', plural: 'issuers', isNamespaced: true };
const CLUSTER_ISSUERS: ApiResource = {
  ...ISSUERS,
  kind: 'ClusterIssuer',
  plural: 'clusterissuers',
  isNamespaced: false,
};
const SNAPSHOTS: ApiResource = {
  apiVersion: `${SNAPSHOT_GROUP}/v1`,
  kind: 'VolumeSnapshot',
  plural: 'volumesnapshots',
  isNamespaced: true,
};
const SNAPSHOT_CLASSES: ApiResource = {
  ...SNAPSHOTS,
  kind: 'VolumeSnapshotClass',
  plural: 'volumesnapshotclasses',
  isNamespaced: false,
};

export async function readClusterFacts(kubectl: Kubectl): Promise<ClusterFacts> {
  const versionsByGroup = await servedVersions(kubectl);
  const [version, nodes, storageClasses, csiDrivers, deployments, autoscalerStatus, gkeKinds] = await Promise.all([
    kubectl.get('/version'),
    listObjects(kubectl, lists.NODES),
    listObjects(kubectl, lists.STORAGE_CLASSES),
    listObjects(kubectl, lists.CSI_DRIVERS),
    listObjects(kubectl, lists.DEPLOYMENTS),
    kubectl.get('/api/v1/namespaces/kube-system/configmaps/cluster-autoscaler-status'),
    Promise.all((versionsByGroup.get('auto.gke.io') ?? []).map((apiVersion) => listApiResources(kubectl, apiVersion))),
  ]);
  return {
    versionsByGroup,
    nodes,
    storageClasses,
    csiDrivers,
    deployments,
    autoscalerStatus,
    gkeResources: gkeKinds.some((kinds) => 'failure' in kinds)
      ? undefined
      : gkeKinds.flatMap((kinds) => valueOrUndefined(kinds) ?? []),
    version: 'value' in version ? { value: String(version.value.gitVersion) } : version,
  };
}

export async function readPreflightFacts(
  kubectl: Kubectl,
  cluster: ClusterFacts,
  requirements: ManifestRequirements,
): Promise<PreflightFacts> {
  const isServed = (apiVersion: string) =>
    cluster.versionsByGroup.get(groupOfVersion(apiVersion))?.includes(apiVersion) === true;
  const listIfServed = (resource: ApiResource, namespace?: string) =>
    isServed(resource.apiVersion) ? listObjects(kubectl, resource, { namespace }) : Promise.resolve({ value: [] });
  const usesSnapshots = snapshotUses(requirements).length > 0;
  const listIfUsed: typeof listIfServed = async (...list) => (usesSnapshots ? listIfServed(...list) : { value: [] });
  const versions = [...new Set(requirements.inventory.objects.map(({ apiVersion }) => apiVersion))].filter(isServed);
  const [resources, namespaces, pods, clusterIssuers, snapshotClasses] = await Promise.all([
    readByKey(versions, (apiVersion) => listApiResources(kubectl, apiVersion)),
    readByKey(requirements.namespaces, (name) =>
      readNamespaceFacts(kubectl, name, listIfServed(ISSUERS, name), listIfUsed(SNAPSHOTS, name)),
    ),
    listObjects(kubectl, lists.PODS, { fieldSelector: 'status.phase!=Succeeded,status.phase!=Failed' }),
    listIfServed(CLUSTER_ISSUERS),
    listIfUsed(SNAPSHOT_CLASSES),
  ]);
  const grantedPermissions = await reviewPermissions(kubectl, requiredPermissions(requirements, resources));
  return {
    ...cluster,
    resources,
    namespaces,
    pods,
    clusterIssuers,
    snapshotClasses,
    grantedPermissions,
  };
}

async function readByKey<Value>(
  keys: readonly string[],
  read: (key: string) => Promise<Value>,
): Promise<Map<string, Value>> {
  return new Map(await Promise.all(keys.map(async (key) => [key, await read(key)] as const)));
}

async function readNamespaceFacts(
  kubectl: Kubectl,
  namespace: string,
  issuers: Promise<ObjectsRead>,
  snapshots: Promise<ObjectsRead>,
): Promise<NamespaceFacts> {
  const [object, quotas, limitRanges, pods, claims, jobs, secrets] = await Promise.all([
    kubectl.get(`/api/v1/namespaces/${encodeURIComponent(namespace)}`),
    listObjects(kubectl, lists.QUOTAS, { namespace }),
    listObjects(kubectl, lists.LIMIT_RANGES, { namespace }),
    listObjects(kubectl, lists.PODS, { namespace }),
    listObjects(kubectl, lists.CLAIMS, { namespace }),
    listObjects(kubectl, lists.JOBS, { namespace }),
    lists.listSecretNames(kubectl, { namespace }),
  ]);
  return {
    object: isNotFound(object) ? { value: undefined } : (object as KubectlResult<KubeObject>),
    quotas,
    limitRanges,
    pods,
    claims,
    jobs,
    issuers: await issuers,
    snapshots: await snapshots,
    secretNames: 'value' in secrets ? { value: secrets.value.map((secret) => objectNameOf(secret).name) } : secrets,
  };
}

/**
 * Returns the keys of the permissions that the user has. It works like `kubectl auth can-i`, but for all permissions in
 * one call. The API server stores no review.
 */
async function reviewPermissions(
  kubectl: Kubectl,
  needed: readonly Permission[],
): Promise<KubectlResult<ReadonlySet<string>>> {
  const distinct = [...new Map(needed.map((access) => [permissionKey(access), access]))];
  if (distinct.length === 0) return { value: new Set() };
  const items = distinct.map(([, resourceAttributes]) => ({
    apiVersion: 'authorization.k8s.io/v1',
    kind: 'SelfSubjectAccessReview',
    spec: { resourceAttributes },
  }));
  const args = ['create', '--filename=-', '--validate=false', '--output=jsonpath={.status.allowed}{"\\n"}'];
  const answer = await kubectl.request(args, JSON.stringify({ apiVersion: 'v1', kind: 'List', items }));
  const verdicts = valueOrUndefined(answer)?.match(/true|false/g) ?? [];
  if ('failure' in answer) return answer;
  if (verdicts.length !== distinct.length) return { failure: 'kubectl has not answered each review' };
  return { value: new Set(distinct.filter((_, i) => verdicts[i] === 'true').map(([key]) => key)) };
}

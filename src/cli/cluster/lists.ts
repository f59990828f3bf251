/*
 * Lists objects with one request for each kind, whatever their number.
 */

import { Kubectl, KubectlResult } from './kubectl';
import { KubeObject } from '../../core/manifests/kube-object';
import { at, Fields, asMaps } from '../../core/manifests/value';

/** A kind that the API server serves. */
export interface ApiResource {
  readonly apiVersion: string;
  readonly kind: string;
  /** Its name in paths and in RBAC rules: `statefulsets`. */
  readonly plural: string;
  readonly isNamespaced: boolean;
}

function builtInResource(apiVersion: string, kind: string, isNamespaced: boolean = true): ApiResource {
  return { apiVersion, kind, plural: `${kind.toLowerCase()}${kind.endsWith('s') ? 'es' : 's'}`, isNamespaced };
}

export const CLAIMS = builtInResource('v1', 'PersistentVolumeClaim');
export const CONFIG_MAPS = builtInResource('v1', 'ConfigMap');
export const CRON_JOBS = builtInResource('batch/v1', 'CronJob');
export const CSI_DRIVERS = builtInResource('storage.k8s.io/v1', 'CSIDriver', false);
export const DEPLOYMENTS = builtInResource('apps/v1', 'Deployment');
export const DISRUPTION_BUDGETS = builtInResource('policy/v1', 'PodDisruptionBudget');
export const EVENTS = builtInResource('v1', 'Event');
export const JOBS = builtInResource('batch/v1', 'Job');
export const LIMIT_RANGES = builtInResource('v1', 'LimitRange');
export const NETWORK_POLICIES = {
  ...builtInResource('networking.k8s.io/v1', 'NetworkPolicy'),
  plural: 'networkpolicies',
};
export const NODES = builtInResource('v1', 'Node', false);
export const PODS = builtInResource('v1', 'Pod');
export const QUOTAS = builtInResource('v1', 'ResourceQuota');
export const ROLE_BINDINGS = builtInResource('rbac.authorization.k8s.io/v1', 'RoleBinding');
export const ROLES = builtInResource('rbac.authorization.k8s.io/v1', 'Role');
export const SECRETS = builtInResource('v1', 'Secret');
export const SERVICE_ACCOUNTS = builtInResource('v1', 'ServiceAccount');
export const SERVICES = builtInResource('v1', 'Service');
export const STATEFUL_SETS = builtInResource('apps/v1', 'StatefulSet');
export const STORAGE_CLASSES = builtInResource('storage.k8s.io/v1', 'StorageClass', false);

export function groupOfVersion(apiVersion: string): string {
  return apiVersion.includes('/') ? apiVersion.split('/')[0] : '';
}

/** Returns the name that kubectl and its errors use: `statefulsets.apps`. */
export function qualifiedResourceName({ apiVersion, plural }: ApiResource): string {
  return [plural, groupOfVersion(apiVersion)].filter(Boolean).join('.');
}

function basePath(apiVersion: string): string {
  return apiVersion.includes('/') ? `/apis/${apiVersion}` : `/api/${apiVersion}`;
}

/** Returns the versions that the server has of each group, the preferred one first. */
export async function servedVersions(kubectl: Kubectl): Promise<Map<string, string[]>> {
  const groups = asMaps((await kubectl.readApiGroups()).groups).map((group): [string, string[]] => {
    const versions = [group.preferredVersion, ...asMaps(group.versions)].flatMap(
      (one) => at(one, 'groupVersion') ?? [],
    );
    return [group.name, [...new Set<string>(versions)]];
  });
  return new Map([['', ['v1']], ...groups]);
}

/** Returns the kinds of one version of a group. */
export async function listApiResources(kubectl: Kubectl, apiVersion: string): Promise<KubectlResult<ApiResource[]>> {
  const response = await kubectl.get(basePath(apiVersion));
  if ('failure' in response) return response;
  const resources = asMaps(response.value.resources).filter(({ name }) => !String(name).includes('/'));
  return {
    value: resources.map(({ name, kind, namespaced }) => ({
      apiVersion,
      kind,
      plural: name,
      isNamespaced: namespaced,
    })),
  };
}

export interface Selection {
  /** The default is all namespaces. */
  readonly namespace?: string;
  readonly fieldSelector?: string;
}

export async function listObjects(
  kubectl: Kubectl,
  { apiVersion, kind, plural, isNamespaced }: ApiResource,
  { namespace, fieldSelector }: Selection = {},
): Promise<KubectlResult<KubeObject[]>> {
  const scope = isNamespaced && namespace !== undefined ? `/namespaces/${encodeURIComponent(namespace)}` : '';
  const query = fieldSelector === undefined ? '' : `?fieldSelector=${encodeURIComponent(fieldSelector)}`;
  const response = await kubectl.get(`${basePath(apiVersion)}${scope}/${plural}${query}`);
  if ('failure' in response) return response;
  // the items of built-in kinds have no type
  return { value: asMaps(response.value.items).map((item: Fields) => Object.assign(item, { apiVersion, kind })) };
}

/**
 * Lists the Secrets as objects that only have a name and an `age`, such as `3h20m`. The server prints them as a table,
 * of which kubectl passes on only the columns. Its rows have no data, but the annotations, in which `kubectl apply`
 * keeps a copy of the values. `--output=name` would fetch all values.
 */
export async function listSecretNames(
  kubectl: Kubectl,
  { namespace, fieldSelector }: Selection,
): Promise<KubectlResult<KubeObject[]>> {
  const scope = namespace === undefined ? '--all-namespaces' : `--namespace=${namespace}`;
  const filter = fieldSelector === undefined ? [] : [`--field-selector=${fieldSelector}`];
  const table = await kubectl.request(['get', 'secrets', scope, ...filter, '--no-headers']);
  if ('failure' in table) return table;
  const secrets = [...table.value.matchAll(/^(\S+) +(\S+).*/gm)].map(([row, first, second]) => ({
    apiVersion: 'v1',
    kind: 'Secret',
    metadata: namespace === undefined ? { namespace: first, name: second } : { namespace, name: first },
    age: row.trimEnd().split(' ').pop(),
  }));
  return { value: secrets };
}

/** Returns the value, or undefined if the call has failed. */
export function valueOrUndefined<Value>(result: KubectlResult<Value> | undefined): Value | undefined {
  return result && 'value' in result ? result.value : undefined;
}

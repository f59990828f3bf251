/*
 * Reads the objects for `status`. The number of requests does not depend on the number of objects.
 */

import { findManagingOperator } from './operators';
import { UnreadResource } from './report';
import { NORMAL_SCALE_UP_REASONS } from './scale-up';
import { ClusterView } from './view';
import { OPERATORS } from '../../catalogue/systems';
import { groupKindOf, KubeObject } from '../../core/manifests/kube-object';
import { at, asMaps } from '../../core/manifests/value';
import { KNOWN_HEALTH } from '../../gitops/known-health';
import { isLibraryObject } from '../../render/builtin/library-objects';
import { Kubectl } from '../cluster/kubectl';
import * as lists from '../cluster/lists';
import {
  qualifiedResourceName,
  groupOfVersion,
  listObjects,
  listSecretNames,
  ApiResource,
  listApiResources,
  servedVersions,
  valueOrUndefined,
} from '../cluster/lists';

const REQUIRED_RESOURCES = [
  lists.PODS,
  lists.STATEFUL_SETS,
  lists.DEPLOYMENTS,
  lists.JOBS,
  lists.CRON_JOBS,
  lists.DISRUPTION_BUDGETS,
  lists.CONFIG_MAPS,
  lists.CLAIMS,
  lists.SERVICES,
];

/** These only add details. Users of a single namespace often lack the permission to list the first two. */
const OPTIONAL_RESOURCES = [lists.NODES, lists.STORAGE_CLASSES, lists.EVENTS];

/** These are listed to find missing objects, and only if this library has installed something. */
const SUPPORTING_RESOURCES = [
  lists.SECRETS,
  lists.SERVICE_ACCOUNTS,
  lists.NETWORK_POLICIES,
  lists.ROLES,
  lists.ROLE_BINDINGS,
];

const FIELD_SELECTORS = new Map([
  [lists.EVENTS, 'type=Warning'],
  [lists.SECRETS, 'type!=helm.sh/release.v1'],
]);

/** The custom resources that define systems, their parts and backups, or that have a known health. */
const CUSTOM_KINDS = new Set([
  ...OPERATORS.flatMap(({ kinds, relatedKinds = [], live }) => [
    ...kinds,
    ...relatedKinds,
    ...(live?.backups?.kinds ?? []),
  ]),
  ...KNOWN_HEALTH.map(({ group, kind }) => `${group}/${kind}`),
]);

/** The custom resources that a cluster has, and the groups whose kinds could not be read. */
export interface Discovery {
  readonly resources: readonly ApiResource[];
  readonly unread: readonly UnreadResource[];
}

export async function discoverCustomResources(kubectl: Kubectl): Promise<Discovery> {
  const served = await servedVersions(kubectl);
  const groups = new Set([...CUSTOM_KINDS].map(groupOfVersion));
  const versions = [...served].flatMap(([group, all]) => (groups.has(group) ? all : []));
  const answers = await Promise.all(versions.map((version) => listApiResources(kubectl, version)));
  // a kind may be missing from the preferred version of its group
  const resources = new Map<string, ApiResource>();
  for (const resource of answers.flatMap((answer) => valueOrUndefined(answer) ?? [])) {
    const kind = `${groupOfVersion(resource.apiVersion)}/${resource.kind}`;
    if (CUSTOM_KINDS.has(kind) && resource.isNamespaced && !resources.has(kind)) resources.set(kind, resource);
  }
  return {
    resources: [...resources.values()],
    unread: answers.flatMap((answer, i) =>
      'failure' in answer ? [{ resource: versions[i], reason: answer.failure, isNeeded: true }] : [],
    ),
  };
}

/** Lists the objects of a namespace, or of all namespaces if it is undefined. */
export async function readClusterView(
  kubectl: Kubectl,
  discovery: Discovery,
  namespace: string | undefined,
  now: () => number,
): Promise<ClusterView> {
  const list = (resources: readonly ApiResource[]) =>
    Promise.all(
      resources.map(async (resource) => {
        const selection = { namespace, fieldSelector: FIELD_SELECTORS.get(resource) };
        const request =
          resource === lists.SECRETS ? listSecretNames(kubectl, selection) : listObjects(kubectl, resource, selection);
        return { resource, answer: await request };
      }),
    );
  const results = await list([...REQUIRED_RESOURCES, ...OPTIONAL_RESOURCES, ...discovery.resources]);
  const readObjects = () => results.flatMap(({ answer }) => valueOrUndefined(answer) ?? []);
  // the Secrets come after the Jobs, so that those of a completed Job are listed
  if (readObjects().some(isLibraryObject)) results.push(...(await list(SUPPORTING_RESOURCES)));
  const objects = readObjects();
  const scaleUpEvents = objects.some(isUnscheduledPod) ? await listScaleUpEvents(kubectl, namespace) : [];
  const needsOperator = objects.some(findManagingOperator);
  const allDeployments = needsOperator ? valueOrUndefined(await listObjects(kubectl, lists.DEPLOYMENTS)) : [];
  const unread = results.flatMap(({ resource, answer }): UnreadResource[] => {
    if ('value' in answer) return [];
    const isNeeded =
      REQUIRED_RESOURCES.includes(resource) ||
      (discovery.resources.includes(resource) && isOperatorInUse(resource, objects));
    return [{ resource: qualifiedResourceName(resource), reason: answer.failure, isNeeded }];
  });
  const listed = results.flatMap(({ resource, answer }) => ('value' in answer ? [resource] : []));
  const listing = {
    objects: [...objects.filter(({ kind }) => kind !== 'Secret'), ...scaleUpEvents],
    secrets: objects.filter(({ kind }) => kind === 'Secret'),
    kinds: new Set(listed.map(groupKindOf)),
    unread: [...discovery.unread, ...unread],
    allDeployments: allDeployments ?? [],
    hasReadOperators: discovery.resources.every(
      (resource) => listed.includes(resource) || groupOfVersion(resource.apiVersion) === 'cert-manager.io',
    ),
  };
  return new ClusterView(listing, now(), kubectl.contextArgs);
}

function isUnscheduledPod(object: KubeObject): boolean {
  return object.kind === 'Pod' && at(object, 'spec', 'nodeName') === undefined;
}

/** A field selector has no "or", and all normal events of a cluster would be too many. */
async function listScaleUpEvents(kubectl: Kubectl, namespace: string | undefined): Promise<KubeObject[]> {
  const answers = await Promise.all(
    NORMAL_SCALE_UP_REASONS.map((reason) =>
      listObjects(kubectl, lists.EVENTS, { namespace, fieldSelector: `reason=${reason}` }),
    ),
  );
  return answers.flatMap((answer) => valueOrUndefined(answer) ?? []);
}

/**
 * Whether a resource of the API group owns one of the objects. If none does, an unreadable kind of that operator
 * doesn't make the status unknown.
 */
function isOperatorInUse({ apiVersion }: ApiResource, objects: readonly KubeObject[]): boolean {
  const group = groupOfVersion(apiVersion);
  return objects.some((object) =>
    asMaps(at(object, 'metadata', 'ownerReferences')).some(
      (owner) => groupOfVersion(String(owner.apiVersion)) === group,
    ),
  );
}

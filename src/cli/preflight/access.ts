/*
 * Checks the namespaces, and the user's permission to apply the manifests.
 * Source:
 * https://kubernetes.io/docs/reference/access-authn-authz/rbac/#privilege-escalation-prevention-and-bootstrapping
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
import { ManifestRequirements } from './requirements';
import { KubeObject, namespaceOf, objectNameOf } from '../../core/manifests/kube-object';
import { groupByKeys } from '../../core/manifests/lookups';
import { asMaps } from '../../core/manifests/value';
import { isBeingDeleted } from '../../support/model/read/health';
import { groupOfVersion, ApiResource, valueOrUndefined } from '../cluster/lists';

const RBAC_GROUP = 'rbac.authorization.k8s.io';

/** A permission, as a SelfSubjectAccessReview names it. Without a namespace it is for the whole cluster. */
export interface Permission {
  readonly verb: string;
  readonly group: string;
  readonly resource: string;
  readonly subresource?: string;
  readonly namespace?: string;
}

export function permissionKey({ verb, group, resource, subresource, namespace }: Permission): string {
  return JSON.stringify([verb, group, resource, subresource, namespace]);
}

export function findApiResource(
  { apiVersion, kind }: KubeObject,
  resources: PreflightFacts['resources'],
): ApiResource | undefined {
  return valueOrUndefined(resources.get(apiVersion))?.find((resource) => resource.kind === kind);
}

function permissionsOn(object: KubeObject, resources: PreflightFacts['resources'], ...verbs: string[]): Permission[] {
  const resource = findApiResource(object, resources);
  if (!resource) return [];
  const namespace = resource.isNamespaced ? namespaceOf(object) : undefined;
  return verbs.map((verb) => ({
    verb,
    group: groupOfVersion(object.apiVersion),
    resource: resource.plural,
    namespace,
  }));
}

function permissionsToApply(object: KubeObject, resources: PreflightFacts['resources']): Permission[] {
  return permissionsOn(object, resources, 'create', 'patch');
}

function isRole({ apiVersion, kind }: KubeObject): boolean {
  return groupOfVersion(apiVersion) === RBAC_GROUP && kind.endsWith('Role');
}

/** Returns the permissions that a Role or ClusterRole grants. The user who creates it must have them too. */
function permissionsGrantedBy(role: KubeObject): Permission[] {
  const toStrings = (values: unknown) => (Array.isArray(values) ? values.map(String) : []);
  return asMaps(role.rules).flatMap(({ apiGroups, resources, verbs }) =>
    toStrings(apiGroups).flatMap((group) =>
      toStrings(resources).flatMap((path) => {
        const [resource, subresource] = path.split('/');
        return toStrings(verbs).map((verb) => ({
          verb,
          group,
          resource,
          subresource,
          namespace: objectNameOf(role).namespace,
        }));
      }),
    ),
  );
}

export function requiredPermissions(
  { inventory: { objects } }: ManifestRequirements,
  resources: PreflightFacts['resources'],
): Permission[] {
  return [
    ...objects.flatMap((object) => permissionsToApply(object, resources)),
    ...objects
      .filter(isRole)
      .flatMap((role) => [...permissionsOn(role, resources, 'escalate'), ...permissionsGrantedBy(role)]),
  ];
}

export const checkNamespaces: PreflightCheck = ({ namespaces, inventory }, facts) => {
  const declared = inventory.ofKind('Namespace').map((namespace) => objectNameOf(namespace).name);
  // custom resources without a namespace were given the default one
  const isUsed = (name: string) =>
    inventory.objects.some(
      (one) => namespaceOf(one) === name && findApiResource(one, facts.resources)?.isNamespaced !== false,
    );
  const used = namespaces.filter(isUsed);
  const findings = used.flatMap((name): PreflightFinding[] => {
    const { object } = facts.namespaces.get(name)!;
    if ('failure' in object) return [unreadableFinding(`the namespace ${name}`, object)];
    if (object.value && isBeingDeleted(object.value)) {
      return [
        {
          outcome: 'failed',
          text: `the namespace ${name} is being deleted`,
          fix: 'if it has data, give its PersistentVolumes the reclaim policy Retain at once; then wait until it is gone, and create it again',
        },
      ];
    }
    if (object.value || declared.includes(name)) return [];
    return [
      { outcome: 'failed', text: `the namespace ${name} does not exist`, fix: `run kubectl create namespace ${name}` },
    ];
  });
  return used.length === 0 ? [] : findingsOrPassed(findings, formatDistinctNames(used));
};

function describePermissions(missing: readonly Permission[]): string {
  const byResource = groupByKeys(missing, ({ resource, subresource }) => [
    [resource, subresource].filter(Boolean).join('/'),
  ]);
  const parts = [...byResource].map(
    ([name, permissions]) => `${[...new Set(permissions.map(({ verb }) => verb))].join(' and ')} ${name}`,
  );
  const [{ namespace }] = missing;
  return `${formatDistinctNames(parts)} ${namespace === undefined ? 'in the whole cluster' : `in ${namespace}`}`;
}

function permissionFix({ namespace }: Permission): string {
  return namespace === undefined
    ? 'ask an administrator, or see docs/platforms.md#admin-of-one-namespace'
    : `ask for these RBAC permissions in ${namespace}`;
}

export const checkPermissions: PreflightCheck = ({ inventory: { objects } }, { grantedPermissions, resources }) => {
  if ('failure' in grantedPermissions) return [unreadableFinding('your permissions', grantedPermissions)];
  const missingPermissions = (needed: Permission[]) =>
    needed.filter((access) => !grantedPermissions.value.has(permissionKey(access)));
  const refused = missingPermissions(objects.flatMap((object) => permissionsToApply(object, resources)));
  const applyFindings = [...groupByKeys(refused, ({ namespace }) => [namespace ?? '']).values()].map(
    (permissions): PreflightFinding => ({
      outcome: 'failed',
      text: `you may not ${describePermissions(permissions)}`,
      fix: permissionFix(permissions[0]),
    }),
  );
  const grantFindings = objects
    .filter((role) => isRole(role) && missingPermissions(permissionsToApply(role, resources)).length === 0)
    .filter((role) => missingPermissions(permissionsOn(role, resources, 'escalate')).length > 0)
    .flatMap((role): PreflightFinding[] => {
      const missing = missingPermissions(permissionsGrantedBy(role));
      if (missing.length === 0) return [];
      const text = `you may not grant what you may not do: ${describePermissions(missing)}`;
      return [{ outcome: 'failed', text, objects: objectReferences(role), fix: permissionFix(missing[0]) }];
    });
  return findingsOrPassed([...applyFindings, ...grantFindings], 'you may apply all objects');
};

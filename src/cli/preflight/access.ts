/*
 * Checks the namespaces, and the user's permission to apply the manifests.
 * Source: https://kubernetes.io/docs/reference/access-authn-authz/rbac/#privilege-escalation-prevention-and-bootstrapping
 */

import type { Facts } from './collect';
import { affecting, Check, Finding, listed, orPassed, unknown } from './finding';
import { namespaceOf, Wanted } from './wanted';
import { KubeObject, nameOf } from '../../core/manifests/kube-object';
import { indexed } from '../../core/manifests/once';
import { mapsOf } from '../../core/manifests/value';
import { groupOfVersion, Resource, valueOf } from '../cluster/lists';
import { isDeleted } from '../survives/read/health';

const RBAC = 'rbac.authorization.k8s.io';

/** A permission, as a SelfSubjectAccessReview names it. Without a namespace it is for the whole cluster. */
export interface Access {
  readonly verb: string;
  readonly group: string;
  readonly resource: string;
  readonly subresource?: string;
  readonly namespace?: string;
}

export function accessKey({ verb, group, resource, subresource, namespace }: Access): string {
  return JSON.stringify([verb, group, resource, subresource, namespace]);
}

export function resourceOf({ apiVersion, kind }: KubeObject, resources: Facts['resources']): Resource | undefined {
  return valueOf(resources.get(apiVersion))?.find((resource) => resource.kind === kind);
}

function accessTo(object: KubeObject, resources: Facts['resources'], ...verbs: string[]): Access[] {
  const resource = resourceOf(object, resources);
  if (!resource) return [];
  const namespace = resource.isNamespaced ? namespaceOf(object) : undefined;
  return verbs.map((verb) => ({
    verb,
    group: groupOfVersion(object.apiVersion),
    resource: resource.plural,
    namespace,
  }));
}

function toApply(object: KubeObject, resources: Facts['resources']): Access[] {
  return accessTo(object, resources, 'create', 'patch');
}

function isRole({ apiVersion, kind }: KubeObject): boolean {
  return groupOfVersion(apiVersion) === RBAC && kind.endsWith('Role');
}

/** A user can only grant the permissions that it has itself. */
function grantedBy(role: KubeObject): Access[] {
  const all = (values: unknown) => (Array.isArray(values) ? values.map(String) : []);
  return mapsOf(role.rules).flatMap(({ apiGroups, resources, verbs }) =>
    all(apiGroups).flatMap((group) =>
      all(resources).flatMap((path) => {
        const [resource, subresource] = path.split('/');
        return all(verbs).map((verb) => ({ verb, group, resource, subresource, namespace: nameOf(role).namespace }));
      }),
    ),
  );
}

export function neededAccess({ inventory: { objects } }: Wanted, resources: Facts['resources']): Access[] {
  return [
    ...objects.flatMap((object) => toApply(object, resources)),
    ...objects.filter(isRole).flatMap((role) => [...accessTo(role, resources, 'escalate'), ...grantedBy(role)]),
  ];
}

export const checkNamespaces: Check = ({ namespaces, inventory }, facts) => {
  const declared = inventory.all('Namespace').map((namespace) => nameOf(namespace).name);
  // custom resources without a namespace were given the default one
  const isUsed = (name: string) =>
    inventory.objects.some(
      (one) => namespaceOf(one) === name && resourceOf(one, facts.resources)?.isNamespaced !== false,
    );
  const used = namespaces.filter(isUsed);
  const findings = used.flatMap((name): Finding[] => {
    const { object } = facts.namespaces.get(name)!;
    if ('failure' in object) return [unknown(`the namespace ${name}`, object)];
    if (object.value && isDeleted(object.value)) {
      return [
        {
          outcome: 'failed',
          text: `the namespace ${name} is being deleted`,
          fix: 'wait until it is gone, and create it again',
        },
      ];
    }
    if (object.value || declared.includes(name)) return [];
    return [
      { outcome: 'failed', text: `the namespace ${name} does not exist`, fix: `run kubectl create namespace ${name}` },
    ];
  });
  return used.length === 0 ? [] : orPassed(findings, listed(used));
};

function accessInWords(missing: readonly Access[]): string {
  const byResource = indexed(missing, ({ resource, subresource }) => [
    [resource, subresource].filter(Boolean).join('/'),
  ]);
  const parts = [...byResource].map(
    ([name, same]) => `${[...new Set(same.map(({ verb }) => verb))].join(' and ')} ${name}`,
  );
  const [{ namespace }] = missing;
  return `${listed(parts)} ${namespace === undefined ? 'in the whole cluster' : `in ${namespace}`}`;
}

function fixFor({ namespace }: Access): string {
  return namespace === undefined
    ? 'ask an administrator, or see docs/kubernetes-platforms.md#admin-of-one-namespace'
    : `ask for these RBAC permissions in ${namespace}`;
}

export const checkPermissions: Check = ({ inventory: { objects } }, { allowed, resources }) => {
  if ('failure' in allowed) return [unknown('your permissions', allowed)];
  const lacking = (needed: Access[]) => needed.filter((access) => !allowed.value.has(accessKey(access)));
  const refused = lacking(objects.flatMap((object) => toApply(object, resources)));
  const applying = [...indexed(refused, ({ namespace }) => [namespace ?? '']).values()].map((same): Finding => ({
    outcome: 'failed',
    text: `you may not ${accessInWords(same)}`,
    fix: fixFor(same[0]),
  }));
  const granting = objects
    .filter((role) => isRole(role) && lacking(toApply(role, resources)).length === 0)
    .filter((role) => lacking(accessTo(role, resources, 'escalate')).length > 0)
    .flatMap((role): Finding[] => {
      const missing = lacking(grantedBy(role));
      if (missing.length === 0) return [];
      const text = `you may not grant what you may not do: ${accessInWords(missing)}`;
      return [{ outcome: 'failed', text, objects: affecting(role), fix: fixFor(missing[0]) }];
    });
  return orPassed([...applying, ...granting], 'you may apply all objects');
};

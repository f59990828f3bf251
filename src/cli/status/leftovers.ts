/*
 * Tells a construct that has lost its workloads from the objects that an uninstall leaves.
 */

import { componentOf, isHeadlessService, isSetupJob, isSupporting } from './constructs';
import { Leftovers } from './report';
import { ClusterView, ObjectGroup } from './view';
import { jobState } from './workloads';
import { findConstructOf, OPERATORS, systemTitle } from '../../catalogue/systems';
import { KubeObject, labelOf, namespaceOf, objectNameOf } from '../../core/manifests/kube-object';
import { at } from '../../core/manifests/value';
import { isLibraryObject } from '../../render/builtin/library-objects';
import { INSTANCE_LABEL, NAME_LABEL } from '../../render/builtin/names';
import { isKeysJob } from '../model/read/generated-secrets';

/** The component of the Job that starts a batch job after another one. */
const STARTER = 'wait';

/** Whether an object runs the servers or the work of its construct, and not a task such as a backup. */
export function isMainWorkload(object: KubeObject): boolean {
  if (object.apiVersion === 'apps/v1' || isKeysJob(object)) return true;
  const shape = findConstructOf(object);
  if (isSupporting(object) || shape?.type === 'data') return false;
  if (object.apiVersion !== 'batch/v1') return true;
  if (!shape) return object.kind === 'Job' && !isSetupJob(object);
  if (shape.type === 'batch') return !isSetupJob(object) && componentOf(object) !== STARTER;
  const isComponent = shape.components?.[componentOf(object) ?? ''] !== undefined;
  return isComponent && !['complete', 'failed'].includes(jobState(object));
}

/**
 * Whether every declaration has this object under the same name. An uninstall deletes it, even if it only deletes the
 * objects of the last declaration.
 */
function isSignOfInstall(object: KubeObject): boolean {
  const shape = findConstructOf(object);
  if (shape?.type === 'batch') return false;
  switch (object.kind) {
    case 'Service':
      return isHeadlessService(object);
    case 'Certificate':
      return at(object, 'spec', 'dnsNames') !== undefined;
    case 'NetworkPolicy':
      return objectNameOf(object).name === labelOf(object, INSTANCE_LABEL);
    case 'ServiceAccount':
      return shape?.components?.[componentOf(object) ?? ''] !== undefined;
    default:
      return ['PodDisruptionBudget', ...Object.values(shape?.componentKinds ?? {})].includes(object.kind);
  }
}

/** Whether the objects of a construct show that it is meant to run. */
export function isInstalled(objects: readonly KubeObject[]): boolean {
  return objects.some(isMainWorkload) || (objects.some(isSignOfInstall) && !isPruned(objects));
}

/**
 * Whether `kubectl apply --prune` has removed a construct from built-in objects. By default it deletes the workloads,
 * Services and ConfigMaps, but no NetworkPolicy, ServiceAccount, PDB or Certificate.
 */
function isPruned(objects: readonly KubeObject[]): boolean {
  // a stream on an operator has such NetworkPolicies too, and one more for the operator
  if (objects.some((one) => one.kind === 'NetworkPolicy' && objectNameOf(one).name.endsWith('-operator'))) return false;
  const kinds = objects
    .filter((object) => {
      const component = componentOf(object) ?? '';
      const isBuiltIn = findConstructOf(object)?.components?.[component] !== undefined;
      return isBuiltIn && objectNameOf(object).name === `${labelOf(object, INSTANCE_LABEL)}-${component}`;
    })
    .map(({ kind }) => kind);
  return kinds.includes('NetworkPolicy') && !kinds.includes('Service') && !kinds.includes('ConfigMap');
}

/** Whether a PVC was created for a member of this library. It has the labels of the selector, but no managed-by. */
export function isMemberClaim(object: KubeObject): boolean {
  if (object.kind !== 'PersistentVolumeClaim') return false;
  const component = componentOf(object) ?? '';
  const workload = `-${labelOf(object, INSTANCE_LABEL)}-${component}`;
  const isOfMember = findConstructOf(object)?.components?.[component] === 'StatefulSet';
  return isOfMember && objectNameOf(object).name.replace(/-\d+$/, '').endsWith(workload);
}

/** Returns the system and the name of the deleted cluster whose operator has left this PVC. */
export function findDeletedCluster(
  object: KubeObject,
  view: ClusterView,
): { system: string; name: string } | undefined {
  if (object.kind !== 'PersistentVolumeClaim' || !view.hasReadOperators || view.ownerOf(object)) return undefined;
  for (const { kinds, keptClaims } of OPERATORS) {
    const name = keptClaims && labelOf(object, keptClaims.label);
    if (!keptClaims || name === undefined) continue;
    // a resource may give its cluster another name
    const isMember = (one: KubeObject) =>
      namespaceOf(one) === namespaceOf(object) && labelOf(one, keptClaims.label) === name;
    const exists =
      kinds.some((kind) => view.inventory.findByName(kind, name, object)) ||
      ['Pod', 'apps/StatefulSet'].some((kind) => view.inventory.ofKind(kind).some(isMember));
    return exists ? undefined : { system: keptClaims.system, name };
  }
  return undefined;
}

/** The kinds that hold data or look like work, in the order of the list. */
const LISTED_KINDS = ['PersistentVolumeClaim', 'Job', 'CronJob'];

/** Supporting objects alone are no leftovers of a cluster, because the namespace of its clients may have some. */
function isWorthListing({ objects }: ObjectGroup): boolean {
  return objects.some(
    (object) =>
      LISTED_KINDS.includes(object.kind) ||
      !isSupporting(object) ||
      isSignOfInstall(object) ||
      findConstructOf(object)?.type === 'batch',
  );
}

/** Whether a group has the objects that all runs of a job share, and one of these runs exists. */
function servesRun({ name, namespace, objects: [first] }: ObjectGroup, installed: readonly ObjectGroup[]): boolean {
  return (
    findConstructOf(first)?.type === 'batch' &&
    installed.some((run) => run.namespace === namespace && run.name.startsWith(`${name}-`))
  );
}

/** Whether a StatefulSet of another chart uses a PVC that is named like those of this library. */
function isInUse(object: KubeObject, { inventory }: ClusterView): boolean {
  const workload = `${labelOf(object, INSTANCE_LABEL)}-${componentOf(object)}`;
  return !isLibraryObject(object) && inventory.findByName('apps/StatefulSet', workload, object) !== undefined;
}

/** Lists the groups that are not installed. `installed` has the others. */
export function listLeftovers(
  uninstalled: readonly ObjectGroup[],
  installed: readonly ObjectGroup[],
  view: ClusterView,
): Leftovers[] {
  return uninstalled
    .filter((group) => isWorthListing(group) && !servesRun(group, installed))
    .filter(({ objects }) => !objects.some((object) => isInUse(object, view)))
    .map(({ name, objects }) => ({
      name,
      namespace: namespaceOf(objects[0]),
      title: systemTitle(findDeletedCluster(objects[0], view)?.system ?? String(labelOf(objects[0], NAME_LABEL))),
      objects: objects
        .filter(({ kind }) => kind !== 'Pod')
        .sort((a, b) => listingOrder(a) - listingOrder(b))
        .map((object) => ({ kind: object.kind, name: objectNameOf(object).name })),
      cleanUp: findCleanUpCommand(objects, view),
    }));
}

/** The kinds that neither hold data, nor record that there was some, as ConfigMaps and Services may. */
const DISPOSABLE_KINDS =
  /^(Certificate|CronJob|Issuer|Job|NetworkPolicy|PodDisruptionBudget|Role|RoleBinding|ServiceAccount)$/;

function findCleanUpCommand(objects: readonly KubeObject[], view: ClusterView): string | undefined {
  const names = objects
    .filter((object) => DISPOSABLE_KINDS.test(object.kind) && !view.ownerOf(object))
    .map((object) => {
      const group = object.apiVersion.startsWith('cert-manager.io/') ? '.cert-manager.io' : '';
      return `${object.kind.toLowerCase()}${group}/${objectNameOf(object).name}`;
    });
  return names.length > 0 ? view.formatKubectl('delete', objects[0], ...names) : undefined;
}

function listingOrder({ kind }: KubeObject): number {
  return LISTED_KINDS.includes(kind) ? LISTED_KINDS.indexOf(kind) : LISTED_KINDS.length;
}

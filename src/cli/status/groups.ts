/* Groups the objects of a cluster into the entries that `status` lists. */

import { findDeletedCluster, isInstalled, isMemberClaim } from './leftovers';
import { ClusterView, ObjectGroup } from './view';
import { EXISTING_LABEL } from '../../core/manifests/existing';
import { KubeObject, labelOf, namespaceOf, objectNameOf } from '../../core/manifests/kube-object';
import { groupByKeys } from '../../core/manifests/lookups';
import { isLibraryObject } from '../../render/builtin/library-objects';
import { INSTANCE_LABEL, NAME_LABEL } from '../../render/builtin/names';
import { resourceHealth } from '../../support/model/read/health';
import { System } from '../../support/model/system';

const KINDS_WITH_OWN_ENTRY = ['StatefulSet', 'Deployment', 'Job', 'CronJob'];

function instanceKey(object: KubeObject, system: unknown, instance: unknown): string {
  return `${namespaceOf(object)} ${system} ${instance}`;
}

/** Returns the system and the name of the construct that an object belongs to, or that has left it. */
function findInstance(object: KubeObject, view: ClusterView): { system?: string; name: string } | undefined {
  const name = isLibraryObject(object) || isMemberClaim(object) ? labelOf(object, INSTANCE_LABEL) : undefined;
  return name === undefined ? findDeletedCluster(object, view) : { system: labelOf(object, NAME_LABEL), name };
}

/** Returns the key of an object's group. All objects of one construct of this library share a key. */
function groupKey(object: KubeObject, view: ClusterView): string {
  if (labelOf(object, EXISTING_LABEL) === 'true') return instanceKey(object, object.data?.system, object.data?.name);
  const instance = findInstance(object, view);
  if (instance) return instanceKey(object, instance.system, instance.name);
  return `${namespaceOf(object)} ${object.apiVersion} ${object.kind} ${objectNameOf(object).name}`;
}

function rootOwner(object: KubeObject, view: ClusterView): KubeObject {
  const seen = new Set([object]);
  for (let owner = view.ownerOf(object); owner && !seen.has(owner); owner = view.ownerOf(owner)) seen.add(owner);
  return [...seen].at(-1) as KubeObject;
}

/**
 * Whether an object gets an entry if it belongs to no system: a workload, or a custom resource with a health check,
 * except those of cert-manager.
 */
function needsOwnEntry(object: KubeObject): boolean {
  if (KINDS_WITH_OWN_ENTRY.includes(object.kind)) return true;
  return !object.apiVersion.startsWith('cert-manager.io/') && resourceHealth(object) !== undefined;
}

export function groupObjects(systems: readonly System[], view: ClusterView): ObjectGroup[] {
  const listed = view.inventory.objects.filter((object) => object.kind !== 'Pod' || isLibraryObject(object));
  const byKey = groupByKeys(listed, (object) => [
    groupKey(isLibraryObject(object) ? object : rootOwner(object, view), view),
  ]);
  const keysOfSystem = ({ objects, pools }: System) => [
    ...new Set(
      [...objects, ...pools.map(({ source }) => source)]
        .flatMap((one) => [one, rootOwner(one, view)])
        .map((one) => groupKey(one, view)),
    ),
  ];
  const systemGroups = systems.map((system): ObjectGroup => {
    const [first] = system.objects;
    const name = (isLibraryObject(first) ? labelOf(first, INSTANCE_LABEL) : undefined) ?? system.name;
    return {
      name,
      namespace: namespaceOf(first),
      system,
      objects: keysOfSystem(system).flatMap((key) => byKey.get(key) ?? []),
    };
  });
  const systemKeys = new Set(systems.flatMap(keysOfSystem));
  const others = [...byKey].flatMap(([key, objects]): ObjectGroup[] => {
    const externalMarker = objects.find((object) => labelOf(object, EXISTING_LABEL) === 'true');
    if (systemKeys.has(key)) return [];
    const instance = objects.every((one) => findInstance(one, view)) ? findInstance(objects[0], view)?.name : undefined;
    if (instance !== undefined && !externalMarker && !isInstalled(objects)) {
      return [{ name: instance, namespace: namespaceOf(objects[0]), objects, isUninstalled: true }];
    }
    const isConstruct = (object: KubeObject) =>
      isLibraryObject(object) && labelOf(object, INSTANCE_LABEL) !== undefined;
    const main = externalMarker ?? objects.find(needsOwnEntry) ?? objects.find(isConstruct);
    if (!main) return [];
    const root = rootOwner(main, view);
    const name =
      externalMarker?.data?.name ??
      (isLibraryObject(root) ? labelOf(root, INSTANCE_LABEL) : undefined) ??
      objectNameOf(root).name;
    return [{ name, namespace: namespaceOf(main), externalMarker, objects: [...new Set([root, ...objects])] }];
  });
  return [...systemGroups, ...others];
}

import { RuleDefinition } from './rule-definition';
import { isClusterScoped } from '../../../core/manifests/kinds';
import { kindOf, KubeObject, nameOf, nameText } from '../../../core/manifests/kube-object';
import { at } from '../../../core/manifests/value';
import { ChangeClass } from '../change-class';
import { knownKind } from '../known-kinds';
import { indexed, once } from '../once';
import { claimTemplatesOf, templateOf, usersOf } from '../workload';
import { World } from '../world';

export const REMOVED_IN_USE: RuleDefinition = {
  id: 'change/removed-in-use',
  class: ChangeClass.TWO_STEPS,
  proves:
    'Objects that pods or PVCs still use are not removed: ConfigMaps, Secrets and the resources from which operators create Secrets, ServiceAccounts, the Service of a StatefulSet, ' +
    'StorageClasses, PriorityClasses and RuntimeClasses.',
  source:
    'Kubernetes, Configure a Pod to Use a ConfigMap, Restrictions: ' +
    'https://kubernetes.io/docs/tasks/configure-pod-container/configure-pod-configmap/#restrictions (a pod does not start without it); ' +
    'Kubernetes, Storage Classes: https://kubernetes.io/docs/concepts/storage/storage-classes/; Kubernetes, Pod Priority and Preemption: ' +
    'https://kubernetes.io/docs/concepts/scheduling-eviction/pod-priority-preemption/#pod-priority (a pod with an unknown class is rejected)',
  judge: ({ before, after }, open, world) => {
    if (!before || after || open.length === 0) return [];
    const names = usersIn(world, before)
      .map((user) => nameText(nameOf(user)))
      .sort();
    const todo = `${names.join(', ')} still ${names.length === 1 ? 'uses' : 'use'} it, and new pods or volumes there need it: remove the reference first, and the object in a later change`;
    return names.length > 0 ? [{ ...open[0], todo }] : [];
  },
};

/** The fields of a pod that contain the names of objects which must exist first. */
const NAMED_BY_PODS: Record<string, string> = {
  'ServiceAccount': 'serviceAccountName',
  'node.k8s.io/RuntimeClass': 'runtimeClassName',
  'scheduling.k8s.io/PriorityClass': 'priorityClassName',
};

const namingWorkloads = once(({ workloads }) =>
  indexed(workloads, (object) => {
    const { namespace } = nameOf(object);
    const service =
      kindOf(object) === 'apps/StatefulSet' ? [useKey('Service', namespace, at(object, 'spec', 'serviceName'))] : [];
    return [
      ...service,
      ...Object.entries(NAMED_BY_PODS).map(([kind, field]) =>
        useKey(kind, namespace, at(templateOf(object), 'spec', field)),
      ),
    ];
  }),
);

function useKey(kind: string, namespace: string | undefined, name: unknown): string {
  return `${kind} ${isClusterScoped(kind) ? '' : (namespace ?? '')}/${name}`;
}

/** Returns the new objects that use it. */
function usersIn(world: World, object: KubeObject): KubeObject[] {
  const kind = kindOf(object);
  const { name, namespace } = nameOf(object);
  const secretName = knownKind(object)?.secretName?.(object);
  if (secretName !== undefined) {
    return usersOf(world, {
      ...object,
      apiVersion: 'v1',
      kind: 'Secret',
      metadata: { ...object.metadata, name: secretName },
    });
  }
  switch (kind) {
    case 'ConfigMap':
    case 'Secret':
      return usersOf(world, object);
    case 'storage.k8s.io/StorageClass':
      return world.next.filter((other) =>
        claimsOf(other).some((claim) => at(claim, 'spec', 'storageClassName') === name),
      );
  }
  return namingWorkloads(world).get(useKey(kind, namespace, name)) ?? [];
}

function claimsOf(object: KubeObject): unknown[] {
  return kindOf(object) === 'PersistentVolumeClaim' ? [object] : claimTemplatesOf(object);
}

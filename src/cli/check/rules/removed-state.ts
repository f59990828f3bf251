import { RuleDefinition } from './rule-definition';
import { holdsData } from '../../../catalogue/data-kinds';
import { Effect } from '../../../core/changes/known-kind';
import { jsonText } from '../../../core/manifests/json-text';
import { kindOf, KubeObject, nameOf, nameText } from '../../../core/manifests/kube-object';
import { at } from '../../../core/manifests/value';
import { addedObjects } from '../added-objects';
import { ChangeClass } from '../change-class';
import { having, knownKind } from '../known-kinds';
import { ofKind } from '../lookup';
import { indexed, once } from '../once';
import { fateOf } from '../owners';
import { claimTemplatesOf, retentionOf } from '../workload';
import { World } from '../world';

export const REMOVED_STATE: RuleDefinition = {
  id: 'change/removed-state',
  class: ChangeClass.DESTROYS_DATA,
  proves:
    'Objects that hold data, or whose names are needed to find data, are not deleted: StatefulSets with PVCs, PVCs, volumes, snapshots, namespaces, ' +
    'CRDs, clusters of known operators with their members and data, and the state of stream processors.',
  source:
    'Kubernetes, StatefulSets: https://kubernetes.io/docs/concepts/workloads/controllers/statefulset/#stable-storage (PVCs are found by name); ' +
    'Kubernetes, Persistent Volumes, Reclaiming: https://kubernetes.io/docs/concepts/storage/persistent-volumes/#reclaiming; Kubernetes, Custom resource definitions: ' +
    'https://kubernetes.io/docs/tasks/extend-kubernetes/custom-resources/custom-resource-definitions/#delete-a-customresourcedefinition (deletes all objects of its kind)',
  judge: (change, open, world) => {
    const { before, after } = change;
    const lost = before && !after && open.length > 0 ? lostWith(before, world) : undefined;
    if (!before || lost === undefined) return having(Effect.STATE_LOST, change, open, world);
    const fate = fateOf(before);
    return [{ ...open[0], todo: fate ? `${fate.reason}; ${lost}` : lost }];
  },
};

const ON_PURPOSE = 'to delete it on purpose, save its data first, and let this rule through once';

/** Returns which data is deleted with an object, and what to do. Returns undefined if the object has no data. */
export function lostWith(object: KubeObject, world: World): string | undefined {
  switch (kindOf(object)) {
    case 'apps/StatefulSet':
      return withStatefulSet(object, world);
    case 'PersistentVolumeClaim':
      return `its volume is deleted with it, unless the volume's reclaim policy is Retain: keep the PVC; ${ON_PURPOSE}`;
    case 'PersistentVolume':
      return `its data can no longer be found: keep it; ${ON_PURPOSE}`;
    case 'Namespace':
      return `all its objects are deleted with it, including PVCs, Secrets and objects that are in no manifest: keep it; ${ON_PURPOSE}`;
    case 'apiextensions.k8s.io/CustomResourceDefinition':
      return `all objects of its kind are deleted with it, in every namespace: keep it, even while its operator is replaced; ${ON_PURPOSE}`;
    case 'snapshot.storage.k8s.io/VolumeSnapshot':
    case 'snapshot.storage.k8s.io/VolumeSnapshotContent':
      return `the snapshot is deleted with it, unless its deletion policy is Retain: keep it; ${ON_PURPOSE}`;
    default:
      if (knownKind(object)?.lost) return withKnown(object, world);
      return holdsData(object)
        ? `its operator deletes everything that it created, in most cases also the volumes: keep it; ${ON_PURPOSE}`
        : undefined;
  }
}

/** Whether an added object seems to be a removed one under another name, or takes its place. */
export function hasSuccessor(object: KubeObject, world: World): boolean {
  const successor =
    kindOf(object) === 'apps/StatefulSet'
      ? claimTemplatesOf(object).length > 0 && successorOf(object, world)
      : knownSuccessorOf(object, world);
  return Boolean(successor ?? replacementOf(object, world));
}

const addedByIdentity = once((world) => indexed(addedObjects(world), identitiesOf));

function identitiesOf(object: KubeObject): string[] {
  const identity = knownKind(object)?.identity?.(object);
  return identity === undefined ? [] : [`${kindOf(object)} ${identity}`];
}

function knownSuccessorOf(object: KubeObject, world: World): KubeObject | undefined {
  return identitiesOf(object).map((identity) => addedByIdentity(world).get(identity)?.[0])[0];
}

function replacementOf(object: KubeObject, world: World): KubeObject | undefined {
  const known = knownKind(object);
  return known?.isReplacedBy && addedObjects(world).find((other) => known.isReplacedBy?.(object, other));
}

/** Returns the same for custom resources with known effects of changes. */
function withKnown(object: KubeObject, world: World): string | undefined {
  const lost = knownKind(object)?.lost?.(object);
  if (lost === undefined) return undefined;
  const successor = knownSuccessorOf(object, world);
  const renamed = successor
    ? `${nameText(nameOf(successor))} seems to be its new name, but starts without data: keep the old name. `
    : '';
  const replacement = replacementOf(object, world);
  const replaced = replacement
    ? `${nameText(nameOf(replacement))} takes its place, but starts without data: give the new cluster another name, and copy the data. `
    : '';
  return `${renamed}${replaced}${lost}; ${ON_PURPOSE}`;
}

function withStatefulSet(object: KubeObject, world: World): string | undefined {
  if (claimTemplatesOf(object).length === 0) return undefined;
  const successor = successorOf(object, world);
  if (successor) {
    const [was, is] = [nameOf(object), nameOf(successor)];
    if (was.name === is.name && (was.namespace === undefined || is.namespace === undefined)) {
      return `only one of its manifests specifies a namespace: if ${nameText(is)} is the same object, write its namespace in both and compare again; if not, it starts with empty disks`;
    }
    return (
      `${nameText(is)} seems to be its new name: PVCs are found by the name of their StatefulSet, ` +
      'so it would start with empty disks. Keep the old name and namespace, or copy the data first'
    );
  }
  const claims =
    retentionOf(object, 'whenDeleted') === 'Delete'
      ? 'its PVCs are deleted with it'
      : 'its PVCs are kept, but nothing uses them any more';
  return `${claims}: keep it; ${ON_PURPOSE}`;
}

const addedStatefulSets = once((world) =>
  indexed(ofKind('apps/StatefulSet', addedObjects(world)), (object) => [looksOf(object)]),
);

/** Returns the same text for StatefulSets with the same claims and the same first container. */
function looksOf(object: KubeObject): string {
  const claims = claimTemplatesOf(object)
    .map((claim) => at(claim, 'metadata', 'name'))
    .sort();
  return jsonText([claims, at(at(object, 'spec', 'template', 'spec', 'containers')?.[0], 'name')]);
}

/** Returns an added StatefulSet that looks like the removed one. */
function successorOf(object: KubeObject, world: World): KubeObject | undefined {
  return addedStatefulSets(world).get(looksOf(object))?.[0];
}

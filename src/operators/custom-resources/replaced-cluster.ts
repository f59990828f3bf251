import { groupKindOf, KubeObject, objectNameOf } from '../../core/manifests/kube-object';
import { at, isDeepEqual } from '../../core/manifests/value';
import { INSTANCE_LABEL, NAME_LABEL } from '../../render/builtin/names';

/** The kinds that run the members on built-in objects and on Kafka's operators. */
const REPLACEMENT_KINDS = ['apps/StatefulSet', 'kafka.strimzi.io/Kafka', 'platform.confluent.io/Kafka'];

/**
 * Whether `added` declares the same cluster as the removed `object`, with another `operator` or without one. Its
 * Service has the same name, but its PVCs don't.
 */
export function isReplacedBy(object: KubeObject, added: KubeObject): boolean {
  const [removedIdentity, addedIdentity] = [object, added].map((manifest) => [
    objectNameOf(manifest).namespace,
    ...[NAME_LABEL, INSTANCE_LABEL].map((key) => at(manifest, 'metadata', 'labels', key)),
  ]);
  return (
    REPLACEMENT_KINDS.includes(groupKindOf(added)) &&
    removedIdentity[2] !== undefined &&
    isDeepEqual(removedIdentity, addedIdentity)
  );
}

import { kindOf, KubeObject, nameOf } from '../../core/manifests/kube-object';
import { at, same } from '../../core/manifests/value';
import { INSTANCE_LABEL, NAME_LABEL } from '../../render/builtin/names';

/** The kinds that run the members on built-in objects and on Strimzi. */
const OTHER_MEMBERS = ['apps/StatefulSet', 'kafka.strimzi.io/Kafka'];

/** Whether the same cluster is declared with another `operator`, or without one. Its Service has the same name, but its claims don't. */
export function isReplacedBy(object: KubeObject, added: KubeObject): boolean {
  const [was, is] = [object, added].map((one) => [
    nameOf(one).namespace,
    ...[NAME_LABEL, INSTANCE_LABEL].map((key) => at(one, 'metadata', 'labels', key)),
  ]);
  return OTHER_MEMBERS.includes(kindOf(added)) && was[2] !== undefined && same(was, is);
}

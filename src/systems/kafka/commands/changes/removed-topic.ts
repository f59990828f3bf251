/* What `check` says of a removed KafkaTopic, for both operators. */
import { annotationOf, groupKindOf, KubeObject, objectNameOf } from '../../../../core/manifests/kube-object';
import { SYNC_OPTIONS } from '../../../../core/manifests/sync-options';
import { isLibraryObject } from '../../../../render/builtin/library-objects';
import { TOPIC_DELETION } from '../../identity';

export function describeDeletedTopic(object: KubeObject, topicName: string): string {
  const loss = `the topic ${topicName} is deleted in Kafka, with all its records, unless the cluster has ${TOPIC_DELETION}=false: keep it`;
  if (!isLibraryObject(object) || annotationOf(object, SYNC_OPTIONS)?.includes('Prune=false')) return loss;
  return `${loss}, or apply it with RemovalPolicy.RETAIN before you remove it, because tools read the protection from the applied object`;
}

export function describeKeptTopic(object: KubeObject, topicName: string): string {
  const kept = `The topic ${topicName} keeps its records while its cluster exists. To delete them, run ${formatDeleteCommand(object)} while the cluster has ${TOPIC_DELETION}=true`;
  if (!isLibraryObject(object)) return kept;
  return `${kept}, or apply the topic with RemovalPolicy.DESTROY before you remove it`;
}

/** The command names the API group, because both operators have a kind KafkaTopic. */
function formatDeleteCommand(object: KubeObject): string {
  const [group] = groupKindOf(object).split('/');
  const { name, namespace } = objectNameOf(object);
  return `kubectl delete kafkatopic.${group} ${name}${namespace === undefined ? '' : ` -n ${namespace}`}`;
}

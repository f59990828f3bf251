import { groupKindOf, KubeObject, labelOf, objectNameOf } from '../../../../core/manifests/kube-object';
import { groupByKeys, memoize } from '../../../../core/manifests/lookups';
import { at, Fields, asMap, asMaps } from '../../../../core/manifests/value';
import { STRIMZI_CLUSTER_LABEL } from '../../strimzi/identity';
import { ClusterSettings } from '../changes/setting-harms';

const KAFKA = 'kafka.strimzi.io/Kafka';

/** Returns the name of the cluster to which a pool, topic or user belongs. */
export function readClusterLabel(object: KubeObject): string | undefined {
  return labelOf(object, STRIMZI_CLUSTER_LABEL);
}

/** Returns the namespace and name of the cluster to which an object belongs. A Kafka resource belongs to itself. */
export function clusterKey(object: KubeObject): string {
  const { namespace = '', name } = objectNameOf(object);
  return `${namespace}/${groupKindOf(object) === KAFKA ? name : (readClusterLabel(object) ?? '')}`;
}

const indexByKindAndCluster = memoize((objects: KubeObject[]) =>
  groupByKeys(objects, (object) => [`${groupKindOf(object)} ${clusterKey(object)}`]),
);

/** Returns the Kafka resource to which an object belongs, if `objects` contain it. */
export function findKafkaResource(object: KubeObject, objects: KubeObject[]): KubeObject | undefined {
  return indexByKindAndCluster(objects).get(`${KAFKA} ${clusterKey(object)}`)?.[0];
}

/** Returns the topics of a cluster in `objects`. */
function topicsOfCluster(kafka: KubeObject, objects: KubeObject[]): KubeObject[] {
  return indexByKindAndCluster(objects).get(`kafka.strimzi.io/KafkaTopic ${clusterKey(kafka)}`) ?? [];
}

/** Returns the settings of a cluster's brokers. */
export function readBrokerSettings(kafka: KubeObject | undefined): Fields {
  return asMap(at(kafka, 'spec', 'kafka', 'config'));
}

/** Whether Cruise Control moves partitions automatically when brokers are added or removed. */
export function hasAutoRebalance(kafka: KubeObject | undefined, mode: 'add-brokers' | 'remove-brokers'): boolean {
  return asMaps(at(kafka, 'spec', 'cruiseControl', 'autoRebalance')).some((entry) => entry.mode === mode);
}

/** Whether both objects belong to the same cluster. */
export function isInSameCluster(object: KubeObject, other: KubeObject): boolean {
  return clusterKey(object) === clusterKey(other);
}

/** Returns the settings of a cluster's brokers and topics. */
export function readClusterSettings(kafka: KubeObject, objects: KubeObject[]): ClusterSettings {
  const settingsOf = (topic: KubeObject) => [objectNameOf(topic).name, asMap(at(topic, 'spec', 'config'))] as const;
  return { brokers: readBrokerSettings(kafka), topics: new Map(topicsOfCluster(kafka, objects).map(settingsOf)) };
}

import { kindOf, KubeObject, labelOf, nameOf } from '../../../../core/manifests/kube-object';
import { indexed, once } from '../../../../core/manifests/once';
import { at, Fields, mapOf, mapsOf } from '../../../../core/manifests/value';
import { CLUSTER_LABEL } from '../render/names';

const KAFKA = 'kafka.strimzi.io/Kafka';

/** Returns the name of the cluster to which a pool, topic or user belongs. */
export function clusterOf(object: KubeObject): string | undefined {
  return labelOf(object, CLUSTER_LABEL);
}

/** Returns the namespace and name of the cluster to which an object belongs. A Kafka resource belongs to itself. */
export function clusterKey(object: KubeObject): string {
  const { namespace = '', name } = nameOf(object);
  return `${namespace}/${kindOf(object) === KAFKA ? name : (clusterOf(object) ?? '')}`;
}

const byKindAndCluster = once((objects: KubeObject[]) =>
  indexed(objects, (object) => [`${kindOf(object)} ${clusterKey(object)}`]),
);

/** Returns the Kafka resource to which an object belongs, if `objects` contain it. */
export function kafkaOf(object: KubeObject, objects: KubeObject[]): KubeObject | undefined {
  return byKindAndCluster(objects).get(`${KAFKA} ${clusterKey(object)}`)?.[0];
}

/** Returns the topics of a cluster in `objects`. */
export function topicsOf(kafka: KubeObject, objects: KubeObject[]): KubeObject[] {
  return byKindAndCluster(objects).get(`kafka.strimzi.io/KafkaTopic ${clusterKey(kafka)}`) ?? [];
}

/** Returns the settings of a cluster's brokers. */
export function brokersOf(kafka: KubeObject | undefined): Fields {
  return mapOf(at(kafka, 'spec', 'kafka', 'config'));
}

/** Whether Cruise Control moves partitions automatically when brokers are added or removed. */
export function rebalances(kafka: KubeObject | undefined, mode: 'add-brokers' | 'remove-brokers'): boolean {
  return mapsOf(at(kafka, 'spec', 'cruiseControl', 'autoRebalance')).some((entry) => entry.mode === mode);
}

/** Whether both objects belong to the same cluster. */
export function isBeside(one: KubeObject, other: KubeObject): boolean {
  return clusterKey(one) === clusterKey(other);
}

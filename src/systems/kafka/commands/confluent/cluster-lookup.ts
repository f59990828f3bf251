import { groupKindOf, KubeObject, objectNameOf } from '../../../../core/manifests/kube-object';
import { groupByKeys, memoize } from '../../../../core/manifests/lookups';
import { at } from '../../../../core/manifests/value';
import { GROUP } from '../../confluent/release';

const [KAFKA, TOPIC] = [`${GROUP}/Kafka`, `${GROUP}/KafkaTopic`];

/**
 * Returns the namespace and name of a Kafka resource, or of the one that a topic names. The name is empty if the topic
 * names none.
 */
export function clusterKey(object: KubeObject): string {
  const objectName = objectNameOf(object);
  const { namespace = objectName.namespace ?? '', name = '' } =
    groupKindOf(object) === KAFKA ? objectName : (at(object, 'spec', 'kafkaClusterRef') ?? {});
  return `${namespace}/${name}`;
}

const indexByKindAndCluster = memoize((objects: KubeObject[]) =>
  groupByKeys(
    objects.filter((object) => [KAFKA, TOPIC].includes(groupKindOf(object))),
    (object) => [`${groupKindOf(object)} ${clusterKey(object)}`],
  ),
);

/** Returns the Kafka resource of a topic, if `objects` contain it. */
export function findKafkaResource(topic: KubeObject, objects: KubeObject[]): KubeObject | undefined {
  return indexByKindAndCluster(objects).get(`${KAFKA} ${clusterKey(topic)}`)?.[0];
}

/** Returns the topics of a cluster in `objects`. */
export function topicsOfCluster(kafka: KubeObject, objects: KubeObject[]): KubeObject[] {
  return indexByKindAndCluster(objects).get(`${TOPIC} ${clusterKey(kafka)}`) ?? [];
}

/** Returns the name of a topic in Kafka. */
export function readTopicName(topic: KubeObject): string {
  return String(at(topic, 'spec', 'name') ?? objectNameOf(topic).name);
}

/** Returns the settings of a cluster's brokers. */
export function readBrokerSettings(kafka: KubeObject | undefined): Record<string, string> {
  const lines: unknown = at(kafka, 'spec', 'configOverrides', 'server');
  const pairs = (Array.isArray(lines) ? lines : []).map((line) => /^([^=]+)=(.*)$/.exec(String(line)));
  return Object.fromEntries(pairs.flatMap((pair) => (pair ? [[pair[1].trim(), pair[2].trim()]] : [])));
}

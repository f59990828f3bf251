import { groupKindOf, KubeObject, objectNameOf } from '../../../../core/manifests/kube-object';
import { groupByKeys, memoize } from '../../../../core/manifests/lookups';
import { asMap, at } from '../../../../core/manifests/value';
import { GROUP } from '../../confluent/release';
import { ClusterSettings } from '../changes/setting-harms';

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

/** Returns the settings of a cluster's brokers, and of its topics in `objects`. */
export function readClusterSettings(kafka: KubeObject, objects: KubeObject[]): ClusterSettings {
  const topics = indexByKindAndCluster(objects).get(`${TOPIC} ${clusterKey(kafka)}`) ?? [];
  const settingsOf = (topic: KubeObject) => [readTopicName(topic), asMap(at(topic, 'spec', 'configs'))] as const;
  return { brokers: readBrokerSettings(kafka), topics: new Map(topics.map(settingsOf)) };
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

import { kindOf, KubeObject, nameOf } from '../../../../core/manifests/kube-object';
import { indexed, once } from '../../../../core/manifests/once';
import { at } from '../../../../core/manifests/value';
import { GROUP } from '../release';

const [KAFKA, TOPIC] = [`${GROUP}/Kafka`, `${GROUP}/KafkaTopic`];

/** Returns the namespace and name of a Kafka resource, or of the one that a topic names. The name is empty if the topic names none. */
export function clusterKey(object: KubeObject): string {
  const own = nameOf(object);
  const { namespace = own.namespace ?? '', name = '' } =
    kindOf(object) === KAFKA ? own : (at(object, 'spec', 'kafkaClusterRef') ?? {});
  return `${namespace}/${name}`;
}

const byKindAndCluster = once((objects: KubeObject[]) =>
  indexed(
    objects.filter((object) => [KAFKA, TOPIC].includes(kindOf(object))),
    (object) => [`${kindOf(object)} ${clusterKey(object)}`],
  ),
);

/** Returns the Kafka resource of a topic, if `objects` contain it. */
export function kafkaOf(topic: KubeObject, objects: KubeObject[]): KubeObject | undefined {
  return byKindAndCluster(objects).get(`${KAFKA} ${clusterKey(topic)}`)?.[0];
}

/** Returns the topics of a cluster in `objects`. */
export function topicsOf(kafka: KubeObject, objects: KubeObject[]): KubeObject[] {
  return byKindAndCluster(objects).get(`${TOPIC} ${clusterKey(kafka)}`) ?? [];
}

/** Returns the name of a topic in Kafka. */
export function topicName(topic: KubeObject): string {
  return String(at(topic, 'spec', 'name') ?? nameOf(topic).name);
}

/** Returns the settings of a cluster's brokers. */
export function brokersOf(kafka: KubeObject | undefined): Record<string, string> {
  const lines: unknown = at(kafka, 'spec', 'configOverrides', 'server');
  const pairs = (Array.isArray(lines) ? lines : []).map((line) => /^([^=]+)=(.*)$/.exec(String(line)));
  return Object.fromEntries(pairs.flatMap((pair) => (pair ? [[pair[1].trim(), pair[2].trim()]] : [])));
}

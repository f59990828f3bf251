import { readBrokerSettings, clusterKey, findKafkaResource } from './cluster-lookup';
import { asImpossible, ComparedManifests, Consequence, Effect, KnownKind } from '../../../../core/changes/known-kind';
import { annotationOf, KubeObject, objectNameOf } from '../../../../core/manifests/kube-object';
import { at, asMap } from '../../../../core/manifests/value';
import { MORE_PARTITIONS_EFFECT } from '../changes/kafka-changes';
import { describeDeletedTopic, describeKeptTopic } from '../changes/removed-topic';
import { topicSettingHarms } from '../changes/setting-harms';

const MANAGED_ANNOTATION = 'strimzi.io/managed';

/**
 * The effects of changes to a KafkaTopic. Sources: BatchingTopicController and KubernetesHandler in topic-operator;
 * documentation/modules/operators.
 */
export const TOPIC_KIND: KnownKind = {
  describeDataLoss: (topic) =>
    isManaged(topic)
      ? `${describeDeletedTopic(topic, readTopicName(topic))}. To keep the topic without its object, write the annotation ${MANAGED_ANNOTATION}: 'false' in an earlier change`
      : undefined,
  describeKept: (topic) => describeKeptTopic(topic, readTopicName(topic)),
  identity: (topic) => `${clusterKey(topic)} ${readTopicName(topic)}`,
  deletionEffect: 'the topic stays in Kafka, but Strimzi no longer manages it',
  consequences: (before, after, context) => (before && isManaged(after) ? topicChanges(before, after, context) : []),
};

function isManaged(topic: KubeObject): boolean {
  return annotationOf(topic, MANAGED_ANNOTATION) !== 'false';
}

function readTopicName(topic: KubeObject): string {
  return String(at(topic, 'spec', 'topicName') ?? objectNameOf(topic).name);
}

function topicChanges(before: KubeObject, after: KubeObject, { previous, next }: ComparedManifests): Consequence[] {
  const [partitions, replicas] = ['partitions', 'replicas'].map((field) =>
    [before, after].map((topic) => at(topic, 'spec', field)),
  );
  const fieldChange = (effect: Effect, field: string, remedy: string): Consequence => ({
    effect,
    path: ['spec', field],
    remedy,
  });
  const isNumberChanged = ([from, to]: unknown[]) => typeof from === 'number' && typeof to === 'number' && from !== to;
  const hasCruiseControl = at(findKafkaResource(after, next), 'spec', 'cruiseControl') !== undefined;
  const [settingsBefore, settingsAfter] = [[before, previous] as const, [after, next] as const].map(
    ([topic, objects]) => ({
      topic: asMap(at(topic, 'spec', 'config')),
      brokers: readBrokerSettings(findKafkaResource(topic, objects)),
    }),
  );
  return [
    ...topicSettingHarms(settingsBefore, settingsAfter).map(({ key, ...harm }) => ({
      ...harm,
      path: ['spec', 'config', key],
    })),
    ...(isNumberChanged(partitions) && partitions[1] > partitions[0]
      ? [fieldChange(Effect.CONTENTS_CHANGED, 'partitions', MORE_PARTITIONS_EFFECT)]
      : []),
    ...(readTopicName(before) === readTopicName(after)
      ? []
      : asImpossible([
          fieldChange(
            Effect.IGNORED,
            'topicName',
            'a topic can not be renamed, and Strimzi reports NotSupported: keep the name, or add another topic, copy the records, and move its clients',
          ),
        ])),
    ...(isNumberChanged(partitions) && partitions[1] < partitions[0]
      ? asImpossible([
          fieldChange(
            Effect.IGNORED,
            'partitions',
            `Kafka can't remove partitions, and Strimzi reports NotSupported: write ${partitions[0]} again, or add another topic`,
          ),
        ])
      : []),
    ...(isNumberChanged(replicas) ? [replicationFactorChange(replicas[0], hasCruiseControl)] : []),
  ];
}

function replicationFactorChange(previousFactor: number, hasCruiseControl: boolean): Consequence {
  const path = ['spec', 'replicas'];
  if (hasCruiseControl) return { effect: Effect.DATA_MOVED, path, remedy: 'Cruise Control adds or removes copies' };
  return {
    effect: Effect.IGNORED,
    path,
    remedy:
      'Strimzi needs Cruise Control to change the number of copies, and reports NotSupported: ' +
      `write cruiseControl in the Kafka resource, or ${previousFactor} again`,
  };
}

import { readBrokerSettings, clusterKey, findKafkaResource, readTopicName } from './cluster-lookup';
import { asImpossible, ComparedManifests, Consequence, Effect, KnownKind } from '../../../../core/changes/known-kind';
import { KubeObject } from '../../../../core/manifests/kube-object';
import { at, asMap } from '../../../../core/manifests/value';
import { SpecChange } from '../../../../operators/custom-resources/spec-change';
import { describeDeletedTopic, describeKeptTopic } from '../changes/removed-topic';
import { topicSettingHarms } from '../changes/setting-harms';

/** The effects of changes to a KafkaTopic: https://docs.confluent.io/operator/3.4/co-manage-topics.html */
export const TOPIC_KIND: KnownKind = {
  describeDataLoss: (topic) => describeDeletedTopic(topic, readTopicName(topic)),
  describeKept: (topic) => describeKeptTopic(topic, readTopicName(topic)),
  identity: (topic) => `${clusterKey(topic)} ${readTopicName(topic)}`,
  consequences: (before, after, context) =>
    before
      ? [...topicSettingChanges(before, after, context), ...immutableFieldChanges(new SpecChange(before, after))]
      : [],
};

function topicSettingChanges(
  before: KubeObject,
  after: KubeObject,
  { previous, next }: ComparedManifests,
): Consequence[] {
  const [settingsBefore, settingsAfter] = [[before, previous] as const, [after, next] as const].map(
    ([topic, objects]) => ({
      topic: asMap(at(topic, 'spec', 'configs')),
      brokers: readBrokerSettings(findKafkaResource(topic, objects)),
    }),
  );
  const removed = Object.keys(settingsBefore.topic).filter((key) => !(key in settingsAfter.topic));
  return [
    ...removed.map((key) => ({
      effect: Effect.IGNORED,
      path: ['spec', 'configs', key],
      remedy: `the operator may leave ${key}=${settingsBefore.topic[key]} in Kafka: write the value that you want instead of removing the setting`,
    })),
    ...topicSettingHarms(settingsBefore, settingsAfter).map(({ key, ...harm }) => ({
      ...harm,
      path: ['spec', 'configs', key],
    })),
  ];
}

function immutableFieldChanges(change: SpecChange): Consequence[] {
  const remedy = 'write the former value, or add another topic and move its clients';
  const [before = 0, after = before] = change.values<number>('partitionCount');
  const unsupported = `the operator is not known to change this for an existing topic: ${remedy}`;
  return [
    ...(after < before
      ? asImpossible(
          change.effectIfChanged(Effect.IGNORED, 'partitionCount', `Kafka can't remove partitions: ${remedy}`),
        )
      : change.effectIfChanged(Effect.IGNORED, 'partitionCount', unsupported)),
    ...change.effectIfChanged(Effect.IGNORED, 'replicas', unsupported),
    ...(readTopicName(change.before) === readTopicName(change.after)
      ? []
      : asImpossible(change.effectIfChanged(Effect.IGNORED, 'name', `a topic can't be renamed: ${remedy}`))),
  ];
}

import { brokersOf, clusterKey, kafkaOf, topicName } from './belonging';
import { Beside, Consequence, Effect, KnownKind } from '../../../../core/changes/known-kind';
import { KubeObject } from '../../../../core/manifests/kube-object';
import { at, mapOf } from '../../../../core/manifests/value';
import { SpecChange } from '../../../../operators/custom-resources/spec-change';
import { topicLosses } from '../../changes/kept-records';
import { refusedSizes, TOPIC_SIZE } from '../../changes/record-size';

/** The effects of changes to a KafkaTopic: https://docs.confluent.io/operator/3.4/co-manage-topics.html */
export const TOPIC: KnownKind = {
  lost: (topic) => `the topic ${topicName(topic)} is deleted in Kafka, with all its records: keep it`,
  identity: (topic) => `${clusterKey(topic)} ${topicName(topic)}`,
  consequences: (before, after, beside) =>
    before ? [...settings(before, after, beside), ...fixedFields(new SpecChange(before, after))] : [],
};

function settings(before: KubeObject, after: KubeObject, { previous, next }: Beside): Consequence[] {
  const [was, is] = [[before, previous] as const, [after, next] as const].map(([topic, beside]) => ({
    topic: mapOf(at(topic, 'spec', 'configs')),
    brokers: brokersOf(kafkaOf(topic, beside)),
  }));
  const sizes = refusedSizes(was, is);
  const removed = Object.keys(was.topic).filter((key) => !(key in is.topic));
  return [
    ...removed.map((key) => ({
      effect: Effect.IGNORED,
      path: ['spec', 'configs', key],
      todo: `the operator may leave ${key}=${was.topic[key]} in Kafka: write the value that you want instead of removing the setting`,
    })),
    ...(sizes === undefined ? [] : [{ effect: Effect.ENDPOINT, path: ['spec', 'configs', TOPIC_SIZE], todo: sizes }]),
    ...topicLosses(was, is).map(({ key, todo }) => ({ effect: Effect.EXPIRED, path: ['spec', 'configs', key], todo })),
  ];
}

function fixedFields(change: SpecChange): Consequence[] {
  const another = 'write the former value, or add another topic and move its clients';
  return [
    ...change.has(
      Effect.IGNORED,
      ['partitionCount', 'replicas'],
      `the operator is not known to change this for an existing topic: ${another}`,
    ),
    ...(topicName(change.before) === topicName(change.after)
      ? []
      : change.has(Effect.IGNORED, 'name', `a topic can't be renamed: ${another}`)),
  ];
}

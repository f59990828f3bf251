import { brokersOf, clusterKey, kafkaOf } from './belonging';
import { Beside, Consequence, Effect, KnownKind } from '../../../../core/changes/known-kind';
import { annotationOf, KubeObject, nameOf } from '../../../../core/manifests/kube-object';
import { at, mapOf } from '../../../../core/manifests/value';
import { MORE_PARTITIONS } from '../../changes/kafka-changes';
import { topicLosses } from '../../changes/kept-records';
import { refusedSizes, TOPIC_SIZE } from '../../changes/record-size';

const MANAGED = 'strimzi.io/managed';

/**
 * The effects of changes to a KafkaTopic. Sources: BatchingTopicController and KubernetesHandler in topic-operator; documentation/modules/operators.
 */
export const TOPIC: KnownKind = {
  lost: (topic) =>
    isManaged(topic)
      ? `the topic ${topicName(topic)} is deleted in Kafka, with all its records: keep it. To keep the topic without its object, write the annotation ${MANAGED}: 'false' in an earlier change`
      : undefined,
  identity: (topic) => `${clusterKey(topic)} ${topicName(topic)}`,
  gone: 'the topic stays in Kafka, but Strimzi no longer manages it',
  consequences: (before, after, beside) => (before && isManaged(after) ? changed(before, after, beside) : []),
};

function isManaged(topic: KubeObject): boolean {
  return annotationOf(topic, MANAGED) !== 'false';
}

function topicName(topic: KubeObject): string {
  return String(at(topic, 'spec', 'topicName') ?? nameOf(topic).name);
}

function changed(before: KubeObject, after: KubeObject, { previous, next }: Beside): Consequence[] {
  const [partitions, replicas] = ['partitions', 'replicas'].map((field) =>
    [before, after].map((topic) => at(topic, 'spec', field)),
  );
  const told = (effect: Effect, field: string, todo: string): Consequence => ({ effect, path: ['spec', field], todo });
  const numbers = ([was, is]: unknown[]) => typeof was === 'number' && typeof is === 'number' && was !== is;
  const moves = at(kafkaOf(after, next), 'spec', 'cruiseControl') !== undefined;
  const [was, is] = [[before, previous] as const, [after, next] as const].map(([topic, beside]) => ({
    topic: mapOf(at(topic, 'spec', 'config')),
    brokers: brokersOf(kafkaOf(topic, beside)),
  }));
  const sizes = refusedSizes(was, is);
  return [
    ...(sizes === undefined ? [] : [{ effect: Effect.ENDPOINT, path: ['spec', 'config', TOPIC_SIZE], todo: sizes }]),
    ...topicLosses(was, is).map(({ key, todo }): Consequence => ({
      effect: Effect.EXPIRED,
      path: ['spec', 'config', key],
      todo,
    })),
    ...(numbers(partitions) && partitions[1] > partitions[0]
      ? [told(Effect.CONTENTS, 'partitions', MORE_PARTITIONS)]
      : []),
    ...(topicName(before) === topicName(after)
      ? []
      : [
          told(
            Effect.IGNORED,
            'topicName',
            'a topic can not be renamed, and Strimzi reports NotSupported: add another topic, copy the records, and remove this one',
          ),
        ]),
    ...(numbers(partitions) && partitions[1] < partitions[0]
      ? [
          told(
            Effect.IGNORED,
            'partitions',
            `Kafka can't remove partitions, and Strimzi reports NotSupported: write ${partitions[0]} again, or add another topic`,
          ),
        ]
      : []),
    ...(numbers(replicas) ? [replicasChanged(replicas[0], moves)] : []),
  ];
}

function replicasChanged(was: number, hasCruiseControl: boolean): Consequence {
  const path = ['spec', 'replicas'];
  if (hasCruiseControl) return { effect: Effect.MOVED, path, todo: 'Cruise Control adds or removes copies' };
  return {
    effect: Effect.IGNORED,
    path,
    todo:
      'Strimzi needs Cruise Control to change the number of copies, and reports NotSupported: ' +
      `write cruiseControl in the Kafka resource, or ${was} again`,
  };
}

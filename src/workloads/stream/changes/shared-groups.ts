import { isSameCluster } from './state-fit';
import { KafkaSource } from './stream-state';
import { Effect } from '../../../core/changes/known-kind';
import { DeclaredSystem, findSameSystem, SystemChange } from '../../../core/changes/system-change';
import { indexBy } from '../../../core/manifests/lookups';
import { describeSharedGroup } from '../consumer-groups';

/** A stream processor of any system as a consumer of a Kafka cluster. */
export interface Consumer {
  readonly processor: DeclaredSystem;
  readonly source: KafkaSource;
  /** Whether it also names topics after its group, as Kafka Streams does. */
  readonly createsInternalTopics?: boolean;
}

const byGroup = indexBy(({ source, processor }: Consumer) =>
  source.group === undefined ? [] : [source.group, `${source.group}\n${processor.name}`],
);

/** Reports each processor that begins to use the consumer group of another one. */
export function sharedGroupChanges(previous: Consumer[], next: Consumer[]): SystemChange[] {
  const hadGroup = ({ processor, source }: Consumer) =>
    byGroup(previous, `${source.group}\n${processor.name}`).some(
      (former) => isSameCluster(source, former.source) && findSameSystem(processor, [former.processor]),
    );
  const newcomers = new Set(next.filter((consumer) => consumer.source.group !== undefined && !hadGroup(consumer)));
  return [...newcomers].flatMap((consumer) => {
    // Of two newcomers, only the second is reported.
    const other = byGroup(next, consumer.source.group!).find(
      (each) =>
        each.processor !== consumer.processor && !newcomers.has(each) && isSameCluster(consumer.source, each.source),
    );
    newcomers.delete(consumer);
    if (!other) return [];
    const { processor, source } = consumer;
    const otherName = [other.processor.namespace, other.processor.name].filter(Boolean).join('/');
    const { problem, prop } = describeSharedGroup(source.group!, source.address!, consumer, other);
    return {
      kind: 'StreamProcessor',
      name: processor.name,
      namespace: processor.namespace,
      path: ['group'],
      is: source.group,
      effect: Effect.STATE_REPLACED,
      remedy: `${otherName} ${problem}. Give this processor another ${prop}`,
    };
  });
}

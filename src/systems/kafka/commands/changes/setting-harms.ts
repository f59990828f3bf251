import { Effect } from '../../../../core/changes/known-kind';
import { formatCount } from '../../../../core/guarantees/words';
import {
  BROKER_MAX_BATCH_KEY,
  describeLowerBrokerLimit,
  describeLowerTopicLimit,
  TOPIC_MAX_BATCH_KEY,
} from '../../settings/record-size';
import {
  ACCEPT_LOSS_HINT,
  BROKER_RETENTION_KEYS,
  hasRetentionChange,
  KafkaSettings,
  recordLosses,
  TopicAndBrokerSettings,
} from '../../settings/retention';

/** The settings of a cluster that define how long records are kept. */
export interface ClusterSettings {
  readonly brokers: KafkaSettings;
  /** The settings of each topic, by its name. */
  readonly topics: ReadonlyMap<string, KafkaSettings>;
}

/** A changed setting that deletes records, or makes producers fail. */
interface SettingHarm {
  readonly key: string;
  readonly effect: Effect;
  readonly remedy: string;
}

/** Returns the harm of a topic's changed settings. */
export function topicSettingHarms(before: TopicAndBrokerSettings, after: TopicAndBrokerSettings): SettingHarm[] {
  const losses = hasRetentionChange(before.topic, after.topic) ? recordLosses(before, after) : [];
  return [
    ...losses.map(({ key, description, safeValue }) => ({
      key,
      effect: Effect.RETENTION_SHORTENED,
      remedy: `${description}. Write '${key}': '${safeValue}'. ${ACCEPT_LOSS_HINT}`,
    })),
    ...batchSizeHarms(TOPIC_MAX_BATCH_KEY, describeLowerTopicLimit(before, after)),
  ];
}

/** Returns the harm of changed broker settings to the topics that do not override them. */
export function brokerSettingHarms(before: ClusterSettings, after: ClusterSettings): SettingHarm[] {
  const sizeRemedy = describeLowerBrokerLimit(before.brokers, after.brokers, before.topics.values());
  return [...brokerRetentionLosses(before, after), ...batchSizeHarms(BROKER_MAX_BATCH_KEY, sizeRemedy)];
}

function batchSizeHarms(key: string, remedy: string | undefined): SettingHarm[] {
  return remedy === undefined ? [] : [{ key, effect: Effect.CLIENTS_BROKEN, remedy }];
}

/** Returns the changed retention settings of the brokers, if they delete records of topics that inherit them. */
function brokerRetentionLosses(before: ClusterSettings, after: ClusterSettings): SettingHarm[] {
  const changed = BROKER_RETENTION_KEYS.filter((key) => before.brokers[key] !== after.brokers[key]);
  if (changed.length === 0) return [];
  const topicsByLoss = new Map<string, string[]>();
  for (const [name, topic] of after.topics) {
    const previous = before.topics.get(name);
    if (!previous || hasRetentionChange(previous, topic)) continue;
    for (const { description } of recordLosses(
      { topic: previous, brokers: before.brokers },
      { topic, brokers: after.brokers },
    )) {
      topicsByLoss.set(description, [...(topicsByLoss.get(description) ?? []), name]);
    }
  }
  if (topicsByLoss.size === 0) return [];
  const lost = [...topicsByLoss].map(
    ([what, topics]) =>
      `${what} in ${formatCount(topics.length, 'topic')} without a setting for it: ${formatFirstNames(topics)}`,
  );
  const remedy = `${lost.join('. ')}. Write the former value, or set it for these topics. ${ACCEPT_LOSS_HINT}`;
  return changed.map((key) => ({ key, effect: Effect.RETENTION_SHORTENED, remedy }));
}

const MAX_LISTED_NAMES = 5;

function formatFirstNames(names: string[]): string {
  return [...names.slice(0, MAX_LISTED_NAMES), ...(names.length > MAX_LISTED_NAMES ? ['...'] : [])].join(', ');
}

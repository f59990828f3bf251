import { formatCount } from '../../../../core/guarantees/words';
import {
  ACCEPT_LOSS_HINT,
  BROKER_RETENTION_KEYS,
  recordLosses,
  hasRetentionChange,
  KafkaSettings,
} from '../../settings/retention';

/** The settings of a cluster that define how long records are kept. */
export interface ClusterSettings {
  readonly brokers: KafkaSettings;
  /** The settings of each topic, by its name. */
  readonly topics: ReadonlyMap<string, KafkaSettings>;
}

/** A changed broker setting that deletes records of topics without their own setting. */
interface BrokerLoss {
  readonly key: string;
  readonly remedy: string;
}

/** Returns the changed retention settings of the brokers, if they delete records of topics that inherit them. */
export function brokerRetentionLosses(before: ClusterSettings, after: ClusterSettings): BrokerLoss[] {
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
  return changed.map((key) => ({ key, remedy }));
}

const MAX_LISTED_NAMES = 5;

function formatFirstNames(names: string[]): string {
  return [...names.slice(0, MAX_LISTED_NAMES), ...(names.length > MAX_LISTED_NAMES ? ['...'] : [])].join(', ');
}

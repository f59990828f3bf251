import { SETTING_NAMES } from './setting-names';
import { nearest } from '../../core/guarantees/nearest';

/*
 * Kafka Streams ignores unknown settings, because programs, serdes and interceptors read their own from the same file. So only a name that is close
 * to a known one counts as a mistake.
 */

const { streams, clients, topic } = SETTING_NAMES;
const [consumer, producer, admin] = [SETTING_NAMES.consumer, SETTING_NAMES.producer, SETTING_NAMES.admin].map((own) => [
  ...clients,
  ...own,
]);

/** Kafka Streams passes all settings with this prefix to the brokers when it creates an internal topic. */
export const TOPIC_PREFIX = 'topic.';

/** The prefixes of StreamsConfig with their settings. Without a prefix, a setting applies to each client that has it. */
const BY_PREFIX: Record<string, string[]> = {
  '': [...streams, ...consumer, ...producer, ...admin],
  'consumer.': consumer,
  'main.consumer.': consumer,
  'restore.consumer.': consumer,
  'global.consumer.': consumer,
  'producer.': producer,
  'admin.': admin,
  [TOPIC_PREFIX]: topic,
};

const KNOWN = new Set(Object.entries(BY_PREFIX).flatMap(([prefix, names]) => names.map((name) => prefix + name)));

/** Names that differ in more letters, or in more than a quarter of them, are not treated as typing errors. */
const TYPING_ERROR = 2;

/** Whether Kafka Streams, one of its clients or a topic has this setting. */
export function isKnown(key: string): boolean {
  return KNOWN.has(key) || key.startsWith('client.tag.');
}

/** Returns the known setting from which an unknown one differs only in its prefix, its separators or a few letters. */
export function probablyMeant(key: string): string | undefined {
  const dotted = key.replace(/[_-]|(?<=[a-z])(?=[A-Z])/g, '.').toLowerCase();
  const { word, distance } = nearest(dotted, [...KNOWN]);
  if (distance <= Math.min(TYPING_ERROR, dotted.length / 4)) return word;
  const prefix = Object.keys(BY_PREFIX).find((one) => one !== '' && dotted.startsWith(one)) ?? '';
  const name = dotted.slice(prefix.length);
  return [name, TOPIC_PREFIX + name].find((one) => KNOWN.has(one));
}

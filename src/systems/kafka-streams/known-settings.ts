import { NUMERIC_SETTINGS, SETTING_NAMES } from './setting-names';
import { nearestWord } from '../../core/guarantees/nearest';
import { indexValueTypes } from '../../core/props/config-def';

/*
 * Kafka Streams ignores unknown settings, because programs, serdes and interceptors read their own from the same file.
 * So only a name that is close to a known one counts as a mistake.
 */

const { streams, clients, topic } = SETTING_NAMES;
const [consumer, producer, admin] = [SETTING_NAMES.consumer, SETTING_NAMES.producer, SETTING_NAMES.admin].map(
  (specific) => [...clients, ...specific],
);

/** Kafka Streams passes all settings with this prefix to the brokers when it creates an internal topic. */
export const TOPIC_PREFIX = 'topic.';

/**
 * The prefixes of StreamsConfig with their settings. Without a prefix, a setting applies to each client that has it.
 */
const SETTINGS_BY_PREFIX: Record<string, string[]> = {
  '': [...streams, ...consumer, ...producer, ...admin],
  'consumer.': consumer,
  'main.consumer.': consumer,
  'restore.consumer.': consumer,
  'global.consumer.': consumer,
  'producer.': producer,
  'admin.': admin,
  [TOPIC_PREFIX]: topic,
};

const KNOWN_SETTINGS = new Set(
  Object.entries(SETTINGS_BY_PREFIX).flatMap(([prefix, names]) => names.map((name) => prefix + name)),
);

/** Names that differ in more letters, or in more than a quarter of them, are not treated as typing errors. */
const MAX_TYPO_DISTANCE = 2;

/** Whether Kafka Streams, one of its clients or a topic has this setting. */
export function isKnownSetting(key: string): boolean {
  return KNOWN_SETTINGS.has(key) || key.startsWith('client.tag.');
}

export const NUMBER_TYPES = indexValueTypes(NUMERIC_SETTINGS);

/** Returns the known setting from which an unknown one differs only in its prefix, its separators or a few letters. */
export function findSimilarSetting(key: string): string | undefined {
  const dotted = key.replace(/[_-]|(?<=[a-z])(?=[A-Z])/g, '.').toLowerCase();
  const { word, distance } = nearestWord(dotted, [...KNOWN_SETTINGS]);
  if (distance <= Math.min(MAX_TYPO_DISTANCE, dotted.length / 4)) return word;
  const prefix = Object.keys(SETTINGS_BY_PREFIX).find((one) => one !== '' && dotted.startsWith(one)) ?? '';
  const name = dotted.slice(prefix.length);
  return [name, TOPIC_PREFIX + name].find((one) => KNOWN_SETTINGS.has(one));
}

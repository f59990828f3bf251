import { ADDED_SETTINGS, BROKER_SETTINGS, TOPIC_SETTINGS } from './setting-definitions';
import { Problem, refuse, warn } from '../../../core/guarantees/message';
import { nearestWord } from '../../../core/guarantees/nearest';
import { indexValueTypes, valueHint } from '../../../core/props/config-def';
import { parseSizeBytes, parseDurationMillis } from '../../../core/props/hint-code';
import { compareMinors } from '../../../core/props/version';

/**
 * The settings of Kafka 4.2 and 4.3 and their valid values, from Kafka's own definitions (setting-definitions.ts).
 * A broker ignores settings that neither Kafka nor a plugin reads, and does not start if a value is not valid. A topic
 * with an unknown setting or an invalid value is rejected.
 */

const BROKER_VALUE_TYPES = indexValueTypes(BROKER_SETTINGS);
const TOPIC_VALUE_TYPES = indexValueTypes(TOPIC_SETTINGS);

/** The names of all settings. */
export const KNOWN_SETTINGS: readonly string[] = [...BROKER_VALUE_TYPES.keys()];

/** Settings that name classes. Such plugins may read settings that Kafka does not know. */
const PLUGIN_SETTINGS = BROKER_SETTINGS.filter((line) =>
  / CLASS\b|\.(class|class\.name|reporters|assignors) /.test(line),
).map((line) => line.split(' ')[0]);

/** Names that differ in more letters are not treated as typing errors. */
const MAX_TYPO_DISTANCE = 2;

/** Prefixes that only Kafka uses. A plugin may have settings with Kafka's other first words, such as `min.`. */
const CORE_PREFIXES = ['log.', 'offsets.', 'transaction.', 'transactional.', 'unclean.'];

/** Kafka passes the settings with this prefix to its metrics reporters. */
const METRICS_LABEL_PREFIX = 'metrics.context.';

const firstWord = (key: string) => key.split('.')[0];

/** Rejects misspelled names of settings, and values that Kafka can't read. */
export function checkBrokerSetting(path: string, key: string, value: string, prop = 'config'): void {
  const valueType = BROKER_VALUE_TYPES.get(key)?.();
  if (!valueType) {
    const isMisspelled =
      BROKER_VALUE_TYPES.has(`log.${key}`) || nearestWord(key, KNOWN_SETTINGS).distance <= MAX_TYPO_DISTANCE;
    if (isMisspelled) refuse(ignoredSetting(path, prop, key, value));
    return checkUnitOfSetting(path, key, value, prop);
  }
  const { expected, accepts } = valueType;
  if (!accepts(value.trim())) {
    refuse({
      path,
      what: `${prop}['${key}']`,
      problem: `brokers don't start with '${value}', because the value must be ${expected}`,
      change: `${valueHint(key, value)}, or remove '${key}' to use Kafka's default`,
    });
  }
}

/** Rejects a known setting in a unit that Kafka lacks, such as `log.retention.days`. */
export function checkUnitOfSetting(path: string, key: string, value: string, prop = 'config'): void {
  if (BROKER_VALUE_TYPES.has(key) || findSettingInOtherUnit(key, value, BROKER_VALUE_TYPES) === undefined) return;
  refuse(ignoredSetting(path, prop, key, value));
}

/**
 * Rejects unknown settings under Kafka's own prefixes, and warns of the others, unless a plugin may read them.
 * Confluent's brokers have more settings, also under Kafka's prefixes.
 */
export function checkUnknownSettings(path: string, config: Record<string, string>, operatorName?: string): void {
  const hasPlugin = PLUGIN_SETTINGS.some((key) => config[key]);
  const isKafkas = (key: string) =>
    TOPIC_VALUE_TYPES.has(key) ||
    CORE_PREFIXES.some((prefix) => key.startsWith(prefix)) ||
    (!hasPlugin && KNOWN_SETTINGS.some((known) => firstWord(known) === firstWord(key)));
  for (const [key, value] of Object.entries(config)) {
    if (BROKER_VALUE_TYPES.has(key) || key.startsWith(METRICS_LABEL_PREFIX) || firstWord(key) === operatorName) {
      continue;
    }
    const problem = ignoredSetting(path, 'config', key, value);
    if (operatorName !== 'confluent' && isKafkas(key)) refuse(problem);
    if (!hasPlugin) warn('config/ignored', problem);
  }
}

function ignoredSetting(path: string, what: string, key: string, value: string): Problem {
  const { word, distance } = BROKER_VALUE_TYPES.has(`log.${key}`)
    ? { word: `log.${key}`, distance: 0 }
    : nearestWord(key, KNOWN_SETTINGS);
  const nearest = distance > key.length / 3 ? undefined : `'${word}': '${value}'`;
  const meant = findSettingInOtherUnit(key, value, BROKER_VALUE_TYPES) ?? nearest;
  return {
    path,
    what,
    problem: `brokers ignore '${key}', because Kafka has no such setting`,
    change: meant === undefined ? 'remove it' : `write ${meant}, or remove it`,
  };
}

/** Rejects settings that only a later version has. Brokers ignore them, and refuse a topic with one. */
export function checkNewerSettings(
  path: string,
  what: string,
  version: string,
  config: Record<string, string> = {},
): void {
  for (const [key, since] of ADDED_SETTINGS.map((line) => line.split(' '))) {
    if (!Object.hasOwn(config, key) || compareMinors(version, since) >= 0) continue;
    refuse({
      path,
      what,
      problem: `Kafka ${version} has no setting '${key}'`,
      change: `remove it, or upgrade to Kafka ${since}`,
    });
  }
}

/** Rejects settings with which Kafka can't create a topic. `what`: the call, which the message contains. */
export function checkTopicSettings(path: string, what: string, config: Record<string, string> = {}): void {
  for (const [key, value] of Object.entries(config)) {
    const valueType = TOPIC_VALUE_TYPES.get(key)?.();
    if (!valueType) {
      const problem = `Kafka has no topic setting '${key}'`;
      refuse({ path, what: `${what}.config`, problem, change: topicSettingHint(key, value) });
    }
    if (!valueType.accepts(value)) {
      refuse({
        path,
        what: `${what}.config['${key}']`,
        problem: `Kafka rejects '${value}', because the value must be ${valueType.expected}`,
        change: `${valueHint(key, value)}, or remove it to use the cluster's value`,
      });
    }
  }
}

/**
 * Returns the fix for an unknown topic setting: a known one that was probably meant, or its removal. It ignores the
 * prefix `log.`, under which brokers have the defaults of topics.
 */
function topicSettingHint(key: string, value: string): string {
  const name = key.replace(/^log\./, '');
  const converted = findSettingInOtherUnit(name, value, TOPIC_VALUE_TYPES);
  if (converted !== undefined) return `write ${converted}, or remove it`;
  const { word, distance } = nearestWord(name, [...TOPIC_VALUE_TYPES.keys()]);
  return distance > name.length / 3 ? 'remove it' : `write '${word}', or remove it`;
}

/**
 * Returns a known setting with the same time or size, for a name that ends in another unit:
 * `'retention.ms': '86400000'` for `retention.hours`.
 */
function findSettingInOtherUnit(key: string, value: string, known: ReadonlyMap<string, unknown>): string | undefined {
  const [, stem, unit] = /^(.+)\.(\w+)$/.exec(key) ?? [];
  const amounts = { ms: parseDurationMillis(`${value}${unit}`), bytes: parseSizeBytes(`${value}${unit}`) };
  for (const [ending, amount] of Object.entries(amounts)) {
    const name = [`${stem}.${ending}`, `log.${stem}.${ending}`].find((candidate) => known.has(candidate));
    if (name !== undefined && amount !== undefined) return `'${name}': '${amount}'`;
  }
  return undefined;
}

import { Consequence, Effect } from '../../../../core/changes/known-kind';
import { CompareSystems, DeclaredSystem, findSameSystem, SystemChange } from '../../../../core/changes/system-change';
import { stringifyJson } from '../../../../core/manifests/json-text';
import { Fields, asMap } from '../../../../core/manifests/value';
import { DEBEZIUM_CLASS } from '../../connect/capture/debezium';
import { formatSettings } from '../../connect/formats';
import { CONNECTOR_FILE_SUFFIX, WORKER } from '../../connect/identity';
import { MIRROR_SOURCE_CLASS } from '../../connect/mirror/mirror-maker';

/**
 * The effects of changed workers and connectors on built-in objects. The database reports the effects on the slot of a
 * capture.
 */
export const kafkaConnectChanges: CompareSystems = (previous, next) =>
  previous.flatMap((former) => {
    const system = findSameSystem(former, next);
    const namespaceField = former.namespace === undefined ? {} : { namespace: former.namespace };
    const renamed = next.find((other) => !findSameSystem(other, previous));
    if (!system) {
      const remedy = `if ${renamed?.name} replaces it, its connectors start without their positions, and write or read all records again: keep connectName, or let this rule through`;
      return renamed
        ? [
            {
              ...namespaceField,
              kind: 'KafkaConnect',
              name: former.name,
              path: [],
              effect: Effect.STATE_LOST,
              remedy,
            },
          ]
        : [];
    }
    const [kafkaBefore, kafkaAfter] = [former, system].map(readKafkaClusterName);
    const workerChanges: SystemChange[] =
      kafkaBefore === undefined || kafkaAfter === undefined || kafkaBefore === kafkaAfter
        ? []
        : [
            {
              kind: 'KafkaConnect',
              name: former.name,
              path: ['kafka'],
              was: kafkaBefore,
              is: kafkaAfter,
              effect: Effect.STATE_LOST,
              remedy: OTHER_KAFKA_REMEDY,
            },
          ];
    return [
      ...workerChanges,
      ...headerFormatChanges(former, system),
      ...(system.resources.KafkaConnect ? [] : connectorChanges(former, system)),
    ].map((change) => ({
      ...namespaceField,
      ...change,
    }));
  });

const OTHER_KAFKA_REMEDY =
  'the positions of all connectors stay in the old cluster, so they start again: write a new snapshotAgain in each capture, and let this rule through';

export const REMOVED_CONNECTOR_EFFECT =
  'the connector is deleted. Its positions stay in Kafka under its name, and a connector with another name starts without them';

/** Returns the settings of the workers, on built-in objects or on Strimzi. */
function readWorkerSettings({ name, files, resources }: DeclaredSystem): Fields {
  if (resources.KafkaConnect) {
    return { ...asMap(resources.KafkaConnect.config), 'bootstrap.servers': resources.KafkaConnect.bootstrapServers };
  }
  const properties = files[`${name}-${WORKER}`]?.['worker.properties'] ?? '';
  return Object.fromEntries([...properties.matchAll(/^([^=\n]+)=(.*)$/gm)].map(([, key, value]) => [key, value]));
}

/** Returns the name and the namespace in the address of the Kafka cluster. */
function readKafkaClusterName(system: DeclaredSystem): string | undefined {
  const address = readWorkerSettings(system)['bootstrap.servers'];
  return typeof address === 'string' ? address.split('.').slice(0, 2).join('.') : undefined;
}

/** Captures repeat the workers' converters of keys and values in their own settings, but not that of headers. */
function headerFormatChanges(former: DeclaredSystem, system: DeclaredSystem): SystemChange[] {
  const [before, after] = [former, system].map(readWorkerSettings);
  return changedFormatSettings(before, after)
    .filter((name) => name.startsWith('header.converter'))
    .map((name) => ({
      kind: 'KafkaConnect',
      name: former.name,
      path: ['config', name],
      was: before[name],
      is: after[name],
      effect: Effect.CLIENTS_BROKEN,
      remedy:
        'the topics of captures and other source connectors would have headers in two formats: set the converter only in the config of new connectors',
    }));
}

function readConnectors({ workloads, files }: DeclaredSystem): Map<string, Fields> {
  const mounted = workloads
    .flatMap(({ configMaps }) => configMaps)
    .flatMap((name) => Object.entries(files[name] ?? {}));
  const connectors = mounted.filter(([name]) => name.endsWith(CONNECTOR_FILE_SUFFIX));
  return new Map(
    connectors.map(([name, text]) => [name.slice(0, -CONNECTOR_FILE_SUFFIX.length), parseConnectorFile(text)]),
  );
}

/**
 * Parses the settings of a connector. Returns none if the file is not valid JSON, because a patch may have broken it.
 */
function parseConnectorFile(text: string): Fields {
  try {
    return asMap(JSON.parse(text));
  } catch {
    return {};
  }
}

function connectorChanges(former: DeclaredSystem, system: DeclaredSystem): SystemChange[] {
  const [previous, next] = [former, system].map(readConnectors);
  const added = [...next].filter(([name]) => !previous.has(name));
  return [...previous].flatMap(([name, before]): SystemChange[] => {
    const connector = { kind: 'KafkaConnector', name: `${system.name}/${name}` },
      after = next.get(name);
    const changesTo = (settings: Fields) =>
      connectorSettingChanges(before, settings).map((change) => ({
        ...connector,
        ...change,
        was: before[change.path[0]],
        is: settings[change.path[0]],
      }));
    if (after) return changesTo(after);
    const successor = added.find(([, settings]) => isRenamedConnector(before, settings));
    if (successor) {
      return [{ ...connector, path: [], effect: Effect.STATE_LOST, remedy: describeConnectorRename(successor[0]) }];
    }
    return [
      { ...connector, path: [], effect: Effect.CONTENTS_CHANGED, remedy: REMOVED_CONNECTOR_EFFECT },
      ...added.filter(([, settings]) => isSameCapture(before, settings)).flatMap(([, settings]) => changesTo(settings)),
    ];
  });
}

/** Whether an added connector does the work of a removed one. */
export function isRenamedConnector(removed: Fields, added: Fields): boolean {
  const classAndTopics = (settings: Fields) => stringifyJson([settings['connector.class'], settings.topics]);
  return removed['connector.class'] !== DEBEZIUM_CLASS && classAndTopics(removed) === classAndTopics(added);
}

/** Whether two connectors capture into the same topics, as they do before and after a new `snapshotAgain`. */
export function isSameCapture(one: Fields, other: Fields): boolean {
  return (
    [one, other].every((settings) => settings['connector.class'] === DEBEZIUM_CLASS) &&
    one['topic.prefix'] === other['topic.prefix']
  );
}

export function describeConnectorRename(name: string): string {
  return `${name} starts without its positions, so it writes or reads all records again: keep the name, or let this rule through`;
}

/** Returns the effects of the changed settings of a connector. Each path is the name of a setting. */
export function connectorSettingChanges(before: Fields, after: Fields): Consequence[] {
  return isSameCapture(before, after) ? recordFormatChanges(before, after) : mirrorSourceChanges(before, after);
}

function changedFormatSettings(before: Fields, after: Fields): string[] {
  const [previous, next] = [before, after].map((settings) =>
    formatSettings(Object.fromEntries(Object.entries(settings).map(([name, value]) => [name, String(value)]))),
  );
  return Object.keys({ ...previous, ...next }).filter((name) => previous[name] !== next[name]);
}

/** Reports each setting that changes the format of a capture's records, with the `config` that keeps the format. */
function recordFormatChanges(before: Fields, after: Fields): Consequence[] {
  const changed = changedFormatSettings(before, after);
  // A capture that names the class of a converter inherits none of its options.
  const converters = changed.flatMap((name) => /^(key|value)\.converter/.exec(name)?.[0] ?? []);
  const kept = changedFormatSettings({}, before).filter(
    (name) => name in before && (changed.includes(name) || converters.some((each) => name.startsWith(each))),
  );
  const added = changed.filter((name) => !(name in before));
  const steps = [
    kept.length > 0 && `write ${kept.map((name) => `'${name}': '${String(before[name])}'`).join(', ')}`,
    added.length > 0 && `omit ${added.join(', ')}`,
  ];
  const remedy =
    'its topics would have records of two formats, which breaks their consumers. ' +
    `To keep the format, ${steps.filter(Boolean).join(' and ')} in the config of the capture. For another format, add a capture with a new name`;
  return changed.map((name) => ({ path: [name], effect: Effect.CLIENTS_BROKEN, remedy }));
}

function mirrorSourceChanges(before: Fields, after: Fields): Consequence[] {
  const sourceKey = 'source.cluster.bootstrap.servers';
  const sourceWithoutDomain = (settings: Fields) => String(settings[sourceKey]).replace(/\.svc\.[^:]+/, '.svc');
  if (before['connector.class'] !== MIRROR_SOURCE_CLASS || sourceWithoutDomain(before) === sourceWithoutDomain(after)) {
    return [];
  }
  const remedy =
    'the mirror continues at the offsets of the old source, and skips or repeats records of another cluster: give the mirror another name, unless only the address has changed, and let this rule through';
  return [{ path: [sourceKey], effect: Effect.STATE_LOST, remedy }];
}

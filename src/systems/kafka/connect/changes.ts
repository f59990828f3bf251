import { DEBEZIUM_CLASS } from './capture/debezium';
import { CONNECTOR_FILE, WORKER } from './identity';
import { RECORDS_CLASS } from './mirror/mirror-maker';
import { Consequence, Effect } from '../../../core/changes/known-kind';
import { CompareSystems, DeclaredSystem, sameSystem, SystemChange } from '../../../core/changes/system-change';
import { jsonText } from '../../../core/manifests/json-text';
import { Fields, mapOf } from '../../../core/manifests/value';

/** The effects of changed workers and connectors on built-in objects. The database reports the effects on the slot of a capture. */
export const kafkaConnectChanges: CompareSystems = (previous, next) =>
  previous.flatMap((former) => {
    const system = sameSystem(former, next);
    const place = former.namespace === undefined ? {} : { namespace: former.namespace };
    const renamed = next.find((other) => !sameSystem(other, previous));
    if (!system) {
      const todo = `if ${renamed?.name} replaces it, its connectors start without their positions, and write or read all records again: keep connectName, or let this rule through`;
      return renamed
        ? [{ ...place, kind: 'KafkaConnect', name: former.name, path: [], effect: Effect.STATE_LOST, todo }]
        : [];
    }
    const [was, is] = [former, system].map(kafkaOf);
    const workers: SystemChange[] =
      was === undefined || is === undefined || was === is
        ? []
        : [
            {
              kind: 'KafkaConnect',
              name: former.name,
              path: ['kafka'],
              was,
              is,
              effect: Effect.STATE_LOST,
              todo: OTHER_KAFKA,
            },
          ];
    return [...workers, ...(system.resources.KafkaConnect ? [] : connectorChanges(former, system))].map((change) => ({
      ...place,
      ...change,
    }));
  });

const OTHER_KAFKA =
  'the positions of all connectors stay in the old cluster, so they start again: write a new snapshotAgain in each capture, and let this rule through';

export const REMOVED_CONNECTOR =
  'the connector is deleted. Its positions stay in Kafka under its name, and a connector with another name starts without them';

/** Returns the name and the namespace in the address of the Kafka cluster. */
function kafkaOf({ name, files, resources }: DeclaredSystem): string | undefined {
  const address =
    resources.KafkaConnect?.bootstrapServers ??
    /^bootstrap\.servers=(.*)$/m.exec(files[`${name}-${WORKER}`]?.['worker.properties'] ?? '')?.[1];
  return typeof address === 'string' ? address.split('.').slice(0, 2).join('.') : undefined;
}

function connectorsOf({ workloads, files }: DeclaredSystem): Map<string, Fields> {
  const mounted = workloads
    .flatMap(({ configMaps }) => configMaps)
    .flatMap((name) => Object.entries(files[name] ?? {}));
  const connectors = mounted.filter(([name]) => name.endsWith(CONNECTOR_FILE));
  return new Map(connectors.map(([name, text]) => [name.slice(0, -CONNECTOR_FILE.length), parsed(text)]));
}

/** A patch may have broken the file. */
function parsed(text: string): Fields {
  try {
    return mapOf(JSON.parse(text));
  } catch {
    return {};
  }
}

function connectorChanges(former: DeclaredSystem, system: DeclaredSystem): SystemChange[] {
  const [was, is] = [former, system].map(connectorsOf);
  const added = [...is].filter(([name]) => !was.has(name));
  return [...was].flatMap(([name, before]): SystemChange[] => {
    const connector = { kind: 'KafkaConnector', name: `${system.name}/${name}` },
      after = is.get(name);
    if (after) {
      return changedSettings(before, after).map((change) => ({
        ...connector,
        ...change,
        was: before[change.path[0]],
        is: after[change.path[0]],
      }));
    }
    const successor = added.find(([, settings]) => isRenamed(before, settings));
    if (successor) return [{ ...connector, path: [], effect: Effect.STATE_LOST, todo: renamedTo(successor[0]) }];
    return [{ ...connector, path: [], effect: Effect.CONTENTS, todo: REMOVED_CONNECTOR }];
  });
}

/** Whether an added connector does the work of a removed one. */
export function isRenamed(removed: Fields, added: Fields): boolean {
  const work = (settings: Fields) => jsonText([settings['connector.class'], settings.topics]);
  return removed['connector.class'] !== DEBEZIUM_CLASS && work(removed) === work(added);
}

export function renamedTo(name: string): string {
  return `${name} starts without its positions, so it writes or reads all records again: keep the name, or let this rule through`;
}

/** Returns the effects of the changed settings of a connector. Each path is the name of a setting. */
export function changedSettings(was: Fields, is: Fields): Consequence[] {
  const source = 'source.cluster.bootstrap.servers';
  const withoutDomain = (settings: Fields) => String(settings[source]).replace(/\.svc\.[^:]+/, '.svc');
  if (was['connector.class'] !== RECORDS_CLASS || withoutDomain(was) === withoutDomain(is)) return [];
  const todo =
    'the mirror continues at the offsets of the old source, and skips or repeats records of another cluster: give the mirror another name, or let this rule through if only the address has changed';
  return [{ path: [source], effect: Effect.STATE_LOST, todo }];
}

import { KAFKA_LIVE } from './live';
import { KubeObject, labelOf, objectNameOf } from '../../../core/manifests/kube-object';
import { groupByKeys, memoize } from '../../../core/manifests/lookups';
import { at, asMaps, scalarText } from '../../../core/manifests/value';
import { INSTANCE_LABEL } from '../../../render/builtin/names';
import { quorumCondition } from '../../../support/model/conditions/quorum';
import { replicatedDataCondition } from '../../../support/model/conditions/replicated-data';
import { bitnamiFamily, OFFICIAL_IMAGE, officialFamily, settingPattern } from '../../../support/model/data-definition';
import { ServerContainer, mergedSettings, SystemDefinition } from '../../../support/model/definition';
import { Inventory } from '../../../support/model/read/inventory';
import { sharesNamespace } from '../../../support/model/read/selectors';
import { containerCommandLine } from '../../../support/model/read/setting-sources';
import { explainMissingConfig, Settings } from '../../../support/model/read/settings';
import { podSpecOf } from '../../../support/model/read/workload';
import {
  SystemDesign,
  SourcedValue,
  decidingFields,
  UncertainCondition,
  ServingCondition,
  Pool,
  totalReplicas,
  poolsWithRole,
} from '../../../support/model/system';
import { decidingField, settingField } from '../../../support/model/words';

export const COMBINED_ROLE = 'broker-controller';

export const KAFKA: SystemDefinition = {
  engine: 'kafka',
  title: 'Kafka',
  sources: [
    'https://github.com/apache/kafka/blob/trunk/docs/design/design.md#replication',
    'https://github.com/apache/kafka/blob/trunk/docs/operations/kraft.md#controllers',
    'https://github.com/apache/kafka/blob/trunk/server/src/main/java/org/apache/kafka/server/config/ReplicationConfigs.java',
    'https://github.com/apache/kafka/blob/trunk/server-common/src/main/java/org/apache/kafka/server/config/ServerLogConfigs.java',
  ],
  images: /^(kafka(-native)?|cp-kafka|cp-server|cp-enterprise-kafka|confluent-local)$/,
  signs: {
    name: /kafka/,
    ports: [9092],
    command: /kafka-server-start/,
    variable: /^KAFKA_(CFG_)?(PROCESS_ROLES|ADVERTISED_LISTENERS)$/,
  },
  data: {
    folders: [
      { variables: ['KAFKA_CFG_LOG_DIRS', 'KAFKA_LOG_DIRS'], pattern: settingPattern('log\\.dirs') },
      {
        variables: ['KAFKA_CFG_METADATA_LOG_DIR', 'KAFKA_METADATA_LOG_DIR'],
        pattern: settingPattern('metadata\\.log\\.dir'),
      },
    ],
    families: [
      // the image declares a volume, but does not write to it by default
      {
        name: OFFICIAL_IMAGE,
        repositories: ['apache/kafka', 'apache/kafka-native'],
        layout: { folders: ['/tmp/kafka-logs'], volumes: ['/var/lib/kafka/data'] },
      },
      {
        ...officialFamily(
          ['confluentinc/cp-kafka', 'confluentinc/cp-server'],
          '/var/lib/kafka/data',
          'confluent-platform',
        ),
        name: "Confluent's image",
      },
      bitnamiFamily(['kafka'], '/bitnami/kafka/data'),
    ],
    firstStartVariables: /^KAFKA_(CFG_)?(NODE|BROKER)_ID$/,
  },
  live: KAFKA_LIVE,
  peerSettings: ['controller.quorum.voters', 'controller.quorum.bootstrap.servers'],

  roleOf(server) {
    if (
      /zookeeper-server-start|zookeeper\.properties|connect-(distributed|standalone|mirror)|kafka-(console|mirror)-/.test(
        server.command,
      )
    ) {
      return undefined;
    }
    const roles = readProcessRoles(server);
    return kafkaRole({ broker: roles.includes('broker'), controller: roles.includes('controller') });
  },

  design(servers, inventory) {
    // without other brokers, controllers whose roles were not found are brokers, too
    const brokers = poolsWithRole(servers, 'broker', COMBINED_ROLE);
    const settings = mergedSettings([...poolsWithRole(servers, 'controller'), ...brokers]);
    const racksAreZones = settings.findMatch(/broker[._]rack/i) !== undefined;
    return kafkaDesign(
      brokers.length > 0 ? brokers : servers,
      poolsWithRole(servers, 'controller', COMBINED_ROLE),
      settings,
      {
        racksAreZones,
        topics: topicsOfJobs(servers[0], inventory),
      },
    );
  },
};

export function kafkaRole({ broker, controller }: Record<'broker' | 'controller', boolean>): string {
  if (!controller) return 'broker';
  return broker ? COMBINED_ROLE : 'controller';
}

/**
 * Returns a text that contains the server's `process.roles`. If brokers and controllers share a ConfigMap, their names
 * decide.
 */
function readProcessRoles({ settings, names }: ServerContainer): string {
  const valuesInFiles = new Set(settings.valuesInTexts('process.roles').map(({ value }) => value));
  const configured = settings.findVariable('process.roles')?.value;
  if (configured !== undefined) return configured;
  if (valuesInFiles.size === 1) return [...valuesInFiles][0];
  return /\bbrokers?\b/.test(names) ? 'broker' : names;
}

/** A topic that a manifest declares. */
export interface Topic {
  readonly replicas?: SourcedValue<number>;
  readonly minInSync?: SourcedValue<number>;
}

const jobsByInstance = memoize((inventory: Inventory) =>
  groupByKeys(inventory.ofKind('batch/Job'), (job) => [labelOf(job, INSTANCE_LABEL) ?? []].flat()),
);

/**
 * Returns the table of topics from a Job's ConfigMaps, where this library puts a table that is too long for the
 * variable.
 */
function mountedTopics(job: KubeObject, inventory: Inventory): string {
  return asMaps(podSpecOf(job).volumes)
    .map((volume) => inventory.findByName('ConfigMap', at(volume, 'configMap', 'name'), job))
    .map((configMap) => scalarText(at(configMap, 'data', 'TOPICS')) ?? '')
    .join('\n');
}

/**
 * Returns the topics that Jobs of the same instance create: with `kafka-topics.sh`, or from this library's table of
 * name, partitions and copies.
 */
function topicsOfJobs({ source, labels }: Pool, inventory: Inventory): Topic[] {
  const jobs = (jobsByInstance(inventory).get(labels[INSTANCE_LABEL]) ?? []).filter((job) =>
    sharesNamespace(objectNameOf(job).namespace, objectNameOf(source).namespace),
  );
  return jobs.flatMap((job) =>
    asMaps(podSpecOf(job).containers).flatMap((container) => {
      const variable = asMaps(container.env).find(({ name }) => name === 'TOPICS');
      const table = variable ? (scalarText(variable.value) ?? mountedTopics(job, inventory)) : '';
      const sourcedNumber = (path: string, digits?: string) =>
        digits === undefined ? undefined : { value: Number(digits), field: decidingField(job, path, digits) };
      return [
        ...[...table.matchAll(/^(\S+) \d+ (\d+)(.*)$/gm)].map(([, name, replicas, config]) => ({
          replicas: sourcedNumber(`copies of topic ${name}`, replicas),
          minInSync: sourcedNumber(
            `min.insync.replicas of topic ${name}`,
            /min\.insync\.replicas=(\d+)/.exec(config)?.[1],
          ),
        })),
        ...[...containerCommandLine(container).matchAll(/--replication-factor[= ]+(\d+)/g)].map(([, replicas]) => ({
          replicas: sourcedNumber('--replication-factor', replicas),
        })),
      ];
    }),
  );
}

interface KafkaOptions {
  /** Whether the rack of a broker is its zone. */
  readonly racksAreZones: boolean;
  readonly topics?: readonly Topic[];
  /** The reason why a replication factor that is not in the settings may differ from Kafka's default. */
  readonly unknownFactor?: Pick<UncertainCondition, 'missingInformation' | 'change'>;
}

/**
 * Returns the conditions for the topics, the consumer offsets and the controller quorum. Producers are assumed to use
 * acks=all, their default. Topics that clients create have default.replication.factor copies, by default 1.
 */
export function kafkaDesign(
  brokers: readonly Pool[],
  controllers: readonly Pool[],
  settings: Settings,
  options: KafkaOptions,
): SystemDesign {
  const {
    racksAreZones,
    topics = [],
    unknownFactor = explainMissingConfig('the replication factor', settings),
  } = options;
  const [factor, inSync, offsets] = [
    'default.replication.factor',
    'min.insync.replicas',
    'offsets.topic.replication.factor',
  ].map((name) => settings.findNumber(name));
  const partitionsCondition = (
    unit: string,
    replicas: number,
    requiredCopies: number,
    change: string,
    fields: ServingCondition['fields'] = [],
  ) =>
    replicatedDataCondition(brokers, {
      unit,
      copies: replicas,
      requiredCopies,
      racks: racksAreZones ? 'zone' : undefined,
      change,
      fields,
    });
  const change = 'set default.replication.factor=3 and min.insync.replicas=2';
  const cases = [
    { when: 'with one copy', condition: partitionsCondition('partition', 1, 1, change) },
    { when: 'with three', condition: partitionsCondition('partition', 3, inSync?.value ?? 2, change) },
  ];
  const fields = [...settingField(brokers, 'default.replication.factor', factor), ...decidingFields(inSync)];
  const onlyDeclared = topics.length > 0 && settings.get('auto.create.topics.enable')?.value === 'false';
  const autoCreatedCondition =
    !factor && unknownFactor && totalReplicas(brokers) > 1
      ? { ...unknownFactor, cases }
      : partitionsCondition('partition', factor?.value ?? 1, inSync?.value ?? 1, change, fields);
  const distinctTopics = new Map(topics.map((topic) => [`${topic.replicas?.value} ${topic.minInSync?.value}`, topic]));
  const declaredConditions = [...distinctTopics.values()].map(
    ({ replicas = factor, minInSync: topicInSync = inSync }): ServingCondition =>
      partitionsCondition(
        'partition',
        replicas?.value ?? 1,
        topicInSync?.value ?? 1,
        'give the topic 3 replicas and min.insync.replicas=2',
        decidingFields(replicas, topicInSync),
      ),
  );
  const offsetsCondition =
    offsets &&
    partitionsCondition(
      'partition of the consumer offsets',
      offsets.value,
      inSync?.value ?? 1,
      'set offsets.topic.replication.factor=3',
      [offsets.field],
    );
  return {
    conditions: [
      ...(onlyDeclared ? [] : [autoCreatedCondition]),
      ...declaredConditions,
      ...(offsetsCondition ? [{ ...offsetsCondition, copies: undefined }] : []),
      ...(controllers.length > 0 ? [quorumCondition(controllers)] : []),
    ],
  };
}

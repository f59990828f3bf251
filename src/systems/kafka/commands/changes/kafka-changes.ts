import { lostAccesses, describeLostAccess } from './acls';
import { listenerChanges, replicationFactorChanges, issuerChanges } from './cluster-shape';
import { ClusterContents, readClusterContents } from './contents';
import { brokerSettingHarms, ClusterSettings, topicSettingHarms } from './setting-harms';
import { FindHoldConflicts, loginRuleConflicts } from '../../../../core/changes/held-server';
import { asImpossible, Effect } from '../../../../core/changes/known-kind';
import { CompareSystems, DeclaredSystem, findSameSystem, SystemChange } from '../../../../core/changes/system-change';
import { BROKER } from '../../identity';
import { MAX_CONNECTIONS_KEY } from '../../settings/connection-limit';

/** The effects on topics, users and records when the Job of a changed cluster runs. */
export const kafkaChanges: CompareSystems = (previous, next) =>
  next.flatMap((system) => {
    const former = findSameSystem(system, previous);
    if (!former) return [];
    const isBuiltin = [former, system].every(runsBrokers);
    const isExisting = [former, system].every(managesExistingCluster);
    if (!isBuiltin && !isExisting && ![former, system].every(hasJobsBesideOperator)) {
      return adoptionChanges(former, system);
    }
    const [before, after] = [readClusterContents(former), readClusterContents(system)];
    const shapeChanges = [
      ...(isBuiltin ? [...replicationFactorChanges(before, after), ...listenerChanges(before, after)] : []),
      ...issuerChanges(former, system),
    ];
    const changes: ChangeInCluster[] = [
      ...shapeChanges.map((change) => ({ kind: 'KafkaCluster', ...change })),
      ...(isBuiltin ? [...brokerSettingChanges(before, after), ...topicChanges(before, after)] : []),
      ...(isExisting
        ? topicChanges(before, after, 'Others may use it, so ask the owner of the cluster before you delete it')
        : []),
      ...(!isExisting || createsAcls(system) ? userChanges(before, after, isExisting) : []),
    ];
    const named = changes.map(({ name, ...change }) => ({
      namespace: system.namespace,
      name: [system.name, ...(name === undefined ? [] : [name])].join('/'),
      ...change,
    }));
    return [...named, ...adoptionChanges(former, system)];
  });

/** A change without the name of the cluster. `name` is undefined for the cluster itself. */
type ChangeInCluster = Omit<SystemChange, 'name' | 'namespace'> & { readonly name?: string };

function runsBrokers({ workloads }: DeclaredSystem): boolean {
  return workloads.some(({ component }) => component === BROKER);
}

/**
 * Whether an operator runs the cluster while a Job of this library manages its users. Topics and settings are then in
 * the operator's resources, and their changes are reported with those kinds.
 */
function hasJobsBesideOperator({ workloads, resources }: DeclaredSystem): boolean {
  return resources.Kafka !== undefined && workloads.length > 0;
}

/** Reports broker settings that shorten the retention, or lower the limits of batch sizes and connections. */
function brokerSettingChanges(before: ClusterContents, after: ClusterContents): ChangeInCluster[] {
  const settingChange = (effect: Effect, key: string, remedy: string) => ({
    kind: 'KafkaCluster',
    path: ['config', key],
    was: before.brokerSettings[key],
    is: after.brokerSettings[key],
    effect,
    remedy,
  });
  const [hadConnections, hasConnections] = [before, after].map(({ brokerSettings }) =>
    Number(brokerSettings[MAX_CONNECTIONS_KEY] ?? Infinity),
  );
  return [
    ...brokerSettingHarms(clusterSettings(before), clusterSettings(after)).map(({ effect, key, remedy }) =>
      settingChange(effect, key, remedy),
    ),
    ...(hasConnections < hadConnections
      ? [settingChange(Effect.CONTENTS_CHANGED, MAX_CONNECTIONS_KEY, FEWER_CONNECTIONS_EFFECT)]
      : []),
  ];
}

const FEWER_CONNECTIONS_EFFECT =
  'further clients of a broker wait: if it has more connections, give it more memory, or set max.connections in config';

function clusterSettings({ brokerSettings, topics }: ClusterContents): ClusterSettings {
  return { brokers: brokerSettings, topics: new Map([...topics].map(([name, { settings }]) => [name, settings])) };
}

const DELETE_TOPIC_REMEDY = 'When no client needs them any more, delete the topic with kafka-topics.sh --delete';

function topicChanges(
  previous: ClusterContents,
  next: ClusterContents,
  afterRemoval = DELETE_TOPIC_REMEDY,
): ChangeInCluster[] {
  return [...previous.topics].flatMap(([name, former]): ChangeInCluster[] => {
    const topic = next.topics.get(name);
    const topicChange = (effect: Effect, path: string[], remedy: string, before?: unknown, after?: unknown) => ({
      kind: 'KafkaTopic',
      name,
      path,
      effect,
      remedy,
      was: before,
      is: after,
    });
    if (!topic) {
      return [topicChange(Effect.CONTENTS_CHANGED, [], `the topic and its records stay in Kafka. ${afterRemoval}`)];
    }
    const countChange = (field: 'partitions' | 'replicas', path: string) => (effect: Effect, remedy: string) =>
      topicChange(effect, [path], remedy, former[field], topic[field]);
    const [partitionsChange, replicasChange] = [
      countChange('partitions', 'partitions'),
      countChange('replicas', 'replicationFactor'),
    ];
    const [before, after] = [
      { topic: former.settings, brokers: previous.brokerSettings },
      { topic: topic.settings, brokers: next.brokerSettings },
    ];
    return [
      ...topicSettingHarms(before, after).map(({ effect, key, remedy }) =>
        topicChange(effect, ['config', key], remedy, former.settings[key], topic.settings[key]),
      ),
      ...(topic.partitions < former.partitions
        ? asImpossible([
            partitionsChange(
              Effect.IGNORED,
              `Kafka can't remove partitions. ${TOPIC_JOB_FAILS}. Write partitions: ${former.partitions}, or add a topic with another name and move its clients`,
            ),
          ])
        : []),
      ...(topic.partitions > former.partitions
        ? [partitionsChange(Effect.CONTENTS_CHANGED, MORE_PARTITIONS_EFFECT)]
        : []),
      ...(topic.replicas !== former.replicas
        ? [
            replicasChange(
              Effect.IGNORED,
              `the Job doesn't move copies. ${TOPIC_JOB_FAILS}. Write replicationFactor: ${former.replicas}, or let kafka-reassign-partitions.sh change the copies first, and then let this rule through`,
            ),
          ]
        : []),
    ];
  });
}

/**
 * The effect of a topic change that the Job can't apply. topics.sh refuses before it changes anything, and tasks.sh
 * continues with the other tasks.
 */
const TOPIC_JOB_FAILS =
  'The Job fails, and creates or changes no topic of this cluster until this change is reverted; it still updates users and ACLs';

/** The effect of adding partitions to a topic, with built-in objects and with an operator. */
export const MORE_PARTITIONS_EFFECT =
  'records with the same key go to another partition from now on, so that consumers may read them out of order';

/**
 * Reports users that lose ACLs, and removed users. On an existing cluster these keep their logins, which the Job did
 * not create.
 */
function userChanges(before: ClusterContents, after: ClusterContents, isExisting: boolean): ChangeInCluster[] {
  return [...before.aclsByPrincipal].flatMap(([principal, previousAcls]): ChangeInCluster[] => {
    const user = { kind: 'KafkaUser', name: parseUserName(principal) };
    const acls = after.aclsByPrincipal.get(principal) ?? (isExisting ? [] : undefined);
    if (acls) {
      return lostAccesses(previousAcls, acls).map((lost) => ({
        ...user,
        path: ['rights', `${lost.type} ${lost.name}`],
        was: lost.operations.join(', '),
        effect: lost.replacement === undefined ? Effect.CONTENTS_CHANGED : Effect.CLIENTS_BROKEN,
        remedy: describeLostAccess(lost),
      }));
    }
    if (after.revokedPrincipals.includes(principal)) return [];
    if (before.marksUsers && after.marksUsers) {
      const remedy = 'it loses its ACLs and its password, so clients that still use it are refused at once';
      return [{ ...user, path: [], effect: Effect.CONTENTS_CHANGED, remedy }];
    }
    return [
      {
        ...user,
        path: [],
        effect: Effect.IGNORED,
        remedy: `Kafka keeps it, because the Job of these manifests does not mark its users: it can still log in, and has all its ACLs. If its clients have stopped, add revoke('${principal}') to the cluster in this change; if not, let this rule through, and add it in the next change`,
      },
    ];
  });
}

/** Returns `shop` for `User:CN=shop,OU=events,O=orders` and for `User:shop`. */
function parseUserName(principal: string): string {
  return /^User:(?:CN=)?([^,]+)/.exec(principal)?.[1] ?? principal;
}

function managesExistingCluster({ workloads }: DeclaredSystem): boolean {
  return workloads.some(({ environment }) => 'RECORD' in environment);
}

function createsAcls({ workloads }: DeclaredSystem): boolean {
  return workloads.some(({ environment }) => 'ADMIN_PRINCIPAL' in environment);
}

/**
 * Reports that the Job of an existing cluster adopts topics or begins to create ACLs, which can affect clients outside
 * of this app.
 */
function adoptionChanges(previous: DeclaredSystem, next: DeclaredSystem): SystemChange[] {
  if (!managesExistingCluster(next)) return [];
  const { namespace, name } = next;
  const [before, after] = [readClusterContents(previous), readClusterContents(next)];
  const accessLoss = 'on a cluster that leaves topics without ACLs open, clients without a grant lose their access';
  const adopted = after.adoptedTopics
    .filter((topic) => !before.adoptedTopics.includes(topic))
    .flatMap((topic): SystemChange[] => {
      const settings = Object.keys(after.topics.get(topic)?.settings ?? {});
      const effects = [
        ...(settings.length > 0 ? [`the Job replaces its ${settings.join(', ')}, which may delete records`] : []),
        ...(createsAcls(next) ? [accessLoss] : []),
      ];
      if (effects.length === 0) return [];
      const remedy = `${effects.join('; and ')}: check the topic and its clients first, and then let this rule through`;
      return [
        {
          namespace,
          kind: 'KafkaTopic',
          name: `${name}/${topic}`,
          path: ['adopted'],
          is: true,
          effect: Effect.CLIENTS_BROKEN,
          remedy,
        },
      ];
    });
  if (!managesExistingCluster(previous) || createsAcls(previous) || !createsAcls(next)) return adopted;
  const remedy = `${accessLoss}: grant all clients of the program's topics first, and then let this rule through`;
  return [
    ...adopted,
    {
      namespace,
      kind: 'KafkaCluster',
      name,
      path: ['acls'],
      is: 'present',
      effect: Effect.CLIENTS_BROKEN,
      remedy,
    },
  ];
}

const SECURITY_SETTINGS = /^(listener|sasl\.|ssl\.|authorizer\.|allow\.everyone|super\.users)/;

/** Users and ACLs are in the metadata log. The listeners and the super users are in the files of each member. */
export const kafkaHoldConflicts: FindHoldConflicts = (before, after) =>
  ['server.properties', 'controller.properties'].flatMap((file) =>
    loginRuleConflicts(before, after, file, SECURITY_SETTINGS),
  );

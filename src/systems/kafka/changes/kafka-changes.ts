import { brokerLosses, ClusterSettings } from './broker-settings';
import { listenerChanges, moreCopies, otherIssuer } from './cluster-shape';
import { Contents, contentsOf } from './contents';
import { createsAcls, managesExisting, takeovers } from './existing';
import { topicLosses } from './kept-records';
import { BROKER_SIZE, refusedByBrokers, refusedSizes, TOPIC_SIZE } from './record-size';
import { lostRights, lostText } from './rights';
import { Effect } from '../../../core/changes/known-kind';
import { CompareSystems, DeclaredSystem, sameSystem, SystemChange } from '../../../core/changes/system-change';
import { BROKER } from '../identity';

/** The effects on topics, users and records when the Job of a changed cluster runs. */
export const kafkaChanges: CompareSystems = (previous, next) =>
  next.flatMap((system) => {
    const former = sameSystem(system, previous);
    if (!former) return [];
    const builtin = [former, system].every(runsBrokers);
    const existing = [former, system].every(managesExisting);
    if (!builtin && !existing && ![former, system].every(hasJobsBesideOperator)) return takeovers(former, system);
    const [was, is] = [contentsOf(former), contentsOf(system)];
    const shape = [
      ...(builtin ? [...moreCopies(was, is), ...listenerChanges(was, is)] : []),
      ...otherIssuer(former, system),
    ];
    const changes: InCluster[] = [
      ...shape.map((change) => ({ kind: 'KafkaCluster', ...change })),
      ...(builtin ? [...clusterChanges(was, is), ...topicChanges(was, is)] : []),
      ...(existing
        ? topicChanges(was, is, 'Others may use it, so ask the owner of the cluster before you delete it')
        : []),
      ...(!existing || createsAcls(system) ? userChanges(was, is, existing) : []),
    ];
    const named = changes.map(({ name, ...change }) => ({
      namespace: system.namespace,
      name: [system.name, ...(name === undefined ? [] : [name])].join('/'),
      ...change,
    }));
    return [...named, ...takeovers(former, system)];
  });

/** A change without the name of the cluster. `name` is undefined for the cluster itself. */
type InCluster = Omit<SystemChange, 'name' | 'namespace'> & { readonly name?: string };

function runsBrokers({ workloads }: DeclaredSystem): boolean {
  return workloads.some(({ component }) => component === BROKER);
}

/** Such a Job manages the users. Topics and settings are in the operator's resources, and their changes are reported with those kinds. */
function hasJobsBesideOperator({ workloads, resources }: DeclaredSystem): boolean {
  return resources.Kafka !== undefined && workloads.length > 0;
}

/** The brokers' settings, for topics that don't have their own. */
function clusterChanges(was: Contents, is: Contents): InCluster[] {
  const told = (effect: Effect, key: string, todo: string) => ({
    kind: 'KafkaCluster',
    path: ['config', key],
    was: was.brokers[key],
    is: is.brokers[key],
    effect,
    todo,
  });
  const sizes = refusedByBrokers(was.brokers, is.brokers, settingsOf(was).topics.values());
  return [
    ...brokerLosses(settingsOf(was), settingsOf(is)).map(({ key, todo }) => told(Effect.EXPIRED, key, todo)),
    ...(sizes === undefined ? [] : [told(Effect.ENDPOINT, BROKER_SIZE, sizes)]),
  ];
}

function settingsOf({ brokers, topics }: Contents): ClusterSettings {
  return { brokers, topics: new Map([...topics].map(([name, { settings }]) => [name, settings])) };
}

const DELETE_TOPIC = 'When no client needs them any more, delete the topic with kafka-topics.sh --delete';

function topicChanges(was: Contents, is: Contents, afterRemoval = DELETE_TOPIC): InCluster[] {
  return [...was.topics].flatMap(([name, former]): InCluster[] => {
    const topic = is.topics.get(name);
    const told = (effect: Effect, path: string[], todo: string, before?: unknown, after?: unknown) => ({
      kind: 'KafkaTopic',
      name,
      path,
      effect,
      todo,
      was: before,
      is: after,
    });
    if (!topic) {
      return [told(Effect.CONTENTS, [], `the topic and its records stay in Kafka. ${afterRemoval}`)];
    }
    const number = (field: 'partitions' | 'replicas', path: string) => (effect: Effect, todo: string) =>
      told(effect, [path], todo, former[field], topic[field]);
    const [partitions, replicas] = [number('partitions', 'partitions'), number('replicas', 'replicationFactor')];
    const setting = (effect: Effect, key: string, todo: string) =>
      told(effect, ['config', key], todo, former.settings[key], topic.settings[key]);
    const [before, after] = [
      { topic: former.settings, brokers: was.brokers },
      { topic: topic.settings, brokers: is.brokers },
    ];
    const sizes = refusedSizes(before, after);
    return [
      ...topicLosses(before, after).map(({ key, todo }) => setting(Effect.EXPIRED, key, todo)),
      ...(sizes === undefined ? [] : [setting(Effect.ENDPOINT, TOPIC_SIZE, sizes)]),
      ...(topic.partitions < former.partitions
        ? [
            partitions(
              Effect.IGNORED,
              `Kafka can't remove partitions. ${HELD}. Write partitions: ${former.partitions}, or add a topic with another name and move its clients`,
            ),
          ]
        : []),
      ...(topic.partitions > former.partitions ? [partitions(Effect.CONTENTS, MORE_PARTITIONS)] : []),
      ...(topic.replicas !== former.replicas
        ? [
            replicas(
              Effect.IGNORED,
              `the Job doesn't move copies. ${HELD}. Write replicationFactor: ${former.replicas}, or let kafka-reassign-partitions.sh change the copies first, and then let this rule through`,
            ),
          ]
        : []),
    ];
  });
}

/** topics.sh refuses before it changes anything, and tasks.sh continues with the other tasks. */
const HELD =
  'The Job fails, and creates or changes no topic of this cluster until this change is reverted; it still updates users and ACLs';

/** Also used for the topics of an operator. */
export const MORE_PARTITIONS =
  'records with the same key go to another partition from now on, so that consumers may read them out of order';

/** `removesAcls`: whether the Job itself removes the ACLs of a principal that is no longer declared. */
function userChanges(was: Contents, is: Contents, removesAcls: boolean): InCluster[] {
  return [...was.users].flatMap(([principal, former]): InCluster[] => {
    const user = { kind: 'KafkaUser', name: userName(principal) };
    const rights = is.users.get(principal) ?? (removesAcls ? [] : undefined);
    if (rights) {
      return lostRights(former, rights).map((lost) => ({
        ...user,
        path: ['rights', `${lost.type} ${lost.name}`],
        was: lost.operations.join(', '),
        effect: lost.instead === undefined ? Effect.CONTENTS : Effect.ENDPOINT,
        todo: lostText(lost),
      }));
    }
    if (is.revoked.includes(principal)) return [];
    return [
      {
        ...user,
        path: [],
        effect: Effect.IGNORED,
        todo: `Kafka keeps it: it can still log in, and has all its ACLs. If its clients have stopped, add revoke('${principal}') to the cluster in this change; if not, let this rule through, and add it in the next change`,
      },
    ];
  });
}

/** Returns `shop` for `User:CN=shop,OU=events,O=orders` and for `User:shop`. */
function userName(principal: string): string {
  return /^User:(?:CN=)?([^,]+)/.exec(principal)?.[1] ?? principal;
}

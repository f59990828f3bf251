import { IConstruct } from 'constructs';
import {
  checkpointsTopic,
  compressionSettings,
  offsetSyncsTopic,
  RESERVED_BY_MIRROR,
  checkpointConnectorSettings,
  sourceConnectorSettings,
} from './mirror-maker';
import { KafkaMirrorSource } from './mirror-source';
import {
  checkDeclaredRetention,
  checkRetentionIsStated,
  findMissingRetention,
  hasKnownRetention,
} from './target-retention';
import { refuse } from '../../../../core/guarantees/message';
import { memoize } from '../../../../core/manifests/lookups';
import { checkWholeNumber } from '../../../../core/props/values';
import { IKafkaCluster } from '../../kafka-interface';
import { KafkaTopic } from '../../kafka-topic';
import { ConnectorCall } from '../formats';
import {
  capturedTopicFormats,
  CommonConnectorOptions,
  ConnectorContext,
  RESERVED_BY_OPTIONS,
  resolveConnectorConfig,
} from '../kafka-connector';
import { addStateTopic, WrittenTopics } from '../written-topics';

/** One topic that a mirror copies. */
interface MirroredTopic {
  readonly topic: string;
  readonly from: KafkaMirrorSource;
  readonly to: IKafkaCluster;
}

/** The copies from and to the clusters of each app. A program may have an app for each site. */
const mirroredTopicsOfApp = memoize<Set<MirroredTopic>, IConstruct>(() => new Set());

/** Whether a mirror's source is this cluster. An existing or external source is also recognized by its address. */
function isSource({ _cluster, _servers }: KafkaMirrorSource, cluster: IKafkaCluster): boolean {
  const addresses = cluster._clients.facts.externalAddresses();
  return _cluster === cluster || _servers.some((server) => addresses.includes(server));
}

/** Whether the records of a topic in a cluster reach the source. The recorded copies have no loop, so this ends. */
function reachesSource(topic: string, start: IKafkaCluster, source: KafkaMirrorSource): boolean {
  const outgoing = [...mirroredTopicsOfApp(start.node.root)].filter(
    (copy) => copy.topic === topic && isSource(copy.from, start),
  );
  return isSource(source, start) || outgoing.some(({ to }) => reachesSource(topic, to, source));
}

/**
 * Refuses a mirror whose records would come back to their source, and records its topics for the checks of later
 * mirrors. MirrorMaker can't detect a loop of topics that keep their names.
 */
function checkNoLoop(
  call: { path: string; what: string },
  from: KafkaMirrorSource,
  to: IKafkaCluster,
  topics: string[],
): void {
  const looping = topics.find((topic) => reachesSource(topic, to, from));
  if (looping !== undefined) {
    const problem = `the records of '${looping}' would come back to their source, and be copied without end`;
    refuse({ ...call, problem, change: 'copy each topic in only one direction, between different clusters' });
  }
  for (const copy of topics.map((topic) => ({ topic, from, to }))) {
    for (const cluster of [to, from._cluster ?? to]) mirroredTopicsOfApp(cluster.node.root).add(copy);
  }
}

/**
 * Options of a mirror. `config` takes settings of MirrorMaker, such as `offset.lag.max`, for both of its connectors.
 * The copy is compressed with gzip, unless `producer.override.compression.type` names another codec. A record
 * may have 16 MiB without compression, or the target's `message.max.bytes` if that is higher. Leave a margin in that
 * limit, because compression makes random data slightly larger.
 */
export interface KafkaMirrorOptions extends CommonConnectorOptions {
  /** The cluster to copy from. The target is the cluster of the workers. */
  readonly source: KafkaMirrorSource;
  /**
   * The names of the topics, which are the same in both clusters. A topic that the target does not declare yet gets the
   * partitions, settings and retention that the source declares. For an existing or external source, state the
   * partitions and `retention.ms` or compaction in `addTopic()` of the source or the target first.
   */
  readonly topics: string[];
  /**
   * The consumer groups that can continue at the target. Their positions are copied while they have no members there.
   * It may be empty.
   */
  readonly groups: string[];
  /**
   * The largest number of tasks that copy records.
   * @default - the number of workers
   */
  readonly parallelism?: number;
}

/** Settings of a topic that depend on the brokers of its cluster, or that would replace the time of each record. */
const UNCOPIED_SETTINGS =
  /^(min\.insync\.replicas|unclean\.leader\.election\.enable|message\.timestamp\..*|remote\..*|local\.retention\..*)$/;

/**
 * A copy of topics and of the positions of consumer groups from another cluster. It is asynchronous, and its records
 * have other offsets.
 */
export class KafkaMirror {
  /** @internal */
  public static _of(context: ConnectorContext, name: string, options: KafkaMirrorOptions): KafkaMirror {
    const { scope, kafka, user, workerGroup, exactlyOnce } = context;
    const call = { path: scope.node.path, what: `addMirror('${name}')`, riskName: `mirror ${name}` };
    const { source } = options;
    const topics = resolveNameList(call, 'topics', options.topics, 1),
      groups = resolveNameList(call, 'groups', options.groups, 0);
    const tasks = checkWholeNumber(
      call.path,
      `${call.what}.parallelism`,
      options.parallelism ?? context.workerCount,
      1,
    );
    const config = resolveConnectorConfig(context, call.what, options, [...RESERVED_BY_MIRROR, ...RESERVED_BY_OPTIONS]);
    checkNoLoop(call, source, kafka, topics);

    const targetTopics = new WrittenTopics(context, call.what, `the mirror ${name}`);
    for (const topic of topics) {
      targetTopics.registerTopic(topic, resolveTargetTopic(call, topic, kafka, source._cluster));
      const original = source._cluster?._clients.findTopic(topic);
      const format = original && capturedTopicFormats.get(original);
      if (format) capturedTopicFormats.set(targetTopics.get(topic), format);
    }
    if (!options.suspended) {
      targetTopics.claimAtAddress();
      const offsetKeys = topics.map((topic): [string, string] => [topic, `"topic":"${topic}"`]);
      context.guardTopics({ ...call, connectorName: name, offsetKeys });
    }
    const alias = `${workerGroup}-${name}`;
    const internalTopics = [offsetSyncsTopic(alias), checkpointsTopic(alias)];
    for (const topic of internalTopics) addStateTopic(kafka, topic, 1);
    const client = source._connect(context, `/etc/kafka-connect/mirror-${name}`);
    client.user?._allowMirrorSource(topics, groups);
    user?._allowMirrorTarget(topics, internalTopics, groups);

    const { existing, defaultReplicationFactor: createdCopies } = kafka._clients.facts;
    const request = {
      createdCopies: existing && createdCopies,
      alias,
      topics,
      groups,
      source: client.properties,
      target: context.clientOf(kafka).sharedConnection.server!.clientSettings,
    };
    const { suspended } = options;
    context.addConnector({
      name,
      settings: {
        ...sourceConnectorSettings(request, tasks, exactlyOnce),
        ...compressionSettings(context.workerSettings),
        ...targetTopics.producerSettings,
        ...config,
      },
      suspended,
    });
    if (groups.length > 0) {
      context.addConnector({
        name: `${name}-positions`,
        settings: { ...checkpointConnectorSettings(request), ...config },
        suspended,
      });
    }
    return new KafkaMirror(targetTopics);
  }

  private constructor(private readonly topics: WrittenTopics) {}

  /**
   * Returns the copy of a topic, for `reads` and grants.
   * @throws if the topic is not mirrored
   */
  public topic(name: string): KafkaTopic {
    return this.topics.get(name);
  }
}

function resolveNameList(
  { path, what: call }: ConnectorCall,
  prop: string,
  names: string[],
  minCount: number,
): string[] {
  const what = `${call}.${prop}`;
  if (names.length < minCount || !names.every((name) => /^[^\s,*]+$/.test(name))) {
    refuse({
      path,
      what,
      got: 'other entries, or none',
      expected: 'a list of names, without patterns',
      change: `write ${prop}: ['orders']`,
    });
  }
  const duplicate = names.find((name, index) => names.indexOf(name) < index);
  if (duplicate !== undefined) refuse({ path, what, problem: `'${duplicate}' is named twice`, change: 'remove one' });
  return [...names].sort();
}

/** Returns the topic of the target, and declares it if only the source has it. */
function resolveTargetTopic(
  call: ConnectorCall,
  name: string,
  target: IKafkaCluster,
  source?: IKafkaCluster,
): KafkaTopic {
  const { path } = call;
  const what = `${call.what}.topics`;
  const original = source?._clients.findTopic(name)?.options,
    copy = target._clients.findTopic(name);
  if (source && !original && !source._clients.facts.existing) {
    refuse({
      path,
      what,
      problem: `${source.node.path} has no topic '${name}'`,
      change: 'correct the name, or call its addTopic() before addMirror()',
    });
  }
  if (!original && !copy) {
    refuse({
      path,
      what,
      problem: `the partitions of '${name}' are unknown`,
      change: `call addTopic('${name}', ...) of ${target.node.path} first, with the partitions and the retention of the source`,
    });
  }
  if (original && copy && copy.options.partitions !== original.partitions) {
    const problem = `'${name}' has ${original.partitions} partitions at the source and ${copy.options.partitions} at the target, so a key would not stay in its partition`;
    refuse({ path, what, problem, change: 'give both the same number, or remove addTopic() of the target' });
  }
  const from = source && { cluster: source, config: original?.config ?? {} };
  if (from && hasKnownRetention(from)) {
    if (copy) checkDeclaredRetention(call, name, from, { cluster: target, config: copy.options.config ?? {} });
  } else {
    checkRetentionIsStated(call, name, copy?.options.config);
  }
  if (copy) return copy;
  const config = Object.fromEntries(Object.entries(from!.config).filter(([key]) => !UNCOPIED_SETTINGS.test(key)));
  const retention = findMissingRetention(from!, { cluster: target, config });
  return target.addTopic(name, { partitions: original!.partitions, config: { ...config, ...retention } });
}

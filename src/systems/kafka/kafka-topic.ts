import { IConstruct } from 'constructs';
import { KafkaFlowClient } from './clients/kafka-flow-client';
import { KafkaUser } from './kafka-user';
import { KafkaVariables } from './kafka-variables';
import { RemovalPolicy } from './removal-policy';
import { ISink, ISource } from '../../core/flow';
import { FlowClient, FlowConnection, SinkUse } from '../../core/flow/flow-client';
import { refuse, warn } from '../../core/guarantees/message';
import { ContentPlan, Delivery, FlowDirection, FlowEnd, UpstreamPlan } from '../../core/plan';
import { withoutUndefined } from '../../core/plan/absent';
import { nearestWholeNumber, suggestValidSpelling, stringLiteralCode } from '../../core/props/hint-code';
import { PasswordGrantOptions } from '../../workloads/cluster/clients/grant-options';

const SETTING_NAME = /^[a-z][a-z0-9.]*$/;

const TOPIC_NAME = /^[a-zA-Z0-9._-]{1,249}$/;

/**
 * Options of a topic.
 */
export interface KafkaTopicOptions {
  /** Number of partitions, 1 or more. It can only grow. New partitions change which partition a key belongs to. */
  readonly partitions: number;
  /**
   * Number of copies of each partition. It can't be changed later without moving data.
   * @default - derived from the guarantees: 3, or the number of brokers if that is smaller; on an existing cluster its
   * `replicationFactor`
   */
  readonly replicationFactor?: number;
  /**
   * Settings of the topic, such as `cleanup.policy` or `retention.ms`. A removed setting returns to the cluster's
   * default.
   * @default - the cluster's settings
   */
  readonly config?: Record<string, string>;
  /**
   * Whether the operator deletes the topic with its records when you remove it from the program. Apply a changed policy
   * before you remove the topic. With retained storage, the cluster also needs `delete.topic.enable: 'true'` in its
   * `config`. Without an operator a removed topic always stays.
   * @default - `RemovalPolicy.RETAIN`, unless the brokers' storage is ephemeral or has `retain: false`
   */
  readonly removalPolicy?: RemovalPolicy;
}

/**
 * Options of a grant.
 */
export interface KafkaGrantOptions extends PasswordGrantOptions {
  /**
   * The user as which the workload connects.
   * @default - a separate user, named after the workload's construct ID, with a client certificate (mTLS) or the
   * `login` of an existing cluster
   */
  readonly user?: KafkaUser;
  /**
   * Environment variables with the address, the login and the consumer group. Variables that the container already has
   * are kept.
   * @default - none; Java clients read `config/client.properties`
   */
  readonly variables?: KafkaVariables;
  /**
   * A text in front of the names of these variables, for a workload that is a client of several clusters: `ORDERS_`.
   * @default - none
   */
  readonly variablePrefix?: string;
}

/**
 * Options of a grant to produce.
 */
export interface KafkaProduceOptions extends KafkaGrantOptions {
  /**
   * The prefix of the transactional IDs that the workload may use.
   * @default - no transactions
   */
  readonly transactionalIdPrefix?: string;
}

/**
 * Options of a grant to consume.
 */
export interface KafkaConsumeOptions extends KafkaGrantOptions {
  /** The consumer group. */
  readonly group: string;
  /**
   * Whether `KafkaConsumerStopped` fires if the group commits nothing while records wait. Only a declared cluster with
   * `metrics` has that alert.
   * @default - true, except for Jobs, CronJobs, the jobs of this library, and workloads with `replicas: 0`
   */
  readonly monitored?: boolean;
}

/** The parts of a cluster that a topic uses. */
export interface TopicContext {
  readonly clusterName: string;
  /** The longest transaction timeout in seconds. */
  readonly longestTransactionSeconds: number;
  /** Whether sinks must assume that the cluster can lose acknowledged writes. */
  readonly losesWrites: boolean;
  /** Adds the alert for the group of a grant. Undefined if the cluster has no metrics. */
  readonly monitorGroup?: (workload: IConstruct, topic: string, options: KafkaConsumeOptions) => void;
  /** Connects a workload to the cluster, and returns its user. */
  connectWorkload(workload: IConstruct, options: KafkaGrantOptions & { permits: string }, group?: string): KafkaUser;
  /** Returns the client of a stream processor, which is shared by all topics of the cluster. */
  clientOf(client: FlowClient): KafkaFlowClient;
}

/**
 * A topic of a Kafka cluster. A stream processor can read from it and write to it (`reads`, `writes`). The processor
 * gets a user with a certificate. The user and the consumer group have the processor's name, and its transactional IDs
 * begin with that name and a hyphen.
 */
export class KafkaTopic implements ISource, ISink {
  /** @internal */
  public static _of(
    context: TopicContext,
    topicName: string,
    options: KafkaTopicOptions,
    replicationFactor: number,
  ): KafkaTopic {
    return new KafkaTopic(context, topicName, options, replicationFactor);
  }

  /** Its name in Kafka. */
  public readonly topicName: string;
  /** The options of the topic. */
  public readonly options: KafkaTopicOptions;
  /** Number of copies of each partition. */
  public readonly replicationFactor: number;
  /** The capture or mirror that writes it. @internal */
  public _upstream?: UpstreamPlan;

  private constructor(
    private readonly context: TopicContext,
    topicName: string,
    options: KafkaTopicOptions,
    replicationFactor: number,
  ) {
    this.topicName = topicName;
    this.options = options;
    this.replicationFactor = replicationFactor;
  }

  /** The name in messages: `events/orders`. */
  public get flowName(): string {
    return `${this.context.clusterName}/${this.topicName}`;
  }

  /**
   * Connects a stream processor as a consumer of the topic, and grants its ACLs. The topic can be read again after a
   * failure, and only committed records are read.
   * @internal
   */
  public _connectSource(client: FlowClient): FlowConnection {
    const { sharedConnection, user, configureConsumer, group } = this.context.clientOf(client);
    configureConsumer(this.topicName, this.options.partitions);
    user?.allowConsume(this.topicName, group);
    const flow = withoutUndefined({
      name: this.flowName,
      direction: FlowDirection.IN,
      end: FlowEnd.REPLAYABLE,
      upstream: this._upstream,
    });
    return { flow, partitionCount: this.options.partitions, ...sharedConnection };
  }

  /**
   * Connects a stream processor as a producer of the topic, and grants its ACLs. It uses transactions if exactly-once
   * delivery is guaranteed, unless the sink declares something else.
   * @internal
   */
  public _connectSink(client: FlowClient, use: SinkUse = defaultSinkUse(client)): FlowConnection {
    const { sharedConnection, user, configureProducer, transactionalIdPrefix } = this.context.clientOf(client);
    const { longestTransactionSeconds: maxSeconds } = this.context;
    const { end, transactionSeconds = client.transactionSeconds ?? maxSeconds } = use;
    const transactional = end === FlowEnd.TRANSACTIONAL;
    configureProducer(transactional ? transactionSeconds : undefined);
    user?.allowProduce(this.topicName, transactional ? transactionalIdPrefix : undefined);
    const timeouts = transactional ? { transactionSeconds, longestTransactionSeconds: maxSeconds } : {};
    const loss = this.context.losesWrites ? { losesWrites: true } : {};
    return {
      flow: { name: this.flowName, direction: FlowDirection.OUT, end, ...timeouts, ...loss },
      ...sharedConnection,
    };
  }

  /** The topic as part of the plan. @internal */
  public _toPlan(): ContentPlan {
    const { partitions: pieces, config: settings, removalPolicy } = this.options;
    return {
      name: this.topicName,
      pieces,
      copies: this.replicationFactor,
      ...(settings && Object.keys(settings).length > 0 && { settings }),
      ...(removalPolicy && { retain: removalPolicy === RemovalPolicy.RETAIN }),
    };
  }

  /**
   * Allows a workload to write to the topic. The workload gets a user with the necessary permissions, mounted
   * credentials as described at `KafkaCluster.connect()`, and a network policy that allows its connections.
   * @param workload anything with pods, as `GrantOptions` lists
   * @returns the user as which the workload connects
   * @throws if it is not such a workload, has no containers yet, or is in another namespace and the cluster has no
   * `secretSync`
   */
  public grantProduce(workload: IConstruct, options: KafkaProduceOptions = {}): KafkaUser {
    const user = this.context.connectWorkload(workload, { ...options, permits: `write the topic ${this.topicName}` });
    user.allowProduce(this.topicName, options.transactionalIdPrefix);
    return user;
  }

  /**
   * Allows a workload to read from the topic in a consumer group. Credentials and network policies are those of
   * `grantProduce()`.
   * @param workload anything with pods, as `GrantOptions` lists
   * @returns the user as which the workload connects
   * @throws if it is not such a workload, has no containers yet, or is in another namespace and the cluster has no
   * `secretSync`
   */
  public grantConsume(workload: IConstruct, options: KafkaConsumeOptions): KafkaUser {
    const permits = `read the topic ${this.topicName}`;
    const user = this.context.connectWorkload(workload, { ...options, permits }, options.group);
    user.allowConsume(this.topicName, options.group);
    this.context.monitorGroup?.(workload, this.topicName, options);
    return user;
  }
}

function defaultSinkUse({ delivery }: FlowClient): SinkUse {
  return { end: delivery === Delivery.EXACTLY_ONCE ? FlowEnd.TRANSACTIONAL : FlowEnd.PLAIN };
}

/** Checks a topic's name and numbers. `replicas`: the number of brokers, if it is known. */
export function checkTopic(path: string, name: string, options: KafkaTopicOptions, replicas = Infinity): void {
  const what = `addTopic('${name}')`;
  // org.apache.kafka.common.internals.Topic: at most 249 of these characters, and neither '.' nor '..'
  if (!TOPIC_NAME.test(name) || name === '.' || name === '..') {
    refuse({
      path,
      what,
      got: `the name '${name}'`,
      expected: '1 to 249 letters, digits, dots, underscores or hyphens',
      change: `write addTopic(${suggestValidSpelling(name, TOPIC_NAME, 'orders')}, ...)`,
    });
  }
  if (name.startsWith('__')) {
    refuse({
      path,
      what,
      problem: "names that start with '__' are reserved for Kafka's own topics",
      change: `write addTopic('${name.replace(/^_+/, '')}', ...)`,
    });
  }
  if (!Number.isSafeInteger(options.partitions) || options.partitions < 1) {
    refuse({
      path,
      what: `${what}.partitions`,
      got: String(options.partitions),
      expected: 'a whole number of 1 or more',
      change: `write partitions: ${nearestWholeNumber(options.partitions, 12, 1)}`,
    });
  }
  const factor = options.replicationFactor;
  if (factor !== undefined && (!Number.isSafeInteger(factor) || factor < 1 || factor > replicas)) {
    refuse({
      path,
      what: `${what}.replicationFactor`,
      got: String(factor),
      expected: `a whole number ${replicas < Infinity ? `from 1 to ${replicas}, the number of brokers` : 'of 1 or more'}`,
      change: 'remove replicationFactor',
    });
  }
  for (const [key, value] of Object.entries(options.config ?? {})) {
    if (!SETTING_NAME.test(key) || !/^\S+$/.test(value)) {
      refuse({
        path,
        what: `${what}.config['${key}']`,
        got: JSON.stringify(value),
        expected: 'a name of lower-case words separated by dots, and a value without spaces',
        change: `write config: { ${topicSettingCode(key, value)} }`,
      });
    }
  }
}

/** Warns of a deletion that nothing would carry out. */
export function warnOfRemovalPolicy(path: string, name: string, { removalPolicy }: KafkaTopicOptions): void {
  if (removalPolicy !== RemovalPolicy.DESTROY) return;
  warn('kafka/topic-not-deleted', {
    path,
    what: `addTopic('${name}').removalPolicy`,
    problem: 'without an operator a removed topic stays in Kafka',
    change: 'remove removalPolicy, and delete the topic with kafka-topics.sh --delete',
  });
}

/** Returns the code of a setting in Kafka's spelling: `'cleanup.policy': 'compact,delete'` for `cleanupPolicy`. */
function topicSettingCode(key: string, value: string): string {
  const dotted = key
    .trim()
    .replace(/(?<=[a-z])(?=[A-Z])|[^A-Za-z0-9]+/g, '.')
    .toLowerCase();
  const text = value.replace(/\s/g, '');
  return SETTING_NAME.test(dotted) ? `'${dotted}': ${stringLiteralCode(text || '...')}` : "'retention.ms': '604800000'";
}

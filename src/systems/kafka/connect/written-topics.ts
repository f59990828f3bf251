import { IConstruct } from 'constructs';
import { ConnectorContext } from './kafka-connector';
import { refuse } from '../../../core/guarantees/message';
import { memoize } from '../../../core/manifests/lookups';
import { UpstreamPlan } from '../../../core/plan';
import { MIB } from '../../../core/props/bytes';
import { formatValue } from '../../../core/props/values';
import { IKafkaCluster } from '../kafka-interface';
import { KafkaTopic, KafkaTopicOptions } from '../kafka-topic';
import { readMaxBatchBytes } from '../settings/record-size';

/**
 * The size of a record that captures and mirrors can write by default. One record above a limit stops all their topics.
 * A producer measures it before compression and a broker after it, so this also matters for topics with a lower limit.
 */
export const DEFAULT_MAX_RECORD_BYTES = 16 * MIB;
/** The settings of a producer that limit the size of a record, with their defaults. */
const PRODUCER_LIMITS = { 'max.request.size': MIB, 'buffer.memory': 32 * MIB };

/**
 * Declares a topic with the state of the workers or of a mirror. On an existing cluster they may create it before the
 * Job does.
 */
export function addStateTopic(kafka: IKafkaCluster, name: string, partitions: number): void {
  kafka.addTopic(name, { partitions, config: { 'cleanup.policy': 'compact' } });
  kafka._clients.facts.existing?.adopt(name);
}

/** The writers of the topics of existing clusters in each app, by `<address>/<topic>`. */
const writersOfApp = memoize<Map<string, string>, IConstruct>(() => new Map());

/** The topics that a capture or a mirror writes, by the argument of its `topic()` method. */
export class WrittenTopics {
  private readonly topics = new Map<string, KafkaTopic>();

  /** `what`: the call that declares them. `writer`: the capture or mirror in the messages of rules. */
  constructor(
    private readonly context: ConnectorContext,
    private readonly what: string,
    private readonly writer: string,
    private readonly capture?: Pick<UpstreamPlan, 'wholeRows' | 'jsonSchemas'>,
  ) {}

  /** The settings with which the connector can write the largest records that a topic accepts. */
  public get producerSettings(): Record<string, string> {
    const { brokerSettings: brokers, workerSettings } = this.context;
    const limits = [...this.topics.values()].map(({ options }) =>
      readMaxBatchBytes({ topic: options.config ?? {}, brokers }),
    );
    const maxRecordBytes = Math.max(DEFAULT_MAX_RECORD_BYTES, ...limits);
    const settings: Record<string, string> = {};
    for (const [name, defaultLimit] of Object.entries(PRODUCER_LIMITS)) {
      if (maxRecordBytes > Number(workerSettings[`producer.${name}`] ?? defaultLimit)) {
        settings[`producer.override.${name}`] = String(maxRecordBytes);
      }
    }
    return settings;
  }

  /** Declares a topic. */
  public declareTopic(key: string, topicName: string, options: KafkaTopicOptions): void {
    const { scope, kafka } = this.context;
    if (kafka._clients.findTopic(topicName)) {
      const change = 'remove its addTopic(), or choose another name in this call';
      refuse({
        path: scope.node.path,
        what: this.what,
        problem: `it declares the topic '${topicName}', which ${kafka.node.path} already has`,
        change,
      });
    }
    this.registerTopic(key, kafka.addTopic(topicName, options));
  }

  /** Lets the workers write a topic, and records for the rules of its readers how records reach it. */
  public registerTopic(key: string, topic: KafkaTopic): void {
    const {
      scope: {
        node: { path },
      },
      user,
      exactlyOnce,
      keepsAcknowledgedWrites,
    } = this.context;
    if (topic._upstream) {
      refuse({
        path,
        what: this.what,
        problem: `${topic._upstream.name} already writes the topic '${topic.topicName}'`,
        change: 'remove the topic from one of them',
      });
    }
    topic._upstream = {
      name: `${this.writer} of ${path}`,
      repeats: !exactlyOnce,
      losesWrites: !keepsAcknowledgedWrites,
      ...this.capture,
    };
    user?.allowProduce(topic.topicName);
    this.topics.set(key, topic);
  }

  /** Refuses topics that another capture or mirror of the app writes, through another declaration of their cluster. */
  public claimAtAddress(): void {
    const { scope, kafka } = this.context;
    const { existing, externalAddresses } = kafka._clients.facts;
    if (!existing) return;
    const writers = writersOfApp(scope.node.root);
    for (const address of new Set(externalAddresses().map((each) => each.trim().toLowerCase()))) {
      for (const { topicName, _upstream: writer } of this.topics.values()) {
        const other = writers.get(`${address}/${topicName}`);
        if (other !== undefined) {
          refuse({
            path: scope.node.path,
            what: this.what,
            problem: `${other} already writes the topic '${topicName}' at ${address}, so their records would mix`,
            change: 'give one capture another name, or remove the topic from one of them',
          });
        }
        writers.set(`${address}/${topicName}`, writer!.name);
      }
    }
  }

  /**
   * Returns the topic that was registered under a key.
   * @throws if there is no such topic
   */
  public get(key: string): KafkaTopic {
    const names = [...this.topics.keys()];
    return (
      this.topics.get(key) ??
      refuse({
        path: this.context.scope.node.path,
        what: `${this.what}.topic`,
        got: formatValue(key),
        expected: `one of ${names.join(', ')}`,
        change: `write topic('${names[0]}')`,
      })
    );
  }
}

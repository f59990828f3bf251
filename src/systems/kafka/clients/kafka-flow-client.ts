import { Lazy } from 'cdk8s';
import { ConfigMap } from 'cdk8s-plus-27';
import { Construct } from 'constructs';
import { CONSUMER_SETTINGS } from './client-properties';
import { FlowClient, FlowConnection } from '../../../core/flow/flow-client';
import { FlowServer } from '../../../core/flow/flow-server';
import { withShadedClassNames } from '../../../core/flow/shaded';
import { SOURCE_TOPICS_ANNOTATION } from '../../../core/flow/source-topics';
import { refuse } from '../../../core/guarantees/message';
import { noteCreatedObject } from '../../../core/manifests/write/authors';
import { SecretMountPlan } from '../../../core/plan';
import { withoutUndefined } from '../../../core/plan/absent';
import { propertiesFile } from '../../../core/props/properties-file';
import { ClientSecrets } from '../../../workloads/cluster/clients/credentials';
import { KafkaUser } from '../kafka-user';

/** The properties of a stream processor's client. */
interface KafkaFlowClientProps {
  readonly clusterName: string;
  readonly configMapName: string;
  readonly client: FlowClient;
  /** Its Kafka user. Undefined in a plaintext cluster. */
  readonly user?: KafkaUser;
  /** The user's Secrets in the namespace of the processor. */
  readonly secrets?: ClientSecrets;
  readonly properties: Record<string, string>;
  /** The facts about the cluster that applications read. */
  readonly cluster: Pick<FlowServer, 'serverSettings' | 'copies' | 'survives'>;
  /** The folder with all its files. */
  readonly mountPath: string;
}

/**
 * A stream processor as a client of a Kafka cluster. Like other connected workloads, it finds its files under
 * `/etc/kafka/<cluster>`. In addition it gets `config/consumer.properties` and `config/producer.properties` with the
 * settings for its flows, and `<role>-shaded.properties` if a connector of its system has Kafka's classes under other
 * names.
 */
export class KafkaFlowClient extends Construct {
  public readonly user?: KafkaUser;
  public readonly group: string;
  public readonly transactionalIdPrefix: string;
  /** The part of a connection that is the same for all topics. */
  public readonly sharedConnection: Pick<FlowConnection, 'secrets' | 'configMaps' | 'server'>;
  private readonly partitionsBySourceTopic: Record<string, number> = {};
  private readonly configMap: ConfigMap;
  private consumes = false;
  private producerOptions?: { transactionSeconds?: number };

  constructor(
    scope: Construct,
    id: string,
    private readonly props: KafkaFlowClientProps,
  ) {
    super(scope, id);
    const { client, clusterName, configMapName: name, user, mountPath } = props;
    this.user = user;
    this.group = client.consumerGroup ?? client.name;
    this.transactionalIdPrefix = `${this.group}-`;
    if (client.createsInternalTopics) user?._allowInternalTopics(`${this.group}-`);
    this.configMap = new ConfigMap(this, 'config', {
      metadata: { name, namespace: client.namespaceName },
      data: { 'client.properties': propertiesFile({ ...props.properties, ...CONSUMER_SETTINGS }) },
    });
    noteCreatedObject(this.configMap);
    this.sharedConnection = {
      server: {
        system: 'kafka',
        name: clusterName,
        clientSettings: props.properties,
        partitions: this.partitionsBySourceTopic,
        ...props.cluster,
      },
      configMaps: [{ name: `kafka-${clusterName}-config`, configMapName: name, path: `${mountPath}/config` }],
      secrets: props.secrets ? secretMounts(clusterName, mountPath, props.secrets) : [],
    };
  }

  /** The stream processor or Kafka Connect that this client connects. */
  public get client(): FlowClient {
    return this.props.client;
  }

  /** Adds the settings for reading a topic: the processor's consumer group, and only committed records. */
  public readonly configureConsumer = (topicName: string, partitions: number): void => {
    this.partitionsBySourceTopic[topicName] = partitions;
    if (this.client.listsSourceTopics) {
      const topics = Object.keys(this.partitionsBySourceTopic).sort();
      this.configMap.metadata.addAnnotation(SOURCE_TOPICS_ANNOTATION, topics.join(' '));
    }
    if (this.consumes) return;
    this.consumes = true;
    const { acks: _, ...properties } = this.props.properties;
    this.addProperties('consumer', () => ({
      ...properties,
      'group.id': this.group,
      'isolation.level': 'read_committed',
    }));
  };

  /** Adds the settings for writing, with the transaction timeout if it writes in transactions. */
  public readonly configureProducer = (transactionSeconds?: number): void => {
    const previous = this.producerOptions;
    if (previous === undefined) this.addProperties('producer', () => this.producerProperties());
    if (
      previous?.transactionSeconds !== undefined &&
      transactionSeconds !== undefined &&
      previous.transactionSeconds !== transactionSeconds
    ) {
      refuse({
        path: this.props.client.path,
        what: 'writes',
        problem: `the topics of the cluster ${this.props.clusterName} share one transaction timeout, but ${previous.transactionSeconds} s and ${transactionSeconds} s are declared`,
        change: `write Sink.transactional(topic, { timeout: Duration.seconds(${Math.max(previous.transactionSeconds, transactionSeconds)}) }) for each of them`,
      });
    }
    this.producerOptions = { ...previous, ...withoutUndefined({ transactionSeconds }) };
  };

  /** Adds the files of a role. They are written at synthesis, when all sinks are declared. */
  private addProperties(role: string, properties: () => Record<string, string>): void {
    const { shadedPackage } = this.props.client;
    this.configMap.addData(`${role}.properties`, Lazy.any({ produce: () => propertiesFile(properties()) }));
    if (shadedPackage === undefined) return;
    this.configMap.addData(
      `${role}-shaded.properties`,
      Lazy.any({ produce: () => propertiesFile(withShadedClassNames(properties(), shadedPackage)) }),
    );
  }

  private producerProperties(): Record<string, string> {
    const seconds = this.producerOptions?.transactionSeconds;
    return {
      ...this.props.properties,
      ...(seconds !== undefined && { 'transaction.timeout.ms': String(seconds * 1000) }),
    };
  }
}

/** Returns the mounts of a user's Secrets. Public CAs need none, because Java trusts them by default. */
function secretMounts(
  clusterName: string,
  mountPath: string,
  { secretName, keys, trustSecretName, trustKey = 'ca.crt' }: ClientSecrets,
): SecretMountPlan[] {
  const mounts: SecretMountPlan[] = [];
  const add = (folder: string, secret: string, files?: Record<string, string>) =>
    mounts.push({
      name: `kafka-${clusterName}-${folder}`,
      secretName: secret,
      path: `${mountPath}/${folder}`,
      ...(files && { keys: files }),
    });
  if (secretName !== '') add('user', secretName, keys);
  if (trustSecretName !== undefined) add('trust', trustSecretName, { 'ca.crt': trustKey });
  return mounts;
}

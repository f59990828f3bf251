import { Chart } from 'cdk8s';
import { Construct, IConstruct } from 'constructs';
import { ClientConnection, clientProperties } from './client-properties';
import { checkDerivedGroups, GroupHost } from './derived-groups';
import { KafkaFlowClient } from './kafka-flow-client';
import { BrokerUse, checkGroupsStayInNamespace, checkTopicsAgree, Consumer } from './shared-brokers';
import { FlowClient } from '../../../core/flow/flow-client';
import { refuse } from '../../../core/guarantees/message';
import { refuseUnlessAccepted } from '../../../core/guarantees/named-violations';
import { Rule } from '../../../core/guarantees/rule';
import { addValidation } from '../../../core/guarantees/validation';
import { indexBy } from '../../../core/manifests/lookups';
import { DestinationPlan, GuaranteeFacts } from '../../../core/plan';
import { IClusterOperator } from '../../../render/operator/installed-operator';
import { ClusterUsers } from '../../../workloads/cluster/clients/cluster-users';
import { hasPassword } from '../../../workloads/cluster/clients/connection-secrets';
import { Connection } from '../../../workloads/cluster/clients/grant-values';
import { ClusterName, crossNamespaceName } from '../../../workloads/cluster/clients/secret-copies';
import { declaredContents } from '../../../workloads/cluster/declared-contents';
import { isSameServer, qualifyHosts } from '../../../workloads/cluster/existing/same-server';
import { hostsOf } from '../../../workloads/stream/kafka-address';
import { KafkaGrantOptions, KafkaTopic, KafkaTopicOptions, TopicContext, warnOfRemovalPolicy } from '../kafka-topic';
import { KafkaUser, KafkaAcl } from '../kafka-user';
import { kafkaVariables } from '../kafka-variables';

/**
 * The facts about a cluster that its clients need. For an existing cluster they come from the props, and are not
 * verified.
 */
export interface KafkaFacts {
  /** The version of Kafka's image for Kafka Connect workers. */
  readonly imageVersion: string;
  readonly guarantees: GuaranteeFacts;
  /** The broker settings that are declared in the props. */
  readonly brokerSettings: Record<string, string>;
  /** The default replication factor. */
  readonly defaultReplicationFactor: number;
  readonly operator?: IClusterOperator;
  /** False for a declared plaintext cluster. */
  readonly hasUsers: boolean;
  /** Whether the ACLs of users reach the brokers. */
  readonly createsAcls: boolean;
  /** Undefined for a declared cluster. `adopt` lets its Job update a topic that a client may have created first. */
  readonly existing?: {
    readonly destinations: DestinationPlan[];
    readonly createsTopics: boolean;
    adopt(topicName: string): void;
  };
  readonly monitorGroup?: TopicContext['monitorGroup'];
  /** The bootstrap addresses that clients outside of this app use. */
  externalAddresses(): string[];
  connectionOf(user?: KafkaUser): ClientConnection;
}

/** The topics of a declared or existing cluster, and the workloads that use them. */
export class KafkaClients {
  private static readonly findByHost = indexBy((cluster: KafkaClients) => cluster.hostSpellings());

  /** The number of clusters that the app had before this one. */
  private readonly position: number;
  private readonly topics = new Map<string, KafkaTopic>();
  /** The names of the topics by their names in metrics. */
  private readonly topicsByMetricName = new Map<string, string>();
  private readonly flowClients = new Map<string, KafkaFlowClient>();

  constructor(
    private readonly cluster: Construct & ClusterName,
    private readonly users: ClusterUsers<KafkaUser>,
    public readonly facts: KafkaFacts,
  ) {
    const earlier = clustersByApp.get(cluster.node.root) ?? [];
    this.position = earlier.length;
    clustersByApp.set(cluster.node.root, [...earlier, this]);
    addValidation(cluster, () => this.checkAcls());
  }

  /** The topics, in the order of their declaration. */
  public get allTopics(): KafkaTopic[] {
    return [...this.topics.values()];
  }

  public get topicCount(): number {
    return this.topics.size;
  }

  public findTopic(name: string): KafkaTopic | undefined {
    return this.topics.get(name);
  }

  /** Adds a topic with checked options. */
  public addTopic(name: string, options: KafkaTopicOptions): KafkaTopic {
    const { path } = this.cluster.node;
    const { brokerSettings, defaultReplicationFactor, existing, operator, guarantees } = this.facts;
    if (!operator) warnOfRemovalPolicy(path, name, options);
    if (this.topics.has(name)) {
      refuse({
        path,
        what: `addTopic('${name}')`,
        problem: 'the topic is declared twice',
        change: 'use the result of the first call',
      });
    }
    // Topic.hasCollision: metric names contain underscores instead of dots
    const metricName = name.replace(/\./g, '_');
    const collidingTopic = this.topicsByMetricName.get(metricName);
    if (collidingTopic) {
      refuse({
        path,
        what: `addTopic('${name}')`,
        problem: `Kafka rejects this name, because it differs from '${collidingTopic}' only in dots and underscores`,
        change: 'use dots or underscores, not both',
      });
    }
    const context: TopicContext = {
      clusterName: this.cluster.clusterName,
      longestTransactionSeconds: readMaxTransactionSeconds(brokerSettings),
      losesWrites: existing !== undefined && !guarantees.keepsAcknowledgedWrites,
      connectWorkload: (workload, grant, group) => this.grant(workload, grant, group),
      monitorGroup: this.facts.monitorGroup,
      clientOf: (client) => this.clientOf(client),
    };
    const topic = KafkaTopic._of(context, name, options, options.replicationFactor ?? defaultReplicationFactor);
    this.topics.set(name, topic);
    this.topicsByMetricName.set(metricName, name);
    const { partitions, config = {} } = options;
    declaredContents(this.cluster).topics.push({
      name,
      partitions,
      replicationFactor: topic.replicationFactor,
      config,
    });
    return topic;
  }

  /**
   * Connects a workload. Java clients read files, so only a grant with `secret`, `environment` or `variables` needs
   * the values of its connection.
   */
  public grant(workload: IConstruct, options: KafkaGrantOptions = {}, group?: string): KafkaUser {
    if (options.variablePrefix !== undefined && options.variables === undefined) {
      refuse({
        path: this.cluster.node.path,
        what: `grant(${workload.node.path}).variablePrefix`,
        problem: 'the grant sets no variables',
        change: 'add variables: KafkaVariables.LIBRDKAFKA or KafkaVariables.SPRING_BOOT, or remove variablePrefix',
      });
    }
    if ((options.secret ?? options.environment ?? options.variables) === undefined) {
      return this.users.grant(workload, options);
    }
    return this.users.grant(workload, {
      ...options,
      connection: (user, caFile) => {
        if (options.secret !== undefined) this.checkHasPassword(workload, user, 'secret');
        if (Object.values(options.environment ?? {}).some(hasPassword)) {
          this.checkHasPassword(workload, user, 'a password in environment');
        }
        // `secret.caFile` replaces the usual path.
        const isDefaultPath = caFile === this.users.clients.caFile;
        return this.grantConnection(user, isDefaultPath ? this.caFile(user) : caFile, options, group);
      },
    });
  }

  /**
   * Connects a stream processor or Kafka Connect as a client, with a separate user, mounted files and a network policy
   * for all its topics.
   */
  public clientOf(client: FlowClient): KafkaFlowClient {
    const { cluster, users, facts } = this;
    let flowClient = this.flowClients.get(client.path);
    if (flowClient) return flowClient;
    const user = facts.hasUsers ? users.addForProcessor(client) : undefined;
    checkGroupIsUnused(client, [...this.flowClients.values()]);
    const place = {
      what: `connect(${client.path})`,
      chart: Chart.of(client.peer),
      namespaceName: client.namespaceName,
    };
    const inSameNamespace = client.namespaceName === cluster.namespaceName;
    const configMapName = inSameNamespace
      ? `${cluster.clusterName}-${client.name}-client`
      : crossNamespaceName(cluster, client.name);
    flowClient = new KafkaFlowClient(
      inSameNamespace ? cluster : place.chart,
      `flow-${inSameNamespace ? client.name : configMapName}`,
      {
        clusterName: cluster.clusterName,
        configMapName,
        client,
        user,
        secrets: user && users.clients.secretCopies.provideSecrets(place, user),
        properties: clientProperties(facts.connectionOf(user)),
        cluster: {
          serverSettings: facts.brokerSettings,
          copies: facts.defaultReplicationFactor,
          survives: facts.guarantees.survives,
        },
        mountPath: users.clients.mountPath,
      },
    );
    this.flowClients.set(client.path, flowClient);
    users.clients.admitClient(client, user);
    users.recordJob(client, user);
    return flowClient;
  }

  /**
   * Returns the path of the CA certificate in the containers of a user. On built-in objects, the Secret of a user's
   * certificate contains it.
   */
  public caFile(user: KafkaUser): string {
    this.users.checkBelongsToCluster('caFile(user)', user);
    const { folder, caFolder = 'trust' } = this.facts.connectionOf(user);
    return `${folder}/${caFolder}/ca.crt`;
  }

  /** Returns the environment variables of a grant, and the values for its Secret. */
  private grantConnection(
    user: KafkaUser,
    caFile: string,
    { variables }: KafkaGrantOptions,
    group?: string,
  ): Connection {
    const connection = this.facts.connectionOf(user);
    const [, host, port] = /^([^,]*?)(?::(\d+))?(?:,|$)/.exec(connection.bootstrapServers)!;
    return {
      variables: variables ? kafkaVariables(variables, connection, { group, caFile }) : {},
      values: { host, port, username: user._credentials.systemName, caFile },
    };
  }

  private checkHasPassword(workload: IConstruct, { userName, authentication }: KafkaUser, option: string): void {
    if (authentication.password) return;
    const { existing } = this.facts;
    refuse({
      path: this.cluster.node.path,
      what: `grant(${workload.node.path})`,
      problem: `${option} needs a user with a password, but '${userName}' has ${existing ? 'none' : 'a certificate'}`,
      change: existing
        ? `remove ${option}, or give the cluster a login with a password`
        : `write user: cluster.addUser('${userName}', { authentication: KafkaAuthentication.scram() }) in the workload's first grant`,
    });
  }

  /** Refuses ACLs that cover the groups, topics or transactions of another client. */
  private checkAcls(): void {
    const { node } = this.cluster;
    const host = this.asGroupHost();
    const clusters = this.findClustersWithCommonHost();
    checkDerivedGroups(
      host,
      clusters.map((other) => other.asGroupHost()),
    );
    this.checkSharedBrokers(clusters);
    if (this.facts.createsAcls) {
      checkInternalPrefixes(host.clients, [...this.topics.keys()]);
      checkTransactionalIds(node.path, host.users, host.clients);
    }
  }

  /** Returns the clusters that may have this one's brokers, itself included. Comparing all would be quadratic. */
  private findClustersWithCommonHost(): KafkaClients[] {
    const clusters = clustersByApp.get(this.cluster.node.root)!;
    const found = new Set(this.hostSpellings().flatMap((host) => KafkaClients.findByHost(clusters, host)));
    return [...found].sort((one, other) => one.position - other.position);
  }

  /** Returns the hosts as `isSameKafkaAddress()` and `isSameServer()` compare them. */
  private hostSpellings(): string[] {
    return [...hostsOf(this.addresses), ...qualifyHosts(this.asBrokerUse())];
  }

  /** Compares the topics and consumers with those of earlier constructs, so that one construct accepts a risk. */
  private checkSharedBrokers(clusters: KafkaClients[]): void {
    const { path } = this.cluster.node;
    const use = this.asBrokerUse();
    const earlier = clusters.slice(0, clusters.indexOf(this)).filter((other) => isSameServer(use, other.asBrokerUse()));
    for (const other of earlier) checkTopicsAgree(use, other.asBrokerUse());
    const consumers = this.listConsumers();
    checkGroupsStayInNamespace(path, consumers, [...earlier.flatMap((other) => other.listConsumers()), ...consumers]);
  }

  private asBrokerUse(): BrokerUse {
    const { cluster, topics, facts } = this;
    const hosts = this.addresses.split(',').map((server) => server.replace(/:\d+\s*$/, ''));
    return { cluster, hosts, topics, createsTopics: facts.existing?.createsTopics ?? true };
  }

  /** Returns the consumers, except processors and Kafka Connect, whose groups `checkDerivedGroups()` protects. */
  private listConsumers(): Consumer[] {
    const flowUsers = new Set([...this.flowClients.values()].map(({ user }) => user));
    return [...this.users.clients.workloadsByUser].flatMap(([user, workloads]) => {
      if (!user || flowUsers.has(user)) return [];
      return [...workloads].flatMap((workload) => user._consumedTopics.map((consumed) => ({ workload, ...consumed })));
    });
  }

  /** All bootstrap addresses, separated by commas. */
  private get addresses(): string {
    return [this.facts.connectionOf().bootstrapServers, ...this.facts.externalAddresses()].join(',');
  }

  private asGroupHost(): GroupHost {
    const { cluster, addresses: address, flowClients, users } = this;
    return { cluster, address, users: users.all, clients: [...flowClients.values()] };
  }
}

const clustersByApp = new WeakMap<IConstruct, readonly KafkaClients[]>();

/** TransactionStateManagerConfig.TRANSACTIONS_MAX_TIMEOUT_MS_DEFAULT: 15 minutes. */
const DEFAULT_MAX_TRANSACTION_MS = 15 * 60 * 1000;

/** The longest transaction timeout. The brokers reject clients that request a longer one. */
function readMaxTransactionSeconds(config: Record<string, string>): number {
  return Math.floor(Number(config['transaction.max.timeout.ms'] ?? DEFAULT_MAX_TRANSACTION_MS) / 1000);
}

interface AclHolder {
  readonly user: KafkaUser;
  readonly acl: KafkaAcl;
}

/**
 * Refuses each prefix that covers transactional ids of another user. A producer that takes such an id fences the other
 * user's producer, and aborts its open transaction.
 */
function checkTransactionalIds(path: string, users: KafkaUser[], clients: KafkaFlowClient[]): void {
  const processors = new Map(clients.map(({ user, client }) => [user, client]));
  const holders: AclHolder[] = users.flatMap((user) =>
    user.rights
      .filter(
        ({ resourceType, operation }) => resourceType === 'TRANSACTIONAL_ID' && ['ALL', 'WRITE'].includes(operation),
      )
      .map((acl) => ({ user, acl })),
  );
  // checkInternalPrefixes() reports an overlap between two Kafka Streams applications
  const isStreams = ({ user }: AclHolder) => processors.get(user)?.createsInternalTopics;

  for (const holder of holders) {
    const { resourceName: prefix, prefixed } = holder.acl;
    if (!prefixed) continue;
    const covered = holders.find(
      (other) => coversIdsOfOtherUser(holder, other) && !(isStreams(holder) && isStreams(other)),
    );
    if (!covered) continue;
    const processor = processors.get(holder.user) ?? processors.get(covered.user);
    const problem =
      `the prefix '${prefix}' includes '${covered.acl.resourceName}' of the user '${covered.user.userName}', ` +
      "so it may fence that user's producers and abort their transactions";
    const change = processor
      ? `rename ${processor.path} if it has not run yet, so that neither prefix begins with the other`
      : "give each user a transactionalIdPrefix that no other begins with, such as 'web.' and 'web-admin.'";
    const what = `transactional ids of '${holder.user.userName}'`;
    refuseUnlessAccepted(Rule.SECURITY_LEAST_PRIVILEGE, `transactional ids ${prefix}`, { path, what, problem, change });
  }
}

function coversIdsOfOtherUser({ user, acl }: AclHolder, other: AclHolder): boolean {
  return other.acl.resourceName.startsWith(acl.resourceName) && !user._sharesAclsWith(other.user);
}

/*
 * Kafka Streams derives its consumer group, its transactional IDs and the names of its internal topics from its
 * application id. The names of the topics depend on the program, so permissions are granted for a prefix.
 */

/** Refuses a client whose consumer group another processor uses. */
function checkGroupIsUnused(client: FlowClient, others: KafkaFlowClient[]): void {
  const group = client.consumerGroup ?? client.name;
  const other = others.find(
    (one) => one.group === group && (client.createsInternalTopics || one.client.createsInternalTopics),
  );
  if (!other) return;
  refuse({
    path: client.path,
    what: 'reads',
    problem: `${other.client.path} also uses the consumer group '${group}', so each of the two programs would get only some of the partitions`,
    change: `give ${client.createsInternalTopics ? client.path : other.client.path} another applicationId`,
  });
}

/**
 * Refuses each client whose prefix also covers declared topics, or the internal topics and transactions of another
 * processor.
 */
function checkInternalPrefixes(clients: KafkaFlowClient[], topicNames: string[]): void {
  for (const { client, group } of clients) {
    if (!client.createsInternalTopics) continue;
    const prefix = `${group}-`;
    const covered = [
      ...topicNames
        .filter((name) => name.startsWith(prefix) && !/-(changelog|repartition)$/.test(name))
        .map((name) => ({ name: `topic ${name}`, words: `the topic '${name}'` })),
      ...clients
        .filter((other) => other.client.createsInternalTopics && other.group.startsWith(prefix))
        .map((other) => ({ name: `topics of ${other.group}`, words: `the internal topics of ${other.client.path}` })),
    ];
    for (const { name, words } of covered) {
      refuseUnlessAccepted(Rule.SECURITY_LEAST_PRIVILEGE, `applicationId: ${name}`, {
        path: client.path,
        what: 'applicationId',
        problem: `it may write and delete all topics that begin with '${prefix}', which includes ${words}`,
        change: `write applicationId: '${group}.app' if it has not run yet`,
      });
    }
  }
}

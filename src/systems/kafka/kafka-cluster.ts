import { Chart } from 'cdk8s';
import { Construct, IConstruct } from 'constructs';
import {
  declaredClusterConnection,
  KafkaClientOptions,
  clientPropertiesWithOptions,
} from './clients/client-properties';
import { KafkaClients } from './clients/kafka-clients';
import { TLS_SWITCHES } from './clients/tls-switches';
import { kafkaPrivileges } from './clients/user-privileges';
import { ExistingKafka } from './existing/existing-kafka';
import { ExistingKafkaProps } from './existing/existing-options';
import { BROKER, KAFKA_USER } from './identity';
import { KafkaAuthentication } from './kafka-authentication';
import { KafkaEngine } from './kafka-engine';
import { externalAddress, KafkaExternalAccess } from './kafka-external-access';
import { IKafkaCluster } from './kafka-interface';
import { KafkaListenerOptions, KafkaOptions } from './kafka-options';
import { checkTopic, KafkaGrantOptions, KafkaTopic, KafkaTopicOptions } from './kafka-topic';
import { KafkaUser, KafkaUserOptions } from './kafka-user';
import { MonitoredGroups } from './monitoring/monitored-groups';
import { script } from './scripts';
import { listenerCredentials } from './server/added-listeners';
import { CLIENTS_LISTENER, EXTERNAL_LISTENER, Listener, SCRAM_LISTENER } from './server/listeners';
import { RESERVED_USERS } from './server/subjects';
import { checkTopicSettings, checkNewerSettings } from './settings/known-settings';
import { derivedReplication, replicationConflicts } from './settings/replication';
import { resolveKafkactlImage } from './setup/kafkactl';
import { resolveDrainingBrokers } from './setup/rebalance';
import { loginsTask, TaskContext, topicsTask, usersTask } from './setup/tasks';
import { refuse, warn } from '../../core/guarantees/message';
import { addValidation } from '../../core/guarantees/validation';
import { ConflictPlan, Credentials, GuaranteeFacts } from '../../core/plan';
import { dnsName } from '../../core/platform/network';
import { suggestValidSpelling } from '../../core/props/hint-code';
import { propertiesFile } from '../../core/props/properties-file';
import { formatValue } from '../../core/props/values';
import { markAsDevelopment } from '../../render/neighbours';
import { PlannedWorkload } from '../../render/planned-workload';
import { ClusterUsers } from '../../workloads/cluster/clients/cluster-users';
import { SECRETS_TASK } from '../../workloads/cluster/clients/connection-secrets';
import { GrantOptions } from '../../workloads/cluster/clients/grant-options';
import { ShareOptions } from '../../workloads/cluster/clients/share-options';
import { encryptedHosts } from '../../workloads/cluster/clients/tls-requirement';
import { ClusterProps, DevelopmentClusterProps } from '../../workloads/cluster/cluster-props';
import { DataCluster } from '../../workloads/cluster/data-cluster';
import { developmentResources, MemberSize, withDevelopmentDefaults } from '../../workloads/cluster/development';
import { asClusterEngine } from '../../workloads/cluster/library-engine';

/** The smallest memory that server/memory.ts accepts. */
const DEVELOPMENT_SIZE: MemberSize = { cpuMillis: 50, memoryMebibytes: 768 };

/**
 * Properties of a `KafkaCluster`. Without `resources`, a broker has one core and 4 GiB.
 */
export interface KafkaClusterProps extends ClusterProps, KafkaClusterOptions {}

/**
 * Options of Kafka, and those that only a `KafkaCluster` has.
 */
export interface KafkaClusterOptions extends KafkaOptions {
  /**
   * Create topics and ACLs with kafkactl: `kafkactl: {}`. Use it for hundreds of them, because Kafka's own tools start
   * a JVM for each. The Job then needs the image of kafkactl. It can't be combined with `operator`.
   * @default - the Job uses only Kafka's image
   */
  readonly kafkactl?: KafkactlOptions;
}

/**
 * The source of kafkactl, a command-line client for Kafka.
 */
export interface KafkactlOptions {
  /**
   * The image from which the Job copies `/usr/local/bin/kafkactl`. It needs `cp`, which the tags that end in `-scratch`
   * lack.
   * @default - docker.io/deviceinsight/kafkactl:v5.20.0
   */
  readonly image?: string;
}

/**
 * Properties of `KafkaCluster.development()`. Only `version` is required.
 */
export interface KafkaDevelopmentProps extends DevelopmentClusterProps, KafkaClusterOptions {}

/**
 * A Kafka cluster: a `DataCluster` with the Kafka engine, and with topics, users and grants.
 */
export class KafkaCluster extends DataCluster implements IKafkaCluster {
  /**
   * Declares Kafka for development: one broker and one controller, each with 50m CPU, 768 MiB of memory and a volume of
   * 2 GiB, which survive no failure. It has the same names and grants as a cluster from the constructor, and `props`
   * can override each value.
   * @throws if the declaration is not valid; the error contains the construct's path, the problem and the fix
   */
  public static development(scope: Construct, id: string, props: KafkaDevelopmentProps): KafkaCluster {
    const withDefaults = withDevelopmentDefaults(props, DEVELOPMENT_SIZE);
    if (withDefaults.combined) return markAsDevelopment(new KafkaCluster(scope, id, withDefaults));
    // The controller is separate, as in production, because a cluster with data can't change `combined`.
    const controllerResources = developmentResources(withDefaults.controllerResources, DEVELOPMENT_SIZE);
    return markAsDevelopment(new KafkaCluster(scope, id, { ...withDefaults, controllerResources }));
  }

  /**
   * Refers to a cluster that this program does not declare, such as Amazon MSK or Confluent Cloud. It takes the same
   * topics and grants, which give workloads its address, its CA and a login of yours. With `admin` a Job creates the
   * topics. **A grant limits nothing without `acls`.**
   * @throws if a prop is not valid; the error contains the construct's path, the problem and the fix
   */
  public static existing(scope: Construct, id: string, props: ExistingKafkaProps): IKafkaCluster {
    return new ExistingKafka(scope, id, props);
  }

  /** Its topics and clients. @internal */
  public readonly _clients: KafkaClients;
  private readonly taskContext: TaskContext;
  private readonly users: ClusterUsers<KafkaUser>;
  private readonly revokedPrincipals: string[] = [];
  private hasLoginsTask = false;
  private readonly guarantees: GuaranteeFacts;
  private readonly kafkaVersion: string;
  private readonly plaintext: boolean;
  private readonly activeBrokers: number;
  private readonly config: Record<string, string>;
  private readonly resolvedExternalAccess?: KafkaExternalAccess;
  private readonly resolvedListeners: KafkaListenerOptions[];
  private readonly canCheckSettings: boolean;

  /**
   * @throws if the declaration is not valid; the error contains the construct's path, the problem and the fix
   */
  constructor(scope: Construct, id: string, props: KafkaClusterProps) {
    const engine = new KafkaEngine(props);
    super(scope, id, { ...props, engine: asClusterEngine(engine) });
    this.plaintext = props.plaintext ?? false;
    // without draining brokers
    this.activeBrokers = props.replicas - resolveDrainingBrokers(this.node.path, props.replicas, props.draining).length;
    this.config = props.config ?? {};
    this.guarantees = this._plan.guarantees;
    this.kafkaVersion = props.version.version;
    this.resolvedExternalAccess = props.externalAccess;
    this.resolvedListeners = props.addedListeners ?? [];
    this.canCheckSettings = props.version.proven; // newer versions may have other settings
    // The Service also has the ports of the added listeners.
    const plainPorts = this.resolvedListeners.filter(({ tls = true }) => !tls).map(({ port }) => port);
    this.users = this._manageUsers<KafkaUser>({
      serverCertificate: BROKER,
      reservedUsers: RESERVED_USERS,
      addUser: (name) => this.addUser(name),
      port: (user) => listenerForUser(user).portNumber,
      tls: { hosts: encryptedHosts(this._plan), plainPorts, switches: TLS_SWITCHES },
      clientFiles: (user) => ({ 'client.properties': propertiesFile(this.clientProperties(user)) }),
      rights: (user) => user._plannedRights(),
      privileges: kafkaPrivileges,
      usersTask: (users) => usersTask(this.taskContext, users, this.revokedPrincipals),
      addSecretsTask: () => {
        const plan = this._plan;
        // An operator sets the passwords without this check.
        const passwordCheck = props.operator ? undefined : script('password.awk');
        this._addTask(SECRETS_TASK, () =>
          this.users.connectionSecrets.asTask(plan, this.taskContext.image, KAFKA_USER, passwordCheck),
        );
      },
    });
    addValidation(this, () => this.warnOfUnreachableUsers());
    addValidation(this, () => this.warnOfClosedListeners());
    const groups = this.monitoredGroups(props);
    this._clients = new KafkaClients(this, this.users, {
      imageVersion: this.kafkaVersion,
      guarantees: this.guarantees,
      brokerSettings: this.config,
      defaultReplicationFactor: this.defaultReplicationFactor(),
      operator: props.operator,
      monitorGroup: groups?.add.bind(groups),
      hasUsers: !this.plaintext,
      createsAcls: !this.plaintext,
      externalAddresses: () => (this.resolvedExternalAccess ? [this.externalBootstrapServers()] : []),
      connectionOf: (user) =>
        declaredClusterConnection(this.bootstrapServers(user), this.users.clients.mountPath, user),
    });
    this.taskContext = {
      site: this._plan.site,
      name: this.clusterName,
      namespaceName: this.namespaceName,
      secretNames: props.certificates?._secrets,
      image: engine.image(this._imageRegistry),
      plaintext: this.plaintext,
      kafkactlImage: resolveKafkactlImage(this.node.path, props, this._imageRegistry),
    };
    // Without a user, the task revokes the last one.
    if (!this.plaintext) this.users.ensureUsersTask();
  }

  /**
   * Declares a topic, which a Job creates and updates. Partitions can be added and settings can change later. A smaller
   * number of partitions or another replication factor is rejected.
   */
  public addTopic(name: string, options: KafkaTopicOptions): KafkaTopic {
    checkTopic(this.node.path, name, options, this.activeBrokers);
    if (this.canCheckSettings) checkTopicSettings(this.node.path, `addTopic('${name}')`, options.config);
    checkNewerSettings(this.node.path, `addTopic('${name}').config`, this.kafkaVersion, options.config);
    const topic = this._clients.addTopic(name, options);
    if (this._clients.topicCount === 1) {
      this._addTask('topics', () => topicsTask(this.taskContext, this._clients.allTopics));
    }
    this._addContent(() => topic._toPlan());
    this._addConflicts(this.topicConflicts(topic));
    return topic;
  }

  /**
   * Declares a user without permissions.
   */
  public addUser(name: string, options: KafkaUserOptions = {}): KafkaUser {
    if (this.plaintext) {
      refuse({
        path: this.node.path,
        what: `addUser('${name}')`,
        problem: 'a user needs client authentication, which plaintext: true disables',
        change: 'remove plaintext',
      });
    }
    const { successorOf } = options;
    const authentication = options.authentication ?? KafkaAuthentication.certificate();
    const user = this.users.add(name, {
      authentication,
      successorOf,
      create: (credentials) => KafkaUser._of(this.node.path, name, authentication, credentials, successorOf),
    });
    this.checkIsNotRevoked(user);
    if (authentication.password && !this.hasLoginsTask) {
      this._addTask('logins', () => loginsTask(this.taskContext, this.users.all));
      this.hasLoginsTask = true;
    }
    return user;
  }

  /**
   * Removes the ACLs and the password of a user that the sync Job has not marked, such as one that was made by hand. A
   * user that leaves the program needs no call.
   * @param principal the principal in Kafka, `User:shop` or `User:CN=shop,OU=events,O=orders`
   */
  public revoke(principal: string): void {
    if (this._access) {
      refuse({
        path: this.node.path,
        what: 'revoke',
        problem: `${PlannedWorkload.findFor(this)!.mechanism.name} itself removes users that are no longer declared`,
        change: 'remove revoke()',
      });
    }
    if (this.plaintext) {
      const problem = 'with plaintext: true the cluster has no users';
      refuse({ path: this.node.path, what: 'revoke', problem, change: 'remove revoke()' });
    }
    if (!/^User:\S+$/.test(principal)) {
      refuse({
        path: this.node.path,
        what: 'revoke',
        got: `'${principal}'`,
        expected: 'a principal',
        change: `write revoke(${suggestValidSpelling(principal, /^User:\S+$/, 'User:shop', principal.replace(/^(user:)?/i, 'User:'))})`,
      });
    }
    this.revokedPrincipals.push(principal);
    for (const user of this.users.all) this.checkIsNotRevoked(user);
    this.users.addRight({ user: principal, workloads: [], actions: [], principal, revoked: true });
  }

  /** Returns the bootstrap address for a user. Users with certificates and with passwords have different ports. */
  public bootstrapServers(user?: KafkaUser): string {
    return this.serviceAddress(listenerForUser(user).portNumber);
  }

  /**
   * Returns the bootstrap address for clients outside of the Kubernetes cluster.
   * @throws without `externalAccess`, and for a user with another type of credentials
   */
  public externalBootstrapServers(user?: KafkaUser): string {
    if (!this.resolvedExternalAccess) {
      refuse({
        path: this.node.path,
        what: 'externalBootstrapServers',
        problem: 'the cluster has no externalAccess',
        change: "write externalAccess: KafkaExternalAccess.loadBalancer({ bootstrapHost: 'kafka.example.com', ... })",
      });
    }
    const { _requiresPassword: password } = this.resolvedExternalAccess;
    if (user && user.authentication.password !== password) {
      refuse({
        path: this.node.path,
        what: 'externalBootstrapServers',
        problem: `the user '${user.userName}' has ${authenticationCode(!password)}, but externalAccess requires ${authenticationCode(password)}`,
        change: `add a user with ${authenticationCode(password)}, or write authentication: ${authenticationCode(!password)} in externalAccess`,
      });
    }
    return externalAddress(this.resolvedExternalAccess, EXTERNAL_LISTENER.portNumber);
  }

  /**
   * Returns the bootstrap address of one of `addedListeners`.
   * @throws if no listener has this name
   */
  public listenerBootstrapServers(listenerName: string): string {
    const { externalAccess, port } = this.resolveListener('listenerBootstrapServers', listenerName);
    return externalAccess ? externalAddress(externalAccess, port) : this.serviceAddress(port);
  }

  /**
   * Returns the properties of a Java client with which the guarantees hold: the bootstrap address, trusted
   * certificates, credentials, `acks=all`, `isolation.level=read_committed` and `auto.offset.reset=earliest`.
   */
  public clientProperties(user?: KafkaUser, options: KafkaClientOptions = {}): Record<string, string> {
    if (user === undefined && !this.plaintext) {
      refuse({
        path: this.node.path,
        what: 'clientProperties',
        problem: 'the cluster authenticates its clients, so the properties need a user',
        change: "write clientProperties(cluster.addUser('shop'))",
      });
    }
    const servers = options.external ? this.externalBootstrapServers(user) : this.bootstrapServers(user);
    return clientPropertiesWithOptions(declaredClusterConnection(servers, this.users.clients.mountPath, user), options);
  }

  /**
   * Returns the file with the CA certificate in the containers that are connected as a user, for the values of a chart.
   */
  public caFile(user: KafkaUser): string {
    return this._clients.caFile(user);
  }

  /**
   * Connects a workload as a user. Credentials, trusted certificates and `client.properties` are mounted under
   * `/etc/kafka/<cluster>` into the existing containers and sidecars of the workload, or into those that `options`
   * names. A network policy allows its connections. Grants call this method.
   * @param workload anything with pods, as `GrantOptions` lists
   * @throws if it is not such a workload, has no containers yet, or is in another namespace and the cluster has no
   * `secretSync`
   */
  public connect(workload: IConstruct, user: KafkaUser, options: GrantOptions = {}): void {
    this.users.checkBelongsToCluster(`connect(${workload.node.path})`, user);
    this.users.grant(workload, { ...options, user });
  }

  /**
   * Connects a workload with all options of a grant, but adds no permissions. Give them to the returned user, such as
   * with `allow()`.
   * @param workload anything with pods, as `GrantOptions` lists
   * @throws as `connect()` does
   */
  public grantConnect(workload: IConstruct, options: KafkaGrantOptions = {}): KafkaUser {
    return this._clients.grant(workload, options);
  }

  /**
   * Provides a user to workloads that another team declares in another namespace. The chart gets a copy of the
   * credentials and a ConfigMap with `client.properties`, both named `<user>.<cluster>.<namespace of the cluster>`, and
   * a network policy admits the pods. The other team mounts them, for example with `SharedUser`.
   * @param chart a chart with the namespace of the workloads
   * @throws if the cluster has no `secretSync`
   */
  public share(user: KafkaUser, chart: Chart, options: ShareOptions = {}): void {
    this.users.checkBelongsToCluster('share(user)', user);
    this.users.clients.share(user, chart, options);
  }

  /**
   * Allows connections from a peer that is not declared in this program. A network policy opens the port for the user's
   * credentials. The peer must still authenticate.
   * @param peer pods, namespaces or addresses of any cdk8s-plus version: `Namespaces.select(...)`,
   * `NetworkPolicyIpBlock.ipv4(...)`
   * @param user the user as which the peer authenticates; its credentials decide which port is opened
   * @throws if it is not such a peer
   */
  public admit(peer: IConstruct, user?: KafkaUser): void {
    this.users.clients.admit(peer, user);
  }

  /**
   * Opens one of `addedListeners` to a peer, with a network policy. A listener with `externalAccess` is open to all.
   * @param peer a workload, pods, namespaces or addresses of any cdk8s-plus version
   * @throws if it is not such a peer, or if no listener has this name
   */
  public admitToListener(peer: IConstruct, listenerName: string): void {
    const { name, port } = this.resolveListener('admitToListener', listenerName);
    this.users.clients.admitToPort(peer, `listener-${name}`, port);
  }

  /** Refuses a user of another cluster. @internal */
  public _checkUser(what: string, user: KafkaUser): void {
    this.users.checkBelongsToCluster(what, user);
  }

  private monitoredGroups({ metrics, certificates, operator }: KafkaClusterProps): MonitoredGroups | undefined {
    if (!metrics) return undefined;
    // A certificate would be a further Secret for the program to supply. Confluent's operator has no passwords.
    const authentication = certificates?._secrets && !operator ? KafkaAuthentication.scram() : undefined;
    return new MonitoredGroups(this, {
      plan: PlannedWorkload.findFor(this)!.declared,
      metrics: metrics._toRequest(),
      imageRegistry: this._imageRegistry,
      users: this.users,
      addUser: (name) => this.addUser(name, { authentication }),
      bootstrapServers: (user) => this.bootstrapServers(user),
    });
  }

  private serviceAddress(port: number): string {
    return `${dnsName(this.taskContext.site, `${this.clusterName}.${this.namespaceName}.svc`)}:${port}`;
  }

  private resolveListener(method: string, listenerName: string): KafkaListenerOptions {
    const names = this.resolvedListeners.map(({ name }) => name);
    return (
      this.resolvedListeners[names.indexOf(listenerName)] ??
      refuse({
        path: this.node.path,
        what: method,
        got: formatValue(listenerName),
        expected: `the name of one of addedListeners: ${names.join(', ') || 'there are none'}`,
        change: 'correct the name, or add that listener',
      })
    );
  }

  private warnOfClosedListeners(): void {
    for (const { name, port, externalAccess } of this.resolvedListeners) {
      if (externalAccess || this.users.clients.isPortOpen(port)) continue;
      warn('kafka/closed-listener', {
        path: this.node.path,
        what: 'addedListeners',
        problem: `the network policies admit no client to the listener '${name}'`,
        change: `call admitToListener(peer, '${name}')`,
      });
    }
  }

  /**
   * Warns about users that can connect neither from outside nor from inside. This is no error, because their
   * declaration is valid.
   */
  private warnOfUnreachableUsers(): void {
    const users = this.users.all.filter(
      (user) =>
        this.resolvedExternalAccess && user.authentication.password !== this.resolvedExternalAccess._requiresPassword,
    );
    if (users.length === 0 || this.users.clients.isPortOpenFor(users[0])) return;
    const credentials = users[0].authentication.password ? Credentials.PASSWORD : Credentials.CERTIFICATE;
    if (this.resolvedListeners.map(listenerCredentials).includes(credentials)) return;
    const {
      userName,
      authentication: { password },
    } = users[0];
    warn('kafka/unreachable-user', {
      path: this.node.path,
      what: `addUser('${userName}')`,
      problem: `no client can log in as this user, because externalAccess does not accept ${authenticationCode(password)} and no pod is admitted for it`,
      change: `give the user ${authenticationCode(!password)}, or write authentication: ${authenticationCode(password)} in externalAccess, or call admit() for the pods of the client`,
    });
  }

  private checkIsNotRevoked({ principal }: KafkaUser): void {
    if (!this.revokedPrincipals.includes(principal)) return;
    refuse({
      path: this.node.path,
      what: 'revoke',
      problem: `'${principal}' is still declared`,
      change: 'remove its addUser() and its grants, or remove revoke()',
    });
  }

  private defaultReplicationFactor(): number {
    return Number(this.config['default.replication.factor'] ?? derivedReplication(this.activeBrokers).factor);
  }

  /** Returns the replication settings of a topic that contradict the cluster's guarantees. */
  private topicConflicts(topic: KafkaTopic): ConflictPlan[] {
    const { replicationFactor } = topic.options;
    const config: Record<string, string> =
      replicationFactor === undefined ? {} : { 'default.replication.factor': String(replicationFactor) };
    for (const key of ['min.insync.replicas', 'unclean.leader.election.enable']) {
      const value = topic.options.config?.[key];
      if (value !== undefined) config[key] = value;
    }
    const { guarantees, taskContext } = this; // this.plan would list all topics again
    const context = { zones: taskContext.site.zones.length, inherited: this.config };
    return replicationConflicts(
      derivedReplication(this.activeBrokers),
      guarantees,
      this.activeBrokers,
      config,
      context,
    ).map((conflict) => ({
      ...conflict,
      setting: conflict.setting.includes('replication.factor')
        ? `addTopic('${topic.topicName}').replicationFactor`
        : `addTopic('${topic.topicName}').${conflict.setting}`,
    }));
  }
}

/** The listener for a user's credentials. */
function listenerForUser(user?: KafkaUser): Listener {
  return user?.authentication.password ? SCRAM_LISTENER : CLIENTS_LISTENER;
}

/** Returns the code that declares this type of authentication, for messages. */
function authenticationCode(password: boolean): string {
  return `KafkaAuthentication.${password ? 'scram' : 'certificate'}()`;
}

import { Chart } from 'cdk8s';
import { ISecret } from 'cdk8s-plus-27';
import { Construct, IConstruct } from 'constructs';
import { ExistingKafkaProps } from './existing-options';
import { KafkaLoginMethod } from './kafka-login-method';
import { syncTask } from './sync-task';
import { refuse, formatMessage } from '../../../core/guarantees/message';
import { addValidation } from '../../../core/guarantees/validation';
import { Credentials } from '../../../core/plan';
import { imageName, IMAGES } from '../../../core/props/known-images';
import { propertiesFile } from '../../../core/props/properties-file';
import { withResolvedTokens } from '../../../core/props/resolve-tokens';
import { registerIfToken } from '../../../core/props/tokens';
import { formatValue, checkWholeNumber, formatPropCode } from '../../../core/props/values';
import { ClusterUsers } from '../../../workloads/cluster/clients/cluster-users';
import { SECRETS_TASK } from '../../../workloads/cluster/clients/connection-secrets';
import { SECRET_USERNAME, UserCredentials } from '../../../workloads/cluster/clients/credentials';
import { GrantOptions } from '../../../workloads/cluster/clients/grant-options';
import { ShareOptions } from '../../../workloads/cluster/clients/share-options';
import { existingLoginName } from '../../../workloads/cluster/cluster-rights';
import { ExistingCluster, futureConstructPath } from '../../../workloads/cluster/existing/existing-cluster';
import { LoginSecret } from '../../../workloads/cluster/existing/existing-props';
import { parseBootstrapServers } from '../clients/bootstrap-servers';
import { ClientConnection, KafkaClientOptions, clientPropertiesWithOptions } from '../clients/client-properties';
import { KafkaClients } from '../clients/kafka-clients';
import { TLS_SWITCHES } from '../clients/tls-switches';
import { kafkaPrivileges } from '../clients/user-privileges';
import { KAFKA_USER } from '../identity';
import { KafkaAuthentication } from '../kafka-authentication';
import { IKafkaCluster } from '../kafka-interface';
import { checkTopic, KafkaGrantOptions, KafkaTopic, KafkaTopicOptions } from '../kafka-topic';
import { KafkaUser, KafkaUserOptions } from '../kafka-user';
import { KafkaVersion } from '../kafka-version';
import { checkBrokerSetting } from '../settings/known-settings';

/**
 * A cluster that the program does not declare. No provider lets clients create users, so each user stands for a login
 * of the program.
 */
export class ExistingKafka extends ExistingCluster implements IKafkaCluster {
  /** @internal */
  public readonly _clients: KafkaClients;
  private readonly servers: string;
  private readonly loginMethod: KafkaLoginMethod;
  private readonly users: ClusterUsers<KafkaUser>;
  private readonly defaultLogin: UserCredentials;
  private readonly adoptedTopics: Set<string>;

  constructor(
    scope: Construct,
    id: string,
    private readonly props: ExistingKafkaProps,
  ) {
    const path = futureConstructPath(scope, id);
    const { servers, hosts, ports } = resolveAddresses(scope, path, props.bootstrapServers);
    const method = props.loginMethod ?? KafkaLoginMethod.scramSha512();
    checkProps(path, props, method);
    super(scope, id, props, {
      system: 'kafka',
      address: servers,
      level: props.admin ? 'manage' : 'connect',
      hosts,
      ports,
      hasOtherLogins: method._customSettings !== undefined,
    });
    this.servers = servers;
    this.loginMethod = method;
    this.defaultLogin = props.login ? this.credentialsOfLogin('login', props.login) : this.server.login;
    this.adoptedTopics = new Set(props.adoptTopics);
    const { version: imageVersion } = props.clientVersion ?? KafkaVersion.V4_3_1;
    const image = imageName(IMAGES.kafka, this.imageRegistry, imageVersion);
    this.users = this.manageUsers<KafkaUser>({
      reservedUsers: [],
      addUser: (name) => this.addUser(name),
      port: () => ports[0],
      tls: { hosts: this.server.plaintext ? [] : hosts, switches: TLS_SWITCHES },
      clientFiles: (user) => ({ 'client.properties': propertiesFile(this.clientProperties(user)) }),
      rights: (user) => user._plannedRights(),
      privileges: kafkaPrivileges,
      unlimited: () => (props.acls ? undefined : 'login'),
      loginName: (user) => user.principal.replace(/^User:/, '') || existingLoginName(user),
      addSecretsTask: () =>
        this.addTask(SECRETS_TASK, () => this.users.connectionSecrets.asTask(this.basePlan, image, KAFKA_USER)),
    });
    this._clients = new KafkaClients(this, this.users, {
      imageVersion,
      guarantees: this.statedGuarantees,
      brokerSettings: props.brokerSettings ?? {},
      defaultReplicationFactor: checkWholeNumber(path, 'replicationFactor', props.replicationFactor ?? 3, 1, 3),
      hasUsers: true,
      createsAcls: props.acls !== undefined,
      existing: {
        destinations: this.server.destinations,
        createsTopics: props.admin !== undefined,
        adopt: (name) => this.adoptedTopics.add(name),
      },
      externalAddresses: () => servers.split(','),
      connectionOf: (user) => this.connectionOf(user?._credentials ?? this.defaultLogin),
    });
    if (props.admin) this.addSyncTask(props.admin, image);
    addValidation(this, () => this.validateAdoptedTopics());
  }

  public addTopic(name: string, options: KafkaTopicOptions): KafkaTopic {
    checkTopic(this.node.path, name, options);
    return this._clients.addTopic(name, options);
  }

  public addUser(name: string, options: KafkaUserOptions = {}): KafkaUser {
    const { successorOf } = options;
    const credentials = this.credentialsOfUser(name, options);
    const principal =
      credentials === this.defaultLogin && options.principal === undefined
        ? this.resolvePrincipal('acls.loginPrincipal', credentials, this.props.acls?.loginPrincipal)
        : this.resolvePrincipal(`addUser('${name}').principal`, credentials, options.principal);
    const authentication =
      credentials.kind === Credentials.PASSWORD ? KafkaAuthentication.scram() : KafkaAuthentication.certificate();
    return this.users.add(name, {
      authentication,
      credentials,
      successorOf,
      create: () => KafkaUser._of(this.node.path, name, authentication, credentials, successorOf, principal),
    });
  }

  public bootstrapServers(): string {
    return this.servers;
  }

  public clientProperties(user?: KafkaUser, options: KafkaClientOptions = {}): Record<string, string> {
    return clientPropertiesWithOptions(this._clients.facts.connectionOf(user), options);
  }

  public caFile(user: KafkaUser): string {
    this.checkHasTls('caFile()');
    return this._clients.caFile(user);
  }

  public connect(workload: IConstruct, user: KafkaUser, options: GrantOptions = {}): void {
    this.users.checkBelongsToCluster(`connect(${workload.node.path})`, user);
    this.users.grant(workload, { ...options, user });
  }

  public grantConnect(workload: IConstruct, options: KafkaGrantOptions = {}): KafkaUser {
    return this._clients.grant(workload, options);
  }

  public admit(peer: IConstruct, user?: KafkaUser): void {
    this.users.clients.admit(peer, user);
  }

  public share(user: KafkaUser, chart: Chart, options: ShareOptions = {}): void {
    this.users.checkBelongsToCluster('share(user)', user);
    this.users.clients.share(user, chart, options);
  }

  private credentialsOfLogin(what: string, login: LoginSecret): UserCredentials {
    const keys = this.loginMethod._certificateKeys;
    if (keys) return this.server.certificateLogin(what, { ...keys, secret: login.secret });
    // The user's own settings may need only a secret, and a pod does not start if its Secret lacks a mounted key.
    const needsNoName = this.loginMethod._customSettings && login.usernameKey === undefined;
    return this.server.passwordLogin(what, needsNoName ? { username: '-', ...login } : login);
  }

  private credentialsOfUser(name: string, { login, authentication }: KafkaUserOptions): UserCredentials {
    if (login !== undefined) return this.credentialsOfLogin(`addUser('${name}').login`, login);
    const secretName = authentication?.secretName;
    if (secretName === undefined || this.loginMethod._mechanism === undefined) return this.defaultLogin;
    return this.credentialsOfLogin(`addUser('${name}')`, { secret: { name: secretName } as ISecret, username: name });
  }

  /**
   * Returns the principal of a login, or an empty text if it is unknown and no ACL needs it. `what`: the prop that
   * states it.
   */
  private resolvePrincipal(what: string, { systemName, kind }: UserCredentials, declared?: string): string {
    const { path } = this.node;
    const change = `write ${formatPropCode(what, "'User:shop'")}, with the name that the cluster's ACLs use for this login`;
    if (declared !== undefined) {
      if (/^User:[^\t\r\n]*\S$/.test(declared)) return declared;
      refuse({ path, what, got: formatValue(declared), expected: 'a principal', change });
    }
    const hasName = this.loginMethod._mechanism && kind === Credentials.PASSWORD && systemName !== SECRET_USERNAME;
    if (hasName) return `User:${systemName}`;
    if (!this.props.acls) return '';
    return refuse({ path, what, problem: 'acls needs the principal of a login that has no username', change });
  }

  private connectionOf(credentials: UserCredentials): ClientConnection {
    const { kind, systemName, trustSecretName, password, certificate, key } = credentials;
    const { _mechanism: mechanism, _customSettings: settings } = this.loginMethod;
    const connection: ClientConnection = {
      bootstrapServers: this.servers,
      folder: this.users.clients.mountPath,
      tls: !this.server.plaintext,
      caFolder: trustSecretName === undefined ? undefined : 'trust',
      settings,
    };
    if (kind === Credentials.CERTIFICATE) {
      return { ...connection, certificate: { certificateKey: certificate, privateKeyKey: key } };
    }
    if (kind === Credentials.NONE || mechanism === undefined) return connection;
    const username = systemName === SECRET_USERNAME ? { secretKey: 'username' } : systemName;
    return { ...connection, password: { mechanism, username, passwordKey: password } };
  }

  private addSyncTask(admin: LoginSecret, image: string): void {
    const { acls } = this.props;
    const credentials = this.credentialsOfLogin('admin', admin);
    const adminPrincipal = this.resolvePrincipal('acls.adminPrincipal', credentials, acls?.adminPrincipal);
    this.addTask('existing', () =>
      syncTask({
        clusterName: this.clusterName,
        image,
        adminConnection: this.connectionOf(credentials),
        access: this.server.accessOfTask('admin', this.users.clients.mountPath, credentials),
        topics: this._clients.allTopics,
        adoptedTopics: [...this.adoptedTopics].sort(),
        acls: acls && { adminPrincipal, users: this.users.all },
      }),
    );
  }

  /** Returns an error for each adopted topic that is not declared. */
  private validateAdoptedTopics(): string[] {
    const change = 'call addTopic() for it, or remove it';
    return [...this.adoptedTopics]
      .filter((name) => !this._clients.findTopic(name))
      .map((name) =>
        formatMessage({
          path: this.node.path,
          what: 'adoptTopics',
          problem: `the topic '${name}' is not declared`,
          change,
        }),
      );
  }
}

/**
 * Splits `bootstrapServers` into hosts and ports. Those of a token are unknown, so egress rules then allow all ports of
 * `addresses`.
 */
function resolveAddresses(scope: Construct, path: string, bootstrapServers: string) {
  if (registerIfToken(bootstrapServers)) {
    const servers = withResolvedTokens(scope, bootstrapServers);
    return { servers, hosts: [servers], ports: [] };
  }
  const parts = parseBootstrapServers(path, bootstrapServers).map((server) => /^(.*):(\d+)$/.exec(server)!);
  const ports = new Set(parts.map(([, , port]) => Number(port)));
  return { servers: bootstrapServers, hosts: parts.map(([, host]) => host), ports: [...ports] };
}

function checkProps(path: string, props: ExistingKafkaProps, method: KafkaLoginMethod): void {
  const { admin, plaintext } = props;
  for (const what of ['acls', 'adoptTopics'] as const) {
    if (admin || props[what] === undefined) continue;
    const change = `write admin: { secret: Secret.fromSecretName(chart, 'admin', 'admin') }, or remove ${what}`;
    refuse({ path, what, problem: 'it configures the Job, which needs the login of an administrator', change });
  }
  for (const [key, value] of Object.entries(props.brokerSettings ?? {})) {
    checkBrokerSetting(path, key, value, 'brokerSettings');
  }
  const protocol = method._customSettings?.['security.protocol'];
  const usesTls = protocol === undefined ? method._certificateKeys && true : /SSL$/i.test(protocol);
  if (usesTls === undefined || usesTls !== (plaintext === true)) return;
  refuse({
    path,
    what: 'loginMethod',
    problem: usesTls
      ? 'it needs TLS, which plaintext: true turns off'
      : `${protocol} has no TLS, so no client reads ca`,
    change: usesTls ? 'write ca instead of plaintext' : 'write plaintext: true instead of ca',
  });
}

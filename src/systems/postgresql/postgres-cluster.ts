import { Chart } from 'cdk8s';
import { Construct, IConstruct } from 'constructs';
import { withDrillDatabase } from './backups/drill-tasks';
import { warnOfUnrestoredDatabase } from './backups/restore';
import { Captures } from './capture/captures';
import { ServerAddress, userUrl, tlsSwitches } from './clients/connection';
import { endpointAddress, Endpoints } from './clients/endpoints';
import { ExistingPostgres } from './existing/existing-postgres';
import { ExistingPostgresProps } from './existing/existing-postgres-props';
import {
  CREATORS,
  DECLARED_USERS,
  grantsRole,
  serviceHostName,
  POOLER,
  PORT,
  PRIMARY,
  REPLICAS,
  SERVER,
  SETUP,
  SETUP_ROLE,
} from './identity';
import { resolveImportSource } from './import/source';
import { importTask } from './import/task';
import { declaredKeyRecordServer, KeyRecordServer } from './key-record';
import { IPostgresCluster } from './postgres-cluster-interface';
import { PostgresDatabase, PostgresDatabaseOptions } from './postgres-database';
import { PostgresEngine } from './postgres-engine';
import { PostgresEndpoint } from './postgres-grant-options';
import { PostgresOptions, PostgresPoolMode, PostgresSuperuserLogin } from './postgres-options';
import { PostgresUser, PostgresUserOptions } from './postgres-user';
import { declaredUser, RoleSources } from './roles/declared-roles';
import { accessGroups, groupPrincipal, setupPrincipal, TRIGGER_PRINCIPAL, userMemberships } from './roles/principals';
import { RoleNames } from './roles/role-names';
import { resolveSuperuser } from './roles/superuser';
import { checkUserOptions } from './roles/user-options';
import { managedPrivileges } from './roles/user-privileges';
import { resolveSessionSettings, SessionContext } from './settings/session-settings';
import { checkDatabase, checkDatabaseIsNew } from './setup/database-check';
import { checkInitSqlDurability } from './setup/init-sql-durability';
import { checkDatabaseName, checkUserRole } from './setup/name-check';
import { SetupDeclarations } from './setup/setup-sql';
import { setupTask } from './setup/setup-task';
import { describeDeclarations } from './sites/declarations';
import { resolveSiteOptions } from './sites/pair-plan';
import { PostgresSite } from './sites/postgres-sites';
import { ALL_ACTIONS } from '../../core/manifests/access-record';
import { withoutUndefined } from '../../core/plan/absent';
import { dnsName } from '../../core/platform/network';
import { withResolvedTokens } from '../../core/props/resolve-tokens';
import { markAsDevelopment } from '../../render/neighbours';
import { ClusterUsers } from '../../workloads/cluster/clients/cluster-users';
import { passwordAuthentication } from '../../workloads/cluster/clients/credentials';
import { ShareOptions } from '../../workloads/cluster/clients/share-options';
import { encryptedHosts } from '../../workloads/cluster/clients/tls-requirement';
import { checkPlaintext, ACCEPT_PLAINTEXT } from '../../workloads/cluster/clients/url';
import { ClusterProps, DevelopmentClusterProps } from '../../workloads/cluster/cluster-props';
import { DataCluster } from '../../workloads/cluster/data-cluster';
import { declaredContents } from '../../workloads/cluster/declared-contents';
import { MemberSize, withDevelopmentDefaults } from '../../workloads/cluster/development';
import { asClusterEngine } from '../../workloads/cluster/library-engine';

const DEVELOPMENT_SIZE: MemberSize = { cpuMillis: 50, memoryMebibytes: 256 };

const NO_PREPARED_TRANSACTIONS = {
  because: 'the server refuses the prepared transactions that span a checkpoint',
  change:
    "write config: { max_prepared_transactions: '100' } on the cluster, or write Sink.idempotent() if the program upserts",
};

/**
 * Properties of a `PostgresCluster`. `replicas` is the number of instances: exactly 1 without an operator.
 */
export interface PostgresClusterProps extends ClusterProps, PostgresClusterOptions {}

/**
 * Options of PostgreSQL, and those that only a `PostgresCluster` has.
 */
export interface PostgresClusterOptions extends PostgresOptions {
  /**
   * Makes it one of two clusters with the same data in different Kubernetes clusters: `sites.site('aws')`. It needs
   * CloudNativePG, and has backups in the store of the site. A replica ignores `restore`.
   * @default - the data is in one Kubernetes cluster
   */
  readonly site?: PostgresSite;
  /**
   * Whether the cluster is prepared for change data capture (CDC) by `KafkaConnect` even if it has no capture. Set it
   * when you remove the last capture, so that the setup Job drops its slot; a later change may remove it. On built-in
   * objects it also lets you choose the time of the restart that the first capture needs.
   * @default - while it has a capture
   */
  readonly allowsCaptures?: boolean;
  /**
   * Lets the superuser `postgres` log in over TLS with a password: `{}` for a random one. No grant limits it, and the
   * pooler refuses it. Removing the prop ends no open session. At a replica site, the password is that of the primary
   * site. Only with an operator.
   * @default - the superuser has no password; use `kubectl exec`
   */
  readonly superuserLogin?: PostgresSuperuserLogin;
}

/**
 * Properties of `PostgresCluster.development()`. Only `version` is required.
 */
export interface PostgresDevelopmentProps extends DevelopmentClusterProps, PostgresClusterOptions {}

/**
 * PostgreSQL: one instance on built-in objects, or a primary with standbys on CloudNativePG. Databases, users and
 * grants are the same for both.
 */
export class PostgresCluster extends DataCluster implements IPostgresCluster {
  /**
   * Describes a server that this program does not declare, such as a managed service. Its databases take the same
   * grants. With `login`, all clients use that login, and a grant limits nothing. With `admin`, a Job creates the
   * databases, users and privileges, and changes nothing else.
   * @throws if the declaration is not valid; the error contains the construct's path, the problem and the fix
   */
  public static existing(scope: Construct, id: string, props: ExistingPostgresProps): IPostgresCluster {
    return new ExistingPostgres(scope, id, props);
  }

  /**
   * Declares PostgreSQL for development: one instance with 50m CPU, 256 MiB of memory and a volume of 2 GiB, which
   * survives no failure. It has the same names and grants as a cluster from the constructor, and `props` can override
   * each value. It accepts 30 connections, and more with more memory. The version has no default, because a default
   * would upgrade your data with the library.
   * @throws if the declaration is not valid; the error contains the construct's path, the problem and the fix
   */
  public static development(scope: Construct, id: string, props: PostgresDevelopmentProps): PostgresCluster {
    return markAsDevelopment(new PostgresCluster(scope, id, withDevelopmentDefaults(props, DEVELOPMENT_SIZE)));
  }

  /** The host name to which clients connect: that of the pooler, otherwise that of the primary. */
  public readonly host: string;
  /** The port to which clients connect. */
  public readonly port = PORT.containerPort;
  private readonly users: ClusterUsers<PostgresUser>;
  private readonly captures: Captures;
  private readonly databases: PostgresDatabase[] = [];
  private readonly endpoints: Endpoints;
  private readonly keyRecordServer: KeyRecordServer;
  private readonly props: PostgresClusterProps;
  private readonly roleNames = new RoleNames(this.node.path);
  private readonly server: SessionContext;

  /**
   * @throws if the declaration is not valid; the error contains the construct's path, the problem and the fix
   */
  constructor(scope: Construct, id: string, props: PostgresClusterProps) {
    const options = resolveSiteOptions([scope.node.path, id].filter(Boolean).join('/'), props, props.site);
    // the plan contains a hash of the backups' address
    const backup = withResolvedTokens(scope, options.backup);
    const engine = new PostgresEngine({ ...options, backup }, { setup: false }, props.site);
    super(scope, id, { ...props, engine: asClusterEngine(engine) });
    const plan = this._plan;
    const hasOperator = props.operator !== undefined;
    this.host = dnsName(plan.site, serviceHostName(plan, props.pooler ? POOLER : PRIMARY));
    this.props = props;
    this.keyRecordServer = declaredKeyRecordServer(plan, props.restore !== undefined);
    const addressOf = (suffix: string) => ({
      ...this.address,
      host: dnsName(plan.site, serviceHostName(plan, suffix)),
    });
    this.endpoints = {
      addresses: {
        primary: addressOf(PRIMARY),
        replicas: props.replicas > 1 ? addressOf(REPLICAS) : 'write PostgresEndpoint.PRIMARY, or add replicas',
        pooler: props.pooler ? this.address : 'write PostgresEndpoint.PRIMARY, or give the cluster a pooler',
      },
      keepsSessions: props.pooler?.mode !== PostgresPoolMode.TRANSACTION,
    };
    this.server = {
      path: this.node.path,
      major: props.version.proven ? props.version.major : undefined,
      hasOperator,
      keepsAcknowledgedWrites: plan.guarantees.keepsAcknowledgedWrites,
      hasStandbys: props.replicas > 1,
    };
    this.users = this._manageUsers<PostgresUser>({
      serverCertificate: SERVER,
      reservedUsers: [SERVER, 'ca', 'root'],
      createsPasswords: true,
      addUser: (name) => this.addUser(name),
      port: () => this.port,
      tls: {
        hosts: props.acceptsPlaintext ? [] : [this.host, addressOf(REPLICAS).host, ...encryptedHosts(plan)],
        switches: tlsSwitches(this.address.sslMode),
        withoutTls: ACCEPT_PLAINTEXT,
      },
      clientFiles: ({ roleName }) => ({
        url: userUrl(this.address, roleName, this.caFile),
      }),
      rights: () => [],
      privileges: (user) => managedPrivileges(user, this.roleSources),
      extraPrincipalFields: (user) => ({
        name: user.roleName,
        passwordSecret: user.secretName,
        memberOf: userMemberships(declaredUser(user, this.roleSources), this.hasGrantsRole(user)),
        ...withoutUndefined({ connectionLimit: user._options.connectionLimit }),
        ...(props.pooler && {
          pooledDatabases: this.databases
            .filter((one) => one._hasPoolFor(user))
            .map(({ databaseName }) => databaseName),
        }),
        ...(this.captures.all.some(({ role }) => role === user.roleName) && { replicates: true }),
      }),
    });
    this.captures = new Captures({
      cluster: this,
      plan,
      users: this.users,
      major: props.version.major,
      hasOperator,
      addUser: (name) => this.addUser(name),
      prepareServer: () => this.enableLogicalDecoding(),
      addTriggerRole: () => hasOperator && this._addPrincipal(() => TRIGGER_PRINCIPAL),
      addTask: (name, produce) => this._addTask(name, produce),
    });
    if (props.allowsCaptures) this.captures.enable({ path: this.node.path, what: 'allowsCaptures' });
    this.addGroup(DECLARED_USERS);
    if (hasOperator) this._addPrincipal(() => setupPrincipal(this.roleSources));
    const { initializeAgain, superuserLogin } = props;
    if (superuserLogin) {
      const superuser = resolveSuperuser(this.node.path, superuserLogin, props);
      this._addPrincipal(() => superuser);
      this.users.addRight({ user: superuser.name, workloads: [], actions: [ALL_ACTIONS] });
      declaredContents(this).users.push({ name: superuser.name, credentials: superuser.credentials });
    }
    const setup = () => setupTask(plan, { hasOperator, initializeAgain, ...this.roleSources });
    this._addTask(SETUP, () => this.users.connectionSecrets.extendTask(setup()));
    const { deferredDrillTask } = engine;
    if (deferredDrillTask) {
      this._addTask(deferredDrillTask.name, () =>
        withDrillDatabase(deferredDrillTask, backup?.drill?.database ?? this.databases[0]?.databaseName),
      );
    }
    props.site?._clusters.add({
      scope: this,
      site: props.site,
      plan,
      describeDeclarations: () => describeDeclarations(this.roleSources),
    });
  }

  /**
   * The file with the CA certificate in the containers of a grant, for the values of a chart:
   * `/etc/postgresql/db/trust/ca.crt`.
   */
  public get caFile(): string {
    return this.users.clients.caFile;
  }

  /**
   * Returns the host name of an endpoint, for the values of a chart.
   * @throws if the cluster lacks that endpoint
   */
  public hostOf(endpoint: PostgresEndpoint): string {
    return endpointAddress({ path: this.node.path, what: 'hostOf(endpoint)' }, this.endpoints, endpoint).host;
  }

  /**
   * Declares a database. Only users with a grant can connect to it.
   * @param name lower-case letters, digits and underscores, at most 56
   * @throws if the name is declared twice, or would need quotes in SQL
   */
  public addDatabase(name: string, options: PostgresDatabaseOptions = {}): PostgresDatabase {
    const { path } = this.node;
    checkDatabaseName(path, name);
    checkDatabaseIsNew(path, name, this.databases);
    warnOfUnrestoredDatabase(path, name, this.props.restore);
    checkDatabase(path, name, options, this.props, this.props.operator !== undefined);
    const { keepsAcknowledgedWrites, hasStandbys } = this.server;
    if (keepsAcknowledgedWrites) checkInitSqlDurability(path, name, options.initSql ?? [], hasStandbys);
    this._addConflicts(resolveSessionSettings(this.server, `addDatabase('${name}')`, options.config));
    if (options.importFrom !== undefined) this.addImport(name, options);
    const preparesTransactions = Number(this.props.config?.max_prepared_transactions) > 0;
    const database = PostgresDatabase._of(
      {
        path,
        clusterName: this.clusterName,
        endpoints: this.endpoints,
        checkPlaintext: (grant) => checkPlaintext(path, grant, this.props.acceptsPlaintext),
        keepsAcknowledgedWrites,
        withoutTransactions: preparesTransactions ? undefined : NO_PREPARED_TRANSACTIONS,
        users: this.users,
        keyRecordServer: this.keyRecordServer,
        captures: this.captures,
        addGroup: (group) => {
          this.roleNames.addGroup(group, name);
          this.addGroup(group);
        },
      },
      name,
      options,
    );
    this.databases.push(database);
    declaredContents(this).databases.push({ name, extensions: options.extensions ?? [] });
    const { extensions, extensionSchemas, locale, importFrom } = options;
    this._addContent(() => ({
      name,
      // Otherwise clients could create tables as soon as the operator has created the database.
      owner: importFrom === undefined ? database.ownerRole : SETUP_ROLE,
      extensions,
      ...(extensionSchemas && { extensionSchemas }),
      ...(locale && { settings: { locale } }),
    }));
    return database;
  }

  /**
   * Declares a user. Grants create users themselves, so this is needed for clients outside of this program, and for
   * workloads that share a user. A user that is removed from the program can't log in any more.
   * @param name lower-case letters, digits and hyphens. Its role has underscores instead of the hyphens.
   * @throws if the name is declared twice, or would need quotes in SQL
   */
  public addUser(name: string, options: PostgresUserOptions = {}): PostgresUser {
    const { path } = this.node;
    checkUserRole(path, name);
    checkUserOptions(path, name, options);
    const conflicts = resolveSessionSettings(this.server, `addUser('${name}')`, options.config);
    return this.users.add(name, {
      authentication: passwordAuthentication(options),
      successorOf: options.successorOf,
      create: (credentials) => {
        this.roleNames.addUser(name, options.memberOf);
        this._addConflicts(conflicts);
        const user = PostgresUser._of(name, credentials, options);
        const isCreator = ({ _options }: PostgresUser) => _options.createsDatabases === true;
        if (isCreator(user) && !this.users.all.some(isCreator)) this.addGroup(CREATORS);
        if (this.hasGrantsRole(user)) {
          this.addGroup(grantsRole(user.roleName), () => accessGroups(declaredUser(user, this.roleSources)));
        }
        return user;
      },
    });
  }

  /**
   * Provides a user to workloads that another team declares in another namespace. The chart gets a copy of the password
   * and a ConfigMap with the cluster's URL, both named `<user>.<cluster>.<namespace of the cluster>`, and a network
   * policy admits the pods.
   * @param chart a chart with the namespace of the workloads
   * @throws if the cluster has no `secretSync`
   */
  public share(user: PostgresUser, chart: Chart, options: ShareOptions = {}): void {
    this.users.checkBelongsToCluster('share(user)', user);
    this.users.clients.share(user, chart, options);
  }

  /**
   * Allows connections from a peer that is not declared in this program. The peer must still authenticate.
   * @param peer pods, namespaces or addresses of any cdk8s-plus version: `Namespaces.select(...)`,
   * `NetworkPolicyIpBlock.ipv4(...)`
   * @throws if it is not such a peer
   */
  public admit(peer: IConstruct): void {
    this.users.clients.admit(peer);
  }

  private get roleSources(): RoleSources & Pick<SetupDeclarations, 'captures'> {
    const { databases, users, captures } = this;
    return { databases, users: users.all, captures: captures.enabled ? captures.all : undefined };
  }

  private get address(): ServerAddress {
    return { host: this.host, port: this.port, sslMode: 'verify-full' };
  }

  /**
   * Checks `importFrom`, and adds the task that imports a database. A replica site gets no task, because it gets the
   * data from its primary.
   */
  private addImport(database: string, options: PostgresDatabaseOptions): void {
    const plan = this._plan;
    const sourceLogin = resolveImportSource(this, plan, this._imageRegistry, database, options);
    if (plan.pair?.isPrimary === false) return;
    const { operator, initializeAgain } = this.props;
    const task = importTask(plan, {
      database,
      options,
      sourceLogin,
      hasOperator: operator !== undefined,
      initializeAgain,
    });
    this._addTask(task.name, () => task);
  }

  /**
   * Sets `wal_level` on built-in objects. An operator's renderer derives its settings from the roles that replicate.
   */
  private enableLogicalDecoding(): void {
    if (this.props.operator !== undefined || this.props.config?.wal_level !== undefined) return;
    this._changePods(SERVER, (server) => ({ ...server, command: [...server.command!, '--wal_level=logical'] }));
  }

  /**
   * Whether a user gets its grants through a separate group: with an operator, if the user has a `passwordSecret`. The
   * operator changes no role whose Secret is broken, and the setup Job may not revoke groups. So such a user gets its
   * grants through a group, which has no Secret. A missing generated Secret is created again instead.
   */
  private hasGrantsRole(user: PostgresUser): boolean {
    return this.props.operator !== undefined && user._hasOwnSecret;
  }

  private addGroup(name: string, memberOf?: () => string[]): void {
    this._addPrincipal(() => groupPrincipal(name, memberOf?.()));
  }
}

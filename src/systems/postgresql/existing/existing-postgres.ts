import { Chart } from 'cdk8s';
import { Construct, IConstruct } from 'constructs';
import {
  resolveDirectAddress,
  resolveServerAddress,
  checkExistingDatabaseName,
  taskLogin,
  warnOfSupabasePooler,
} from './address';
import { checkNoAdoption } from './adoption/adoption-check';
import { ExistingCaptures } from './captures';
import { ExistingPostgresProps, PostgresAdmin } from './existing-postgres-props';
import { TRANSACTION_MODE_RISK } from './session-sql';
import { existingCapturesTask, existingSetupTask, JOB_USER, JobAccess, WatchedCaptures } from './tasks';
import { refuse, warn } from '../../../core/guarantees/message';
import { acceptsRisk } from '../../../core/guarantees/named-violations';
import { Rule } from '../../../core/guarantees/rule';
import { memoize } from '../../../core/manifests/lookups';
import { DestinationPlan, Failure } from '../../../core/plan';
import { suggestValidSpelling } from '../../../core/props/hint-code';
import { checkImage } from '../../../core/props/image';
import { imageName, IMAGES } from '../../../core/props/known-images';
import { formatValue } from '../../../core/props/values';
import { ClusterUsers } from '../../../workloads/cluster/clients/cluster-users';
import { SECRETS_TASK } from '../../../workloads/cluster/clients/connection-secrets';
import { passwordAuthentication, UserCredentials } from '../../../workloads/cluster/clients/credentials';
import { ShareOptions } from '../../../workloads/cluster/clients/share-options';
import { existingLoginName } from '../../../workloads/cluster/cluster-rights';
import { declaredContents } from '../../../workloads/cluster/declared-contents';
import { ExistingCluster, futureConstructPath } from '../../../workloads/cluster/existing/existing-cluster';
import { isSameServer } from '../../../workloads/cluster/existing/same-server';
import { ServerAddress, userUrl, tlsSwitches } from '../clients/connection';
import { endpointAddress, Endpoints } from '../clients/endpoints';
import { CAPTURES, SETUP, SYSTEM, userRole } from '../identity';
import { IPostgresCluster } from '../postgres-cluster-interface';
import { PostgresDatabase, PostgresDatabaseOptions } from '../postgres-database';
import { PostgresEndpoint } from '../postgres-grant-options';
import { PostgresUser, PostgresUserOptions } from '../postgres-user';
import { PostgresVersion } from '../postgres-version';
import { RoleNames } from '../roles/role-names';
import { checkUserOptions } from '../roles/user-options';
import { grantedPrivileges, managedPrivileges } from '../roles/user-privileges';
import { resolveSessionSettings } from '../settings/session-settings';
import { checkDatabaseOptions, checkDatabaseIsNew } from '../setup/database-check';
import { checkInitSqlDurability } from '../setup/init-sql-durability';
import { checkDatabaseName, checkUserRole } from '../setup/name-check';

const NO_PREPARED_TRANSACTIONS = {
  because: 'the program does not state that the server allows the prepared transactions that span a checkpoint',
  change:
    'write preparesTransactions: true on the server if its max_prepared_transactions is above 0, or write Sink.idempotent() if the program upserts',
};

/** The constructs of an app that have `admin`. */
const managingConstructs = memoize<ExistingPostgres[], IConstruct>(() => []);

/**
 * A PostgreSQL server that the program does not declare. With `admin` its setup Job creates the databases and users.
 */
export class ExistingPostgres extends ExistingCluster implements IPostgresCluster {
  public readonly host: string;
  public readonly port: number;
  private readonly endpoints: Endpoints;
  /** The address of Jobs and captures. */
  private readonly directAddress: ServerAddress;
  private readonly directDestinations: DestinationPlan[];
  private readonly programName: string;
  private readonly image: string;
  private readonly users: ClusterUsers<PostgresUser>;
  private readonly captures: ExistingCaptures;
  private readonly databases: PostgresDatabase[] = [];
  private readonly roleNames = new RoleNames(this.node.path);
  private readonly props: ExistingPostgresProps;
  /** The access of the Jobs as the administrator. Undefined without `admin`. */
  private readonly adminAccess?: JobAccess;

  /** @throws if the declaration is not valid */
  constructor(scope: Construct, id: string, props: ExistingPostgresProps) {
    const path = futureConstructPath(scope, id);
    const address = resolveServerAddress(scope, path, props);
    const { host, port } = address;
    const { admin } = props;
    checkNotAdminAndLogin(path, props);
    const direct = resolveDirectAddress(scope, path, address, admin);
    const isDirect = direct.host === host && direct.port === port;
    super(scope, id, props, {
      system: SYSTEM,
      address: `${host}:${port}`,
      adminAddress: isDirect ? undefined : `${direct.host}:${direct.port}`,
      level: admin === undefined ? 'connect' : 'manage',
      hosts: [host],
      ports: [port],
      createsUsers: admin !== undefined,
    });
    this.props = props;
    this.directAddress = direct;
    this.directDestinations = [this.server.otherDestination('admin', { ...direct, addresses: admin?.addresses })];
    this.endpoints = {
      addresses: {
        primary: isDirect ? address : { ...direct, destinations: this.directDestinations },
        replicas: 'call existing() again with the address of the replicas, and grant there',
        pooler: isDirect
          ? "write PostgresEndpoint.PRIMARY, or write the pooler's address as host and the server's as admin.host"
          : address,
      },
      // The program does not know the mode of its pooler.
      keepsSessions: false,
    };
    this.host = host;
    this.port = port;
    this.programName = checkProgramName(path, props.programName) ?? `${this.namespaceName}/${this.clusterName}`;
    this.image =
      props.image === undefined
        ? imageName(IMAGES.postgres, this.imageRegistry, PostgresVersion.V17.version)
        : checkImage(path, 'image', props.image);
    this.users = this.manageUsers<PostgresUser>({
      reservedUsers: [],
      createsPasswords: true,
      addUser: (name) => this.addUser(name),
      port: () => port,
      tls: {
        hosts: this.server.plaintext ? [] : [...new Set([host, direct.host])],
        switches: tlsSwitches(address.sslMode),
      },
      clientFiles: ({ roleName }) => ({ url: userUrl(address, roleName, this.users.clients.caFile) }),
      rights: () => [],
      privileges: (user) => {
        const sources = { databases: this.databases, captures: this.captures.all };
        return admin === undefined ? grantedPrivileges(user, sources) : managedPrivileges(user, sources);
      },
      ...(admin === undefined && {
        unlimited: () => 'login',
        loginName: existingLoginName,
        addSecretsTask: () => this.addSecretsTask(),
      }),
    });
    this.captures = new ExistingCaptures(
      {
        cluster: this,
        users: this.users,
        address: direct,
        destinations: isDirect && admin?.addresses === undefined ? undefined : this.directDestinations,
        programName: this.programName,
        addUser: (name) => this.addUser(name),
        addCapturesTask: (watched) => this.addCapturesTask(watched),
      },
      props,
    );
    if (admin !== undefined) {
      const database = checkExistingDatabaseName({ path, what: 'admin.database' }, admin.database ?? 'postgres');
      this.adminAccess = this.jobAccess(this.server.passwordLogin('admin', admin), database);
      this.addSetupTask(this.adminAccess, admin);
      this.checkProgramNameIsUnique();
      managingConstructs(this.node.root).push(this);
      warnOfSupabasePooler(path, address);
    }
  }

  public get caFile(): string {
    this.checkHasTls('caFile');
    return this.users.clients.caFile;
  }

  public hostOf(endpoint: PostgresEndpoint): string {
    return endpointAddress({ path: this.node.path, what: 'hostOf(endpoint)' }, this.endpoints, endpoint).host;
  }

  public addDatabase(name: string, options: PostgresDatabaseOptions = {}): PostgresDatabase {
    const { path } = this.node;
    if (this.adminAccess) {
      checkDatabaseName(path, name);
      this.checkDatabaseIsUnclaimed(name);
    } else {
      checkExistingDatabaseName({ path, what: 'addDatabase(name)' }, name, (code) => `addDatabase(${code})`);
    }
    checkDatabaseIsNew(path, name, this.databases);
    checkDatabaseOptions(path, name, options);
    checkNoImport(path, name, options);
    const { keepsAcknowledgedWrites, survives } = this.statedGuarantees;
    if (!this.adminAccess) {
      checkNoAdoption(path, name, options, 'login');
      warnOfUnusedOptions(path, `addDatabase('${name}')`, options, MANAGED_DATABASE_OPTIONS);
    } else {
      if (keepsAcknowledgedWrites) checkInitSqlDurability(path, name, options.initSql ?? [], survives !== Failure.NONE);
      this.checkSessionSettings(`addDatabase('${name}')`, options.config);
    }
    const database = PostgresDatabase._of(
      {
        path,
        clusterName: this.clusterName,
        endpoints: this.endpoints,
        checkPlaintext: (grant) => this.checkPlaintextGrant(grant),
        keepsAcknowledgedWrites,
        withoutTransactions: this.props.preparesTransactions === true ? undefined : NO_PREPARED_TRANSACTIONS,
        users: this.users,
        keyRecordServer: { image: this.image, runAsUser: JOB_USER, mayHaveData: !this.adminAccess },
        captures: this.captures,
        addGroup: (group) => this.roleNames.addGroup(group, name),
      },
      name,
      options,
    );
    this.databases.push(database);
    declaredContents(this).databases.push({ name, extensions: options.extensions ?? [] });
    return database;
  }

  public addUser(name: string, options: PostgresUserOptions = {}): PostgresUser {
    const { path } = this.node;
    if (this.adminAccess) {
      checkUserRole(path, name);
      this.checkUserIsUnclaimed(name);
      checkUserOptions(path, name, options);
      this.checkSessionSettings(`addUser('${name}')`, options.config);
      this.roleNames.addUser(name, options.memberOf);
    } else {
      warnOfUnusedOptions(path, `addUser('${name}')`, options, MANAGED_USER_OPTIONS);
    }
    const login = this.adminAccess ? undefined : options.login;
    return this.users.add(name, {
      authentication: passwordAuthentication(options),
      credentials: this.resolveCredentials(name, { ...options, login }, userRole(name)),
      successorOf: options.successorOf,
      create: (credentials) => PostgresUser._of(name, credentials, options, credentials.systemName),
    });
  }

  public share(user: PostgresUser, chart: Chart, options: ShareOptions = {}): void {
    this.users.checkBelongsToCluster('share(user)', user);
    this.users.clients.share(user, chart, options);
  }

  public admit(peer: IConstruct): void {
    this.users.clients.admit(peer);
  }

  private checkSessionSettings(call: string, config: Record<string, string> | undefined): void {
    const { keepsAcknowledgedWrites, survives } = this.statedGuarantees;
    const hasStandbys = survives !== Failure.NONE;
    const server = { path: this.node.path, hasOperator: false, keepsAcknowledgedWrites, hasStandbys };
    this.addConflicts(resolveSessionSettings(server, call, config));
  }

  /** Returns another construct that manages the same server, and fulfils a condition. */
  private findOtherManager(matches: (other: ExistingPostgres) => boolean): ExistingPostgres | undefined {
    const { host, port } = this.directAddress;
    return managingConstructs(this.node.root).find(
      (other) =>
        other !== this &&
        other.directAddress.port === port &&
        isSameServer({ cluster: this, hosts: [host] }, { cluster: other, hosts: [other.directAddress.host] }) &&
        matches(other),
    );
  }

  private checkDatabaseIsUnclaimed(name: string): void {
    const other = this.findOtherManager(({ databases }) => databases.some(({ databaseName }) => databaseName === name));
    if (!other) return;
    refuse({
      path: this.node.path,
      what: `addDatabase('${name}')`,
      problem: `${other.node.path} manages this database on the same server, so the second setup Job would fail`,
      change: `write addDatabase('${this.namespaceName.replace(/-/g, '_')}_${name}'), or use the other's database with login instead of admin`,
    });
  }

  private checkUserIsUnclaimed(name: string): void {
    const other = this.findOtherManager(({ users }) => users.all.some(({ userName }) => userName === name));
    if (!other) return;
    refuse({
      path: this.node.path,
      what: `user '${name}'`,
      problem: `${other.node.path} manages this user on the same server, so the second setup Job would fail`,
      change: `grant with { user: cluster.addUser('${this.namespaceName}-${name}') }, or rename the capture that it belongs to`,
    });
  }

  private checkProgramNameIsUnique(): void {
    const other = this.findOtherManager(({ programName }) => programName === this.programName);
    if (!other) return;
    refuse({
      path: this.node.path,
      what: 'programName',
      problem: `${other.node.path} manages the same server as '${this.programName}' too, so each setup Job locks out the users of the other`,
      change: 'declare the server once, or give each its own programName before the first apply',
    });
  }

  private jobAccess(credentials: UserCredentials, database: string): JobAccess {
    const login = { ...taskLogin(this.server, credentials, 'PG'), destinations: this.directDestinations };
    return {
      image: this.image,
      address: this.directAddress,
      login,
      database,
      acceptsTransactionMode: acceptsRisk(Rule.SECURITY_LEAST_PRIVILEGE, this, TRANSACTION_MODE_RISK),
    };
  }

  private addSetupTask(access: JobAccess, { hashesPasswords = true }: PostgresAdmin): void {
    this.addTask(SETUP, () => {
      const { programName, databases } = this;
      const declared = { programName, databases, users: this.users.all, captures: this.captures.all };
      return this.users.connectionSecrets.extendTask(
        existingSetupTask(this.basePlan, access, declared, hashesPasswords),
      );
    });
  }

  private addSecretsTask(): void {
    this.addTask(SECRETS_TASK, () => this.users.connectionSecrets.asTask(this.basePlan, this.image, JOB_USER));
  }

  /**
   * Adds the task that watches the slots. Without an administrator, only the database of a capture is known to admit
   * the login.
   */
  private addCapturesTask(watched: WatchedCaptures): void {
    const access = this.adminAccess ?? this.jobAccess(this.server.login, watched.captures[0].database);
    this.addTask(CAPTURES, () => existingCapturesTask(access, watched));
  }
}

function checkNotAdminAndLogin(path: string, { admin, login }: ExistingPostgresProps): void {
  if (admin === undefined || login === undefined) return;
  refuse({
    path,
    what: 'login',
    problem: 'with admin, each client gets a user of its own',
    change:
      'remove login. For a database that exists already, write adopt, or describe the server a second time, with login and without admin',
  });
}

/**
 * Checks and returns `programName`. Only a few characters are allowed, because the name becomes part of a comment in
 * SQL.
 */
const PROGRAM_NAME = /^[\w./-]{1,200}$/;

function checkProgramName(path: string, name?: string): string | undefined {
  if (name === undefined || PROGRAM_NAME.test(name)) return name;
  return refuse({
    path,
    what: 'programName',
    got: formatValue(name),
    expected: 'letters, digits, underscores, dots, slashes and hyphens',
    change: `write programName: ${suggestValidSpelling(name, PROGRAM_NAME, 'staging/shop')}`,
  });
}

function checkNoImport(path: string, name: string, { importFrom }: PostgresDatabaseOptions): void {
  if (importFrom === undefined) return;
  refuse({
    path,
    what: `addDatabase('${name}').importFrom`,
    problem: 'only a declared cluster imports databases',
    change: "remove importFrom, and copy the data with pg_dump or with the provider's tools",
  });
}

/** The options that only the setup Job applies. */
const MANAGED_DATABASE_OPTIONS = [
  'extensions',
  'extensionSchemas',
  'initSql',
  'config',
  'connectionLimit',
  'locale',
] as const;
const MANAGED_USER_OPTIONS = ['config', 'connectionLimit', 'memberOf', 'createsDatabases'] as const;

function warnOfUnusedOptions<Options>(
  path: string,
  call: string,
  options: Options,
  names: readonly (keyof Options & string)[],
): void {
  const isSet = (value: unknown) => value === true || typeof value === 'number' || Object.keys(value ?? {}).length > 0;
  const unused = names.filter((name) => isSet(options[name]));
  if (unused.length === 0) return;
  warn('postgresql/options-need-admin', {
    path,
    what: call,
    problem: `without admin, no Job applies its ${unused.join(' and ')}`,
    change: 'apply them to the database yourself, or write admin instead of login',
  });
}

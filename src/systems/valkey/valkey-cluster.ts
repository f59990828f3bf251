import { Chart, Size } from 'cdk8s';
import { Construct, IConstruct } from 'constructs';
import { backupLogins } from './backup-tasks';
import { checkDatabaseIsUsed, connection, DIALECTS, urlFile, TLS_SWITCHES } from './connection';
import { ExistingValkeyProps } from './existing-options';
import { ExistingValkey } from './existing-valkey';
import { EXPORTER_USER } from './exporter';
import { ValkeyChannelOptions, ValkeyConnectOptions, ValkeyGrantOptions } from './grant-options';
import {
  ADMIN,
  PLAIN,
  PLAIN_PROXY_PORT,
  PLAIN_SERVER_PORT,
  PROXY_PORT,
  SENTINEL_PORT,
  SENTINEL_SERVICE,
  SERVER,
  SERVER_PORT,
  VALKEY_USER,
} from './identity';
import { resolveValkeyImages } from './images';
import { checkNotifications } from './notifications';
import { passwordMount } from './server';
import { valkeyPrivileges } from './user-privileges';
import { usersTask } from './users-task';
import { DEFAULT_MEMORY_BYTES, ValkeyEngine } from './valkey-engine';
import { IValkeyCluster } from './valkey-interface';
import { ValkeyOptions } from './valkey-options';
import { ValkeyUser, ValkeyUserOptions } from './valkey-user';
import { Guarantees } from '../../core/guarantees/guarantees';
import { refuse } from '../../core/guarantees/message';
import { addValidation } from '../../core/guarantees/validation';
import { Failure } from '../../core/plan';
import { dnsName } from '../../core/platform/network';
import { withResolvedTokens } from '../../core/props/resolve-tokens';
import { resolveResources } from '../../core/props/resources';
import { checkInRange } from '../../core/props/values';
import { markAsDevelopment } from '../../render/neighbours';
import { ClusterUsers } from '../../workloads/cluster/clients/cluster-users';
import { SECRETS_TASK } from '../../workloads/cluster/clients/connection-secrets';
import { passwordAuthentication } from '../../workloads/cluster/clients/credentials';
import { ShareOptions } from '../../workloads/cluster/clients/share-options';
import { encryptedHosts } from '../../workloads/cluster/clients/tls-requirement';
import { checkPlaintext, resolveUrlDialect, ACCEPT_PLAINTEXT } from '../../workloads/cluster/clients/url';
import { CommonClusterProps, DevelopmentClusterProps } from '../../workloads/cluster/cluster-props';
import { DataCluster } from '../../workloads/cluster/data-cluster';
import { DataStorage } from '../../workloads/cluster/data-storage';
import { MemberSize, withDevelopmentDefaults } from '../../workloads/cluster/development';
import { asClusterEngine } from '../../workloads/cluster/library-engine';
import { memberAddresses } from '../../workloads/cluster/members/addresses';

const DEVELOPMENT_SIZE: MemberSize = { cpuMillis: 50, memoryMebibytes: 128 };

/**
 * Properties of a `ValkeyCluster`. `replicas` counts the primary too: 1, or 3, 5 or 7 with Sentinel. Without
 * `resources`, a server has 1 GiB. Sentinel and the proxy add 192 MiB to each pod.
 *
 * The defaults of `guarantees` differ from those of other clusters: `keepsAcknowledgedWrites` is false, and true is
 * refused. One instance survives no failure and does not serve during maintenance.
 */
export interface ValkeyClusterProps extends CommonClusterProps, ValkeyOptions {
  /**
   * The volume of each server. With `DataStorage.persistent()`, servers add each write to the append-only file (AOF)
   * and sync it every second, so the data survives a stop of all pods. That needs four times the size of `maxMemory`;
   * less gets a warning, and less than twice the size is refused.
   * @default - none: a cache, whose data is only in memory
   */
  readonly storage?: DataStorage;
}

/**
 * Properties of `ValkeyCluster.development()`. Only `version` is required.
 */
export interface ValkeyDevelopmentProps extends DevelopmentClusterProps, ValkeyOptions {}

/**
 * Valkey or Redis, as a cache or with volumes: one server, or a primary with replicas that Sentinel promotes. One
 * address leads to the primary.
 */
export class ValkeyCluster extends DataCluster implements IValkeyCluster {
  /**
   * Declares Valkey for development: one server with 50m CPU, 128 MiB of memory and a volume of 2 GiB, which survives
   * no failure and evicts no keys. It has the same names and grants as a cluster from the constructor, and `props` can
   * override each value. It accepts 100 connections, and more with more memory.
   * @throws if the declaration is not valid; the error contains the construct's path, the problem and the fix
   */
  public static development(scope: Construct, id: string, props: ValkeyDevelopmentProps): ValkeyCluster {
    return markAsDevelopment(new ValkeyCluster(scope, id, withDevelopmentDefaults(props, DEVELOPMENT_SIZE)));
  }

  /**
   * Refers to a server that this program does not declare, such as ElastiCache. It takes the same grants, which give
   * workloads its address, its CA and a login of yours. **They limit nothing**, because the library creates no users
   * there.
   * @throws if a prop is not valid; the error contains the construct's path, the problem and the fix
   */
  public static existing(scope: Construct, id: string, props: ExistingValkeyProps): IValkeyCluster {
    return new ExistingValkey(scope, id, props);
  }

  /** The host name that leads to the primary: `sessions.shop.svc`. */
  public readonly host: string;
  /** The port of that address. It accepts only TLS. */
  public readonly port: number = SERVER_PORT;
  /** The addresses of the Sentinels, for clients that connect to the primary directly. Empty with one instance. */
  public readonly sentinels: string[];
  /** The name under which the Sentinels know the primary. */
  public readonly sentinelService: string = SENTINEL_SERVICE;
  private readonly users: ClusterUsers<ValkeyUser>;
  private readonly options: ValkeyOptions;

  /**
   * @throws if the declaration is not valid; the error contains the construct's path, the problem and the fix
   */
  constructor(scope: Construct, id: string, props: ValkeyClusterProps) {
    super(scope, id, {
      ...checkHasNoOperator(`${scope.node.path}/${id}`, props),
      // the plan contains a hash of the backups' address
      engine: asClusterEngine(new ValkeyEngine({ ...props, backup: withResolvedTokens(scope, props.backup) }, true)),
      guarantees: guaranteesWithDefaults(props),
      storage: props.storage ?? cacheSnapshotStorage(`${scope.node.path}/${id}`, props),
    });
    const owner = { name: this.clusterName, namespaceName: this.namespaceName };
    const replicated = props.replicas > 1;
    const plan = this._plan;
    const { script, proxy } = resolveValkeyImages(this.node.path, props, this._imageRegistry);
    const plainPorts = props.acceptsPlaintext ? [replicated ? PLAIN_PROXY_PORT : PLAIN_SERVER_PORT] : [];
    const libraryUsers = [...(props.metrics ? [EXPORTER_USER] : []), ...(props.backup ? backupLogins(props) : [])];
    this.options = props;
    this.host = dnsName(plan.site, `${this.clusterName}.${this.namespaceName}.svc`);
    this.sentinels = replicated ? memberAddresses(plan, SERVER, props.replicas, SENTINEL_PORT) : [];
    this.users = this._manageUsers<ValkeyUser>({
      serverCertificate: SERVER,
      reservedUsers: [ADMIN, SERVER, 'ca', 'default', ...libraryUsers.map(({ userName }) => userName)],
      addUser: (name) => this.addUser(name),
      port: () => SERVER_PORT,
      tls: {
        hosts: encryptedHosts(plan),
        switches: TLS_SWITCHES,
        withoutTls: `${props.acceptsPlaintext ? '' : `${ACCEPT_PLAINTEXT}, and `}connect to plaintextHost`,
      },
      morePorts: [...(replicated ? [PROXY_PORT, SENTINEL_PORT] : []), ...plainPorts],
      clientFiles: ({ userName }) => urlFile(userName, this.host, this.port),
      rights: (user) => user._plannedRights(),
      privileges: valkeyPrivileges,
      unlimited: (user) => (user?._passwordOnly ? 'password-only' : undefined),
      usersTask: (users) => usersTask(owner, script, [...users, ...libraryUsers]),
      // HAProxy's image has openssl. The wget of the task `users` can create a Secret, but can't change one.
      addSecretsTask: () =>
        this._addTask(SECRETS_TASK, () => this.users.connectionSecrets.asTask(plan, proxy, VALKEY_USER)),
      createsPasswords: true,
    });
    this.users.ensureUsersTask();
    const notifications = props.config?.['notify-keyspace-events'];
    if (notifications !== undefined) {
      addValidation(this, () =>
        checkNotifications(this.node.path, this.users.all, notifications, databaseCount(props)),
      );
    }
  }

  /**
   * The file with the CA certificate in the containers of a grant, for the values of a chart:
   * `/etc/valkey/sessions/trust/ca.crt`.
   */
  public get caFile(): string {
    return this.users.clients.caFile;
  }

  /**
   * The host name that leads to the primary without TLS, at the same port: `sessions-plain.shop.svc`.
   * @throws without `acceptsPlaintext`
   */
  public get plaintextHost(): string {
    if (!this.options.acceptsPlaintext) {
      refuse({
        path: this.node.path,
        what: 'plaintextHost',
        problem: 'the cluster accepts only TLS',
        change: 'write acceptsPlaintext: true, or use host',
      });
    }
    return dnsName(this._plan.site, `${this.clusterName}-${PLAIN}.${this.namespaceName}.svc`);
  }

  /**
   * Declares a user without permissions. A user that is no longer declared is disconnected and removed.
   * @throws if the name is declared twice or is not valid
   */
  public addUser(name: string, options: ValkeyUserOptions = {}): ValkeyUser {
    const authentication = passwordAuthentication(options);
    const hasSecret = authentication.secretName !== undefined;
    const context = { path: this.node.path, hasSentinels: this.sentinels.length > 0 };
    const user = this.users.add(name, {
      authentication,
      successorOf: options.successorOf,
      create: (credentials) => ValkeyUser._of(context, name, credentials, hasSecret, options.successorOf),
    });
    if (hasSecret) this._mountSecret(SERVER, passwordMount(name, user.secretName));
    return user;
  }

  /**
   * Lets a workload read keys. Its containers get the variables `VALKEY_HOST`, `VALKEY_PORT`, `VALKEY_USERNAME`,
   * `VALKEY_PASSWORD` and `VALKEY_CA_FILE`, and the network policy admits its pods.
   * @returns the workload's user
   */
  public grantRead(workload: IConstruct, options: ValkeyGrantOptions): ValkeyUser {
    const user = this.connect(workload, options, `read the keys ${options.keys}`);
    user.allowRead(options.keys);
    return user;
  }

  /**
   * Lets a workload read, write and delete keys. It is connected as by `grantRead()`.
   * @returns the workload's user
   */
  public grantReadWrite(workload: IConstruct, options: ValkeyGrantOptions): ValkeyUser {
    const user = this.connect(workload, options, `write the keys ${options.keys}`);
    user.allowReadWrite(options.keys);
    return user;
  }

  /**
   * Lets a workload publish and subscribe to channels. It is connected as by `grantRead()`.
   * @returns the workload's user
   */
  public grantChannels(workload: IConstruct, options: ValkeyChannelOptions): ValkeyUser {
    const user = this.connect(workload, options, `use the channels ${options.channels}`);
    user.allowChannels(options.channels);
    return user;
  }

  /**
   * Lets a workload use all keys and channels, and the commands `KEYS`, `SORT`, `FLUSHDB` and `CLIENT LIST`, as Celery,
   * RQ, BullMQ and Django's cache do. It can't administer the server. It is connected as by `grantRead()`.
   * @returns the workload's user
   */
  public grantFullAccess(workload: IConstruct, options: ValkeyConnectOptions = {}): ValkeyUser {
    const user = this.connect(workload, options, 'use all keys and channels');
    user.allowFullAccess();
    return user;
  }

  /**
   * Admits pods that are no workloads of this program in the network policy. They need the Secret of a user.
   * @param peer pods or namespaces of cdk8s-plus, such as `Pods.select()`
   */
  public admit(peer: IConstruct): void {
    this.users.clients.admit(peer);
  }

  /**
   * Provides the password of a user and the CA certificate in the namespace of a chart, and admits pods of that
   * namespace.
   * @throws if the cluster has no `secretSync`
   */
  public share(user: ValkeyUser, chart: Chart, options: ShareOptions = {}): void {
    this.users.checkBelongsToCluster('share(user)', user);
    this.users.clients.share(user, chart, options);
  }

  /** Gives a workload its user, variables and network access, but no permissions for keys or channels. */
  private connect(workload: IConstruct, options: ValkeyConnectOptions, permits: string): ValkeyUser {
    const { path } = this.node;
    const { database, passwordOnly, plaintext = false } = options;
    checkPlaintext(path, options, this.options.acceptsPlaintext);
    checkLogin(path, options, this.options);
    checkDatabaseIsUsed(path, options);
    const dialect = resolveUrlDialect(path, options, DIALECTS);
    const login = { host: plaintext ? this.plaintextHost : this.host, port: this.port, database, plaintext };
    const user = this.users.grant(workload, {
      ...options,
      permits,
      connection: ({ userName }, caFile) =>
        connection({ ...login, userName: passwordOnly ? undefined : userName, caFile }, dialect),
    });
    user._passwordOnly ||= passwordOnly === true;
    return user;
  }
}

/** Valkey's default for the setting `databases`. */
const DEFAULT_DATABASE_COUNT = 16;

function databaseCount({ config }: ValkeyOptions): number {
  return Number(config?.databases ?? DEFAULT_DATABASE_COUNT);
}

function checkLogin(path: string, { database = 0, passwordOnly }: ValkeyConnectOptions, options: ValkeyOptions): void {
  checkInRange(path, 'database', database, 0, databaseCount(options) - 1);
  if (passwordOnly && !options.acceptsPasswordOnly) {
    refuse({
      path,
      what: 'grant(workload)',
      problem: 'the grant has passwordOnly: true, which gives the workload all permissions of the administrator',
      change:
        "write acceptsPasswordOnly: true and acceptedRisks: [Risk.accept(Rule.SECURITY_AUTHENTICATED, 'the chart has no setting for a user')] on the cluster",
    });
  }
}

function checkHasNoOperator(path: string, props: ValkeyClusterProps): ValkeyClusterProps {
  if (props.operator === undefined) return props;
  return refuse({
    path,
    what: 'operator',
    problem: 'the library supports no operator for Valkey, because Sentinel does the failover',
    change: 'remove operator',
  });
}

function guaranteesWithDefaults({ replicas, guarantees = {} }: ValkeyClusterProps): Guarantees {
  const single = replicas === 1;
  const {
    survives = single ? Failure.NONE : undefined,
    servesDuringMaintenance = !single,
    keepsAcknowledgedWrites = false,
  } = guarantees;
  return { ...guarantees, survives, servesDuringMaintenance, keepsAcknowledgedWrites };
}

/**
 * Returns the ephemeral storage of a cache: twice its memory. A replica of a cache stores the snapshot that it receives
 * on its node, and deletes the former one afterwards.
 */
function cacheSnapshotStorage(path: string, { resources }: ValkeyClusterProps): DataStorage {
  const memoryBytes = resolveResources(path, resources).memoryBytes ?? DEFAULT_MEMORY_BYTES;
  return DataStorage.ephemeral(Size.kibibytes(Math.max(1024, Math.ceil((2 * memoryBytes) / 1024))));
}

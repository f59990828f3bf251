import { IConstruct } from 'constructs';
import { CassandraUser } from './cassandra-user';
import { CQL_PORT, DATACENTER, readerRole, writerRole } from './identity';
import { DatabaseFlow, ISink, ISource } from '../../core/flow';
import { FlowClient, FlowConnection, SinkUse } from '../../core/flow/flow-client';
import { Privilege } from '../../core/manifests/access-record';
import { ClusterUsers } from '../../workloads/cluster/clients/cluster-users';
import { databaseFlow } from '../../workloads/cluster/clients/database-flow';
import { PasswordGrantOptions } from '../../workloads/cluster/clients/grant-options';
import { Connection } from '../../workloads/cluster/clients/grant-values';
import { UserGrants } from '../../workloads/cluster/clients/user-grants';

/**
 * Options of a keyspace.
 */
export interface CassandraKeyspaceOptions {
  /**
   * Statements that create or extend tables, types and indexes, each with `IF NOT EXISTS`. They run in the keyspace,
   * and again whenever keyspaces or users change. An edited statement has no effect on an existing table: add an
   * `ALTER TABLE` instead.
   * @default - none: the workloads create their tables
   */
  readonly schema?: string[];
}

/**
 * Options of a grant.
 */
export interface CassandraGrantOptions extends PasswordGrantOptions {
  /**
   * The user as which the workload connects.
   * @default - that of an earlier grant, otherwise a new user with the workload's ID
   */
  readonly user?: CassandraUser;
  /**
   * The beginning of the variables' names: `USERS_` gives `USERS_CASSANDRA_PORT`. A workload that uses two clusters
   * needs it for one of them.
   * @default - none
   */
  readonly variablePrefix?: string;
}

/** The parts of a cluster that its keyspaces use. */
interface KeyspaceContext {
  readonly path: string;
  readonly clusterName: string;
  readonly contactPoints: string[];
  readonly keepsAcknowledgedWrites: boolean;
  readonly users: ClusterUsers<CassandraUser>;
}

const NO_TRANSACTIONS = {
  because: 'Cassandra has no transactions that span a checkpoint',
  change: 'write Sink.idempotent() if the program changes no counters and appends to no lists, or Sink.atLeastOnce()',
};

/**
 * A keyspace of a `CassandraCluster`, with NetworkTopologyStrategy. If it is removed from the program, it stays in
 * Cassandra with its data. In `reads` of a job or processor it gives `grantRead()`, and in `writes` it gives
 * `grantReadWrite()`.
 */
export class CassandraKeyspace implements ISource, ISink {
  /** @internal */
  public static _of(context: KeyspaceContext, keyspaceName: string, schema: string[]): CassandraKeyspace {
    return new CassandraKeyspace(context, keyspaceName, schema);
  }

  /** For each user with access, the role that is granted to it. @internal */
  public readonly _roleByUser = new UserGrants();

  private constructor(
    private readonly context: KeyspaceContext,
    /** Its name. */
    public readonly keyspaceName: string,
    /** @internal */
    public readonly _schema: string[],
  ) {}

  /** The name in messages: `users/profiles`. */
  public get flowName(): string {
    return `${this.context.clusterName}/${this.keyspaceName}`;
  }

  /**
   * Returns the keyspace for `reads` or `writes`, with options for the grant:
   * `profiles.withOptions({ variablePrefix: 'USERS_' })`.
   */
  public withOptions(options: CassandraGrantOptions): DatabaseFlow {
    return databaseFlow({
      flowName: this.flowName,
      keepsAcknowledgedWrites: this.context.keepsAcknowledgedWrites,
      withoutTransactions: NO_TRANSACTIONS,
      grantRead: (job) => this.allowRead(this.connect(job, options, 'read', true)),
      grantReadWrite: (job) => this.allowReadWrite(this.connect(job, options, 'write', true)),
    });
  }

  /** @internal */
  public _connectSource(client: FlowClient): FlowConnection {
    return this.withOptions({})._connectSource(client);
  }

  /** @internal */
  public _connectSink(client: FlowClient, use?: SinkUse): FlowConnection {
    return this.withOptions({})._connectSink(client, use);
  }

  /**
   * Lets a workload read and write all tables, and create new ones. It gets a user with a password, a network policy,
   * and the variables `CASSANDRA_CONTACT_POINTS`, `CASSANDRA_PORT`, `CASSANDRA_LOCAL_DATACENTER`, `CASSANDRA_KEYSPACE`,
   * `CASSANDRA_CONSISTENCY`, `CASSANDRA_USERNAME`, `CASSANDRA_PASSWORD` and `CASSANDRA_CA_FILE`. Variables that it
   * already has are kept. Set the driver's level to `CASSANDRA_CONSISTENCY`: with `keepsAcknowledgedWrites`, the
   * cluster refuses writes with `LOCAL_ONE`, which is the default of most drivers.
   * @param workload anything with pods, as `GrantOptions` lists
   * @throws if it is not such a workload, has no containers yet, or is in another namespace and the cluster has no
   * `secretSync`
   */
  public grantReadWrite(workload: IConstruct, options: CassandraGrantOptions = {}): CassandraUser {
    const user = this.connect(workload, options, 'write');
    this.allowReadWrite(user);
    return user;
  }

  /**
   * Lets a workload read all tables. It gets the same user and variables as with `grantReadWrite()`.
   * @param workload anything with pods, as `GrantOptions` lists
   */
  public grantRead(workload: IConstruct, options: CassandraGrantOptions = {}): CassandraUser {
    const user = this.connect(workload, options, 'read');
    this.allowRead(user);
    return user;
  }

  /** Gives write access to a user whose clients are not declared in this program. */
  public allowReadWrite(user: CassandraUser): void {
    this.context.users.checkBelongsToCluster('allowReadWrite(user)', user);
    this._roleByUser.set(user, writerRole(this.keyspaceName));
  }

  /** Gives read access to a user whose clients are not declared in this program. */
  public allowRead(user: CassandraUser): void {
    this.context.users.checkBelongsToCluster('allowRead(user)', user);
    if (!this._roleByUser.has(user)) this._roleByUser.set(user, readerRole(this.keyspaceName));
  }

  /** Returns a user's permissions on the keyspace, for the record of rights. @internal */
  public _privilegeOf(user: CassandraUser): Privilege | undefined {
    const role = this._roleByUser.get(user);
    if (role === undefined) return undefined;
    const actions = role === writerRole(this.keyspaceName) ? ['read', 'write', 'create tables'] : ['read'];
    return { type: 'keyspace', name: this.keyspaceName, actions };
  }

  /**
   * Gives a workload its user, variables and network access, but no permissions on the keyspace. `isFromFlow`: whether
   * the call comes from `reads` or `writes`.
   */
  private connect(
    workload: IConstruct,
    options: CassandraGrantOptions,
    action: string,
    isFromFlow = false,
  ): CassandraUser {
    return this.context.users.grant(workload, {
      ...options,
      permits: `${action} the keyspace ${this.keyspaceName}`,
      isFromFlow,
      connection: (user, caFile) => this.connection(user, caFile),
    });
  }

  private connection({ userName }: CassandraUser, caFile: string): Connection {
    const { contactPoints } = this.context;
    const port = String(CQL_PORT.containerPort);
    return {
      variables: {
        CASSANDRA_CONTACT_POINTS: contactPoints.join(),
        CASSANDRA_PORT: port,
        CASSANDRA_LOCAL_DATACENTER: DATACENTER,
        CASSANDRA_CONSISTENCY: 'LOCAL_QUORUM',
        CASSANDRA_USERNAME: userName,
        CASSANDRA_PASSWORD: { secretKey: 'password' },
        CASSANDRA_CA_FILE: caFile,
        CASSANDRA_KEYSPACE: this.keyspaceName,
      },
      values: { host: contactPoints.join(), port, username: userName, database: this.keyspaceName, caFile },
    };
  }
}

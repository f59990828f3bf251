import { IConstruct } from 'constructs';
import { connection, jdbcAccess, supportedDialects } from './clients/connection';
import { defaultEndpoint, endpointAddress, EndpointAddress, endpointChooser, Endpoints } from './clients/endpoints';
import { PostgresAdoption } from './existing/adoption/postgres-adoption';
import { ownerRole, readerRole, writerRole } from './identity';
import { PostgresImport } from './import/postgres-import';
import { keyRecord, KeyRecordServer } from './key-record';
import { PostgresEndpoint, PostgresGrantOptions } from './postgres-grant-options';
import { PostgresSchema } from './postgres-schema';
import { PostgresUser } from './postgres-user';
import { AccessGroups, AccessLevel } from './roles/access-groups';
import { checkSchemaName } from './setup/name-check';
import { DatabaseFlow, ICaptureSource, ISink, ISource } from '../../core/flow';
import { CaptureConnection, CaptureReader } from '../../core/flow/capture';
import { FlowClient, FlowConnection, SinkUse } from '../../core/flow/flow-client';
import { ClusterUsers } from '../../workloads/cluster/clients/cluster-users';
import { databaseFlow } from '../../workloads/cluster/clients/database-flow';
import { resolveUrlDialect } from '../../workloads/cluster/clients/url';
import { KeyRecord } from '../../workloads/keys/keys-task';

/**
 * Options of a database.
 */
export interface PostgresDatabaseOptions {
  /**
   * Extensions to create, such as `vector`. The image must contain them. An extension that is removed from the list
   * stays in the database.
   * @default - none
   */
  readonly extensions?: string[];
  /**
   * The schemas of `extensions`, such as `{ pg_stat_statements: 'extensions' }`. A missing schema is created. An
   * installed extension is moved if it allows that, and moves back when its entry is removed; with an operator, write
   * `public` instead.
   * @default - `public`
   */
  readonly extensionSchemas?: Record<string, string>;
  /**
   * Settings for new sessions in this database: `{ search_path: 'app, public' }`. A session can change them. A setting
   * that is removed gets its former value back.
   * @default - none
   */
  readonly config?: Record<string, string>;
  /**
   * The most connections that the database may have at a time, 1 or more. With an operator or on an existing server,
   * the setup Job needs one of them.
   * @default - no limit, or the one that a person has set
   */
  readonly connectionLimit?: number;
  /**
   * SQL that runs once, in one transaction, as the owner of the database. Later changes have no effect. The manifests
   * contain it, so it must not contain passwords. With `keepsAcknowledgedWrites`, an unlogged table causes a
   * warning, and turning `synchronous_commit` off an error.
   * @default - none
   */
  readonly initSql?: string[];
  /**
   * The locale for sorting and comparing text, such as `en_US.utf8`. It can't be changed after the database was
   * created.
   * @default 'C.UTF-8' - sorts by code point; in clusters that were created with version 17 or later, without the C
   * library of the image
   */
  readonly locale?: string;
  /**
   * A database of another server that a Job copies into this one, once. No client can connect until the copy is
   * complete. It needs the `locale` of the source. Remove `importFrom` afterwards. Only for declared clusters,
   * and not with `initSql`.
   * @default - the database starts empty
   */
  readonly importFrom?: PostgresImport;
  /**
   * Manages a database that exists, with its tables. The setup Job gives its objects to `ownerRole`, while the old
   * owner and the other logins keep working. It reports all obstacles before it changes anything. Only for an existing
   * server with `admin`, and not with `initSql` or `locale`.
   * @default - the Job refuses a database that it did not create
   */
  readonly adopt?: PostgresAdoption;
}

/** The parts of a declared or existing cluster that its databases use. */
interface DatabaseContext {
  readonly path: string;
  readonly clusterName: string;
  readonly endpoints: Endpoints;
  readonly keepsAcknowledgedWrites: boolean;
  /**
   * The reason why the server has no two-phase commits, and the fix. Undefined if it has them:
   * https://www.postgresql.org/docs/17/sql-prepare-transaction.html
   */
  readonly withoutTransactions?: { readonly because: string; readonly change: string };
  readonly users: ClusterUsers<PostgresUser>;
  readonly keyRecordServer: KeyRecordServer;
  readonly captures: { add(database: PostgresDatabase, reader: CaptureReader): CaptureConnection };
  /** @throws if a grant asks for connections without TLS, and the server accepts none */
  checkPlaintext(options: PostgresGrantOptions): void;
  /** @throws if another role has the name of this group of a database */
  addGroup(name: string): void;
}

/**
 * A database of a `PostgresCluster`. If it is removed from the program, it stays in PostgreSQL with its data. In
 * `reads` of a job or processor it gives `grantRead()`, and in `writes` it gives `grantReadWrite()`.
 */
export class PostgresDatabase implements ISource, ISink, ICaptureSource {
  /** @internal */
  public static _of(
    context: DatabaseContext,
    databaseName: string,
    options: PostgresDatabaseOptions,
  ): PostgresDatabase {
    return new PostgresDatabase(context, databaseName, options);
  }

  /** The group that owns the database. Users with `grantReadWrite()` are its members. */
  public readonly ownerRole: string;
  /** The group that can read all tables. */
  public readonly readerRole: string;
  /**
   * The group that can read and change rows, but owns nothing. It exists from the first `grantReadWriteData()` or
   * `allowReadWriteData()` on.
   */
  public readonly writerRole: string;
  /** The groups for the whole database: owner, reader and, if a grant needs it, writer. @internal */
  public readonly _groups: AccessGroups;
  /** @internal */
  public readonly _schemas: PostgresSchema[] = [];
  /** The groups of the database, and those of each schema. @internal */
  public readonly _scopes: AccessGroups[];
  /** For each user of a grant, whether one of its containers connects to the pooler. */
  private readonly usesPooler = new Map<PostgresUser, boolean>();

  private constructor(
    private readonly context: DatabaseContext,
    /** Its name. */
    public readonly databaseName: string,
    /** @internal */
    public readonly _options: PostgresDatabaseOptions,
  ) {
    this.ownerRole = ownerRole(databaseName);
    this.readerRole = readerRole(databaseName);
    this.writerRole = writerRole(databaseName);
    this._groups = new AccessGroups(databaseName, (role) => context.addGroup(role));
    this._scopes = [this._groups];
    this._groups.add('owner');
    this._groups.add('reader');
  }

  /** The names of the groups of the database and its schemas. @internal */
  public get _groupNames(): string[] {
    return this._scopes.flatMap(({ all }) => all.map(({ role }) => role));
  }

  /** Whether a user has access, and may use the pooler for it. @internal */
  public _hasPoolFor(user: PostgresUser): boolean {
    return this.usesPooler.get(user) ?? this._scopes.some((groups) => groups.findGroupOf(user));
  }

  /** The name in messages: `db/orders`. */
  public get flowName(): string {
    return `${this.context.clusterName}/${this.databaseName}`;
  }

  /**
   * Declares a schema, which is created unless it exists. It takes grants that cover no other schema.
   * @param name lower-case letters, digits and underscores; also `public`
   * @throws if the name is declared twice, would need quotes in SQL, or is too long for the names of its groups
   */
  public addSchema(name: string): PostgresSchema {
    const { context, databaseName } = this;
    const declared = this._schemas.map(({ schemaName }) => schemaName);
    checkSchemaName(context.path, databaseName, name, declared);
    const schema = PostgresSchema._of(
      {
        databaseName,
        connect: (workload, options, level, scope) => this.connect(workload, options, level, scope),
        checkUser: (call, user) => context.users.checkBelongsToCluster(call, user),
        addGroup: (role) => context.addGroup(role),
      },
      name,
    );
    this._schemas.push(schema);
    this._scopes.push(schema._groups);
    return schema;
  }

  /**
   * Returns the database for `reads` or `writes`, with options for the grant:
   * `orders.withOptions({ url: 'JDBC_URL', urlDialect: UrlDialect.JDBC })`.
   */
  public withOptions(options: PostgresGrantOptions): DatabaseFlow {
    const { keepsAcknowledgedWrites, withoutTransactions, users } = this.context;
    const login = { ...this.resolveAddress(options), caFile: users.clients.caFile };
    return databaseFlow({
      flowName: this.flowName,
      keepsAcknowledgedWrites,
      withoutTransactions,
      jdbc: options.accessOnly ? undefined : jdbcAccess(login, options.variablePrefix),
      grantRead: (job) => this.allowRead(this.connect(job, options, 'reader', undefined, true)),
      grantReadWrite: (job) => this.allowReadWrite(this.connect(job, options, 'owner', undefined, true)),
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

  /** Connects the Job of a `GeneratedSecret`, which records its keys here. @internal */
  public _connectKeyRecord(job: IConstruct, variablePrefix: string): KeyRecord {
    this.grantReadWrite(job, { endpoint: PostgresEndpoint.PRIMARY, variablePrefix });
    return keyRecord(this.context.keyRecordServer, this._options, variablePrefix);
  }

  /** @internal */
  public _connectCapture(reader: CaptureReader): CaptureConnection {
    return this.context.captures.add(this, reader);
  }

  /**
   * Lets a workload create, read and change all tables. Its sessions act as `ownerRole`, so row-level security does not
   * apply to them, and they see and cancel their own queries only after `SET ROLE NONE`. It gets a user with a
   * password, a network policy, and the variables `PGHOST`, `PGPORT`, `PGDATABASE`, `PGUSER`, `PGPASSWORD`, `PGSSLMODE`
   * and `PGSSLROOTCERT`. Variables that it already has are kept.
   * @param workload anything with pods, as `GrantOptions` lists
   * @throws if it is not such a workload, has no containers yet, or is in another namespace and the cluster has no
   * `secretSync`
   */
  public grantReadWrite(workload: IConstruct, options: PostgresGrantOptions = {}): PostgresUser {
    const user = this.connect(workload, options, 'owner');
    this.allowReadWrite(user);
    return user;
  }

  /**
   * Lets a workload select, insert, update and delete the rows of all tables, and create temporary tables. It can't
   * create, alter, truncate or drop other tables, row-level security applies to it, and it can see and cancel its own
   * queries. It gets the same user and variables as with `grantReadWrite()`.
   * @param workload anything with pods, as `GrantOptions` lists
   */
  public grantReadWriteData(workload: IConstruct, options: PostgresGrantOptions = {}): PostgresUser {
    const user = this.connect(workload, options, 'writer');
    this.allowReadWriteData(user);
    return user;
  }

  /**
   * Lets a workload read all tables. It gets the same user and variables as with `grantReadWrite()`.
   * @param workload anything with pods, as `GrantOptions` lists
   */
  public grantRead(workload: IConstruct, options: PostgresGrantOptions = {}): PostgresUser {
    const user = this.connect(workload, options, 'reader');
    this.allowRead(user);
    return user;
  }

  /** Gives write access to a user whose clients are not declared in this program. */
  public allowReadWrite(user: PostgresUser): void {
    this.context.users.checkBelongsToCluster('allowReadWrite(user)', user);
    this._groups.allow(user, 'owner');
  }

  /** Gives the access of `grantReadWriteData()` to a user whose clients are not declared in this program. */
  public allowReadWriteData(user: PostgresUser): void {
    this.context.users.checkBelongsToCluster('allowReadWriteData(user)', user);
    this._groups.allow(user, 'writer');
  }

  /** Gives read access to a user whose clients are not declared in this program. */
  public allowRead(user: PostgresUser): void {
    this.context.users.checkBelongsToCluster('allowRead(user)', user);
    this._groups.allow(user, 'reader');
  }

  /**
   * Gives a workload its user, variables and network access, but no privileges in the database. `isFromFlow`: whether
   * the call comes from `reads` or `writes`.
   */
  private connect(
    workload: IConstruct,
    options: PostgresGrantOptions,
    level: AccessLevel,
    scope = `the database ${this.databaseName}`,
    isFromFlow = false,
  ): PostgresUser {
    const { path, endpoints, users } = this.context;
    this.context.checkPlaintext(options);
    const chooseEndpoint = endpointChooser({ path, what: `grant(${workload.node.path})` }, endpoints, options, level);
    const dialect = resolveUrlDialect(path, options, supportedDialects(this.resolveAddress(options)));
    return users.grant(workload, {
      ...options,
      permits: `act as ${level} of ${scope}`,
      isFromFlow,
      connection: (user, caFile, runsToCompletion) => {
        const endpoint = chooseEndpoint(runsToCompletion);
        this.usesPooler.set(user, this.usesPooler.get(user) === true || endpoint === PostgresEndpoint.POOLER);
        const login = { ...this.resolveAddress({ ...options, endpoint }), role: user.roleName, caFile };
        const { urlKey, ...values } = connection(login, dialect, options);
        const isDefault = endpoint === defaultEndpoint(endpoints);
        return { ...values, urlKey: isDefault ? urlKey : `${urlKey}.${endpoint}`, destinations: login.destinations };
      },
    });
  }

  private resolveAddress({
    plaintext,
    endpoint,
  }: PostgresGrantOptions): EndpointAddress & { readonly database: string } {
    const { path, endpoints } = this.context;
    const address = endpointAddress({ path, what: 'endpoint' }, endpoints, endpoint ?? defaultEndpoint(endpoints));
    return { ...address, ...(plaintext === true && { sslMode: 'disable' }), database: this.databaseName };
  }
}

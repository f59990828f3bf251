import { IConstruct } from 'constructs';
import { ownerRole, readerRole, schemaGroupPrefix, writerRole } from './identity';
import { PostgresGrantOptions } from './postgres-grant-options';
import { PostgresUser } from './postgres-user';
import { AccessGroups, AccessLevel } from './roles/access-groups';

/** The parts of a database that its schemas use. */
interface SchemaContext {
  readonly databaseName: string;
  /** Gives a workload its user, variables and network access, but no privileges. */
  connect(workload: IConstruct, options: PostgresGrantOptions, level: AccessLevel, scope: string): PostgresUser;
  /** @throws if the user belongs to another cluster */
  checkUser(call: string, user: PostgresUser): void;
  addGroup(role: string): void;
}

/**
 * A schema of a `PostgresDatabase`. Its grants cover only this schema, and those of the database cover it too. If it is
 * removed from the program, it stays in PostgreSQL with its tables.
 */
export class PostgresSchema {
  /** @internal */
  public static _of(context: SchemaContext, schemaName: string): PostgresSchema {
    return new PostgresSchema(context, schemaName);
  }

  /** The group of the users with `grantReadWrite()`: `orders__mart_owner`. It owns the schema while it has members. */
  public readonly ownerRole: string;
  /** The group that can read the schema's tables. It exists from the first `grantRead()` or `allowRead()` on. */
  public readonly readerRole: string;
  /** The group that can read and change their rows. It exists from the first grant for it on. */
  public readonly writerRole: string;
  /** @internal */
  public readonly _groups: AccessGroups;

  private constructor(
    private readonly context: SchemaContext,
    /** Its name. */
    public readonly schemaName: string,
  ) {
    const prefix = schemaGroupPrefix(context.databaseName, schemaName);
    this.ownerRole = ownerRole(prefix);
    this.readerRole = readerRole(prefix);
    this.writerRole = writerRole(prefix);
    this._groups = new AccessGroups(prefix, (role) => context.addGroup(role), schemaName);
    this._groups.add('owner');
  }

  /**
   * Lets a workload own the schema: it can create tables, and read, change and drop all tables in it. It can alter only
   * those that it has created, and in `public` or a schema with extensions it can drop only those. It gets the same
   * user and variables as with a grant of the database.
   *
   * The database's readers can then read the tables that the user already has there. If the user later gets
   * `grantReadWrite()` on the database instead, its objects go to the database's owner, and a revert leaves them there.
   * @param workload anything with pods, as `GrantOptions` lists
   */
  public grantReadWrite(workload: IConstruct, options: PostgresGrantOptions = {}): PostgresUser {
    return this.grant(workload, options, 'owner');
  }

  /**
   * Lets a workload select, insert, update and delete the rows of the schema's tables.
   * @param workload anything with pods, as `GrantOptions` lists
   */
  public grantReadWriteData(workload: IConstruct, options: PostgresGrantOptions = {}): PostgresUser {
    return this.grant(workload, options, 'writer');
  }

  /**
   * Lets a workload read the schema's tables.
   * @param workload anything with pods, as `GrantOptions` lists
   */
  public grantRead(workload: IConstruct, options: PostgresGrantOptions = {}): PostgresUser {
    return this.grant(workload, options, 'reader');
  }

  /** Gives the access of `grantReadWrite()` to a user whose clients are not declared in this program. */
  public allowReadWrite(user: PostgresUser): void {
    this.context.checkUser('allowReadWrite(user)', user);
    this._groups.allow(user, 'owner');
  }

  /** Gives the access of `grantReadWriteData()` to a user whose clients are not declared in this program. */
  public allowReadWriteData(user: PostgresUser): void {
    this.context.checkUser('allowReadWriteData(user)', user);
    this._groups.allow(user, 'writer');
  }

  /** Gives the access of `grantRead()` to a user whose clients are not declared in this program. */
  public allowRead(user: PostgresUser): void {
    this.context.checkUser('allowRead(user)', user);
    this._groups.allow(user, 'reader');
  }

  private grant(workload: IConstruct, options: PostgresGrantOptions, level: AccessLevel): PostgresUser {
    const scope = `the schema ${this.context.databaseName}.${this.schemaName}`;
    const user = this.context.connect(workload, options, level, scope);
    this._groups.allow(user, level);
    return user;
  }
}

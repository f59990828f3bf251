import { ISecret } from 'cdk8s-plus-27';
import { userRole } from './identity';
import { UserCredentials } from '../../workloads/cluster/clients/credentials';

/**
 * Options of a user.
 */
export interface PostgresUserOptions {
  /**
   * A Secret in the cluster's namespace with the password under the key `password`. CloudNativePG also needs the type `kubernetes.io/basic-auth`, the role's
   * name under the key `username`, and the label `cnpg.io/reload: "true"`.
   * @default - a random password is created in the cluster, in the Secret `<cluster>-<user>-password`
   */
  readonly passwordSecret?: ISecret;
  /**
   * The user that this one replaces, in the same cluster. While both are declared, both have the grants of either, so
   * clients can move to the new password while the old one still works. `createsDatabases` is not passed on.
   * @default - none
   */
  readonly successorOf?: PostgresUser;
  /**
   * Whether it may create databases, as the test runners of Django and Rails do. For that it may connect to the database `postgres`, from where it
   * can also drop each database for which it has `grantReadWrite()`.
   * @default false
   */
  readonly createsDatabases?: boolean;
}

/**
 * A role that logs in with a password. It can only use the databases that are granted to it.
 */
export class PostgresUser {
  /** @internal */
  public static _of(userName: string, credentials: UserCredentials, options: PostgresUserOptions): PostgresUser {
    return new PostgresUser(
      userName,
      credentials,
      options.passwordSecret !== undefined,
      options.createsDatabases === true,
      options.successorOf,
    );
  }

  /** The name of its role in PostgreSQL: the user's name with underscores instead of hyphens. */
  public readonly roleName: string;
  /** The Secret with its password, under the key `password`. */
  public readonly secretName: string;
  /** The first user of its chain of `successorOf`, or itself. @internal */
  public readonly _original: PostgresUser;

  private constructor(
    /** The name under which it was declared. */
    public readonly userName: string,
    /** The location of its credentials. @internal */
    public readonly _credentials: UserCredentials,
    /** Whether the program names an existing Secret. @internal */
    public readonly _hasOwnSecret: boolean,
    /** @internal */
    public readonly _createsDatabases: boolean,
    successorOf?: PostgresUser,
  ) {
    this._original = successorOf?._original ?? this;
    this.roleName = userRole(userName);
    this.secretName = _credentials.secretName;
  }
}

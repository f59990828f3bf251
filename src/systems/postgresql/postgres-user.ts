import { ISecret } from 'cdk8s-plus-27';
import { userRole } from './identity';
import { UserCredentials } from '../../workloads/cluster/clients/credentials';
import { LoginSecret } from '../../workloads/cluster/existing/existing-props';

/**
 * Options of a user.
 */
export interface PostgresUserOptions {
  /**
   * A Secret in the cluster's namespace with the password under the key `password`. CloudNativePG also needs the type
   * `kubernetes.io/basic-auth`, the role's name under the key `username`, and the label `cnpg.io/reload: "true"`.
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
   * Whether it may create databases, as the test runners of Django and Rails do. For that it may connect to the
   * database `postgres`, from where it can also drop each database for which it has `grantReadWrite()`.
   * @default false
   */
  readonly createsDatabases?: boolean;
  /**
   * The user's own login on an existing server without `admin`. Other clusters ignore it and create the user, so that
   * one function can serve all.
   * @default - its name with `passwordSecret`, otherwise the `login` of the server
   */
  readonly login?: LoginSecret;
}

/**
 * A role that logs in with a password. It can only use the databases that are granted to it.
 */
export class PostgresUser {
  /** @internal */
  public static _of(
    userName: string,
    credentials: UserCredentials,
    options: PostgresUserOptions,
    roleName = userRole(userName),
  ): PostgresUser {
    return new PostgresUser(
      userName,
      roleName,
      credentials,
      options.passwordSecret !== undefined,
      options.createsDatabases === true,
      options.successorOf,
    );
  }

  /** The Secret with its password, under the key `password`, or under the `passwordKey` of its `login`. */
  public readonly secretName: string;
  /** The first user of its chain of `successorOf`, or itself. @internal */
  public readonly _original: PostgresUser;

  private constructor(
    /** The name under which it was declared. */
    public readonly userName: string,
    /**
     * The name of its role in PostgreSQL: the user's name with underscores instead of hyphens. With a `login` it is the
     * `username` of that, or the placeholder `{secretUsername}` if only the Secret has the name.
     */
    public readonly roleName: string,
    /** The location of its credentials. @internal */
    public readonly _credentials: UserCredentials,
    /** Whether the program names an existing Secret. @internal */
    public readonly _hasOwnSecret: boolean,
    /** @internal */
    public readonly _createsDatabases: boolean,
    successorOf?: PostgresUser,
  ) {
    this._original = successorOf?._original ?? this;
    this.secretName = _credentials.secretName;
  }
}

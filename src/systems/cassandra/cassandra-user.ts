import { ISecret } from 'cdk8s-plus-27';
import { UserCredentials } from '../../workloads/cluster/clients/credentials';

/**
 * Options of a user.
 */
export interface CassandraUserOptions {
  /**
   * An existing Secret with the password under the key `password`, in the cluster's namespace.
   * @default - a random password is created in the cluster
   */
  readonly passwordSecret?: ISecret;
  /**
   * The user that this one replaces, in the same cluster. While both are declared, both have the grants of either, so
   * clients can move to the new password while the old one still works.
   * The permission to alter or drop a table stays with the user that has created it.
   * @default - none
   */
  readonly successorOf?: CassandraUser;
}

/**
 * A role of a Cassandra cluster that can log in. It has only the permissions that keyspaces grant to it.
 */
export class CassandraUser {
  /** @internal */
  public static _of(userName: string, credentials: UserCredentials, options: CassandraUserOptions): CassandraUser {
    return new CassandraUser(userName, credentials, options.passwordSecret !== undefined, options.successorOf);
  }

  /** The Secret with its password, under the key `password`. */
  public readonly secretName: string;
  /** The first user of its chain of `successorOf`, or itself. @internal */
  public readonly _original: CassandraUser;

  private constructor(
    /** The name of its role. */
    public readonly userName: string,
    /** The location of its credentials. @internal */
    public readonly _credentials: UserCredentials,
    /** Whether the program names an existing Secret. @internal */
    public readonly _hasOwnSecret: boolean,
    successorOf?: CassandraUser,
  ) {
    this._original = successorOf?._original ?? this;
    this.secretName = _credentials.secretName;
  }
}

import { Authentication, UserCredentials } from './credentials';
import { TlsRequirement } from './tls-requirement';
import { Privilege, UnlimitedReason } from '../../../core/manifests/access-record';
import { PrincipalPlan, RightPlan, TaskPlan } from '../../../core/plan';

/** A user of a data system. */
export interface ClientUser {
  readonly userName: string;
  readonly _credentials: UserCredentials;
}

/**
 * The part of users and grants that differs between systems. An engine's construct passes it to
 * `DataCluster._manageUsers()` or `ExistingCluster.manageUsers()`.
 */
export interface ClientProtocol<User extends ClientUser> {
  /**
   * The short name of the certificate that the members show to clients. Undefined for an existing system, and without
   * TLS.
   */
  readonly serverCertificate?: string;
  /** Names that users can't have, because the cluster uses them for its own Secrets and logins. */
  readonly reservedUsers: string[];
  /** Further ports that all clients may connect to. */
  readonly morePorts?: number[];
  /** The addresses that need TLS. Synthesis warns of granted containers that turn it off for one of them. */
  readonly tls?: TlsRequirement;
  /** Whether the engine creates the Secrets with random passwords itself. Otherwise the task `passwords` does. */
  readonly createsPasswords?: boolean;
  /** Whether users log in with their certificates, even if the system accepts any subject. */
  readonly logsInByCertificate?: boolean;
  /** Declares a user for a workload, if its grant names no user. */
  addUser(name: string): User;
  /** Returns the option of a grant that names its user, for messages, unless that is `user`. */
  formatUserOption?(name: string): string;
  /** The port that accepts the credentials of a user. */
  port(user?: User): number;
  /**
   * The configuration files of a user's clients, by name. They are mounted as `config/`, beside `user/` and `trust/`.
   */
  clientFiles(user: User): Record<string, string>;
  /** The permissions of a user inside the system. */
  rights(user: User): RightPlan[];
  /** The same permissions, and those from its groups, for the record of rights. */
  privileges?(user: User): Privilege[];
  /**
   * The reason why the grants of a user limit nothing. Undefined if the system enforces them. It is also called for
   * clients without a user, which are otherwise anonymous.
   */
  unlimited?(user?: User): UnlimitedReason | undefined;
  /** The name of a user in that record, if users can share a login. */
  loginName?(user: User): string;
  /** Further fields of a user in the plan, such as its groups. */
  extraPrincipalFields?(user: User): Partial<PrincipalPlan>;
  /**
   * The task `users`, which creates the users and their permissions on built-in objects. Undefined if the engine
   * creates them in another way.
   */
  usersTask?(users: User[]): TaskPlan;
  /**
   * Adds the task that writes `ClusterUsers.connectionSecrets`, when the first grant needs one. Undefined if an
   * existing task writes them.
   */
  addSecretsTask?(): void;
}

/** A user to declare. `create` returns the system's own object for it. */
export interface NewUser<User> {
  readonly authentication: Authentication;
  /** Its credentials on an existing system. A declared cluster derives them from `authentication`. */
  readonly credentials?: UserCredentials;
  /** The user whose grants it shares. */
  readonly successorOf?: User;
  create(credentials: UserCredentials): User;
}

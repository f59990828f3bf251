import { KafkaAuthentication } from './kafka-authentication';
import { principalOf } from './subjects';
import { refuse } from '../../core/guarantees/message';
import { RightPlan } from '../../core/plan';
import { respelled } from '../../core/props/typed-values';
import { UserCredentials } from '../../workloads/cluster/clients/credentials';

/**
 * Options of a user.
 */
export interface KafkaUserOptions {
  /**
   * How the user authenticates.
   * @default - KafkaAuthentication.certificate()
   */
  readonly authentication?: KafkaAuthentication;
  /**
   * The user that this one replaces, in the same cluster. While both are declared, both have the permissions of
   * either. Clients can then move to the new password while the old one still works, because a Kafka user has only one password.
   * @default - none
   */
  readonly successorOf?: KafkaUser;
}

/**
 * A permission of a user, in Kafka's terms.
 */
export interface KafkaAcl {
  /** `TOPIC`, `GROUP` or `TRANSACTIONAL_ID`. */
  readonly resourceType: string;
  /** The resource name, or a prefix of resource names. */
  readonly resourceName: string;
  /** Whether the name is a prefix. */
  readonly prefixed: boolean;
  /** The operation, such as `READ`, `WRITE` or `DESCRIBE`. */
  readonly operation: string;
}

/**
 * A user of a Kafka cluster. It has only the permissions that are granted to it.
 */
export class KafkaUser {
  /** @internal */
  public static _of(
    path: string,
    userName: string,
    authentication: KafkaAuthentication,
    credentials: UserCredentials,
    successorOf?: KafkaUser,
  ): KafkaUser {
    return new KafkaUser(path, userName, authentication, credentials, successorOf?.acls);
  }

  /** Its name. */
  public readonly userName: string;
  /** The principal in Kafka: `User:CN=shop,OU=events,O=orders`, or `User:shop` with a password. */
  public readonly principal: string;
  /** The Secret with its certificate and key, or with its password. */
  public readonly secretName: string;
  /** How it authenticates. */
  public readonly authentication: KafkaAuthentication;
  /** The location of its credentials. @internal */
  public readonly _credentials: UserCredentials;

  private constructor(
    private readonly path: string,
    userName: string,
    authentication: KafkaAuthentication,
    credentials: UserCredentials,
    private readonly acls = new Map<string, KafkaAcl>(),
  ) {
    const { issued, systemName, secretName } = credentials;
    this.userName = userName;
    this.authentication = authentication;
    this._credentials = credentials;
    this.principal = issued ? principalOf(issued) : `User:${authentication.password ? '' : 'CN='}${systemName}`;
    this.secretName = secretName;
  }

  /** The permissions as part of the plan. @internal */
  public _plannedRights(): RightPlan[] {
    const grouped = new Map<string, KafkaAcl[]>();
    for (const right of this.rights) {
      const key = [right.resourceType, right.prefixed, right.resourceName].join(' ');
      grouped.set(key, [...(grouped.get(key) ?? []), right]);
    }
    return [...grouped.values()].map((acls) => ({
      resource: acls[0].resourceType,
      name: acls[0].resourceName,
      prefixed: acls[0].prefixed,
      operations: acls.map(({ operation }) => operation),
    }));
  }

  /** Whether the other user is this one, or one of them is the other's successor. @internal */
  public _sharesAclsWith(other: KafkaUser): boolean {
    return this.acls === other.acls;
  }

  /** The permissions, sorted by name. */
  public get rights(): KafkaAcl[] {
    return [...this.acls.keys()].sort().map((key) => this.acls.get(key)!);
  }

  /**
   * Grants the permission to write to a topic, and to use transactions with IDs that start with a prefix.
   */
  public allowProduce(topicName: string, transactionalIdPrefix?: string): void {
    this.allow('TOPIC', topicName, false, 'DESCRIBE', 'WRITE');
    if (transactionalIdPrefix !== undefined) {
      this.allow('TRANSACTIONAL_ID', transactionalIdPrefix, true, 'DESCRIBE', 'WRITE');
    }
  }

  /**
   * Grants the permission to read a topic in a consumer group.
   */
  public allowConsume(topicName: string, group: string): void {
    if (typeof group !== 'string' || group.length === 0 || /\s/.test(group)) {
      refuse({
        path: this.path,
        what: `grantConsume('${topicName}').group`,
        got: JSON.stringify(group) ?? 'nothing',
        expected: 'the name of a consumer group',
        change: `write { group: ${respelled(group, /^\S+$/, 'billing')} }`,
      });
    }
    this.allow('TOPIC', topicName, false, 'DESCRIBE', 'READ');
    this.allow('GROUP', group, false, 'READ');
  }

  /**
   * Grants the permissions on the internal topics of Kafka Streams. It needs DELETE to remove processed records from repartition topics.
   * Transactions are always allowed, so that running pods keep their permissions when the delivery guarantee changes.
   * @internal
   */
  public _allowInternalTopics(prefix: string): void {
    this.allow('TOPIC', prefix, true, 'CREATE', 'DELETE', 'DESCRIBE', 'DESCRIBE_CONFIGS', 'READ', 'WRITE');
    this.allow('TRANSACTIONAL_ID', prefix, true, 'DESCRIBE', 'WRITE');
  }

  /**
   * Grants the permissions of the workers of Kafka Connect: their group, their topics, and the transactions of their leader and of source tasks.
   * https://kafka.apache.org/43/kafka-connect/user-guide/#acl-requirements
   * @internal
   */
  public _allowConnectWorkers(group: string, topicNames: string[]): void {
    for (const name of topicNames) this.allow('TOPIC', name, false, 'DESCRIBE', 'DESCRIBE_CONFIGS', 'READ', 'WRITE');
    this.allow('GROUP', group, false, 'READ');
    this.allow('TRANSACTIONAL_ID', `connect-cluster-${group}`, false, 'DESCRIBE', 'WRITE');
    this.allow('TRANSACTIONAL_ID', `${group}-`, true, 'DESCRIBE', 'WRITE');
  }

  /** Grants the permissions with which a mirror reads topics and the positions of groups. It joins no group. @internal */
  public _allowMirrorSource(topicNames: string[], groups: string[]): void {
    for (const name of topicNames) this.allow('TOPIC', name, false, 'DESCRIBE', 'DESCRIBE_CONFIGS', 'READ');
    for (const group of groups) this.allow('GROUP', group, false, 'DESCRIBE');
  }

  /** Grants the permissions with which a mirror keeps its own topics, and commits the positions of groups, which needs READ. @internal */
  public _allowMirrorTarget(topicNames: string[], internalTopics: string[], groups: string[]): void {
    for (const name of internalTopics) this.allow('TOPIC', name, false, 'DESCRIBE', 'READ', 'WRITE');
    for (const group of groups) for (const name of topicNames) this.allowConsume(name, group);
  }

  private allow(resourceType: string, resourceName: string, prefixed: boolean, ...operations: string[]) {
    // the Job reads one permission per line, with fields separated by spaces
    if (!/^\S+$/.test(resourceName)) {
      refuse({
        path: this.path,
        what: `permission of '${this.userName}'`,
        got: `${resourceType} ${JSON.stringify(resourceName)}`,
        expected: 'a name or a prefix without spaces',
        change: 'remove the spaces',
      });
    }
    for (const operation of operations) {
      this.acls.set([resourceType, prefixed, resourceName, operation].join(' '), {
        resourceType,
        resourceName,
        prefixed,
        operation,
      });
    }
  }
}

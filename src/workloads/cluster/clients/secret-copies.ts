import { Chart } from 'cdk8s';
import { Construct, IConstruct } from 'constructs';
import { ClientSecrets } from './credentials';
import { ClientUser } from './protocol';
import { SecretSync } from './secret-sync';
import { refuse } from '../../../core/guarantees/message';
import { refuseUnlessAccepted } from '../../../core/guarantees/named-violations';
import { Rule } from '../../../core/guarantees/rule';
import { memoize } from '../../../core/manifests/lookups';
import { PlainObject } from '../../../core/manifests/write/plain-object';
import { CA_KEY } from '../../../render/builtin/init-containers/ca-bundle';
import { SecretCopy, secretCopy } from '../../../render/builtin/volumes/secret-copy';
import { secretRegister } from '../../../render/secret-register';

/** The name and namespace of a cluster. */
export interface ClusterName {
  readonly clusterName: string;
  readonly namespaceName: string;
}

/** The chart that gets the objects of a client, and their namespace. */
export interface ClientLocation {
  /** The call that connects the client, for messages. */
  readonly what: string;
  readonly chart: Chart;
  readonly namespaceName: string;
}

/**
 * Returns the name of a user's objects in other namespaces. No part can contain a dot, so two users never get the same
 * name.
 */
export function crossNamespaceName({ clusterName, namespaceName }: ClusterName, userName: string): string {
  return `${userName}.${clusterName}.${namespaceName}`;
}

const SECRET_SYNC_REMEDY =
  'write secretSync: SecretSync.externalSecrets() on the cluster, so that the External Secrets Operator copies the credentials';

/** The copies of each app. */
const copyIdsOfApp = memoize<Set<string>, IConstruct>(() => new Set());

/** Provides the credentials of users in the namespaces of their clients. */
export class SecretCopies<User extends ClientUser> {
  /** For each other namespace, the Secrets that it may read, with the keys that its clients need. */
  private readonly neededKeys = new Map<string, Map<string, string[]>>();

  /** `findCaSecret` returns a Secret with the certificate authority that other namespaces may read. */
  constructor(
    private readonly cluster: Construct & ClusterName,
    private readonly sync: SecretSync | undefined,
    private readonly findCaSecret: (user: User) => string | undefined,
  ) {}

  /**
   * Returns the Secrets of a user in a namespace. Another namespace than that of the cluster gets a copy, whose keys
   * have the names of the files.
   * @throws if a copy is needed, and the cluster has no `secretSync`
   */
  public provideSecrets(location: ClientLocation, user: User): ClientSecrets {
    const { cluster } = this;
    const { secretName, keys, password, trustKey, rootsImage } = user._credentials;
    const hasSecrets = secretName !== '' || user._credentials.trustSecretName !== undefined;
    if (location.namespaceName === cluster.namespaceName || !hasSecrets) return user._credentials;
    const refreshMinutes = this.refreshMinutes(location);
    const name = crossNamespaceName(cluster, user.userName);
    const trustSecretName = this.findCaSecret(user);
    const roleName = `${user.userName}.${cluster.clusterName}.for-${location.namespaceName}`;
    this.addCopy(location, { name, roleName, secretName, keys, trustSecretName, trustKey, refreshMinutes });
    this.addNeededKeys(location, secretName, Object.values(keys ?? { password }));
    this.addNeededKeys(location, trustSecretName, [trustKey ?? CA_KEY]);
    return { secretName: secretName && name, trustSecretName: trustSecretName && name, rootsImage };
  }

  /** Refuses a copy whose original also has the credentials of others, because a Role can't be limited to keys. */
  public checkOriginalsHaveNoOtherKeys(): void {
    const { cluster } = this;
    for (const [reader, secrets] of this.neededKeys) {
      for (const [name, needed] of secrets) {
        const exposed = secretRegister(cluster)
          .keysOf({ namespaceName: cluster.namespaceName, name })
          .find(({ key, besideOwnPassword }) => !needed.includes(key!) && !besideOwnPassword);
        if (!exposed) continue;
        refuseUnlessAccepted(Rule.SECURITY_LEAST_PRIVILEGE, `Secret ${name} for ${reader}`, {
          path: cluster.node.path,
          what: 'secretSync',
          problem: `to copy ${needed.join(', ')}, the namespace ${reader} may read the whole Secret ${name}, which also has the key ${exposed.key} for ${exposed.source}`,
          change: `move ${needed.join(', ')} to a separate Secret`,
        });
      }
    }
  }

  private addNeededKeys({ namespaceName }: ClientLocation, secretName: string | undefined, keys: string[]): void {
    if (!secretName) return;
    const secrets = this.neededKeys.get(namespaceName) ?? new Map<string, string[]>();
    secrets.set(secretName, [...new Set([...(secrets.get(secretName) ?? []), ...keys])]);
    this.neededKeys.set(namespaceName, secrets);
  }

  /**
   * Returns the name of the Secret that the cluster's Job must write, so that a namespace has it under the given name.
   * @throws if a copy is needed, and the cluster has no `secretSync`
   */
  public sourceSecretFor(location: ClientLocation, targetName: string): string {
    const { cluster } = this;
    if (location.namespaceName === cluster.namespaceName) return targetName;
    const original = `${targetName}.for-${location.namespaceName}`;
    const refreshMinutes = this.refreshMinutes(location);
    this.addCopy(location, {
      name: `${targetName}.from-${cluster.namespaceName}`,
      targetName,
      roleName: original,
      secretName: original,
      refreshMinutes,
    });
    return original;
  }

  private refreshMinutes({ what, chart, namespaceName }: ClientLocation): number {
    // Helm renders `.Release.Namespace` as `default`, whatever the namespace of the cdk8s chart is.
    const mayBeFromHelm = namespaceName === 'default' && chart.namespace === this.cluster.namespaceName;
    return (
      this.sync?._refreshMinutes ??
      refuse({
        path: this.cluster.node.path,
        what,
        got: `a workload in the namespace ${namespaceName}`,
        expected: `${this.cluster.namespaceName}, because a pod can't mount a Secret of another namespace`,
        change: mayBeFromHelm
          ? `write namespace: '${chart.namespace}' in the props of its Helm, or in its metadata. If it must stay there, ${SECRET_SYNC_REMEDY}`
          : SECRET_SYNC_REMEDY,
      })
    );
  }

  /**
   * Adds the objects that copy a Secret into a client's namespace. Clusters of one namespace may write keys of the same
   * Secret, which is copied once.
   */
  private addCopy(
    { chart, namespaceName }: ClientLocation,
    copy: Omit<SecretCopy, 'sourceNamespace' | 'targetNamespace'>,
  ): void {
    const id = `${copy.name}-in-${namespaceName}`;
    const copyIds = copyIdsOfApp(this.cluster.node.root);
    if (copyIds.has(id)) return;
    copyIds.add(id);
    const { source, target } = secretCopy({
      ...copy,
      sourceNamespace: this.cluster.namespaceName,
      targetNamespace: namespaceName,
    });
    for (const manifest of source) new PlainObject(this.cluster, `${manifest.kind}-${id}`, manifest);
    for (const manifest of target) new PlainObject(chart, `${manifest.kind}-${id}`, manifest);
  }
}

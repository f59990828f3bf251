import { ApiObject, Chart } from 'cdk8s';
import { Construct } from 'constructs';
import { ClientUser } from './protocol';
import { SecretSync } from './secret-sync';
import { refuse } from '../../../core/guarantees/message';
import { secretCopy } from '../../../render/builtin/secret-copy';

/** The name and namespace of a cluster. */
export interface ClusterName {
  readonly clusterName: string;
  readonly namespaceName: string;
}

/** The Secrets that a client mounts. */
export interface ClientSecrets {
  readonly secretName: string;
  /** The Secret with the key `ca.crt`. Undefined if clients read that key in `user/`. */
  readonly trustSecretName?: string;
}

/** The chart that gets the objects of a client, and their namespace. */
export interface ClientPlace {
  /** The call that connects the client, for messages. */
  readonly what: string;
  readonly chart: Chart;
  readonly namespaceName: string;
}

/** Returns the name of a user's objects in other namespaces. No part can contain a dot, so two users never get the same name. */
export function copyName({ clusterName, namespaceName }: ClusterName, userName: string): string {
  return `${userName}.${clusterName}.${namespaceName}`;
}

/** Provides the credentials of users in the namespaces of their clients. */
export class SecretCopies<User extends ClientUser> {
  private readonly copied = new Set<string>();

  /** `trust` returns a Secret with the certificate authority that other namespaces may read. */
  constructor(
    private readonly cluster: Construct & ClusterName, private readonly sync: SecretSync | undefined,
    private readonly trust: (user: User) => string | undefined,
  ) {}

  /**
   * Returns the Secrets of a user in a namespace. Another namespace than that of the cluster gets a copy.
   * @throws if a copy is needed, and the cluster has no `secretSync`
   */
  public secretsIn({ what, chart, namespaceName }: ClientPlace, user: User): ClientSecrets {
    const { cluster, sync } = this;
    if (namespaceName === cluster.namespaceName) return user._credentials;
    if (!sync) {
      refuse({
        path: cluster.node.path,
        what,
        got: `a workload in the namespace ${namespaceName}`,
        expected: `${cluster.namespaceName}, because a pod can't mount a Secret of another namespace`,
        change: 'write secretSync: SecretSync.externalSecrets() on the cluster, so that the External Secrets Operator copies the credentials',
      });
    }
    const name = copyName(cluster, user.userName);
    const trustSecretName = this.trust(user);
    const id = `${name}-in-${namespaceName}`;
    if (!this.copied.has(id)) {
      this.copied.add(id);
      const { source, target } = secretCopy({
        name,
        roleName: `${user.userName}.${cluster.clusterName}.for-${namespaceName}`,
        from: cluster.namespaceName,
        to: namespaceName,
        secretName: user._credentials.secretName,
        trustSecretName,
        refreshMinutes: sync._refreshMinutes,
      });
      for (const manifest of source) new ApiObject(cluster, `${manifest.kind}-${id}`, manifest);
      for (const manifest of target) new ApiObject(chart, `${manifest.kind}-${id}`, manifest);
    }
    return { secretName: name, trustSecretName: trustSecretName && name };
  }
}

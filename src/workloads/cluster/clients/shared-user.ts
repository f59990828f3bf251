import { Construct, IConstruct } from 'constructs';
import { ClientMounts } from './client-mounts';
import { copyName } from './secret-copies';
import { refuse } from '../../../core/guarantees/message';
import { workloadOf } from '../../../core/props/cdk8s-plus';
import { isNamespaceName } from '../../../core/props/namespace';
import { shown } from '../../../core/props/values';

/**
 * Options of `share()`.
 */
export interface ShareOptions {
  /**
   * Labels of the pods that the network policy admits.
   * @default - all pods of the namespace
   */
  readonly podLabels?: Record<string, string>;
}

/**
 * Properties of a `SharedUser`. The team that runs the cluster provides the values.
 */
export interface SharedUserProps {
  /** The system in lower case, such as `kafka`. */
  readonly system: string;
  /** The name of the cluster. */
  readonly clusterName: string;
  /** The namespace of the cluster. */
  readonly clusterNamespace: string;
  /** The name of the user. */
  readonly userName: string;
}

const EXAMPLE: SharedUserProps = { system: 'kafka', clusterName: 'events', clusterNamespace: 'orders', userName: 'report' };

/**
 * A user of a cluster that another program declares. That program calls `share()` for this namespace, which creates the credentials, the
 * configuration and the network policy. This construct only mounts them.
 */
export class SharedUser extends Construct {
  /** The name of both the Secret with the credentials and the ConfigMap with the configuration: `<user>.<cluster>.<namespace>`. */
  public readonly objectName: string;
  /** The folder with `config/`, `user/` and `trust/`: `/etc/<system>/<cluster>`. */
  public readonly mountPath: string;
  private readonly mounts: ClientMounts;

  /**
   * @throws if a name is missing or not valid
   */
  constructor(scope: Construct, id: string, props: SharedUserProps) {
    super(scope, id);
    for (const [what, example] of Object.entries(EXAMPLE)) {
      const name = props?.[what as keyof SharedUserProps];
      if (typeof name === 'string' && isNamespaceName(name)) continue;
      refuse({ path: this.node.path, what, got: shown(name), expected: 'lower-case letters, digits and hyphens, at most 63', change: `write ${what}: '${example}'` });
    }
    this.objectName = copyName({ clusterName: props.clusterName, namespaceName: props.clusterNamespace }, props.userName);
    this.mounts = new ClientMounts(this, props.system, props.clusterName);
    this.mountPath = this.mounts.path;
  }

  /**
   * Mounts the user's files into the containers and sidecars of a workload.
   * @param workload a Deployment or another workload of any cdk8s-plus version
   * @throws if it is not such a workload, or has no containers yet
   */
  public connect(workload: IConstruct): void {
    const client = workloadOf(this.node.path, 'connect(workload)', workload);
    this.mounts.checkContainers(client);
    this.mounts.mount(client, this.objectName, { secretName: this.objectName, trustSecretName: this.objectName });
  }
}

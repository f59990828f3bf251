import { ExistingOperatorOptions, InstalledOperatorProps } from '../../../operators/install/operator-props';
import { IInstalledOperator } from '../../../render/operator/installed-operator';

/**
 * The namespaces that k8ssandra-operator and its cass-operator watch.
 */
export interface K8ssandraWatchOptions {
  /**
   * The namespaces with Cassandra clusters. If one of them is not the operator's own, its chart grants cluster-wide
   * permissions. An operator that this app installs also watches its own namespace, because it can't create clusters
   * with backups otherwise.
   * @default - the namespace of the operator
   */
  readonly watches?: string[];
  /**
   * Whether it watches all namespaces, with cluster-wide permissions.
   * @default false
   */
  readonly watchesAll?: boolean;
}

/**
 * Properties of a `K8ssandraOperator`. Set `install` to `OperatorInstall.argoCd()` or `OperatorInstall.flux()`, because
 * the project publishes no file with manifests. `resources` and `pods` apply to both operators.
 */
export interface K8ssandraOperatorProps extends InstalledOperatorProps, K8ssandraWatchOptions {
  /**
   * An existing cert-manager that issues the certificates of the webhooks.
   * @default - the CertManager of this app, which is required
   */
  readonly certManager?: IInstalledOperator;
}

/**
 * A k8ssandra-operator that is installed elsewhere.
 */
export interface ExistingK8ssandraOptions extends ExistingOperatorOptions, K8ssandraWatchOptions {}

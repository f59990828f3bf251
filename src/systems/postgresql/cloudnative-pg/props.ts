import { ExistingOperatorOptions, InstalledOperatorProps } from '../../../operators/install/operator-props';
import { IInstalledOperator } from '../../../render/operator/installed-operator';

/**
 * The namespaces that CloudNativePG watches.
 */
export interface CloudNativePgWatchOptions {
  /**
   * The namespaces with PostgreSQL clusters. An installed operator also watches its own namespace, where it finds
   * plugins. It has cluster-wide permissions in any case.
   * @default - all namespaces
   */
  readonly watches?: string[];
}

/**
 * Properties of a `CloudNativePg`.
 */
export interface CloudNativePgProps extends InstalledOperatorProps, CloudNativePgWatchOptions {
  /**
   * The version of the Helm chart whose app version is `version`: `0.29.0` for `1.30.0`. `OperatorInstall.argoCd()` and
   * `OperatorInstall.flux()` require it, because the project numbers its charts separately.
   * @default - none
   */
  readonly chartVersion?: string;
  /**
   * Also installs this version of the Barman Cloud plugin, such as `0.15.0`, in the same way and namespace. Clusters
   * with `backup` or `restore` need it. It needs cert-manager. The name for vendoring is `plugin-barman-cloud`.
   * @default - not installed
   */
  readonly backupPluginVersion?: string;
  /**
   * The version of the Helm chart whose app version is `backupPluginVersion`. `OperatorInstall.argoCd()` and
   * `OperatorInstall.flux()` require it.
   * @default - none
   */
  readonly backupPluginChartVersion?: string;
  /**
   * An existing cert-manager that issues the certificates of the backup plugin.
   * @default - the CertManager of this app, which `backupPluginVersion` requires
   */
  readonly certManager?: IInstalledOperator;
}

/**
 * A CloudNativePG that is installed elsewhere.
 */
export interface ExistingCloudNativePgOptions extends ExistingOperatorOptions, CloudNativePgWatchOptions {}

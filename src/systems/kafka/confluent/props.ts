import { ExistingOperatorOptions, InstalledOperatorProps } from '../../../operators/install/operator-props';

/**
 * The namespaces that Confluent for Kubernetes watches.
 */
export interface ConfluentWatchOptions {
  /**
   * The namespaces with Kafka clusters. An operator that this app installs also watches its own namespace, because the
   * chart requires that.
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
 * Properties of a `ConfluentOperator`. Set `install` to `OperatorInstall.argoCd()` or `OperatorInstall.flux()`, because
 * Confluent publishes only a chart.
 */
export interface ConfluentOperatorProps extends InstalledOperatorProps, ConfluentWatchOptions {
  /**
   * The version of the chart that installs `version`. Confluent numbers its charts separately.
   * @default - 0.2038.1 for 3.4.0; other versions require it
   */
  readonly chartVersion?: string;
  /**
   * The name of a Secret in the operator's namespace, with the licence under the key `license.txt`. All clusters of the
   * operator use it.
   * @default - none: the trial ends after 30 days, and synthesis prints a warning
   */
  readonly licenseSecret?: string;
}

/**
 * A Confluent for Kubernetes that is installed elsewhere.
 */
export interface ExistingConfluentOptions extends ExistingOperatorOptions, ConfluentWatchOptions {
  /**
   * Whether the operator was installed with a licence that its clusters use too.
   * @default false - the trial ends after 30 days, and synthesis prints a warning
   */
  readonly globalLicense?: boolean;
}

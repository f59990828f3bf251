import { ExistingOperatorOptions, InstalledOperatorProps } from '../../../operators/install/operator-props';
import { IInstalledOperator } from '../../../render/operator/installed-operator';

/**
 * The namespaces that Strimzi watches.
 */
export interface StrimziWatchOptions {
  /**
   * The namespaces with Kafka clusters. Strimzi gets permissions there. With Helm it also gets them in its own
   * namespace, because the chart always adds it.
   * @default - the namespace of the operator
   */
  readonly watches?: string[];
  /**
   * Whether it watches all namespaces, with cluster-wide permissions.
   * @default false
   */
  readonly watchesAll?: boolean;
  /**
   * Whether Strimzi's Drain Cleaner is installed elsewhere. It rejects evictions, and Strimzi restarts the pods one by
   * one instead. While it doesn't answer, only the PodDisruptionBudget limits evictions.
   * @default false
   */
  readonly drainCleaner?: boolean;
}

/**
 * Properties of a `StrimziOperator`.
 */
export interface StrimziOperatorProps extends InstalledOperatorProps, StrimziWatchOptions {
  /**
   * Also installs this version of Strimzi's Drain Cleaner, such as `1.6.1`, in the same way and namespace, and with the
   * same number of pods. It rejects evictions, and Strimzi restarts the pods one by one instead. It needs cert-manager,
   * and node drains need one node more than there are pods that must run on different nodes. With two pods, drains
   * continue while one of them is evicted itself. The name for vendoring is `strimzi-drain-cleaner`.
   * @default - not installed
   */
  readonly drainCleanerVersion?: string;
  /**
   * An existing cert-manager that issues the certificate of the Drain Cleaner.
   * @default - the CertManager of this app, which `drainCleanerVersion` requires
   */
  readonly certManager?: IInstalledOperator;
}

/**
 * A Strimzi that is installed elsewhere.
 */
export interface ExistingStrimziOptions extends ExistingOperatorOptions, StrimziWatchOptions {}

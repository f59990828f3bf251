import { Renderer } from '../renderer';

/**
 * An operator in a Kubernetes cluster, whether this app installs it or not.
 */
export interface IInstalledOperator {
  /** The operator's short name, such as `strimzi`. */
  readonly operatorName: string;
  /** Its version, such as `1.2.0`. */
  readonly version: string;
  /** The namespace in which it runs. */
  readonly namespaceName: string;
  /**
   * The namespaces that it watches.
   * @default - all
   */
  readonly watchedNamespaces?: string[];
  /**
   * @param path the path of the caller, for the message
   * @param kubernetesMinor 34 for 1.34
   * @throws if the operator does not watch the namespace, in which it would ignore custom resources, or does not
   * support the version of Kubernetes
   * @internal
   */
  _checkUsable(path: string, namespaceName: string, kubernetesMinor?: number): void;
}

/**
 * An operator that runs clusters: `StrimziOperator.existing({ ... })`, or the construct that installs it.
 */
export interface IClusterOperator extends IInstalledOperator {
  /** @internal */
  _renderer(path: string): Renderer;
}

/**
 * An operator that runs stream processors: `FlinkOperator.existing({ ... })`, or the construct that installs it.
 */
export interface IStreamOperator extends IInstalledOperator {
  /** @internal */
  _renderer(path: string): Renderer;
}

/**
 * An operator that runs batch jobs: `SparkOperator.existing({ ... })`, or the construct that installs it.
 */
export interface IBatchOperator extends IInstalledOperator {
  /** @internal */
  _renderer(path: string): Renderer;
}

/**
 * An operator that runs training jobs: `TrainingOperator.existing({ ... })`, or the construct that installs it.
 */
export interface ITrainingController extends IInstalledOperator {
  /** @internal */
  _renderer(path: string): Renderer;
}

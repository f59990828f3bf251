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
   * Checks that the operator watches a namespace.
   *
   * @param path the path of the caller, for the message
   * @param namespaceName the namespace of the custom resources
   * @throws if it does not watch the namespace, because the API server would accept the custom resources, but no
   * operator would process them
   * @internal
   */
  _checkWatches(path: string, namespaceName: string): void;
  /**
   * Checks that the operator supports a version of Kubernetes.
   *
   * @param path the path of the caller, for the message
   * @param minor the minor version, 34 for 1.34
   * @throws if the version is not supported
   * @internal
   */
  _checkKubernetes(path: string, minor?: number): void;
}

import { ContainerResources } from 'cdk8s-plus-27';
import { OperatorInstall } from './operator-install';
import { PodOptions } from '../../core/plan';
import { Platform } from '../../core/platform/platform';

/**
 * Properties of all operators that the library can install.
 */
export interface InstalledOperatorProps {
  /**
   * The version in the project's notation: `1.2.0`. With `OperatorInstall.vendored()` it must be the vendored version.
   */
  readonly version: string;
  /**
   * The namespace of the operator. It must exist.
   * @default - the namespace of the chart
   */
  readonly namespaceName?: string;
  /**
   * How the operator is installed.
   * @default OperatorInstall.vendored()
   */
  readonly install?: OperatorInstall;
  /**
   * Number of pods for each Deployment: a whole number of 1 or more. Several pods elect a leader. They run on different
   * nodes if possible, and node drains evict one after the other.
   * @default - the number in the release, 1
   */
  readonly replicas?: number;
  /**
   * CPU and memory of the controller. A single value of the memory is both request and limit.
   * @default - the resources of the release
   */
  readonly resources?: ContainerResources;
  /**
   * Labels, node selectors, tolerations, environment variables and other additions to all pods. Sidecars and mounts are
   * not supported with Helm.
   * @default - the `pods` of the platform, with which these are merged
   */
  readonly pods?: PodOptions;
  /**
   * Registry, with an optional path, that replaces the host of all images: `registry.example.com/mirror`.
   * @default - the `imageRegistry` of the platform, otherwise the registries of the release
   */
  readonly imageRegistry?: string;
  /**
   * Whether network policies allow only the API server (for webhooks) and Prometheus to connect to the pods. With Helm
   * the chart decides.
   * @default true
   */
  readonly networkPolicies?: boolean;
  /**
   * The namespace of the Prometheus server. Not supported with Helm.
   * @default 'monitoring'
   */
  readonly collectorNamespace?: string;
  /**
   * The platform: its Kubernetes version and zones.
   * @default - the platform that is applied to an enclosing construct, otherwise Kubernetes 1.27 without known zones
   */
  readonly platform?: Platform;
}

/**
 * An operator that is installed elsewhere.
 */
export interface ExistingOperatorOptions {
  /**
   * The installed version with three numbers. docs/reference/versions.md lists the accepted versions of each operator.
   */
  readonly version: string;
  /**
   * The namespace of the operator.
   * @default - a namespace with the operator's usual name, see the method with these options
   */
  readonly namespaceName?: string;
}

import { Duration, Size } from 'cdk8s';
import { ContainerLimits } from './limits';
import { EgressOptions, PodOptions, ServiceMesh } from '../plan';

/**
 * The CPU and memory that pods can request on a node: its `allocatable` resources, less the requests of DaemonSets.
 */
export interface NodeSize {
  /** The number of cores, such as 7.5. */
  readonly cores: number;
  /** The memory. */
  readonly memory: Size;
}

/**
 * Options that all platforms have.
 */
export interface PlatformOptions {
  /**
   * The oldest Kubernetes version to which the manifests are applied, such as `1.34`.
   * The manifests use no newer fields. Must be 1.27 or later.
   *
   * @default - unknown: the manifests use only fields of 1.27, and no operator is refused for its minimum
   */
  readonly kubernetesVersion?: string;

  /**
   * The DNS domain of the Kubernetes cluster, which is the last part of the full names of Services (`clusterDomain` of
   * the kubelet). Certificates contain these names.
   *
   * @see https://kubernetes.io/docs/concepts/services-networking/dns-pod-service/
   * @default 'cluster.local'
   */
  readonly clusterDomain?: string;

  /**
   * Whether host names end with the cluster's domain: `events.orders.svc.cluster.local`. Set it if pods have `ndots` of
   * 3 or less. Alpine images, such as Kafka's, then can't resolve names that end in `.svc`. Certificates contain both
   * forms, so an installed cluster only restarts its pods.
   *
   * @default false
   */
  readonly fullDnsNames?: boolean;

  /**
   * Writes egress rules for all pods and granted workloads: to DNS, their peers, the API server, their stores and their
   * grants. `{}` needs no addresses. Set it only for namespaces that deny egress by default, because pods with such a
   * rule can connect to nothing else.
   *
   * @default - no egress rules
   */
  readonly egress?: EgressOptions;

  /**
   * The service mesh in the namespaces of the workloads. The library's pods leave it, so that their NetworkPolicies
   * hold and their Jobs end. Granted workloads stay in the mesh.
   *
   * @default - none
   */
  readonly serviceMesh?: ServiceMesh;

  /**
   * Whether the storage class creates volumes in the zone where the pod is scheduled
   * (`volumeBindingMode: WaitForFirstConsumer`). With `Immediate`, which is the default in Kubernetes, a volume can be
   * created in a zone in which its pod can't run.
   *
   * @see https://kubernetes.io/docs/concepts/storage/storage-classes/#volume-binding-mode
   * @default true
   */
  readonly volumesFollowPods?: boolean;

  /**
   * The longest time that a pod gets to stop when its node is drained, even if its own grace period is longer.
   * Whole seconds, more than 0.
   *
   * @default - the shortest default on the platform, see its factory method
   */
  readonly drainLimit?: Duration;

  /**
   * Labels of interruptible nodes (spot nodes), which can be removed at any time:
   * `{ 'karpenter.sh/capacity-type': 'spot' }`.
   *
   * @default - the labels of the platform's spot nodes, if it has any; on EKS those of managed node groups
   */
  readonly spotLabels?: Record<string, string>;

  /**
   * The time between the notice and the removal of an interruptible node. Whole seconds, more than 0.
   *
   * @default - 2 minutes on EKS, 30 seconds on AKS, 15 seconds on GKE (newer node pools can be configured with up to
   * 120 seconds), otherwise unknown
   */
  readonly spotNotice?: Duration;

  /**
   * The sizes of the nodes, one for each type. A pod that fits on none of them is an error
   * (`Rule.PLACEMENT_NODE_SIZE`).
   *
   * @default - unknown: pods of any size are accepted
   */
  readonly nodeSizes?: NodeSize[];

  /**
   * Gives each container of the library's constructs a CPU limit and ephemeral storage, unless it declares them: also
   * tasks, init containers, proxies, poolers and operators. Write `{}` for the default sizes.
   *
   * @default - `{}` on GKE Autopilot and AKS Automatic, otherwise only declared limits
   */
  readonly containerLimits?: ContainerLimits;

  /**
   * Keeps the members of data clusters off spot nodes, of which several can be lost at once. Members without a standby
   * and scheduled backups are also exempt from Karpenter's consolidation, which then can't replace their node until it
   * expires. Caches without a volume and without guarantees run anywhere.
   *
   * @default - true on EKS Auto Mode and AKS Automatic, otherwise false
   */
  readonly steadyNodes?: boolean;

  /**
   * Defers the restarts of all data clusters, so that each team chooses its time with `holdRestarts: false` in its
   * cluster. A cluster whose restarts can't be held causes a warning. Stream processors and Kafka Connect are not held.
   *
   * @default false
   */
  readonly holdRestarts?: boolean;

  /**
   * Whether pods check at their start that they can write to their shared volumes, and otherwise fail with the cause.
   * Many drivers ignore `fsGroup` for ReadWriteMany volumes. The check is an init container, which needs `sh` in the
   * pod's image.
   *
   * @default - true on OpenShift, GKE Autopilot, EKS Auto Mode and AKS Automatic, otherwise false
   */
  readonly checkSharedVolumes?: boolean;

  /**
   * Labels, node selectors, tolerations, variables, files and other additions to all pods of the library's constructs,
   * except containers, `addedVolumes` and the identity. Maps and lists are merged with the `pods` of a construct, whose
   * values win.
   *
   * @default - none
   */
  readonly pods?: PodOptions;

  /**
   * Registry, with an optional path, that replaces the one of all default images: `registry.example.com/mirror`. The
   * `imageRegistry` of a construct wins, and images that the program names stay unchanged.
   *
   * @default - the registries of the projects
   */
  readonly imageRegistry?: string;

  /**
   * Replacements of images, to pin them by digest or to use other builds of the same version. Each key is an image as
   * `cdk8s-data images` prints it: `{ 'docker.io/library/bash:5.2.37': 'docker.io/library/bash:5.2.37@sha256:...' }`. A
   * key that replaces nothing causes a warning.
   *
   * @default - none
   */
  readonly images?: Record<string, string>;
}

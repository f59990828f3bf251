import { AdmissionSitePlan } from './admission';
import { EgressOptions, ServiceMesh } from './network';
import { PodOptions, Toleration } from './pod';

/** Annotations of Services by which a platform configures its load balancers. */
export interface LoadBalancerSitePlan {
  /** Annotations for an address in the platform's private network. */
  readonly internalAnnotations?: Record<string, string>;
  /** Additional annotations for an address in the private network, if only some address ranges are allowed. */
  readonly internalRangeAnnotations?: Record<string, string>;
  /** Annotations for a public address. */
  readonly internetAnnotations?: Record<string, string>;
}

/** A type of nodes, and what pods need to run on them. */
export interface NodesSitePlan {
  /** Labels that all of these nodes have. */
  readonly labels?: Record<string, string>;
  /** Taints that these nodes may have. */
  readonly taints?: Toleration[];
}

/** Interruptible nodes (spot nodes), which the platform can remove at any time. */
export interface InterruptibleSitePlan extends NodesSitePlan {
  /**
   * Seconds between the notice and the removal of the node.
   * @default - unknown
   */
  readonly noticeSeconds?: number;
  /** Whether only pods that select these nodes run on them, so that others need no affinity against them. */
  readonly onRequest?: boolean;
}

/** Nodes with accelerators, such as GPUs. */
export interface AcceleratorSitePlan extends NodesSitePlan {
  /** The extended resource, `nvidia.com/gpu`. */
  readonly resource: string;
  /** The node label that contains the model. */
  readonly modelLabel?: string;
  /** The node label that describes how several devices are connected. */
  readonly topologyLabel?: string;
}

/** The CPU and memory that pods can request on a node. */
export interface NodeSizePlan {
  /** CPU, in thousandths of a core. */
  readonly cpuMillis: number;
  /** Memory in bytes. */
  readonly memoryBytes: number;
}

/** The storage classes that a platform provides. */
export interface StorageSitePlan {
  /** Classes with volumes that one node at a time can mount. */
  readonly oneNode: string[];
  /**
   * A class with volumes that many nodes can mount, as text for messages: `'azurefile-csi', which every cluster has`.
   */
  readonly manyNodes: string;
  /**
   * Classes for many nodes with volumes that may keep root as their owner.
   * @default - none are known
   */
  readonly ignoringFsGroup?: string[];
}

/** The platform and the Kubernetes version for which the plan is made. */
export interface SitePlan {
  /** The platform's short name, such as `aks`. */
  readonly platform: string;
  /**
   * The region of a cloud.
   *
   * @default - the platform has none
   */
  readonly region?: string;
  /**
   * The minor Kubernetes version, 34 for 1.34. The objects use no newer fields.
   *
   * @default - unknown
   */
  readonly kubernetesMinor?: number;
  /**
   * The values of the zone label of the nodes. Empty if the zones are unknown.
   */
  readonly zones: string[];
  /** The node label that names the zone. */
  readonly zoneLabel: string;
  /** The node label that contains the host name. */
  readonly hostLabel: string;
  /**
   * The DNS domain of the Kubernetes cluster, the last part of the full names of Services.
   * @default 'cluster.local'
   */
  readonly clusterDomain?: string;
  /** Whether host names must end with the cluster's domain, because resolvers may not add it. */
  readonly fullDnsNames?: boolean;
  /**
   * The destinations of egress rules.
   * @default - no egress rules are written
   */
  readonly egress?: EgressOptions;
  /** The service mesh that the pods leave. `pods` already contains the labels and annotations for that. */
  readonly serviceMesh?: ServiceMesh;
  /**
   * The longest time that a node drain waits for a pod to stop, in seconds.
   * @default - no limit
   */
  readonly drainSeconds?: number;
  /**
   * The storage class of volumes that don't specify one.
   * @default - the cluster's default class
   */
  readonly storageClass?: string;
  /**
   * The storage classes that the platform provides.
   * @default - unknown
   */
  readonly storage?: StorageSitePlan;
  /**
   * Annotations of ServiceAccounts that assign cloud identities to pods.
   * @default - unknown
   */
  readonly identityAnnotations?: string[];
  /**
   * Whether volumes are created in the zone where the pod is scheduled (`WaitForFirstConsumer`).
   * With immediate binding, a volume can be created in a zone in which the pod can't run.
   */
  readonly volumesFollowPods: boolean;
  /**
   * How load balancers are configured.
   * @default - unknown: load balancers can't be used
   */
  readonly loadBalancers?: LoadBalancerSitePlan;
  /**
   * The interruptible nodes.
   * @default - unknown: interruptible nodes can't be used
   */
  readonly interruptible?: InterruptibleSitePlan;
  /**
   * The types of nodes with accelerators.
   * @default - unknown: pods with accelerators get no node labels or tolerations
   */
  readonly accelerators?: AcceleratorSitePlan[];
  /**
   * The sizes of the nodes.
   * @default - unknown
   */
  readonly nodeSizes?: NodeSizePlan[];
  /**
   * The requirements that the platform has for pods and Services.
   * @default - nothing beyond the pod security level `restricted`
   */
  readonly admission?: AdmissionSitePlan;
  /** Whether pods with data avoid interruptible nodes, and Karpenter's consolidation if they have no standby. */
  readonly steadyNodes?: boolean;
  /** Whether data clusters defer their restarts, unless they declare otherwise. */
  readonly holdRestarts?: boolean;
  /**
   * Whether an init container checks that pods can write to their shared volumes.
   * @default - no check, and a warning for the classes in `storage.ignoringFsGroup`
   */
  readonly checkSharedVolumes?: boolean;
  /** The additions to all pods. A request for a plan already contains them in its `pods`. */
  readonly pods?: PodOptions;
  /**
   * The registry of all default images. A request for a plan already contains it in its `imageRegistry`.
   * @default - the registries of the projects
   */
  readonly imageRegistry?: string;
  /** The image that renderers write instead of an image of the plan. */
  readonly images?: Record<string, string>;
}

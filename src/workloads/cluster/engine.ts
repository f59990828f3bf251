import { MetricsRequest } from '../../core/metrics/metrics';
import { AcceptedRisk, PodOptions, GuaranteeFacts, SitePlan } from '../../core/plan';
import { ResourceRequest } from '../../core/props/resources';

/**
 * The storage of each member as plain data.
 */
export interface StorageRequest {
  /** Whether the storage is persistent. */
  readonly persistent: boolean;
  /** Size in bytes. For local storage it is the limit. */
  readonly bytes: number;
  /**
   * The storage class.
   * @default - the storage class of the site
   */
  readonly storageClass?: string;
  /** Whether PVCs are kept when the cluster is scaled in or deleted. */
  readonly retain: boolean;
}

/**
 * A validated declaration with all defaults filled in. An engine creates a plan from it.
 */
export interface PlanRequest {
  /** The construct's path, for messages. */
  readonly path: string;
  /** The cluster's name. */
  readonly name: string;
  /** Its Kubernetes namespace. */
  readonly namespaceName: string;
  /** Number of members that hold data: 1 or more. */
  readonly replicas: number;
  /** The storage of each member. */
  readonly storage: StorageRequest;
  /** The resources of each member. */
  readonly resources: ResourceRequest;
  /** The guarantees. */
  readonly guarantees: GuaranteeFacts;
  /** The platform. */
  readonly site: SitePlan;
  /**
   * The user's additions to the pods.
   * @default - none
   */
  readonly pods?: PodOptions;
  /**
   * Registry, with an optional path, that replaces the one of the engine's default images.
   * @default - the registry of the engine's images
   */
  readonly imageRegistry?: string;
  /**
   * The names of existing Secrets with certificates, by the certificate's short name.
   * @default - the engine defines the names
   */
  readonly secretNames?: Record<string, string>;
  /**
   * The metrics exporter and how the metrics are scraped. Engines that support it set `monitoring` in the plan.
   * @default - no metrics
   */
  readonly metrics?: MetricsRequest;
  /**
   * The prefix of the PVC names, before the component's name, if an operator creates the PVCs.
   * @default - `<volume>-<name>-`
   */
  readonly claimPrefix?: string;
  /**
   * The short name of the operator that runs the cluster, such as `cloudnative-pg`. An engine needs it if the system
   * can't replace a lost member by itself.
   * @default - no operator; built-in Kubernetes objects are created
   */
  readonly operatorName?: string;
  /**
   * Whether the API server must reject the removal of members that were not declared as draining. The engine sets
   * `drainsFirst` for each component that holds data.
   * @default false
   */
  readonly drainsFirst?: boolean;
  /** Rules that may be violated. */
  readonly acceptedRisks: AcceptedRisk[];
}

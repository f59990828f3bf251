import { MetricsRequest } from '../../core/metrics/metrics';
import {
  AcceptedRisk,
  AfterPlan,
  ConfigMapMountPlan,
  Delivery,
  FlowPlan,
  PodOptions,
  QueuePlan,
  SchedulePlan,
  SecretMountPlan,
  SitePlan,
  WorkloadPlan,
} from '../../core/plan';
import { StoreUse } from '../../core/store/store';

/** A validated declaration of a batch job with all defaults filled in. An application creates a plan from it. */
export interface BatchRequest {
  /** The construct's path, for messages. */
  readonly path: string;
  /** The job's name, with its run if it has one. */
  readonly name: string;
  /** The job's name without the run. */
  readonly workName: string;
  /** Its Kubernetes namespace. */
  readonly namespaceName: string;
  /** The folder to which the app writes its manifests. */
  readonly outdir: string;
  /**
   * The name of the run.
   * @default - none: the job has a schedule
   */
  readonly run?: string;
  /**
   * The times at which it starts.
   * @default - it runs once
   */
  readonly schedule?: SchedulePlan;
  /**
   * The work that must succeed first. The plan must then have a component with `job.after`.
   * @default - it starts immediately
   */
  readonly after?: AfterPlan;
  /** The number of executors; with `maxExecutors`, the lowest number. */
  readonly executors: number;
  /**
   * The highest number of executors.
   * @default - their number is fixed
   */
  readonly maxExecutors?: number;
  /** How often a failed run starts again. */
  readonly attempts: number;
  /**
   * Seconds after which a run is stopped and counts as failed.
   * @default - no limit
   */
  readonly deadlineSeconds?: number;
  /**
   * The most work that a failure may repeat, in seconds.
   * @default - no guarantee
   */
  readonly recoveryPointSeconds?: number;
  /**
   * How often a record takes effect in the target system.
   * @default - no guarantee
   */
  readonly delivery?: Delivery;
  /** Whether it is suspended. */
  readonly suspended: boolean;
  /** The sources that it reads and the sinks that it writes to. */
  readonly flows: FlowPlan[];
  /** Secrets that its pods need to connect to them. */
  readonly secrets: SecretMountPlan[];
  /** ConfigMaps that its pods need to connect to them. */
  readonly configMaps: ConfigMapMountPlan[];
  /** The object stores and shared volumes among them. */
  readonly stores?: StoreUse[];
  /** The queue in which it waits. */
  readonly queue?: QueuePlan;
  /**
   * The short name of the operator that runs it.
   * @default - no operator
   */
  readonly operatorName?: string;
  /** The platform. */
  readonly site: SitePlan;
  /** The user's additions to the pods. */
  readonly pods?: PodOptions;
  /**
   * The metrics exporter and how the metrics are scraped.
   * @default - no metrics
   */
  readonly metrics?: MetricsRequest;
  /** Rules that may be violated. */
  readonly acceptedRisks: AcceptedRisk[];
}

/**
 * A program and the system that runs it as a batch job. An application turns a declaration into a plan. It creates no
 * Kubernetes objects, and always returns the same plan for the same request.
 */
export interface IBatchApplication {
  /**
   * The system's name in lower case, as in the plan: `spark`. Network policies select the pods by it, and are created
   * before the plan.
   */
  readonly system: string;
  /**
   * Returns the plan for a declaration.
   * @throws if the system does not support the declaration
   * @internal
   */
  _planBatch(request: BatchRequest): WorkloadPlan;
}

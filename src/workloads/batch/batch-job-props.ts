import { Duration } from 'cdk8s';
import { IConstruct } from 'constructs';
import { IBatchApplication } from './batch-application';
import { ISink, ISource } from '../../core/flow';
import { Risk } from '../../core/guarantees/risk';
import { Metrics } from '../../core/metrics/metrics';
import { Delivery, PodOptions } from '../../core/plan';
import { Platform } from '../../core/platform/platform';
import { DecisionOptions } from '../../core/props/decision';
import { AwaitedJob } from '../../render/after';
import { IBatchOperator } from '../../render/operator/installed-operator';
import { IWorkQueue } from '../../render/operator/work-queue';

/**
 * The guarantees of a batch job. A lost executor costs its tasks and the results on its disk. A lost driver costs the
 * whole attempt.
 */
export interface BatchGuarantees {
  /**
   * How often a record takes effect in the target system, after failures. Each attempt runs the program from its
   * beginning. So all sources must be replayable, and for `EXACTLY_ONCE` all sinks must be idempotent, such as a
   * partition that each attempt overwrites.
   * @default - no guarantee
   */
  readonly delivery?: Delivery;
  /**
   * The most work that may be repeated after a failure. `deadline` must not be longer.
   * @default - no guarantee
   */
  readonly recoveryPoint?: Duration;
}

/** A `BatchJob` that another one can wait for. */
export interface IBatchJob extends IConstruct {
  /** @internal */
  readonly _awaitedBatch: AwaitedJob;
}

/**
 * Properties of a `BatchJob`.
 */
export interface BatchJobProps {
  /** The program, and the system that runs it: `SparkApplication.python({ ... })`, or a custom application. */
  readonly application: IBatchApplication;
  /**
   * The name of a single run, `r3` or `2026-03-01`: lower-case letters, digits and hyphens. It is the last part of the
   * job's name, so each run is a separate job. The API server rejects changes of a Job, so each change needs a new run.
   * Write either `run` or `schedule`.
   * @default - none: the job has a schedule
   */
  readonly run?: string;
  /**
   * The times at which a run starts, in the syntax of CronJobs: `0 3 * * *` is 03:00 on each day. A change of the job
   * applies from the next run on. A changed schedule starts a run immediately if one of its times lies between the last
   * run and now.
   * @default - none: the job runs once, and has a `run`
   */
  readonly schedule?: string;
  /**
   * The time zone of `schedule`, such as `Europe/Berlin`. A time between 02:00 and 03:00 can be skipped or repeated
   * when daylight saving time changes.
   * @default 'Etc/UTC'
   */
  readonly timeZone?: string;
  /**
   * Whether a scheduled run starts while the previous one is still active. Otherwise it starts after that one has
   * ended.
   * @default false
   */
  readonly concurrentRuns?: boolean;
  /**
   * A run in the same namespace that must succeed first, such as the previous day of a backfill. Until then, only a
   * small pod waits. The manifests hold this job as the template of a suspended CronJob. Not with `schedule`,
   * `suspended` or `operator`.
   * @default - the job starts immediately
   */
  readonly after?: IBatchJob;
  /**
   * The image of the pod that waits for `after`. It needs bash, and a wget that verifies certificates.
   * @default - docker.io/library/bash:5.2.37
   */
  readonly scriptImage?: string;
  /**
   * Registry, with an optional path, that replaces the one of the default `scriptImage`: `registry.example.com/mirror`.
   * @default - the `imageRegistry` of the platform, otherwise docker.io
   */
  readonly imageRegistry?: string;
  /**
   * The number of executors, the pods that compute: 1 or more. With `maxExecutors` it is the lowest number, and may
   * be 0.
   */
  readonly executors: number;
  /**
   * The highest number of executors. Executors are added while tasks wait, and are removed when they are idle and hold
   * no data that is needed.
   * @default - their number is fixed
   */
  readonly maxExecutors?: number;
  /**
   * The sources that it reads: an `ObjectStore`, a `SharedVolume`, topics of a `KafkaCluster`, `Source.external(...)`.
   * The pods get the identity, keys, mounts and network access that these need.
   * @default - no declared sources
   */
  readonly reads?: ISource[];
  /**
   * The sinks that it writes to, of the same kinds. `Sink.idempotent(...)` declares that a repeated attempt has no
   * further effect.
   * @default - no declared sinks
   */
  readonly writes?: ISink[];
  /**
   * The guarantees of the job, which are checked at synthesis.
   * @default - none
   */
  readonly guarantees?: BatchGuarantees;
  /**
   * How often a failed run starts again from its beginning before it counts as failed: 0 or more. Without an operator,
   * an evicted driver always starts again, and does not count.
   * @default 3
   */
  readonly attempts?: number;
  /**
   * The longest time that a run may take, with all its attempts. Whole seconds. Without it, a run that hangs blocks all
   * later runs of a schedule.
   * @default - no limit
   */
  readonly deadline?: Duration;
  /**
   * Whether the job is suspended. A single run is stopped, and starts from its beginning when it is resumed. A schedule
   * starts no runs.
   * @default false
   */
  readonly suspended?: boolean;
  /**
   * The queue in which a run waits until there is capacity for all of its pods.
   * @default - none: it starts immediately, and computes with the executors that get a node
   */
  readonly queue?: IWorkQueue;
  /**
   * The operator that runs the job: `SparkOperator.existing({ ... })`.
   * @default - no operator; a Kubernetes Job or CronJob is created
   */
  readonly operator?: IBatchOperator;
  /**
   * Scrapes the driver's metrics, and adds alerts for a run that fails, is missed or makes no progress:
   * `Metrics.ofSystem()`. The alerts also need kube-state-metrics.
   * @default - no metrics and no alerts
   */
  readonly metrics?: Metrics;
  /**
   * Labels, node selectors, tolerations, environment variables and other additions to all pods of the job.
   * @default - the `pods` of the platform, with which these are merged
   */
  readonly pods?: PodOptions;
  /**
   * The platform: its nodes, storage classes and Kubernetes version.
   * @default - the platform that is applied to an enclosing construct, otherwise Kubernetes 1.27
   */
  readonly platform?: Platform;
  /**
   * Rules that may be violated, each with a reason. The manifests contain them.
   * @default - none
   */
  readonly acceptedRisks?: Risk[];
  /**
   * Facts about the team, from which `cdk8s-data decide` answers whether the job should run on Kubernetes, and with
   * which operator.
   * @default - none: the command ignores the job
   */
  readonly decision?: DecisionOptions;
  /**
   * The job's name without the run. Jobs with the same name share their ServiceAccounts, and so their cloud identity.
   * @default - the construct's ID
   */
  readonly jobName?: string;
}

import { Duration } from 'cdk8s';
import { Savepoint } from './savepoint';
import { StreamGuarantees } from './stream-guarantees';
import { StreamRequest } from './stream-request';
import { ISink, ISource } from '../../core/flow';
import { FlowOptions } from '../../core/flow/flow-client';
import { Risk } from '../../core/guarantees/risk';
import { Metrics } from '../../core/metrics/metrics';
import { PodOptions, WorkloadPlan } from '../../core/plan';
import { Platform } from '../../core/platform/platform';
import { DecisionOptions } from '../../core/props/decision';
import { IStore } from '../../core/store';
import { IStreamOperator } from '../../render/operator/installed-operator';

/**
 * Properties of a `StreamProcessor`.
 */
export interface StreamProcessorProps {
  /**
   * The program, and the system that runs it: `FlinkApplication.jar({ ... })`,
   * `KafkaStreamsApplication.image({ ... })`, `SparkApplication.jar({ ... })`, or a custom application.
   */
  readonly application: IStreamApplication;
  /**
   * The number of parallel instances of the program: a whole number of 1 or more. With Flink and `state`, a change
   * needs a higher `release`. With Spark, it is the number of tasks that run at once in all executors.
   */
  readonly parallelism: number;
  /**
   * The store for its state: checkpoints, savepoints, and the metadata with which a standby JobManager takes over.
   * Required for Spark. Not for Kafka Streams, which keeps its state in topics. With `survives: Failure.NONE` it can be
   * a volume with `ClaimAccess.ONE_NODE`; the pods then run on the same node.
   * @default - none: after each failure, the processor starts without state. This is a risk that must be accepted,
   * except for one worker with `survives: Failure.NONE`
   */
  readonly state?: IStore;
  /**
   * The interval between checkpoints: whole seconds, from 1 second to 1 day. A failure repeats at most this much work.
   * Only with `state`.
   * @default Duration.minutes(1)
   */
  readonly checkpointEvery?: Duration;
  /**
   * The sources that it reads from: topics of a `KafkaCluster`, `Source.external(...)`. For topics, the processor gets
   * a user with read permissions, mounted credentials, and a network policy that allows its connections. Flink and
   * Spark also read an `ObjectStore` or a `SharedVolume`, and write to them.
   * @default - no declared sources
   */
  readonly reads?: ISource[];
  /**
   * The sinks that it writes to: topics of a `KafkaCluster`, `Sink.external(...)`. `Sink.transactional(...)`,
   * `Sink.idempotent(...)` and `Sink.atLeastOnce(...)` declare how it writes to a sink. By default, it writes to topics
   * in transactions if `guarantees.delivery` is exactly once.
   * @default - no declared sinks
   */
  readonly writes?: ISink[];
  /**
   * The guarantees of the processor. The library derives settings from them and checks them at synthesis.
   * @default - survives a lost node; delivers at least once with `state`, and has no delivery guarantee without it
   */
  readonly guarantees?: StreamGuarantees;
  /**
   * Facts about the team, from which `cdk8s-data decide` answers whether the processor should run on Kubernetes, and
   * with which operator.
   * @default - none: the command ignores the processor
   */
  readonly decision?: DecisionOptions;
  /**
   * The operator that runs the processor: `FlinkOperator.existing({ ... })`, `SparkOperator.existing({ ... })`.
   * @default - no operator; built-in Kubernetes objects are created
   */
  readonly operator?: IStreamOperator;
  /**
   * A number that grows with each change of the program, its arguments, parallelism or version: a build number such as
   * `'42'`, or a version such as `'1.4.2'`. Each release stops the previous one and continues from the last state in
   * the store. A lower release never starts. Required for Flink with `state` and without `operator`; other processors
   * apply changes without it, and refuse it.
   * @default - none
   */
  readonly release?: string;
  /**
   * Stops the processor with a savepoint: `Savepoint.to('r8')`. Apply it in a separate commit, without other changes,
   * before a change that can't start from a checkpoint, such as another state backend.
   * @default - none
   */
  readonly upgrade?: Savepoint;
  /**
   * Replaces the state of a Flink job: `Savepoint.startOfRelease('1.4.2')` rolls it back, `Savepoint.at(...)` reads a
   * path, and `Savepoint.none('backfill')` starts without state. With `release`, each value takes effect once, and can
   * stay in the program.
   * @default - the last state
   */
  readonly restoreFrom?: Savepoint;
  /**
   * Pauses the processor. It keeps its state, its user and its positions in the sources, and continues from them when
   * this is removed. Its alerts are replaced by one warning after a day, because the sources continue to delete old
   * records.
   * @default false
   */
  readonly suspended?: boolean;
  /**
   * The exporter of the processor's metrics: `Metrics.ofSystem()`. It also adds scraping, alerts
   * and network access for Prometheus.
   * Flink loads its reporter at the start, so adding it to a running processor with state needs a higher `release`, or
   * an operator.
   * @default - none: no metrics and no alerts
   */
  readonly metrics?: Metrics;
  /**
   * How far it may be behind its sources: the time from the timestamp of a record until the record is processed, in
   * whole seconds. The critical alert `StreamLagging` fires when that is exceeded for ten minutes. Needs `metrics`. The
   * runbook of each system describes how it is measured. Flink measures no idle sources, and none without timestamps.
   * @default - no alert on lag
   */
  readonly maxLag?: Duration;
  /**
   * Labels, node selectors, tolerations, environment variables, sidecars and other additions to all pods of the
   * processor.
   * @default - the `pods` of the platform, with which these are merged
   */
  readonly pods?: PodOptions;
  /**
   * The platform: its zones, storage classes and Kubernetes version.
   * @default - the platform that is applied to an enclosing construct, otherwise Kubernetes 1.27 without known zones
   */
  readonly platform?: Platform;
  /**
   * Rules that may be violated, each with a reason. The manifests contain them.
   * @default - none
   */
  readonly acceptedRisks?: Risk[];
  /**
   * Registry, with an optional path, that replaces the one of the application's default image:
   * `registry.example.com/mirror`.
   * @default - the `imageRegistry` of the platform, otherwise the registry of the application's image
   */
  readonly imageRegistry?: string;
  /**
   * The processor's name, which is the first part of all object names and the name of its folder in the store. If you
   * change it, a new processor is created, which starts without state. With `state` it has at most 41 characters,
   * because the names of later runs are longer.
   * @default - the construct's ID
   */
  readonly processorName?: string;
}

/**
 * A program and the stream processing system that runs it. An application turns a declaration into a plan. It creates
 * no Kubernetes objects, and always returns the same plan for the same request.
 */
export interface IStreamApplication {
  /**
   * The system's name in lower case, as in the plan: `flink`. Network policies select the pods by it, and are created
   * before the plan.
   */
  readonly system: string;
  /**
   * Returns the plan for a declaration.
   * @throws if the system does not support the declaration
   * @internal
   */
  _plan(request: StreamRequest): WorkloadPlan;
  /**
   * Refuses props that the system does not support, and returns how the system uses its sources and sinks. The
   * processor calls it before it checks the props and connects the flows.
   * @internal
   */
  _resolveFlowOptions?(path: string, props: StreamProcessorProps): FlowOptions;
}

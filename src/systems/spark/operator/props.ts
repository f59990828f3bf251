import { ContainerResources } from 'cdk8s-plus-27';
import { ExistingOperatorOptions, InstalledOperatorProps } from '../../../operators/install/operator-props';

/**
 * The namespaces that the Spark operator watches, and the scheduler that it uses.
 */
export interface SparkWatchOptions {
  /**
   * The namespaces with Spark applications. The operator gets permissions there.
   * @default - the namespace of the operator
   */
  readonly watches?: string[];
  /**
   * Whether it watches all namespaces, with cluster-wide permissions.
   * @default false
   */
  readonly watchesAll?: boolean;
  /**
   * Whether it creates PodGroups for jobs in a queue of Volcano (`controller.batchScheduler.enable` in its chart).
   * @default false
   */
  readonly volcano?: boolean;
}

/**
 * Properties of a `SparkOperator`. The controller starts a JVM for each submission, up to ten at a time, so `resources`
 * needs memory for them.
 */
export interface SparkOperatorProps extends InstalledOperatorProps, SparkWatchOptions {
  /**
   * CPU and memory of the webhook, which the API server calls.
   * @default - the resources of the release
   */
  readonly webhookResources?: ContainerResources;
}

/**
 * A Spark operator that is installed elsewhere.
 */
export interface ExistingSparkOperatorOptions extends ExistingOperatorOptions, SparkWatchOptions {}

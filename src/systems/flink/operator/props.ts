import { ContainerResources } from 'cdk8s-plus-27';
import { FlinkAutoscaling } from './autoscaling';
import { ExistingOperatorOptions, InstalledOperatorProps } from '../../../operators/install/operator-props';
import { IInstalledOperator } from '../../../render/operator/installed-operator';

/**
 * The namespaces that the Flink operator watches, and its settings for stream processors.
 */
export interface FlinkWatchOptions {
  /**
   * The namespaces with stream processors. The operator gets permissions there.
   * @default - the namespace of the operator
   */
  readonly watches?: string[];
  /**
   * Whether it watches all namespaces, with cluster-wide permissions.
   * @default false
   */
  readonly watchesAll?: boolean;
  /**
   * Whether the operator creates the TaskManagers (mode `standalone`), and not the JobManager. The JobManager then
   * needs no permission to create pods, and a Deployment replaces lost TaskManagers. The mode of an existing job can't
   * be changed.
   * @default false
   */
  readonly standalone?: boolean;
  /**
   * Enables the autoscaler for all stream processors that use this declaration. For other settings, declare the
   * operator a second time with `existing`. The processors then lack the alert `FlinkWorkersMissing`, and without
   * `standalone` their TaskManagers have no PodDisruptionBudget.
   * @default - no autoscaler: the parallelism is the declared one
   */
  readonly autoscaling?: FlinkAutoscaling;
  /**
   * Settings of the operator for the processors that it runs, such as
   * `{ 'kubernetes.operator.periodic.savepoint.interval': '6 h' }`. There are settings for rollbacks, health checks,
   * periodic savepoints, restarts of failed jobs and the deletion of a FlinkDeployment. All begin with
   * `kubernetes.operator.`.
   * @see https://nightlies.apache.org/flink/flink-kubernetes-operator-docs-release-1.15/docs/operations/configuration/#resourceuser-configuration
   * @default - the defaults of the operator
   */
  readonly settings?: Record<string, string>;
}

/**
 * Properties of a `FlinkOperator`.
 */
export interface FlinkOperatorProps extends InstalledOperatorProps, FlinkWatchOptions {
  /**
   * Whether a webhook validates Flink resources before the API server accepts them. It needs cert-manager. Without the
   * webhook, an invalid FlinkDeployment is accepted, and the error is only in its status.
   * @default true
   */
  readonly webhook?: boolean;
  /**
   * An existing cert-manager that issues the certificate of the webhook: `CertManager.existing({ version: '1.21.1' })`.
   * @default - the CertManager of this app, which the webhook requires
   */
  readonly certManager?: IInstalledOperator;
  /**
   * A Secret in the operator's namespace. Its key `password` contains the password of the keystore, which holds the
   * webhook's certificate.
   * @default - the default password of the chart, which is public
   */
  readonly keystoreSecret?: string;
  /**
   * CPU and memory of the webhook, which the API server calls.
   * @default - the resources of the release
   */
  readonly webhookResources?: ContainerResources;
}

/**
 * A Flink operator that is installed elsewhere.
 */
export interface ExistingFlinkOperatorOptions extends ExistingOperatorOptions, FlinkWatchOptions {}

import { Construct } from 'constructs';
import { BATCH_OPERATIONS, STREAM_OPERATIONS } from './operations';
import { SparkOperatorProps, ExistingSparkOperatorOptions } from './props';
import { SPARK_OPERATOR } from './release';
import { sparkObjects } from './render/objects';
import { orNone, withoutUndefined } from '../../../core/plan/absent';
import { customJobWorkload } from '../../../operators/custom-resources/custom-workload';
import { FreeFields } from '../../../operators/custom-resources/field-decisions';
import { ExistingController, resolveExistingOperator } from '../../../operators/install/existing-operator';
import { podChartValues, pullSecretValues } from '../../../operators/install/helm';
import { ChartRequest, resourceQuantities } from '../../../operators/install/installation';
import { InstalledOperator } from '../../../operators/install/installed-by-construct';
import { resolveWatchedNamespaces } from '../../../operators/install/watches';
import { softSpreadConstraints } from '../../../operators/vendor/controller';
import { WatchedNamespaces } from '../../../operators/vendor/watched';
import { addedVariables } from '../../../render/builtin/pods/environment';
import { IBatchOperator, IStreamOperator } from '../../../render/operator/installed-operator';
import { Renderer } from '../../../render/renderer';

const FREE_SPEC_FIELDS = ['batchScheduler', 'batchSchedulerOptions', 'deps'];
const FREE_FIELDS: FreeFields = {
  SparkApplication: { free: FREE_SPEC_FIELDS },
  ScheduledSparkApplication: { free: FREE_SPEC_FIELDS.map((field) => `template.${field}`) },
};

/** Returns the renderer for a version of the Spark operator. `usesVolcano`: whether the operator creates PodGroups. */
function sparkRenderer(version: string, usesVolcano: boolean): Renderer {
  const name = `spark-operator ${version}`;
  return {
    name,
    issuesCertificates: false,
    operationsOf: ({ components }) => (components.some(({ job }) => job) ? BATCH_OPERATIONS : STREAM_OPERATIONS),
    render: (scope, plan) =>
      customJobWorkload(scope, plan, name, (current) => sparkObjects(scope.node.path, current, usesVolcano), {
        freeFields: FREE_FIELDS,
      }),
  };
}

/**
 * A Spark operator in a Kubernetes cluster, whether this app installs it or not. It runs batch jobs and stream
 * processors.
 */
export interface ISparkOperator extends IBatchOperator, IStreamOperator {}

/**
 * Kubeflow's Spark operator, which runs batch jobs and stream processors: https://github.com/kubeflow/spark-operator.
 * Version 2.5.0 or later, installed with Argo CD or Flux. Its own namespace and those that it watches must exist. It
 * creates the certificate of its webhook itself.
 */
export class SparkOperator extends InstalledOperator implements ISparkOperator {
  /**
   * Refers to an existing Spark operator, by default in the namespace `spark-operator`. Nothing is rendered.
   *
   * @throws if the version is not supported
   */
  public static existing(options: ExistingSparkOperatorOptions): ISparkOperator {
    const instance = resolveExistingOperator(SPARK_OPERATOR, { namespaceName: 'spark-operator' }, options);
    return new ExistingController(instance, ({ version }) => sparkRenderer(version, options.volcano ?? false));
  }

  private readonly usesVolcano: boolean;

  /**
   * @throws without Argo CD or Flux, if the Kubernetes version is not supported, or if the app has another Spark
   * operator
   */
  constructor(scope: Construct, id: string, props: SparkOperatorProps) {
    super(scope, id);
    this.usesVolcano = props.volcano ?? false;
    this._install(SPARK_OPERATOR, props, (request) => {
      const watched = resolveWatchedNamespaces(request, props);
      return { watched, chartValues: (chart) => sparkOperatorValues(chart, watched, props) };
    });
  }

  /** @internal */
  public _renderer(): Renderer {
    return sparkRenderer(this.version, this.usesVolcano);
  }
}

/** Returns the values for the chart: charts/spark-operator-chart/values.yaml at the tag v2.5.2. */
function sparkOperatorValues(
  { path, site, replicas, isReplicated, resources: controller, pods, imageRegistry }: ChartRequest,
  watched: WatchedNamespaces,
  { volcano, webhookResources }: SparkOperatorProps,
): Record<string, unknown> {
  const resources = { controller, webhook: resourceQuantities(path, webhookResources) };
  const deployment = (component: 'controller' | 'webhook') =>
    withoutUndefined({
      replicas,
      // the chart adds the other labels of the selector
      ...(isReplicated && {
        podDisruptionBudget: { enable: true },
        topologySpreadConstraints: softSpreadConstraints({ 'app.kubernetes.io/component': component }, site),
      }),
      resources: orNone(resources[component]),
      ...podChartValues(path, pods),
      labels: orNone(pods?.labels),
      annotations: orNone(pods?.annotations),
      env: orNone(addedVariables(pods)),
    });
  return withoutUndefined({
    controller: orNone({
      ...deployment('controller'),
      ...(volcano && { batchScheduler: { enable: true } }),
    }),
    webhook: orNone(deployment('webhook')),
    image: orNone({
      registry: imageRegistry,
      pullSecrets: orNone(pullSecretValues(pods).imagePullSecrets),
    }),
    // each application has its own ServiceAccounts, with fewer permissions than the one of the chart
    spark: {
      jobNamespaces: watched === 'all' ? [''] : watched,
      rbac: { create: false },
      serviceAccount: { create: false },
    },
  });
}

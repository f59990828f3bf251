import { Construct } from 'constructs';
import { BATCH_OPERATIONS, STREAM_OPERATIONS } from './operations';
import { ExistingSparkOperatorOptions, SparkOperatorProps } from './props';
import { SPARK_OPERATOR } from './release';
import { sparkObjects } from './render/objects';
import { sparkOperatorValues } from './values';
import { SitePlan } from '../../../core/plan';
import { checkOperatorUsable } from '../../../operators/custom-resources/custom-renderer';
import { customJobWorkload } from '../../../operators/custom-resources/custom-workload';
import { FreeFields } from '../../../operators/custom-resources/field-decisions';
import { resolveExistingOperator, ExistingOperator } from '../../../operators/install/existing-operator';
import { InstalledOperator } from '../../../operators/install/installed-by-construct';
import { OperatorInstance } from '../../../operators/install/operator-instance';
import { resourceQuantities } from '../../../operators/install/resources';
import { resolveWatchedNamespaces } from '../../../operators/install/watches';
import { IBatchOperator } from '../../../render/operator/batch-operator';
import { IStreamOperator } from '../../../render/operator/stream-operator';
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
    const path = 'SparkOperator.existing';
    const { version, namespaceName = 'spark-operator', watches, watchesAll, volcano = false } = options;
    const watched = resolveWatchedNamespaces(path, watches, watchesAll, namespaceName);
    return new ExistingSparkOperator(
      resolveExistingOperator(path, SPARK_OPERATOR, version, namespaceName, watched),
      volcano,
    );
  }

  private readonly usesVolcano: boolean;

  /**
   * @throws without Argo CD or Flux, if the Kubernetes version is not supported, or if the app has another Spark
   * operator
   */
  constructor(scope: Construct, id: string, props: SparkOperatorProps) {
    super(scope, id);
    const { path } = this.node;
    this.usesVolcano = props.volcano ?? false;
    const resources = {
      controller: resourceQuantities(path, props.resources),
      webhook: resourceQuantities(path, props.webhookResources),
    };
    this._install(SPARK_OPERATOR, props, (request) => {
      const watched = resolveWatchedNamespaces(request.path, props.watches, props.watchesAll, request.namespaceName);
      return {
        watched,
        environment: {},
        controllers: {},
        chartValues: (inherited) => sparkOperatorValues(request, { ...props, ...inherited }, watched, resources),
      };
    });
  }

  /** @internal */
  public _mechanism(path: string, namespaceName: string, site: SitePlan): Renderer {
    checkOperatorUsable(this, path, namespaceName, site);
    return sparkRenderer(this.version, this.usesVolcano);
  }
}

class ExistingSparkOperator extends ExistingOperator implements ISparkOperator {
  constructor(
    instance: OperatorInstance,
    private readonly usesVolcano: boolean,
  ) {
    super(instance);
  }

  public _mechanism(path: string, namespaceName: string, site: SitePlan): Renderer {
    checkOperatorUsable(this, path, namespaceName, site);
    return sparkRenderer(this.version, this.usesVolcano);
  }
}

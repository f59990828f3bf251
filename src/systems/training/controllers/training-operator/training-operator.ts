import { Construct } from 'constructs';
import { TRAINING_OPERATOR } from './release';
import { pyTorchJob } from './render/pytorch-job';
import { tfJob } from './render/tf-job';
import { SitePlan, WorkloadPlan } from '../../../../core/plan';
import { checkOperatorUsable, trainingOperatorRenderer } from '../../../../operators/custom-resources/custom-renderer';
import { resolveExistingOperator, ExistingOperator } from '../../../../operators/install/existing-operator';
import { InstalledOperator } from '../../../../operators/install/installed-by-construct';
import { OperatorInstance } from '../../../../operators/install/operator-instance';
import { ExistingOperatorOptions, InstalledOperatorProps } from '../../../../operators/install/operator-props';
import { resourceQuantities } from '../../../../operators/install/resources';
import { resolveWatchedNamespaces } from '../../../../operators/install/watches';
import { IInstalledOperator } from '../../../../render/operator/installed-operator';
import { ITrainingController } from '../../../../render/operator/training-controller';
import { Renderer } from '../../../../render/renderer';
import { PYTORCH_JOB } from '../abilities';

/**
 * Properties of a `TrainingOperator`. Its namespace must be `kubeflow`, and `imageRegistry` is not supported.
 */
export interface TrainingOperatorProps extends InstalledOperatorProps {
  /**
   * Whether Volcano schedules the jobs, so that all pods of a job start together or none. Volcano must be installed.
   * The operator creates a PodGroup for each job.
   * @default false
   */
  readonly volcano?: boolean;
}

/**
 * A training-operator that is installed elsewhere.
 */
export interface ExistingTrainingOperatorOptions extends ExistingOperatorOptions {
  /**
   * The only namespace that it watches, if it runs with `--namespace`.
   * @default - all
   */
  readonly watches?: string;
  /**
   * Whether it runs with `--gang-scheduler-name=volcano`.
   * @default false
   */
  readonly volcano?: boolean;
}

/**
 * Kubeflow's training-operator, which runs TFJobs and PyTorchJobs:
 * https://www.kubeflow.org/docs/components/trainer/legacy-v1/. Version 1.9.0 or later, installed with Argo CD or Flux.
 * They build the project's folder with Kustomize, because there is no chart. A Kubernetes cluster can have only one.
 */
export class TrainingOperator extends InstalledOperator implements ITrainingController {
  /**
   * Refers to an existing training-operator, by default in the namespace `kubeflow`. Nothing is rendered.
   *
   * @throws if the version is not supported
   */
  public static existing(options: ExistingTrainingOperatorOptions): ITrainingController {
    const path = 'TrainingOperator.existing';
    const { version, namespaceName = 'kubeflow', watches } = options;
    const watched = resolveWatchedNamespaces(
      path,
      watches === undefined ? undefined : [watches],
      watches === undefined,
      namespaceName,
    );
    return new ExistingTrainingOperator(
      resolveExistingOperator(path, TRAINING_OPERATOR, version, namespaceName, watched),
      options.volcano ?? false,
    );
  }

  private readonly resolvedGangScheduling: boolean;

  /**
   * @throws without Argo CD or Flux, for props that the project's folder does not support, if the Kubernetes version is
   * not supported, or if the app has another training-operator
   */
  constructor(scope: Construct, id: string, props: TrainingOperatorProps) {
    super(scope, id);
    this.resolvedGangScheduling = props.volcano ?? false;
    const resources = resourceQuantities(this.node.path, props.resources);
    this._install(TRAINING_OPERATOR, props, (request) => ({
      watched: 'all',
      environment: {},
      controllers: { 'training-operator': { replicas: request.replicas, resources } },
      flags: [
        ...(request.replicas !== undefined && request.replicas > 1 ? ['--leader-elect'] : []),
        ...(props.volcano ? ['--gang-scheduler-name=volcano'] : []),
      ],
      chartValues: () => ({}),
    }));
  }
  /** @internal */
  public _mechanism(path: string, namespaceName: string, site: SitePlan): Renderer {
    return createRenderer(this, path, namespaceName, site, this.resolvedGangScheduling);
  }
}

class ExistingTrainingOperator extends ExistingOperator implements ITrainingController {
  constructor(
    instance: OperatorInstance,
    private readonly resolvedGangScheduling: boolean,
  ) {
    super(instance);
  }

  public _mechanism(path: string, namespaceName: string, site: SitePlan): Renderer {
    return createRenderer(this, path, namespaceName, site, this.resolvedGangScheduling);
  }
}

function createRenderer(
  operator: IInstalledOperator,
  path: string,
  namespaceName: string,
  site: SitePlan,
  gangScheduling: boolean,
): Renderer {
  checkOperatorUsable(operator, path, namespaceName, site);
  const renderFunctionFor = ({ system }: WorkloadPlan) =>
    PYTORCH_JOB.frameworks.includes(system) ? pyTorchJob : tfJob;
  const render = (jobPath: string, plan: WorkloadPlan, name: string) =>
    renderFunctionFor(plan)(jobPath, plan, name, gangScheduling);
  return trainingOperatorRenderer(operator, render, gangScheduling);
}

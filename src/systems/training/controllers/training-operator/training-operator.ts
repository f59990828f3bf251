import { Construct } from 'constructs';
import { TRAINING_OPERATOR } from './release';
import { pyTorchJob } from './render/pytorch-job';
import { tfJob } from './render/tf-job';
import { WorkloadPlan } from '../../../../core/plan';
import { trainingOperatorRenderer } from '../../../../operators/custom-resources/custom-renderer';
import { ExistingController, resolveExistingOperator } from '../../../../operators/install/existing-operator';
import { InstalledOperator } from '../../../../operators/install/installed-by-construct';
import { ExistingOperatorOptions, InstalledOperatorProps } from '../../../../operators/install/operator-props';
import { IInstalledOperator, ITrainingController } from '../../../../render/operator/installed-operator';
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
    const usual = { namespaceName: 'kubeflow', watchesAll: true };
    const watches = options.watches === undefined ? undefined : [options.watches];
    const instance = resolveExistingOperator(TRAINING_OPERATOR, usual, { ...options, watches });
    return new ExistingController(instance, (operator) => createRenderer(operator, options.volcano));
  }

  private readonly usesVolcano?: boolean;

  /**
   * @throws without Argo CD or Flux, for props that the project's folder does not support, if the Kubernetes version is
   * not supported, or if the app has another training-operator
   */
  constructor(scope: Construct, id: string, props: TrainingOperatorProps) {
    super(scope, id);
    this.usesVolcano = props.volcano;
    this._install(TRAINING_OPERATOR, props, ({ isReplicated }) => ({
      flags: [...(isReplicated ? ['--leader-elect'] : []), ...(props.volcano ? ['--gang-scheduler-name=volcano'] : [])],
    }));
  }
  /** @internal */
  public _renderer(): Renderer {
    return createRenderer(this, this.usesVolcano);
  }
}

function createRenderer(operator: IInstalledOperator, gangScheduling = false): Renderer {
  const renderFunctionFor = ({ system }: WorkloadPlan) =>
    PYTORCH_JOB.frameworks.includes(system) ? pyTorchJob : tfJob;
  const render = (jobPath: string, plan: WorkloadPlan, name: string) =>
    renderFunctionFor(plan)(jobPath, plan, name, gangScheduling);
  return trainingOperatorRenderer(operator, render, gangScheduling);
}

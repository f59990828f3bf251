import { Construct } from 'constructs';
import { KubeflowTrainerProps } from './props';
import { TRAINER } from './release';
import { trainJob } from './render';
import { refuse } from '../../../../core/guarantees/message';
import { orNone, withoutUndefined } from '../../../../core/plan/absent';
import { trainingOperatorRenderer } from '../../../../operators/custom-resources/custom-renderer';
import { ExistingController, resolveExistingOperator } from '../../../../operators/install/existing-operator';
import {
  softAntiAffinity,
  refuseUnsupportedByChart,
  podChartValues,
  pullSecretValues,
} from '../../../../operators/install/helm';
import { ChartRequest } from '../../../../operators/install/installation';
import { InstalledOperator } from '../../../../operators/install/installed-by-construct';
import { ExistingOperatorOptions } from '../../../../operators/install/operator-props';
import { addedVariables } from '../../../../render/builtin/pods/environment';
import { ITrainingController } from '../../../../render/operator/installed-operator';
import { Renderer } from '../../../../render/renderer';

/**
 * Kubeflow's trainer, version 2, which runs TrainJobs: https://trainer.kubeflow.org. Version 2.3.0 or later, on
 * Kubernetes 1.31 or later, installed with Argo CD or Flux. A Kubernetes cluster can have only one, because it watches
 * all namespaces. No training runtimes are installed, because each `TrainingJob` renders its own.
 */
export class KubeflowTrainer extends InstalledOperator implements ITrainingController {
  /**
   * Refers to an existing trainer, by default in the namespace `kubeflow-system`. Nothing is rendered.
   *
   * @throws if the version is not supported
   */
  public static existing(options: ExistingOperatorOptions): ITrainingController {
    const instance = resolveExistingOperator(TRAINER, { namespaceName: 'kubeflow-system', watchesAll: true }, options);
    return new ExistingController(instance, (operator) => trainingOperatorRenderer(operator, trainJob));
  }

  /**
   * @throws without Argo CD or Flux, if the Kubernetes version is not supported, or if the app has another trainer
   */
  constructor(scope: Construct, id: string, props: KubeflowTrainerProps) {
    super(scope, id);
    this._install(TRAINER, props, () => ({ chartValues: (request) => trainerValues(request, props) }));
  }
  /** @internal */
  public _renderer(): Renderer {
    return trainingOperatorRenderer(this, trainJob);
  }
}

/** Returns the values for the chart: charts/kubeflow-trainer/values.yaml at the tag v2.3.0. */
function trainerValues(
  { path, site, release, replicas, isReplicated, resources, pods, imageRegistry }: ChartRequest,
  { jobSet }: KubeflowTrainerProps,
): Record<string, any> {
  if (imageRegistry !== undefined && jobSet === undefined) {
    refuse({
      path,
      what: 'imageRegistry',
      got: `'${imageRegistry}'`,
      expected: 'no value without jobSet, because it does not apply to the JobSet controller in the chart',
      change: 'write jobSet: new JobSetController(...)',
    });
  }
  refuseUnsupportedByChart(path, pods, 'priorityClass');
  const podLabels = { 'app.kubernetes.io/instance': release, 'app.kubernetes.io/component': 'manager' };
  return withoutUndefined({
    ...(jobSet && { jobset: { install: false } }),
    image: orNone({
      registry: imageRegistry,
      pullSecrets: orNone(pullSecretValues(pods).imagePullSecrets),
    }),
    manager: orNone({
      replicas,
      resources,
      ...podChartValues(path, pods, isReplicated ? softAntiAffinity(podLabels, site) : undefined),
      labels: orNone(pods?.labels),
      podAnnotations: orNone(pods?.annotations),
      env: orNone(addedVariables(pods)),
    }),
  });
}

import { Construct } from 'constructs';
import { JobSetControllerProps } from './props';
import { JOBSET } from './release';
import { jobSet } from './render';
import { orNone, withoutUndefined } from '../../../../core/plan/absent';
import { trainingOperatorRenderer } from '../../../../operators/custom-resources/custom-renderer';
import { ExistingController, resolveExistingOperator } from '../../../../operators/install/existing-operator';
import {
  softAntiAffinity,
  imageRepositoryValues,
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
 * The controller for JobSets, groups of Jobs that start, fail and end together: https://jobset.sigs.k8s.io. Version
 * 0.12.0 or later, on Kubernetes 1.32 or later. A Kubernetes cluster can have only one, because it watches all
 * namespaces. Its webhooks only handle JobSets and their pods.
 */
export class JobSetController extends InstalledOperator implements ITrainingController {
  /**
   * Refers to an existing controller, by default in the namespace `jobset-system`. Nothing is rendered and no files are
   * read.
   *
   * @throws if the version is not supported
   */
  public static existing(options: ExistingOperatorOptions): ITrainingController {
    const instance = resolveExistingOperator(JOBSET, { namespaceName: 'jobset-system', watchesAll: true }, options);
    return new ExistingController(instance, (operator) => trainingOperatorRenderer(operator, jobSet));
  }

  /**
   * @throws if the release is missing in the repository or was changed, if the Kubernetes version is not supported, or
   * if the app has another controller
   */
  constructor(scope: Construct, id: string, props: JobSetControllerProps) {
    super(scope, id);
    this._install(JOBSET, props, () => ({ chartValues: jobSetValues }));
  }
  /** @internal */
  public _renderer(): Renderer {
    return trainingOperatorRenderer(this, jobSet);
  }
}

/** Returns the values for the chart: charts/jobset/values.yaml at the tag v0.12.0. */
function jobSetValues({
  path,
  site,
  release,
  replicas,
  isReplicated,
  resources,
  pods,
  imageRegistry,
}: ChartRequest): Record<string, any> {
  refuseUnsupportedByChart(path, pods, 'labels', 'priorityClass');
  const podLabels = { 'app.kubernetes.io/instance': release, 'app.kubernetes.io/component': 'controller' };
  return withoutUndefined({
    controller: orNone({
      replicas,
      ...(isReplicated && { podDisruptionBudget: { enabled: true } }),
      resources,
      ...podChartValues(path, pods, isReplicated ? softAntiAffinity(podLabels, site) : undefined),
      podAnnotations: orNone(pods?.annotations),
      env: orNone(addedVariables(pods)),
    }),
    image: orNone({
      ...imageRepositoryValues(imageRegistry, 'jobset/jobset'),
      pullSecrets: orNone(pullSecretValues(pods).imagePullSecrets),
    }),
  });
}

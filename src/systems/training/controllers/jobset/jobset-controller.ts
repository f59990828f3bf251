import { Construct } from 'constructs';
import { JobSetControllerProps } from './props';
import { JOBSET } from './release';
import { jobSet } from './render';
import { jobSetValues } from './values';
import { SitePlan } from '../../../../core/plan';
import { checkOperatorUsable, trainingOperatorRenderer } from '../../../../operators/custom-resources/custom-renderer';
import { resolveExistingOperator, ExistingOperator } from '../../../../operators/install/existing-operator';
import { InstalledOperator } from '../../../../operators/install/installed-by-construct';
import { ExistingOperatorOptions } from '../../../../operators/install/operator-props';
import { resourceQuantities } from '../../../../operators/install/resources';
import { IInstalledOperator } from '../../../../render/operator/installed-operator';
import { ITrainingController } from '../../../../render/operator/training-controller';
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
    return new ExistingJobSet(
      resolveExistingOperator(
        'JobSetController.existing',
        JOBSET,
        options.version,
        options.namespaceName ?? 'jobset-system',
        'all',
      ),
    );
  }

  /**
   * @throws if the release is missing in the repository or was changed, if the Kubernetes version is not supported, or
   * if the app has another controller
   */
  constructor(scope: Construct, id: string, props: JobSetControllerProps) {
    super(scope, id);
    const resources = resourceQuantities(this.node.path, props.resources);
    this._install(JOBSET, props, (request) => ({
      watched: 'all',
      environment: {},
      controllers: { 'jobset-controller-manager': { replicas: request.replicas, resources } },
      chartValues: (inherited) => jobSetValues(request, { ...props, ...inherited }, id, resources),
    }));
  }
  /** @internal */
  public _mechanism(path: string, namespaceName: string, site: SitePlan): Renderer {
    return createRenderer(this, path, namespaceName, site);
  }
}

class ExistingJobSet extends ExistingOperator implements ITrainingController {
  public _mechanism(path: string, namespaceName: string, site: SitePlan): Renderer {
    return createRenderer(this, path, namespaceName, site);
  }
}

function createRenderer(operator: IInstalledOperator, path: string, namespaceName: string, site: SitePlan): Renderer {
  checkOperatorUsable(operator, path, namespaceName, site);
  return trainingOperatorRenderer(operator, jobSet);
}

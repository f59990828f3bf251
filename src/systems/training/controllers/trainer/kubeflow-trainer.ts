import { Construct } from 'constructs';
import { KubeflowTrainerProps } from './props';
import { TRAINER } from './release';
import { trainJob } from './render';
import { trainerValues } from './values';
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
    return new ExistingTrainer(
      resolveExistingOperator(
        'KubeflowTrainer.existing',
        TRAINER,
        options.version,
        options.namespaceName ?? 'kubeflow-system',
        'all',
      ),
    );
  }

  /**
   * @throws without Argo CD or Flux, if the Kubernetes version is not supported, or if the app has another trainer
   */
  constructor(scope: Construct, id: string, props: KubeflowTrainerProps) {
    super(scope, id);
    const resources = resourceQuantities(this.node.path, props.resources);
    this._install(TRAINER, props, (request) => {
      return {
        watched: 'all',
        environment: {},
        controllers: {},
        chartValues: (inherited) => trainerValues(request, { ...props, ...inherited }, id, resources),
      };
    });
  }
  /** @internal */
  public _mechanism(path: string, namespaceName: string, site: SitePlan): Renderer {
    return createRenderer(this, path, namespaceName, site);
  }
}

class ExistingTrainer extends ExistingOperator implements ITrainingController {
  public _mechanism(path: string, namespaceName: string, site: SitePlan): Renderer {
    return createRenderer(this, path, namespaceName, site);
  }
}

function createRenderer(operator: IInstalledOperator, path: string, namespaceName: string, site: SitePlan): Renderer {
  checkOperatorUsable(operator, path, namespaceName, site);
  return trainingOperatorRenderer(operator, trainJob);
}

import { Construct } from 'constructs';
import { ExistingVolcanoOptions, VolcanoProps } from './props';
import { VOLCANO } from './release';
import { volcanoJob } from './render';
import { volcanoValues } from './values';
import { SitePlan, QueuePlan } from '../../../../core/plan';
import { trainingOperatorRenderer } from '../../../../operators/custom-resources/custom-renderer';
import { ExistingController, resolveExistingOperator } from '../../../../operators/install/existing-operator';
import { resourceQuantities } from '../../../../operators/install/installation';
import { InstalledOperator } from '../../../../operators/install/installed-by-construct';
import { excludedNamespaces, requireWatchedNamespaces } from '../../../../operators/install/watches';
import { checkQueueName, SPARK_QUEUE_KIND, VOLCANO_SCHEDULER } from '../../../../operators/queues';
import { IInstalledOperator, ITrainingController } from '../../../../render/operator/installed-operator';
import { IWorkQueue } from '../../../../render/operator/work-queue';
import { Renderer } from '../../../../render/renderer';
import { PYTORCH_JOB, TF_JOB, VOLCANO_JOB } from '../abilities';

/** A queue of Volcano. Built-in Jobs can't use it, because Volcano counts only pods that belong to a PodGroup. */
class VolcanoQueue implements IWorkQueue {
  constructor(
    private readonly volcano: IInstalledOperator,
    private readonly name: string,
  ) {
    checkQueueName('Volcano.queue', name);
  }

  public _queue(path: string, namespaceName: string, site: SitePlan): QueuePlan {
    this.volcano._checkUsable(path, namespaceName, site.kubernetesMinor);
    return {
      name: this.name,
      controller: this.volcano.operatorName,
      startsTogether: true,
      kinds: [...[VOLCANO_JOB, TF_JOB, PYTORCH_JOB].map(({ queueKind }) => queueKind), SPARK_QUEUE_KIND],
      schedulerName: VOLCANO_SCHEDULER,
    };
  }

  public _attach(): void {}
}

/**
 * A Volcano in a Kubernetes cluster, whether this app installs it or not. It runs training jobs and manages queues for
 * them.
 */
export interface IVolcano extends ITrainingController {
  /**
   * Refers to an existing queue, for Volcano jobs and for jobs of a training-operator that uses Volcano as its gang
   * scheduler.
   * @throws if the name is not valid
   */
  queue(name: string): IWorkQueue;
}

/**
 * Volcano, a scheduler that starts all pods of a job together or none, with its own kind of job: https://volcano.sh.
 * Version 1.15.1 or later, installed with Argo CD or Flux. A Kubernetes cluster can have only one. You must declare
 * which namespaces its webhooks handle, because no jobs can be created there while the webhooks are down.
 */
export class Volcano extends InstalledOperator implements IVolcano {
  /**
   * Refers to an existing Volcano, by default in the namespace `volcano-system` and for all namespaces. Nothing is
   * rendered.
   *
   * @throws if the version is not supported
   */
  public static existing(options: ExistingVolcanoOptions): IVolcano {
    const instance = resolveExistingOperator(VOLCANO, { namespaceName: 'volcano-system', watchesAll: true }, options);
    return new ExistingVolcano({ ...instance, excluded: excludedNamespaces(instance.namespaceName) }, volcanoRenderer);
  }

  /**
   * @throws without Argo CD or Flux, without namespaces to manage, if the Kubernetes version is not supported, or if
   * the app has another Volcano
   */
  constructor(scope: Construct, id: string, props: VolcanoProps) {
    super(scope, id);
    this._install(VOLCANO, props, (request) => {
      const resources = {
        admission: resourceQuantities(request.path, props.admissionResources),
        controller: request.resources,
        scheduler: resourceQuantities(request.path, props.schedulerResources),
      };
      const watched = requireWatchedNamespaces(request, props);
      const excluded = excludedNamespaces(request.namespaceName, request.gitOpsNamespace);
      return { watched, excluded, chartValues: (chart) => volcanoValues(chart, excluded, watched, resources) };
    });
  }
  public queue(name: string): IWorkQueue {
    return new VolcanoQueue(this, name);
  }

  /** @internal */
  public _renderer(): Renderer {
    return volcanoRenderer(this);
  }
}

class ExistingVolcano extends ExistingController implements IVolcano {
  public queue(name: string): IWorkQueue {
    return new VolcanoQueue(this, name);
  }
}

function volcanoRenderer(operator: IInstalledOperator): Renderer {
  return trainingOperatorRenderer(operator, volcanoJob, true);
}

import { Construct } from 'constructs';
import { ExistingVolcanoOptions, VolcanoProps } from './props';
import { VOLCANO } from './release';
import { volcanoJob } from './render';
import { volcanoValues } from './values';
import { SitePlan, QueuePlan } from '../../../../core/plan';
import { checkOperatorUsable, trainingOperatorRenderer } from '../../../../operators/custom-resources/custom-renderer';
import { resolveExistingOperator, ExistingOperator } from '../../../../operators/install/existing-operator';
import { InstalledOperator } from '../../../../operators/install/installed-by-construct';
import { excludedNamespaces, requireWatchedNamespaces } from '../../../../operators/install/namespace-choice';
import { resourceQuantities } from '../../../../operators/install/resources';
import { resolveWatchedNamespaces } from '../../../../operators/install/watches';
import { checkQueueName, SPARK_QUEUE_KIND, VOLCANO_SCHEDULER } from '../../../../operators/queues';
import { IInstalledOperator } from '../../../../render/operator/installed-operator';
import { ITrainingController } from '../../../../render/operator/training-controller';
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
    checkOperatorUsable(this.volcano, path, namespaceName, site);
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
    const path = 'Volcano.existing';
    const { version, namespaceName = 'volcano-system', watches, watchesAll = watches === undefined } = options;
    const watched = resolveWatchedNamespaces(path, watches, watchesAll, namespaceName);
    const instance = resolveExistingOperator(path, VOLCANO, version, namespaceName, watched);
    return new ExistingVolcano({ ...instance, excluded: excludedNamespaces(namespaceName) });
  }

  /**
   * @throws without Argo CD or Flux, without namespaces to manage, if the Kubernetes version is not supported, or if
   * the app has another Volcano
   */
  constructor(scope: Construct, id: string, props: VolcanoProps) {
    super(scope, id);
    const { path } = this.node;
    const resources = {
      admission: resourceQuantities(path, props.admissionResources),
      controller: resourceQuantities(path, props.resources),
      scheduler: resourceQuantities(path, props.schedulerResources),
    };
    this._install(VOLCANO, props, (request) => {
      const watched = requireWatchedNamespaces(request.path, props, request.namespaceName);
      const excluded = excludedNamespaces(request.namespaceName, request.gitOpsNamespace);
      return {
        watched,
        excluded,
        environment: {},
        controllers: {},
        chartValues: (inherited) => volcanoValues(request, { ...props, ...inherited }, excluded, watched, resources),
      };
    });
  }
  public queue(name: string): IWorkQueue {
    return new VolcanoQueue(this, name);
  }

  /** @internal */
  public _mechanism(path: string, namespaceName: string, site: SitePlan): Renderer {
    return createRenderer(this, path, namespaceName, site);
  }
}

class ExistingVolcano extends ExistingOperator implements IVolcano {
  public queue(name: string): IWorkQueue {
    return new VolcanoQueue(this, name);
  }

  public _mechanism(path: string, namespaceName: string, site: SitePlan): Renderer {
    return createRenderer(this, path, namespaceName, site);
  }
}

function createRenderer(operator: IInstalledOperator, path: string, namespaceName: string, site: SitePlan): Renderer {
  checkOperatorUsable(operator, path, namespaceName, site);
  return trainingOperatorRenderer(operator, volcanoJob, true);
}

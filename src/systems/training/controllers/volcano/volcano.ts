import { Construct } from 'constructs';
import { ExistingVolcanoOptions, VolcanoProps } from './props';
import { VolcanoQueue } from './queue';
import { VOLCANO } from './release';
import { volcanoJob } from './render';
import { volcanoValues } from './values';
import { warningOnce } from '../../../../core/guarantees/message';
import { SitePlan } from '../../../../core/plan';
import { checkSees, customRenderer } from '../../../../operators/custom-resources/custom-renderer';
import { existing, ExistingOperator } from '../../../../operators/install/existing-operator';
import { InCharge } from '../../../../operators/install/in-charge';
import { InstalledOperator } from '../../../../operators/install/installed-by-construct';
import { chosenNamespaces } from '../../../../operators/install/namespace-choice';
import { quantities } from '../../../../operators/install/resources';
import { watchedOf } from '../../../../operators/install/watches';
import { IInstalledOperator } from '../../../../render/operator/installed-operator';
import { ITrainingController } from '../../../../render/operator/training-controller';
import { IWorkQueue } from '../../../../render/operator/work-queue';
import { Renderer } from '../../../../render/renderer';

/**
 * A Volcano in a Kubernetes cluster, whether this app installs it or not. It runs training jobs and manages queues for them.
 */
export interface IVolcano extends ITrainingController {
  /**
   * Refers to an existing queue, for Volcano jobs and for jobs of a training-operator that uses Volcano as its gang scheduler.
   * @throws if the name is not valid
   */
  queue(name: string): IWorkQueue;
}

/**
 * Volcano, a scheduler that starts all pods of a job together or none, with its own kind of job: https://volcano.sh. Version 1.15.1 or later,
 * installed with Argo CD or Flux. A Kubernetes cluster can have only one. You must declare which namespaces its webhooks handle, because no jobs can
 * be created there while the webhooks are down.
 */
export class Volcano extends InstalledOperator implements IVolcano {
  /**
   * Refers to an existing Volcano, by default in the namespace `volcano-system` and for all namespaces. Nothing is rendered.
   *
   * @throws if the version is not supported
   */
  public static existing(options: ExistingVolcanoOptions): IVolcano {
    const path = 'Volcano.existing';
    const { version, namespaceName = 'volcano-system', watches, watchesAll = watches === undefined } = options;
    return new ExistingVolcano(
      existing(path, VOLCANO, version, namespaceName, watchedOf(path, watches, watchesAll, namespaceName)),
      options.exactAttempts,
    );
  }

  private readonly exactAttempts?: boolean;

  /**
   * @throws without Argo CD or Flux, without namespaces to manage, if the Kubernetes version is not supported, or if the app has another Volcano
   */
  constructor(scope: Construct, id: string, props: VolcanoProps) {
    super(scope, id);
    const { path } = this.node;
    this.exactAttempts = props.exactAttempts;
    const resources = {
      admission: quantities(path, props.admissionResources),
      controller: quantities(path, props.resources),
      scheduler: quantities(path, props.schedulerResources),
    };
    this._install(VOLCANO, props, (asked) => {
      const watched = chosenNamespaces(asked.path, props, asked.namespaceName);
      return {
        watched,
        environment: {},
        controllers: {},
        values: (inherited) => volcanoValues(asked, { ...props, ...inherited }, [asked.installer], watched, resources),
      };
    });
  }
  public queue(name: string): IWorkQueue {
    return new VolcanoQueue(this, name);
  }

  /** @internal */
  public _mechanism(path: string, namespaceName: string, site: SitePlan): Renderer {
    return mechanismOf(this, path, namespaceName, site, this.exactAttempts);
  }
}

class ExistingVolcano extends ExistingOperator implements IVolcano {
  constructor(
    inCharge: InCharge,
    private readonly exactAttempts?: boolean,
  ) {
    super(inCharge);
  }

  public queue(name: string): IWorkQueue {
    return new VolcanoQueue(this, name);
  }

  public _mechanism(path: string, namespaceName: string, site: SitePlan): Renderer {
    return mechanismOf(this, path, namespaceName, site, this.exactAttempts);
  }
}

function mechanismOf(
  operator: IInstalledOperator,
  path: string,
  namespaceName: string,
  site: SitePlan,
  exactAttempts?: boolean,
): Renderer {
  checkSees(operator, path, namespaceName, site);
  const counting = { exactAttempts, warn: warningOnce() };
  return customRenderer(operator, (jobPath, plan, name) => volcanoJob(jobPath, plan, name, counting), true);
}

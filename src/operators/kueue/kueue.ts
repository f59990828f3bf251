import { Construct } from 'constructs';
import { resolveFrameworks, defaultFrameworks } from './frameworks';
import { ExistingKueueOptions, KueueProps, KueueQueueOptions } from './props';
import { KueueQueue } from './queue';
import { KUEUE } from './release';
import { kueueValues } from './values';
import { refuse } from '../../core/guarantees/message';
import { IInstalledOperator } from '../../render/operator/installed-operator';
import { IWorkQueue } from '../../render/operator/work-queue';
import { resolveExistingOperator, ExistingOperator } from '../install/existing-operator';
import { InstalledOperator } from '../install/installed-by-construct';
import { OperatorInstance } from '../install/operator-instance';
import { checkNamespaceName, excludedNamespaces, requireWatchedNamespaces } from '../install/watches';

/**
 * A Kueue in a Kubernetes cluster, whether this app installs it or not.
 */
export interface IKueue extends IInstalledOperator {
  /** The kinds of work that it suspends. */
  readonly frameworks: string[];
  /**
   * Refers to an existing LocalQueue in the namespace of the work. Kueue compares the resources of all pods with a
   * quota; the cluster administrator must make sure that there are enough nodes for the quota.
   * @throws if the name or an option is not valid
   */
  queue(name: string, options?: KueueQueueOptions): IWorkQueue;
}

/**
 * Kueue, which suspends jobs until there is quota for all of their pods: https://kueue.sigs.k8s.io. Version 0.17.0 or
 * later, on Kubernetes 1.29 or later, installed with Argo CD or Flux. A Kubernetes cluster can have only one. You must
 * declare which namespaces it manages, because no jobs can be created there while its webhooks are down.
 */
export class Kueue extends InstalledOperator implements IKueue {
  /**
   * Refers to an existing Kueue, by default in the namespace `kueue-system` and for all namespaces. Nothing is
   * rendered.
   *
   * @throws if the version or a kind of work is not supported
   */
  public static existing(options: ExistingKueueOptions): IKueue {
    const instance = resolveExistingOperator(KUEUE, { namespaceName: 'kueue-system', watchesAll: true }, options);
    return new ExistingKueue(
      { ...instance, excluded: excludedNamespaces(instance.namespaceName) },
      resolveFrameworks('Kueue.existing', options.frameworks, defaultFrameworks(instance.version)),
    );
  }

  /** The kinds of work that it suspends. */
  public readonly frameworks: string[];

  /**
   * @throws without Argo CD or Flux, without namespaces to manage, if the Kubernetes version is not supported, or if
   * the app has another Kueue
   */
  constructor(scope: Construct, id: string, props: KueueProps) {
    super(scope, id);
    const frameworks = resolveFrameworks(this.node.path, props.frameworks, [
      'batch/job',
      'jobset.x-k8s.io/jobset',
      'trainer.kubeflow.org/trainjob',
    ]);
    this.frameworks = frameworks;
    this._install(KUEUE, props, (request) => {
      const { path } = request;
      const watched = requireWatchedNamespaces(request, props);
      if (props.excludes !== undefined && watched !== 'all') {
        refuse({
          path,
          what: 'excludes',
          got: `${props.excludes.join(', ')}, together with watches`,
          expected: 'only one of them, because namespaces that are not listed in watches are excluded anyway',
          change: 'remove excludes',
        });
      }
      const declared = (props.excludes ?? []).map((name) => checkNamespaceName(path, 'excludes', name));
      const excluded = excludedNamespaces(request.namespaceName, request.gitOpsNamespace, ...declared);
      return { watched, excluded, chartValues: (chart) => kueueValues(chart, watched, excluded, frameworks) };
    });
  }
  public queue(name: string, options: KueueQueueOptions = {}): IWorkQueue {
    return new KueueQueue(this, this.frameworks, name, options);
  }
}

class ExistingKueue extends ExistingOperator implements IKueue {
  constructor(
    instance: OperatorInstance,
    public readonly frameworks: string[],
  ) {
    super(instance);
  }

  public queue(name: string, options: KueueQueueOptions = {}): IWorkQueue {
    return new KueueQueue(this, this.frameworks, name, options);
  }
}

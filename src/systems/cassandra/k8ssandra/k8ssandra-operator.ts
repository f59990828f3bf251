import { Construct } from 'constructs';
import { ExistingK8ssandraOptions, K8ssandraOperatorProps } from './props';
import { K8SSANDRA } from './release';
import { k8ssandraRenderer } from './renderer';
import { k8ssandraValues } from './values';
import { SitePlan } from '../../../core/plan';
import { resolveExistingOperator, ExistingOperator } from '../../../operators/install/existing-operator';
import { InstalledOperator } from '../../../operators/install/installed-by-construct';
import { registerInstalledOperator } from '../../../operators/install/operator-conflicts';
import { resolveWatchedNamespaces } from '../../../operators/install/watches';
import { IClusterOperator } from '../../../render/operator/cluster-operator';
import { Renderer } from '../../../render/renderer';

/**
 * k8ssandra-operator, which runs Apache Cassandra with backups by Medusa and repairs by Reaper: https://k8ssandra.io.
 * Version 1.32.0 or later. Its chart also installs cass-operator, and needs cert-manager.
 *
 * Only the operators start Cassandra in a pod, so a member that restarts while they are down stays stopped.
 */
export class K8ssandraOperator extends InstalledOperator implements IClusterOperator {
  /**
   * Refers to an existing k8ssandra-operator, by default in the namespace `k8ssandra-operator`. Its cass-operator must
   * be in the same namespace. For clusters with `backup` or `restore`, it must watch that namespace too. Nothing is
   * rendered and no files are read.
   *
   * @throws if the version is not supported
   */
  public static existing(options: ExistingK8ssandraOptions): IClusterOperator {
    const path = 'K8ssandraOperator.existing';
    const { version, namespaceName = 'k8ssandra-operator', watches, watchesAll } = options;
    return new ExistingK8ssandra(
      resolveExistingOperator(
        path,
        K8SSANDRA,
        version,
        namespaceName,
        resolveWatchedNamespaces(path, watches, watchesAll, namespaceName),
      ),
    );
  }

  /**
   * @throws without Argo CD or Flux in `install`, without cert-manager, or if the app has another k8ssandra-operator
   */
  constructor(scope: Construct, id: string, props: K8ssandraOperatorProps) {
    super(scope, id);
    this._install(
      K8SSANDRA,
      props,
      (request) => {
        const declared = resolveWatchedNamespaces(request.path, props.watches, props.watchesAll, request.namespaceName);
        // For a cluster with Medusa, the operator looks for an old CronJob in its own namespace, and fails if it does
        // not watch it.
        const watched = declared === 'all' ? declared : [...new Set([...declared, request.namespaceName])].sort();
        return {
          watched,
          environment: {},
          controllers: {},
          chartValues: (inherited) => k8ssandraValues(request, { ...props, ...inherited }, watched),
        };
      },
      props.certManager,
    );
    registerInstalledOperator(this, this);
  }

  /** @internal */
  public _mechanism(path: string, namespaceName: string, site: SitePlan): Renderer {
    return k8ssandraRenderer(path, this, namespaceName, site);
  }
}

class ExistingK8ssandra extends ExistingOperator implements IClusterOperator {
  public _mechanism(path: string, namespaceName: string, site: SitePlan): Renderer {
    return k8ssandraRenderer(path, this, namespaceName, site);
  }
}

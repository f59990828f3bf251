import { Construct } from 'constructs';
import { K8ssandraOperatorProps, ExistingK8ssandraOptions } from './props';
import { K8SSANDRA } from './release';
import { k8ssandraRenderer } from './renderer';
import { Fields } from '../../../core/manifests/value';
import { orNone, withoutUndefined } from '../../../core/plan/absent';
import { withoutVPrefix } from '../../../core/props/version';
import { ExistingController, resolveExistingOperator } from '../../../operators/install/existing-operator';
import { refuseUnsupportedByChart, podChartValues, pullSecretValues } from '../../../operators/install/helm';
import { ChartRequest } from '../../../operators/install/installation';
import { InstalledOperator } from '../../../operators/install/installed-by-construct';
import { resolveWatchedNamespaces, withOwnNamespace } from '../../../operators/install/watches';
import { WatchedNamespaces } from '../../../operators/vendor/watched';
import { IClusterOperator } from '../../../render/operator/installed-operator';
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
    const instance = resolveExistingOperator(K8SSANDRA, { namespaceName: 'k8ssandra-operator' }, options);
    return new ExistingController(instance, (operator, path) => k8ssandraRenderer(path, operator));
  }

  /**
   * @throws without Argo CD or Flux in `install`, without cert-manager, or if the app has another k8ssandra-operator
   */
  constructor(scope: Construct, id: string, props: K8ssandraOperatorProps) {
    super(scope, id);
    this._install(K8SSANDRA, props, (request) => {
      // For a cluster with Medusa, the operator looks for an old CronJob in its own namespace, and fails if it does not
      // watch it.
      const watched = withOwnNamespace(request, resolveWatchedNamespaces(request, props));
      return { watched, chartValues: (chart) => k8ssandraValues(chart, watched, withoutVPrefix(props.version)) };
    });
  }

  /** @internal */
  public _renderer(path: string): Renderer {
    return k8ssandraRenderer(path, this);
  }
}

/** Returns the values for charts/k8ssandra-operator 1.32.5, and for the chart of cass-operator that it contains. */
function k8ssandraValues(
  { path, namespaceName, resources, pods, imageRegistry }: ChartRequest,
  watched: WatchedNamespaces,
  version: string,
): Fields {
  refuseUnsupportedByChart(path, pods, 'environment', 'nodeAffinity', 'priorityClass');
  const registry = imageRegistry === undefined ? {} : { registry: imageRegistry };
  const sharedValues = () =>
    withoutUndefined({
      ...podChartValues(path, pods),
      ...pullSecretValues(pods),
      podAnnotations: orNone(pods?.annotations),
      resources: orNone(resources),
      // With the charts' defaults, these complete the restricted Pod Security Standard.
      securityContext: { capabilities: { drop: ['ALL'] }, seccompProfile: { type: 'RuntimeDefault' } },
    });
  return {
    'global': withoutUndefined({
      clusterScoped: watched === 'all' || watched.some((name) => name !== namespaceName),
      ...(watched !== 'all' && { watchNamespaces: watched }),
      commonLabels: orNone(pods?.labels),
      // the images of the members' helpers, of Medusa and of Reaper
      ...(imageRegistry !== undefined && { imageConfig: { defaults: { ...registry } } }),
    }),
    ...sharedValues(),
    'image': { ...registry, tag: `v${version}` },
    // The GitOps tool updates the CRDs. The chart's Job would download them from the internet.
    'disableCrdUpgraderJob': true,
    // The chart fails if it is rendered before cert-manager is installed. Synthesis checks that there is one.
    'cass-operator': withoutUndefined({
      ...sharedValues(),
      image: orNone({ ...registry }),
      disableCertManagerCheck: true,
    }),
  };
}

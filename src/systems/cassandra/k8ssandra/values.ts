import { K8ssandraOperatorProps } from './props';
import { Fields } from '../../../core/manifests/value';
import { orNone, withoutUndefined } from '../../../core/plan/absent';
import { withoutVPrefix } from '../../../core/props/version';
import { refuseUnsupportedByChart, podChartValues, pullSecretValues } from '../../../operators/install/helm';
import { InstallRequest } from '../../../operators/install/installation';
import { resourceQuantities } from '../../../operators/install/resources';
import { WatchedNamespaces } from '../../../operators/vendor/watched';

/** Returns the values for charts/k8ssandra-operator 1.32.5, and for the chart of cass-operator that it contains. */
export function k8ssandraValues(
  { path, namespaceName }: InstallRequest,
  props: K8ssandraOperatorProps,
  watched: WatchedNamespaces,
): Fields {
  const { pods, imageRegistry } = props;
  const version = withoutVPrefix(props.version);
  refuseUnsupportedByChart(path, pods, 'environment', 'nodeAffinity', 'priorityClass');
  const registry = imageRegistry === undefined ? {} : { registry: imageRegistry };
  const sharedValues = () =>
    withoutUndefined({
      ...podChartValues(path, pods),
      ...pullSecretValues(pods),
      podAnnotations: orNone(pods?.annotations),
      resources: orNone(resourceQuantities(path, props.resources)),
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

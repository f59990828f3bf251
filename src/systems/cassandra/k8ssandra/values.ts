import { K8ssandraOperatorProps } from './props';
import { Fields } from '../../../core/manifests/value';
import { orNone, withoutUndefined } from '../../../core/plan/absent';
import { withoutPrefix } from '../../../core/props/version';
import { notInChart, podValues, pullSecrets } from '../../../operators/install/helm';
import { Asked } from '../../../operators/install/installation';
import { quantities } from '../../../operators/install/resources';
import { Watched } from '../../../operators/vendor/watched';

/** Returns the values for charts/k8ssandra-operator 1.32.5, and for the chart of cass-operator that it contains. */
export function k8ssandraValues(
  { path, namespaceName }: Asked,
  props: K8ssandraOperatorProps,
  watched: Watched,
): Fields {
  const { pods, imageRegistry } = props;
  const version = withoutPrefix(props.version);
  notInChart(path, pods, 'environment', 'priorityClass');
  const registry = imageRegistry === undefined ? {} : { registry: imageRegistry };
  const ofBoth = () =>
    withoutUndefined({
      ...podValues(path, pods),
      ...pullSecrets(pods),
      podAnnotations: orNone(pods?.annotations),
      resources: orNone(quantities(path, props.resources)),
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
    ...ofBoth(),
    'image': { ...registry, tag: `v${version}` },
    // The GitOps tool updates the CRDs. The chart's Job would download them from the internet.
    'disableCrdUpgraderJob': true,
    // The chart fails if it is rendered before cert-manager is installed. Synthesis checks that there is one.
    'cass-operator': withoutUndefined({ ...ofBoth(), image: orNone({ ...registry }), disableCertManagerCheck: true }),
  };
}

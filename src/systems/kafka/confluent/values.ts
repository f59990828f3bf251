import { ConfluentOperatorProps } from './props';
import { CHART_VERSIONS, CONFLUENT } from './release';
import { refuse } from '../../../core/guarantees/message';
import { Fields } from '../../../core/manifests/value';
import { orNone, withoutUndefined } from '../../../core/plan/absent';
import { formatValue } from '../../../core/props/values';
import { withoutVPrefix } from '../../../core/props/version';
import { podChartValues, resolveSolePullSecret, softAntiAffinity } from '../../../operators/install/helm';
import { ChartRequest } from '../../../operators/install/installation';
import { isVersion } from '../../../operators/vendor/entry';
import { WatchedNamespaces } from '../../../operators/vendor/watched';
import { addedVariables } from '../../../render/builtin/pods/environment';
import { withNodeSelector } from '../../../render/builtin/pods/node-affinity';

/** A label of the operator's pods, unless the chart's value `name` was changed. */
export const OPERATOR_LABELS = { app: 'confluent-operator' };

/** Returns the values for the chart. */
export function confluentValues(
  { path, site, replicas, isReplicated, resources, pods, imageRegistry }: ChartRequest,
  watched: WatchedNamespaces,
  licenseSecret?: string,
): Fields {
  const antiAffinity = isReplicated ? softAntiAffinity(OPERATOR_LABELS, site) : undefined;
  const { affinity, nodeSelector, ...placement } = podChartValues(path, pods, antiAffinity);
  return withoutUndefined({
    // kRaftEnabled lets the operator write the cluster ID into PersistentVolumes, which needs cluster-wide permissions
    ...(watched === 'all' ? { namespaced: false, kRaftEnabled: true } : { namespaced: true, namespaceList: watched }),
    ...(licenseSecret !== undefined && { license: { secretRef: licenseSecret } }),
    ...(imageRegistry !== undefined && { image: { registry: imageRegistry } }),
    imagePullSecretRef: resolveSolePullSecret(path, pods),
    replicas,
    resources: orNone(resources),
    affinity: withNodeSelector(affinity, nodeSelector),
    // https://github.com/confluentinc/confluent-kubernetes-examples/tree/master/security/openshift-security
    ...(site.admission?.assignsUsers && { podSecurity: { enabled: false } }),
    ...placement,
    pod: orNone({ annotations: orNone(pods?.annotations), labels: orNone(pods?.labels) }),
    customEnvVars: orNone(addedVariables(pods)),
  });
}

/** Returns the version of the chart. */
export function resolveChartVersion(path: string, props: ConfluentOperatorProps): string {
  const version = withoutVPrefix(props.version);
  const chartVersion = props.chartVersion === undefined ? CHART_VERSIONS[version] : withoutVPrefix(props.chartVersion);
  // the operator's own version is the likely mistake, and no chart has it
  if (isVersion(String(chartVersion)) && chartVersion !== version) return chartVersion;
  const { repository, name } = CONFLUENT.chart!;
  return refuse({
    path,
    what: 'chartVersion',
    got: chartVersion === undefined ? 'none' : formatValue(chartVersion),
    expected: `the version of the chart with the app version ${version}, because Confluent numbers its charts separately`,
    change: `write the chart version that this lists: helm repo add confluentinc ${repository}; helm search repo confluentinc/${name} --versions`,
  });
}

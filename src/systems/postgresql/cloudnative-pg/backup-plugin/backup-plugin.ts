import { Construct } from 'constructs';
import { BACKUP_PLUGIN } from './release';
import type * as k8s from '../../../../core/manifests/k8s';
import { withoutUndefined } from '../../../../core/plan/absent';
import { withoutAddedContainers } from '../../../../core/props/pod';
import { withoutVPrefix } from '../../../../core/props/version';
import { refuseUnsupportedByChart } from '../../../../operators/install/helm';
import { Installation } from '../../../../operators/install/installation';
import { softSpreadConstraints } from '../../../../operators/vendor/controller';
import { CloudNativePgProps } from '../props';
import { resolveChartVersion, sharedPodValues } from '../values';

/**
 * The operator promotes no standby of a cluster with backups while the plugin does not answer (Reconcile in
 * internal/controller/cluster_controller.go). So a pod of the plugin is replaced 5 s after its node is marked as lost,
 * instead of Kubernetes' default of 300 s.
 */
const TOLERATIONS = ['not-ready', 'unreachable'].map((taint): k8s.Toleration => ({
  effect: 'NoExecute',
  key: `node.kubernetes.io/${taint}`,
  operator: 'Exists',
  tolerationSeconds: 5,
}));

/**
 * The arguments with which all pods of the plugin serve requests. With an election only the leader listens, and another
 * pod needs half a minute to take over. The plugin has no state, and all its pods write the same Roles
 * (internal/controller/objectstore_controller.go).
 */
const NO_LEADER_ELECTION = ['--leader-elect=false'];

/** A label of the plugin's pods in its chart. */
const CHART_LABELS = { 'app.kubernetes.io/name': 'plugin-barman-cloud' };

/**
 * Installs the plugin in the same way as its operator: with the same namespace, registry, placement and number of pods.
 */
export function installBackupPlugin(
  operator: Construct,
  version: string,
  operatorProps: CloudNativePgProps,
): Installation {
  const { install, namespaceName, platform, imageRegistry, networkPolicies, certManager, backupPluginChartVersion } =
    operatorProps;
  const { environment: _, secretVariables: __, mounts: ___, ...pods } = withoutAddedContainers(operatorProps.pods);
  const props = { version, install, namespaceName, platform, imageRegistry, networkPolicies, certManager, pods };
  const { replicas = 1 } = operatorProps;
  const hasSeveralPods = replicas > 1;
  return new Installation(
    new Construct(operator, `${operator.node.id}-backup-plugin`),
    BACKUP_PLUGIN,
    props,
    (request) => ({
      controllers: {
        [BACKUP_PLUGIN.controllers[0].name]: {
          tolerations: TOLERATIONS,
          ...(hasSeveralPods && { replicas, args: NO_LEADER_ELECTION }),
        },
      },
      chartVersion: resolveChartVersion(
        { ...request, path: operator.node.path },
        'backupPluginChartVersion',
        backupPluginChartVersion,
        BACKUP_PLUGIN,
        `v${withoutVPrefix(version)}`,
      ),
      // charts/plugin-barman-cloud/values.yaml 0.7.0
      chartValues: (chart) => {
        refuseUnsupportedByChart(request.path, chart.pods, 'environment');
        const image = withoutUndefined({
          registry: chart.imageRegistry,
          tag: `v${withoutVPrefix(version)}`,
        });
        const values = sharedPodValues(request.path, chart.pods);
        return {
          image,
          sidecarImage: { ...image },
          ...values,
          ...(hasSeveralPods && {
            replicaCount: replicas,
            additionalArgs: NO_LEADER_ELECTION,
            topologySpreadConstraints: softSpreadConstraints(CHART_LABELS, request.site),
          }),
          tolerations: [...TOLERATIONS, ...(values.tolerations ?? [])],
        };
      },
    }),
  );
}

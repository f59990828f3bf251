import { Construct } from 'constructs';
import { DRAIN_CLEANER } from './release';
import { refuse } from '../../../../core/guarantees/message';
import type * as k8s from '../../../../core/manifests/k8s';
import { orNone, withoutUndefined } from '../../../../core/plan/absent';
import { withoutAddedContainers } from '../../../../core/props/pod';
import { refuseUnsupportedByChart, podChartValues, pullSecretValues } from '../../../../operators/install/helm';
import { ChartRequest, Installation, InstallProps } from '../../../../operators/install/installation';
import { softSpreadConstraints } from '../../../../operators/vendor/controller';
import { containerSecurity } from '../../../../render/builtin/pods/pod-security';

/** Installs the Drain Cleaner in the same way as its operator: with the same namespace, registry and number of pods. */
export function installDrainCleaner(operator: Construct, version: string, operatorProps: InstallProps): Installation {
  const { install, namespaceName, platform, replicas, imageRegistry, pods, certManager } = operatorProps;
  const { environment: _, secretVariables: __, mounts: ___, ...rest } = withoutAddedContainers(pods);
  // its sidecars may mount the volumes
  const placement = { ...rest, sidecars: pods?.sidecars, addedVolumes: pods?.sidecars && pods.addedVolumes };
  const props = { version, install, namespaceName, platform, replicas, imageRegistry, certManager, pods: placement };
  return new Installation(new Construct(operator, `${operator.node.id}-drain-cleaner`), DRAIN_CLEANER, props, () => ({
    controllers: { [DRAIN_CLEANER.controllers[0].name]: { replicas, securityContext: restrictedSecurityContext() } },
    chartValues: drainCleanerValues,
  }));
}

/**
 * Returns the Drain Cleaner's security context for the pod security level `restricted`. Its release and its chart set
 * none, unlike those of the operator. A namespace with that level would refuse its pods, and the API server would then
 * allow evictions without the Drain Cleaner. The image has the user 1001.
 */
function restrictedSecurityContext(): k8s.SecurityContext {
  return { ...containerSecurity(), runAsNonRoot: true, seccompProfile: { type: 'RuntimeDefault' } };
}

/** Returns the values for its chart: helm-charts/helm3/strimzi-drain-cleaner/values.yaml at the tag 1.6.0. */
function drainCleanerValues(request: ChartRequest): Record<string, any> {
  const { path, namespaceName, site, replicas, isReplicated, pods, imageRegistry } = request;
  refuseUnsupportedByChart(path, pods, 'environment');
  const { priorityClassName, ...placement } = podChartValues(path, pods);
  if (priorityClassName !== undefined) {
    refuse({
      path,
      what: 'pods.priorityClass',
      got: `'${priorityClassName}'`,
      expected: 'none, because the chart of the Drain Cleaner does not support it',
      change: 'remove it, or use OperatorInstall.vendored()',
    });
  }
  return withoutUndefined({
    namespace: { create: false, name: namespaceName },
    // otherwise both the chart and cert-manager write a certificate authority, and the chart's is not valid
    secret: { ca_bundle: '' },
    replicaCount: replicas,
    securityContext: restrictedSecurityContext(),
    ...(isReplicated && {
      podDisruptionBudget: { create: true, minAvailable: replicas! - 1 },
      topologySpreadConstraints: softSpreadConstraints({ app: 'strimzi-drain-cleaner' }, site),
    }),
    image: orNone({
      registry: imageRegistry,
      ...pullSecretValues(pods),
    }),
    ...placement,
    podLabels: orNone(pods?.labels),
    podAnnotations: orNone(pods?.annotations),
  });
}

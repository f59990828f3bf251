import { Construct } from 'constructs';
import { DRAIN_CLEANER } from './release';
import { refuse } from '../../../../core/guarantees/message';
import type * as k8s from '../../../../core/manifests/k8s';
import { orNone, withoutUndefined } from '../../../../core/plan/absent';
import { withoutAddedContainers } from '../../../../core/props/pod';
import { notInChart, podValues, pullSecrets } from '../../../../operators/install/helm';
import { Asked, Installation } from '../../../../operators/install/installation';
import { InstalledOperatorProps } from '../../../../operators/install/operator-props';
import { apart } from '../../../../operators/vendor/controller';
import { containerSecurity } from '../../../../render/builtin/pod-security';
import { IInstalledOperator } from '../../../../render/operator/installed-operator';

/** Installs the Drain Cleaner in the same way as its operator: with the same namespace, registry and number of pods. */
export function installDrainCleaner(
  operator: Construct,
  version: string,
  asOperator: InstalledOperatorProps,
  certManager: IInstalledOperator | undefined,
): Installation {
  const { install, namespaceName, platform, replicas, imageRegistry, pods } = asOperator;
  const { environment: _, secretVariables: __, mounts: ___, ...rest } = withoutAddedContainers(pods);
  // its sidecars may mount the volumes
  const placement = { ...rest, sidecars: pods?.sidecars, addedVolumes: pods?.sidecars && pods.addedVolumes };
  const props = { version, install, namespaceName, platform, replicas, imageRegistry, pods: placement };
  return new Installation(
    new Construct(operator, `${operator.node.id}-drain-cleaner`),
    DRAIN_CLEANER,
    props,
    (asked) => ({
      watched: 'all',
      environment: {},
      controllers: { [DRAIN_CLEANER.controllers[0].name]: { replicas: asked.replicas, securityContext: security() } },
      values: (inherited) => values(asked, { ...props, ...inherited }),
    }),
    certManager,
  );
}

/**
 * Its release and its chart set no security context, unlike those of the operator. A namespace with the level `restricted` would refuse its pods, and the
 * API server would then allow evictions without it. The image has the user 1001.
 */
function security(): k8s.SecurityContext {
  return { ...containerSecurity(), runAsNonRoot: true, seccompProfile: { type: 'RuntimeDefault' } };
}

/** Returns the values for its chart: helm-charts/helm3/strimzi-drain-cleaner/values.yaml at the tag 1.6.0. */
function values(asked: Asked, { imageRegistry, pods }: InstalledOperatorProps): Record<string, any> {
  notInChart(asked.path, pods, 'environment');
  const several = asked.replicas !== undefined && asked.replicas > 1;
  const { priorityClassName, ...placement } = podValues(asked.path, pods);
  if (priorityClassName !== undefined) {
    refuse({
      path: asked.path,
      what: 'pods.priorityClass',
      got: `'${priorityClassName}'`,
      expected: 'none, because the chart of the Drain Cleaner does not support it',
      change: 'remove it, or use OperatorInstall.vendored()',
    });
  }
  return withoutUndefined({
    namespace: { create: false, name: asked.namespaceName },
    // otherwise both the chart and cert-manager write a certificate authority, and the chart's is not valid
    secret: { ca_bundle: '' },
    replicaCount: asked.replicas,
    securityContext: security(),
    ...(several && {
      podDisruptionBudget: { create: true, minAvailable: asked.replicas! - 1 },
      topologySpreadConstraints: apart({ app: 'strimzi-drain-cleaner' }, asked.site),
    }),
    image: orNone({
      registry: imageRegistry,
      ...pullSecrets(pods),
    }),
    ...placement,
    podLabels: orNone(pods?.labels),
    podAnnotations: orNone(pods?.annotations),
  });
}

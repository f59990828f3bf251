import { CertManagerProps } from './props';
import { podValues, pullSecrets, unlessEmpty, variables } from '../install/helm';
import { Asked } from '../install/installation';
import { apart, Quantities } from '../vendor/controller';

/** The components of cert-manager, by their chart labels and their keys in the values. The controller's values are at the top level. */
const PARTS = { controller: 'controller', webhook: 'webhook', cainjector: 'cainjector' };

/** Returns the values for cert-manager's chart: deploy/charts/cert-manager/values.yaml at the tag v1.21.1. */
export function certManagerValues(
  asked: Asked,
  { pods, imageRegistry }: CertManagerProps,
  release: string,
  resources: Record<string, Quantities | undefined>,
): Record<string, any> {
  const several = asked.replicas !== undefined && asked.replicas > 1;
  const { priorityClassName, ...placement } = podValues(asked.path, pods);
  const part = (component: string) => ({
    ...(asked.replicas === undefined ? {} : { replicaCount: asked.replicas }),
    ...(several
      ? {
          podDisruptionBudget: { enabled: true },
          topologySpreadConstraints: apart(
            { 'app.kubernetes.io/instance': release, 'app.kubernetes.io/component': component },
            asked.site,
          ),
        }
      : {}),
    ...(resources[component] ? { resources: resources[component] } : {}),
    ...placement,
    ...unlessEmpty('podLabels', pods?.labels),
    ...unlessEmpty('podAnnotations', pods?.annotations),
    ...unlessEmpty('extraEnv', variables(pods)),
  });
  return {
    crds: { enabled: true, keep: true },
    global: {
      leaderElection: { namespace: asked.namespaceName },
      ...(priorityClassName === undefined ? {} : { priorityClassName }),
      ...pullSecrets(pods),
    },
    ...(imageRegistry === undefined ? {} : { imageRegistry }),
    ...part(PARTS.controller),
    ...unlessEmpty(PARTS.webhook, part(PARTS.webhook)),
    ...unlessEmpty(PARTS.cainjector, part(PARTS.cainjector)),
  };
}

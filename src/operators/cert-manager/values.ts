import { CertManagerProps } from './props';
import { orNone, withoutUndefined } from '../../core/plan/absent';
import { podValues, pullSecrets, variables } from '../install/helm';
import { Asked } from '../install/installation';
import { apart } from '../vendor/controller';
import { Quantities } from '../vendor/controller-choice';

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
  const part = (component: string) =>
    withoutUndefined({
      replicaCount: asked.replicas,
      ...(several && {
        podDisruptionBudget: { enabled: true },
        topologySpreadConstraints: apart(
          { 'app.kubernetes.io/instance': release, 'app.kubernetes.io/component': component },
          asked.site,
        ),
      }),
      resources: resources[component],
      ...placement,
      podLabels: orNone(pods?.labels),
      podAnnotations: orNone(pods?.annotations),
      extraEnv: orNone(variables(pods)),
    });
  return withoutUndefined({
    crds: { enabled: true, keep: true },
    global: withoutUndefined({
      leaderElection: { namespace: asked.namespaceName },
      priorityClassName,
      ...pullSecrets(pods),
    }),
    imageRegistry,
    ...part(PARTS.controller),
    [PARTS.webhook]: orNone(part(PARTS.webhook)),
    [PARTS.cainjector]: orNone(part(PARTS.cainjector)),
  });
}

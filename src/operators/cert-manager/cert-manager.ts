import { Construct } from 'constructs';
import { CertManagerProps } from './props';
import { CERT_MANAGER } from './release';
import { orNone, withoutUndefined } from '../../core/plan/absent';
import { addedVariables } from '../../render/builtin/pods/environment';
import { IInstalledOperator } from '../../render/operator/installed-operator';
import { resolveExistingOperator, ExistingOperator } from '../install/existing-operator';
import { podChartValues, pullSecretValues } from '../install/helm';
import { ChartRequest, resourceQuantities } from '../install/installation';
import { InstalledOperator } from '../install/installed-by-construct';
import { ExistingOperatorOptions } from '../install/operator-props';
import { softSpreadConstraints } from '../vendor/controller';
import { Quantities } from '../vendor/controller-settings';

/**
 * cert-manager, which issues and renews certificates in Secrets: https://cert-manager.io. Version 1.20.0 or later. A
 * Kubernetes cluster can have only one, because it watches all namespaces. Its leader election uses its own namespace
 * and not `kube-system`, which is the default of the release.
 *
 * The API server calls its webhook on port 10250, so private control planes need a firewall rule. A Certificate that is
 * applied before the webhook has its own certificate is rejected; the manifests must then be applied again.
 */
export class CertManager extends InstalledOperator {
  /**
   * Refers to an existing cert-manager, by default in the namespace `cert-manager`. Nothing is rendered and no files
   * are read.
   *
   * @throws if the version is not supported
   */
  public static existing(options: ExistingOperatorOptions): IInstalledOperator {
    const usual = { namespaceName: 'cert-manager', watchesAll: true };
    return new ExistingOperator(resolveExistingOperator(CERT_MANAGER, usual, options));
  }

  /**
   * @throws if the release is missing in the repository or was changed, or if the app has another cert-manager
   */
  constructor(scope: Construct, id: string, props: CertManagerProps) {
    super(scope, id);
    this._install(CERT_MANAGER, props, ({ path, replicas, resources: controller }) => {
      const resources = {
        controller,
        webhook: resourceQuantities(path, props.webhookResources),
        cainjector: resourceQuantities(path, props.cainjectorResources),
      };
      return {
        controllers: {
          'cert-manager': { replicas, resources: controller },
          'cert-manager-webhook': { replicas, resources: resources.webhook },
          'cert-manager-cainjector': { replicas, resources: resources.cainjector },
        },
        chartValues: (request) => certManagerValues(request, resources),
      };
    });
  }
}

/** Returns the values for cert-manager's chart: deploy/charts/cert-manager/values.yaml at the tag v1.21.1. */
function certManagerValues(
  { path, namespaceName, site, release, replicas, isReplicated, pods, imageRegistry }: ChartRequest,
  resources: Record<string, Quantities | undefined>,
): Record<string, any> {
  const { priorityClassName, ...placement } = podChartValues(path, pods);
  const componentValues = (component: string) =>
    withoutUndefined({
      replicaCount: replicas,
      ...(isReplicated && {
        podDisruptionBudget: { enabled: true },
        topologySpreadConstraints: softSpreadConstraints(
          { 'app.kubernetes.io/instance': release, 'app.kubernetes.io/component': component },
          site,
        ),
      }),
      resources: resources[component],
      ...placement,
      podLabels: orNone(pods?.labels),
      podAnnotations: orNone(pods?.annotations),
      extraEnv: orNone(addedVariables(pods)),
    });
  return withoutUndefined({
    crds: { enabled: true, keep: true },
    global: withoutUndefined({
      leaderElection: { namespace: namespaceName },
      priorityClassName,
      ...pullSecretValues(pods),
    }),
    imageRegistry,
    ...componentValues('controller'),
    webhook: orNone(componentValues('webhook')),
    cainjector: orNone(componentValues('cainjector')),
  });
}

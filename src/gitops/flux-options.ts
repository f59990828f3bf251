import { Duration } from 'cdk8s';
import { FluxSource } from './flux-source';

/**
 * Options for Flux.
 */
export interface FluxOptions {
  /**
   * The source of the manifests.
   * @default FluxSource.gitRepository('flux-system'), which `flux bootstrap` creates
   */
  readonly source?: FluxSource;
  /**
   * The namespace of the Kustomizations.
   * @default 'flux-system'
   */
  readonly namespaceName?: string;
  /**
   * Other Kustomizations in that namespace that must be ready before operators and workloads are applied, such as those
   * that install cert-manager or the Prometheus operator.
   * @default - none
   */
  readonly dependsOn?: string[];
  /**
   * The ServiceAccount that provides the permissions.
   * @default - the ServiceAccount of the controller
   */
  readonly serviceAccountName?: string;
  /**
   * The interval at which Flux compares the cluster with the manifests, a minute or more. New revisions are applied
   * immediately.
   * @default Duration.minutes(10)
   */
  readonly interval?: Duration;
  /**
   * How long Flux waits until the applied objects are healthy. Meanwhile it applies no later revision, not even one
   * that fixes the problem, unless its feature gate `CancelHealthCheckOnNewRevision` is on. After the timeout the
   * objects count as not ready and are checked again every minute.
   * @default Duration.minutes(5)
   */
  readonly timeout?: Duration;
}

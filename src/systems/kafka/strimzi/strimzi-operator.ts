import { Construct } from 'constructs';
import { installDrainCleaner } from './drain-cleaner/drain-cleaner';
import { StrimziOperatorProps, ExistingStrimziOptions } from './props';
import { STRIMZI } from './release';
import { strimziRenderer } from './renderer';
import { refuse } from '../../../core/guarantees/message';
import { orNone, withoutUndefined } from '../../../core/plan/absent';
import { ExistingController, resolveExistingOperator } from '../../../operators/install/existing-operator';
import { podChartValues, pullSecretValues } from '../../../operators/install/helm';
import { ChartRequest } from '../../../operators/install/installation';
import { InstalledOperator } from '../../../operators/install/installed-by-construct';
import { resolveWatchedNamespaces, withOwnNamespace } from '../../../operators/install/watches';
import { softSpreadConstraints } from '../../../operators/vendor/controller';
import { WatchedNamespaces } from '../../../operators/vendor/watched';
import { addedVariables } from '../../../render/builtin/pods/environment';
import { IClusterOperator } from '../../../render/operator/installed-operator';
import { Renderer } from '../../../render/renderer';

/**
 * Strimzi's cluster operator, which runs Kafka: https://strimzi.io. Version 1.0.0 or later, on Kubernetes 1.30 or
 * later.
 *
 * Its own namespace and those that it watches must exist. If its CRDs were deleted, all Kafka clusters would be
 * deleted, so they have annotations that prevent GitOps tools from pruning them.
 */
export class StrimziOperator extends InstalledOperator implements IClusterOperator {
  /**
   * Refers to an existing Strimzi, by default in the namespace `strimzi`. Nothing is rendered and no files are read.
   *
   * @throws if the version is not supported
   */
  public static existing(options: ExistingStrimziOptions): IClusterOperator {
    const instance = resolveExistingOperator(STRIMZI, { namespaceName: 'strimzi' }, options);
    return new ExistingController(instance, (operator, path) =>
      strimziRenderer(path, operator, options.drainCleaner ?? false),
    );
  }

  private readonly hasDrainCleaner: boolean;

  /**
   * @throws if the release is missing in the repository or was changed, if the Kubernetes version is not supported, or
   * if the app has another Strimzi
   */
  constructor(scope: Construct, id: string, props: StrimziOperatorProps) {
    super(scope, id);
    this._install(STRIMZI, props, (request) => {
      const declared = resolveWatchedNamespaces(request, props);
      const watched = request.byGitOpsTool ? withOwnNamespace(request, declared) : declared;
      const watchesOtherNamespaces = watched === 'all' || watched.some((name) => name !== request.namespaceName);
      return {
        watched,
        environment: {
          // otherwise Strimzi's network policies allow pods with its label from all namespaces
          ...(watchesOtherNamespaces && {
            STRIMZI_OPERATOR_NAMESPACE_LABELS: `kubernetes.io/metadata.name=${request.namespaceName}`,
          }),
          ...(props.pods?.imagePullSecrets?.length && {
            STRIMZI_IMAGE_PULL_SECRETS: props.pods.imagePullSecrets.join(','),
          }),
        },
        chartValues: (chart) => strimziValues(chart, watched, watchesOtherNamespaces),
      };
    });

    const { drainCleanerVersion } = props;
    if (drainCleanerVersion !== undefined && props.drainCleaner) {
      refuse({
        path: this.node.path,
        what: 'drainCleaner',
        got: `true together with drainCleanerVersion: '${drainCleanerVersion}'`,
        expected: 'only one of them: drainCleaner is for an existing installation',
        change: 'remove one of them',
      });
    }
    if (drainCleanerVersion !== undefined) {
      this._installations.push(installDrainCleaner(this, drainCleanerVersion, props));
    }
    this.hasDrainCleaner = drainCleanerVersion !== undefined || (props.drainCleaner ?? false);
  }

  /** @internal */
  public _renderer(path: string): Renderer {
    return strimziRenderer(path, this, this.hasDrainCleaner);
  }
}

/** Labels of the chart's pods. Its values can't change them. */
const OPERATOR_LABELS = { name: 'strimzi-cluster-operator' };

/** Returns the values for Strimzi's chart: helm-charts/helm3/strimzi-kafka-operator/values.yaml at the tag 1.2.0. */
function strimziValues(
  { path, namespaceName, site, replicas, isReplicated, resources, pods, imageRegistry }: ChartRequest,
  watched: WatchedNamespaces,
  watchesOtherNamespaces: boolean,
): Record<string, any> {
  const image = {
    ...pullSecretValues(pods),
    ...(watchesOtherNamespaces && { operatorNamespaceLabels: `kubernetes.io/metadata.name=${namespaceName}` }),
  };
  return withoutUndefined({
    ...(watched === 'all'
      ? { watchAnyNamespace: true }
      : withoutUndefined({ watchNamespaces: orNone(watched.filter((name) => name !== namespaceName)) })),
    replicas,
    ...(isReplicated && {
      podDisruptionBudget: { enabled: true },
      topologySpreadConstraints: softSpreadConstraints(OPERATOR_LABELS, site),
    }),
    defaultImageRegistry: imageRegistry,
    resources,
    image: orNone(image),
    ...podChartValues(path, pods),
    labels: orNone(pods?.labels),
    annotations: orNone(pods?.annotations),
    extraEnvs: orNone(addedVariables(pods)),
  });
}

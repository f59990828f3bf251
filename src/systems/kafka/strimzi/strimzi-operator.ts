import { ApiObject } from 'cdk8s';
import { Construct } from 'constructs';
import { installDrainCleaner } from './drain-cleaner/drain-cleaner';
import { ExistingStrimziOptions, StrimziOperatorProps } from './props';
import { STRIMZI } from './release';
import { strimziRenderer } from './renderer';
import { strimziValues } from './values';
import { refuse } from '../../../core/guarantees/message';
import { SitePlan } from '../../../core/plan';
import { resolveExistingOperator, ExistingOperator } from '../../../operators/install/existing-operator';
import { Installation, getInstalledObject } from '../../../operators/install/installation';
import { registerInstalledOperator } from '../../../operators/install/operator-conflicts';
import {
  checkKubernetes,
  checkWatches,
  OperatorInstance,
  watchedNamespaceNames,
} from '../../../operators/install/operator-instance';
import { resourceQuantities } from '../../../operators/install/resources';
import { resolveWatchedNamespaces } from '../../../operators/install/watches';
import { IClusterOperator } from '../../../render/operator/cluster-operator';
import { IInstalledOperator } from '../../../render/operator/installed-operator';
import { Renderer } from '../../../render/renderer';

/**
 * Strimzi's cluster operator, which runs Kafka: https://strimzi.io. Version 1.0.0 or later, on Kubernetes 1.30 or
 * later.
 *
 * Its own namespace and those that it watches must exist. If its CRDs were deleted, all Kafka clusters would be
 * deleted, so they have annotations that prevent GitOps tools from pruning them.
 */
export class StrimziOperator extends Construct implements IClusterOperator {
  /**
   * Refers to an existing Strimzi, by default in the namespace `strimzi`. Nothing is rendered and no files are read.
   *
   * @throws if the version is not supported
   */
  public static existing(options: ExistingStrimziOptions): IClusterOperator {
    const path = 'StrimziOperator.existing';
    const { version, namespaceName = 'strimzi', watches, watchesAll, drainCleaner } = options;
    const watched = resolveWatchedNamespaces(path, watches, watchesAll, namespaceName);
    return new ExistingStrimzi(
      resolveExistingOperator(path, STRIMZI, version, namespaceName, watched),
      drainCleaner ?? false,
    );
  }

  public readonly operatorName = STRIMZI.name;
  public readonly version: string;
  public readonly namespaceName: string;
  public readonly watchedNamespaces?: string[];
  /** Its CustomResourceDefinitions. Empty if Helm installs them. */
  public readonly definitions: ApiObject[];
  private readonly installation: Installation;
  private readonly installations: Installation[];
  private readonly hasDrainCleaner: boolean;

  /**
   * @throws if the release is missing in the repository or was changed, if the Kubernetes version is not supported, or
   * if the app has another Strimzi
   */
  constructor(scope: Construct, id: string, props: StrimziOperatorProps) {
    super(scope, id);
    this.installation = new Installation(this, STRIMZI, props, (request) => {
      const declared = resolveWatchedNamespaces(request.path, props.watches, props.watchesAll, request.namespaceName);
      const watched =
        request.byGitOpsTool && declared !== 'all'
          ? [...new Set([...declared, request.namespaceName])].sort()
          : declared;
      const watchesOtherNamespaces = watched === 'all' || watched.some((name) => name !== request.namespaceName);
      const resources = resourceQuantities(request.path, props.resources);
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
        controllers: { 'strimzi-cluster-operator': { replicas: request.replicas, resources } },
        chartValues: (inherited) =>
          strimziValues(request, { ...props, ...inherited }, watched, watchesOtherNamespaces, resources),
      };
    });
    const { instance, definitions } = this.installation;
    this.version = instance.version;
    this.namespaceName = instance.namespaceName;
    this.watchedNamespaces = watchedNamespaceNames(instance);
    this.definitions = definitions;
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
    registerInstalledOperator(this, this);
    const addOns =
      drainCleanerVersion === undefined
        ? []
        : [installDrainCleaner(this, drainCleanerVersion, props, props.certManager)];
    this.installations = [this.installation, ...addOns];
    this.hasDrainCleaner = this.installations.length > 1 || (props.drainCleaner ?? false);
  }

  /** @internal */
  public _checkWatches(path: string, namespaceName: string): void {
    checkWatches(path, namespaceName, this.installation.instance);
  }

  /** @internal */
  public _checkKubernetes(path: string, minor?: number): void {
    checkKubernetes(path, minor, this.installation.instance);
  }

  /** @internal */
  public _mechanism(path: string, namespaceName: string, site: SitePlan): Renderer {
    return resolveRenderer(this, path, namespaceName, site, this.hasDrainCleaner);
  }

  /**
   * Returns an object, for patches. A patched object is marked.
   * @throws if the object does not exist; the error lists the existing objects
   */
  public object(kind: string, name: string): ApiObject {
    return getInstalledObject(this.node.path, this.installations, kind, name);
  }
}

class ExistingStrimzi extends ExistingOperator implements IClusterOperator {
  constructor(
    installation: OperatorInstance,
    private readonly hasDrainCleaner: boolean,
  ) {
    super(installation);
  }

  public _mechanism(path: string, namespaceName: string, site: SitePlan): Renderer {
    return resolveRenderer(this, path, namespaceName, site, this.hasDrainCleaner);
  }
}

function resolveRenderer(
  operator: IInstalledOperator,
  path: string,
  namespaceName: string,
  site: SitePlan,
  drainCleaner: boolean,
): Renderer {
  operator._checkWatches(path, namespaceName);
  operator._checkKubernetes(path, site.kubernetesMinor);
  return strimziRenderer(path, operator, drainCleaner);
}

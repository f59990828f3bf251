import { ApiObject } from 'cdk8s';
import { Construct } from 'constructs';
import { installBackupPlugin } from './backup-plugin/backup-plugin';
import { CloudNativePgProps, ExistingCloudNativePgOptions } from './props';
import { CLOUD_NATIVE_PG } from './release';
import { cloudNativePgRenderer } from './renderer';
import { resolveChartVersion, cloudNativePgValues } from './values';
import { refuse } from '../../../core/guarantees/message';
import { SitePlan } from '../../../core/plan';
import { formatValue } from '../../../core/props/values';
import { resolveExistingOperator, ExistingOperator } from '../../../operators/install/existing-operator';
import { Installation, getInstalledObject } from '../../../operators/install/installation';
import { InstalledOperator } from '../../../operators/install/installed-by-construct';
import { registerInstalledOperator } from '../../../operators/install/operator-conflicts';
import { resourceQuantities } from '../../../operators/install/resources';
import { resolveWatchedNamespaces } from '../../../operators/install/watches';
import { WatchedNamespaces } from '../../../operators/vendor/watched';
import { mergeEnvVars } from '../../../render/builtin/pods/environment';
import { IClusterOperator } from '../../../render/operator/cluster-operator';
import { IInstalledOperator } from '../../../render/operator/installed-operator';
import { Renderer } from '../../../render/renderer';

/** The variable with the watched namespaces: docs/src/operator_conf.md. */
const WATCH_VARIABLE = 'WATCH_NAMESPACE';

/**
 * CloudNativePG, the operator that runs PostgreSQL: https://cloudnative-pg.io. Version 1.30.0 or later, on Kubernetes
 * 1.29 or later.
 *
 * Its namespace must exist. If its CRDs were deleted, all clusters and their volumes would be deleted, so they have
 * annotations that prevent GitOps tools from pruning them. Only the operator promotes a standby: with `replicas: 2` it
 * does so also when its own node is lost.
 */
export class CloudNativePg extends InstalledOperator implements IClusterOperator {
  /**
   * Refers to an existing CloudNativePG, by default in the namespace `cnpg-system`. Nothing is rendered and no files
   * are read. Clusters with `backup` or `restore` need its Barman Cloud plugin there, and the operator must watch that
   * namespace too.
   *
   * @throws if the version is not supported
   */
  public static existing(options: ExistingCloudNativePgOptions): IClusterOperator {
    const path = 'CloudNativePg.existing';
    const { version, namespaceName = 'cnpg-system', watches } = options;
    return new ExistingCloudNativePg(
      resolveExistingOperator(
        path,
        CLOUD_NATIVE_PG,
        version,
        namespaceName,
        resolveWatches(path, watches, namespaceName),
      ),
    );
  }

  private readonly backupPlugin?: Installation;

  /**
   * @throws if the release is missing in the repository or was changed, if the Kubernetes version is not supported, or
   * if the app has another CloudNativePG
   */
  constructor(scope: Construct, id: string, props: CloudNativePgProps) {
    super(scope, id);
    const { path } = this.node;
    const { backupPluginVersion, pods } = props;
    const unused = (['backupPluginChartVersion', 'certManager'] as const).find((name) => props[name] !== undefined);
    if (backupPluginVersion === undefined && unused !== undefined) {
      refuse({
        path,
        what: unused,
        got: 'a value without backupPluginVersion',
        expected: 'none, because only the backup plugin uses it',
        change: 'remove it, or write backupPluginVersion',
      });
    }
    if (pods?.environment?.[WATCH_VARIABLE] !== undefined) {
      refuse({
        path,
        what: `pods.environment.${WATCH_VARIABLE}`,
        got: formatValue(pods.environment[WATCH_VARIABLE]),
        expected: 'no value, because the library checks which namespaces the operator watches',
        change: 'write watches',
      });
    }
    this._install(CLOUD_NATIVE_PG, props, (request) => {
      const declared = resolveWatches(path, props.watches, request.namespaceName);
      // The operator finds plugins in its own namespace, but only if it watches it.
      const watched = declared === 'all' ? declared : [...new Set([...declared, request.namespaceName])].sort();
      const environment: Record<string, string> = watched === 'all' ? {} : { [WATCH_VARIABLE]: watched.join(',') };
      const resources = resourceQuantities(path, props.resources);
      return {
        watched,
        environment,
        controllers: { [CLOUD_NATIVE_PG.controllers[0].name]: { replicas: request.replicas, resources } },
        chartVersion: resolveChartVersion(request, 'chartVersion', props.chartVersion, CLOUD_NATIVE_PG, props.version),
        chartValues: (inherited) =>
          cloudNativePgValues(
            request,
            { ...props, ...inherited },
            mergeEnvVars(path, id, environment, inherited.pods),
            resources,
          ),
      };
    });
    registerInstalledOperator(this, this);
    this.backupPlugin =
      backupPluginVersion === undefined ? undefined : installBackupPlugin(this, backupPluginVersion, props);
  }

  /** The CustomResourceDefinitions of the operator and of its backup plugin. Empty if a GitOps tool installs them. */
  public get definitions(): ApiObject[] {
    return this.installations().flatMap(({ definitions }) => definitions);
  }

  /**
   * Returns an object of the operator or of its backup plugin, for patches. A patched object is marked.
   * @throws if the object does not exist; the error lists the existing objects
   */
  public object(kind: string, name: string): ApiObject {
    return getInstalledObject(this.node.path, this.installations(), kind, name);
  }

  /** @internal */
  public _mechanism(path: string, namespaceName: string, site: SitePlan): Renderer {
    return resolveRenderer(this, path, namespaceName, site, this.backupPlugin === undefined);
  }

  private installations(): Installation[] {
    return [this._installation, ...(this.backupPlugin ? [this.backupPlugin] : [])];
  }
}

class ExistingCloudNativePg extends ExistingOperator implements IClusterOperator {
  public _mechanism(path: string, namespaceName: string, site: SitePlan): Renderer {
    return resolveRenderer(this, path, namespaceName, site, false);
  }
}

function resolveWatches(path: string, watches: string[] | undefined, operatorNamespace: string): WatchedNamespaces {
  if (watches?.length === 0) {
    refuse({
      path,
      what: 'watches',
      got: 'no namespace',
      expected: 'at least one',
      change: 'name the namespaces of the clusters, or remove watches for all',
    });
  }
  return watches === undefined ? 'all' : resolveWatchedNamespaces(path, watches, false, operatorNamespace);
}

function resolveRenderer(
  operator: IInstalledOperator,
  path: string,
  namespaceName: string,
  site: SitePlan,
  lacksPlugin: boolean,
): Renderer {
  operator._checkWatches(path, namespaceName);
  operator._checkKubernetes(path, site.kubernetesMinor);
  return cloudNativePgRenderer(path, operator, lacksPlugin);
}

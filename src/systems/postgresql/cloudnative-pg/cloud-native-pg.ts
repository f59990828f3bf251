import { Construct } from 'constructs';
import { installBackupPlugin } from './backup-plugin/backup-plugin';
import { CloudNativePgProps, ExistingCloudNativePgOptions } from './props';
import { CLOUD_NATIVE_PG } from './release';
import { cloudNativePgRenderer } from './renderer';
import { resolveChartVersion, cloudNativePgValues } from './values';
import { refuse } from '../../../core/guarantees/message';
import { formatValue } from '../../../core/props/values';
import { ExistingController, resolveExistingOperator } from '../../../operators/install/existing-operator';
import { InstalledOperator } from '../../../operators/install/installed-by-construct';
import { resolveWatchedNamespaces, withOwnNamespace } from '../../../operators/install/watches';
import { mergeEnvVars } from '../../../render/builtin/pods/environment';
import { IClusterOperator } from '../../../render/operator/installed-operator';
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
    checkWatches('CloudNativePg.existing', options.watches);
    const usual = { namespaceName: 'cnpg-system', watchesAll: true };
    const instance = resolveExistingOperator(CLOUD_NATIVE_PG, usual, options);
    return new ExistingController(instance, (operator, path) => cloudNativePgRenderer(path, operator, false));
  }

  private readonly hasBackupPlugin: boolean;

  /**
   * @throws if the release is missing in the repository or was changed, if the Kubernetes version is not supported, or
   * if the app has another CloudNativePG
   */
  constructor(scope: Construct, id: string, props: CloudNativePgProps) {
    super(scope, id);
    const { path } = this.node;
    const { backupPluginVersion, pods, watches } = props;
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
      checkWatches(path, watches);
      const declared = resolveWatchedNamespaces(request, { watches, watchesAll: !watches });
      // The operator finds plugins in its own namespace, but only if it watches it.
      const watched = withOwnNamespace(request, declared);
      const environment: Record<string, string> = watched === 'all' ? {} : { [WATCH_VARIABLE]: watched.join(',') };
      return {
        watched,
        environment,
        chartVersion: resolveChartVersion(request, 'chartVersion', props.chartVersion, CLOUD_NATIVE_PG, props.version),
        chartValues: (chart) =>
          cloudNativePgValues(chart, props.version, mergeEnvVars(path, id, environment, chart.pods)),
      };
    });
    this.hasBackupPlugin = backupPluginVersion !== undefined;
    if (this.hasBackupPlugin) this._installations.push(installBackupPlugin(this, backupPluginVersion!, props));
  }

  /** @internal */
  public _renderer(path: string): Renderer {
    return cloudNativePgRenderer(path, this, !this.hasBackupPlugin);
  }
}

function checkWatches(path: string, watches: string[] | undefined): void {
  if (watches?.length === 0) {
    refuse({
      path,
      what: 'watches',
      got: 'no namespace',
      expected: 'at least one',
      change: 'name the namespaces of the clusters, or remove watches for all',
    });
  }
}

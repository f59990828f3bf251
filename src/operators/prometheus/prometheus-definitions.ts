import { ApiObject } from 'cdk8s';
import { Construct } from 'constructs';
import { PROMETHEUS_OPERATOR } from './release';
import { Platform } from '../../core/platform/platform';
import { addUniqueNameValidation } from '../../render/unique-names';
import { installCrds } from '../install/installation';
import { resolveOperatorVersion, checkKubernetes } from '../install/operator-instance';
import { VENDOR_FOLDER } from '../vendor/release';

/**
 * Properties of `PrometheusDefinitions`.
 */
export interface PrometheusDefinitionsProps {
  /** The version of the Prometheus operator, such as `0.93.0`. It must be the vendored version. */
  readonly version: string;
  /**
   * The folder with the lock file, relative to the working directory.
   * @default 'vendor'
   */
  readonly folder?: string;
  /**
   * The platform: its Kubernetes version.
   * @default - the platform that is applied to an enclosing construct, otherwise Kubernetes 1.27
   */
  readonly platform?: Platform;
}

/**
 * The CustomResourceDefinitions of the Prometheus operator, for clusters in which they are not installed. With them the
 * API server accepts `PodMonitor`, `PrometheusRule` and other kinds, which any compatible program can read. They
 * contain no descriptions.
 */
export class PrometheusDefinitions extends Construct {
  /** Its CustomResourceDefinitions. */
  public readonly definitions: ApiObject[];

  /**
   * @throws if the release is missing in the repository or was changed
   */
  constructor(scope: Construct, id: string, props: PrometheusDefinitionsProps) {
    super(scope, id);
    const { path } = this.node;
    const version = resolveOperatorVersion(path, PROMETHEUS_OPERATOR, props.version);
    checkKubernetes(path, (props.platform ?? Platform.of(this))._toSite().kubernetesMinor, {
      entry: PROMETHEUS_OPERATOR,
      version,
    });
    this.definitions = installCrds(this, PROMETHEUS_OPERATOR, version, props.folder ?? VENDOR_FOLDER);
    addUniqueNameValidation(this);
  }
}

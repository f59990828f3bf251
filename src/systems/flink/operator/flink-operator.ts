import { Construct } from 'constructs';
import { autoscalerSettings } from './autoscaling';
import { operations } from './operations';
import { ExistingFlinkOperatorOptions, FlinkOperatorProps, FlinkWatchOptions } from './props';
import { FLINK_OPERATOR } from './release';
import { podConnections } from './render/access';
import { flinkDeployment, FlinkOperatorConfig } from './render/flink-deployment';
import { FLINK_CONFIG_MOUNT } from './render/state-guard';
import { flinkOperatorValues } from './values';
import { refuse } from '../../../core/guarantees/message';
import { WorkloadPlan } from '../../../core/plan';
import { formatValue } from '../../../core/props/values';
import { customJobWorkload } from '../../../operators/custom-resources/custom-workload';
import { FreeFields } from '../../../operators/custom-resources/field-decisions';
import { ExistingController, resolveExistingOperator } from '../../../operators/install/existing-operator';
import { InstalledOperator } from '../../../operators/install/installed-by-construct';
import { resolveWatchedNamespaces } from '../../../operators/install/watches';
import { IStreamOperator } from '../../../render/operator/installed-operator';
import { Renderer } from '../../../render/renderer';
import { hasDeletedRecordsGuard } from '../deleted-records';

const NONCES = ['job.{autoscalerReset,checkpointTrigger,savepointTrigger}Nonce', 'restartNonce'];

function freeFields({ components }: WorkloadPlan): FreeFields {
  if (!components.some(hasDeletedRecordsGuard)) return { FlinkDeployment: { free: [...NONCES, 'logConfiguration'] } };
  const harm = 'make the job skip records that Kafka has deleted, unless it keeps the lines for the appender `deleted`';
  return { FlinkDeployment: { free: NONCES, risks: [{ harm, fields: ['logConfiguration'] }] } };
}

/**
 * Returns the renderer for stream processors on a version of the Flink operator. For each change, the operator stops
 * the job and restores its state.
 */
function flinkRenderer(operator: FlinkOperatorConfig): Renderer {
  const name = `flink-operator ${operator.version}`;
  return {
    name,
    issuesCertificates: false,
    podCreator: operator.standalone ? undefined : 'JobManager',
    operations: operations(operator.settings['job.autoscaler.enabled'] === 'true'),
    render: (scope, plan) =>
      customJobWorkload(scope, plan, name, (current) => flinkDeployment(scope.node.path, current, operator), {
        pods: podConnections(plan),
        volumes: [FLINK_CONFIG_MOUNT.name],
        freeFields: freeFields(plan),
      }),
  };
}

/** The operator's mode and settings for stream processors. */
interface DeploymentOptions {
  readonly standalone: boolean;
  readonly settings: Record<string, string>;
}

function resolveDeploymentOptions(
  path: string,
  { standalone = false, autoscaling, settings = {} }: FlinkWatchOptions,
): DeploymentOptions {
  for (const [key, value] of Object.entries(settings)) {
    if (/^kubernetes\.operator\.[\w.-]+$/.test(key) && value.trim() !== '') continue;
    refuse({
      path,
      what: `settings['${key}']`,
      got: formatValue(value),
      expected: 'a non-empty text for a setting below kubernetes.operator',
      change: key.startsWith('kubernetes.operator.')
        ? `write '${key}': '...'`
        : 'move settings of Flink to config of the StreamProcessor',
    });
  }
  return { standalone, settings: { ...autoscalerSettings(path, autoscaling), ...settings } };
}

/**
 * Apache Flink's Kubernetes operator, which runs stream processors:
 * https://nightlies.apache.org/flink/flink-kubernetes-operator-docs-stable. Version 1.15.0 or later, installed with
 * Argo CD or Flux. Its own namespace and those that it watches must exist. It needs cert-manager, unless `webhook` is
 * false. If its CRDs were deleted, all jobs and the metadata with which they find their checkpoints would be deleted.
 */
export class FlinkOperator extends InstalledOperator implements IStreamOperator {
  /**
   * Refers to an existing Flink operator, by default in the namespace `flink-operator`. Nothing is rendered.
   *
   * @throws if the version is not supported
   */
  public static existing(options: ExistingFlinkOperatorOptions): IStreamOperator {
    const instance = resolveExistingOperator(FLINK_OPERATOR, { namespaceName: 'flink-operator' }, options);
    const deploymentOptions = resolveDeploymentOptions('FlinkOperator.existing', options);
    return new ExistingController(instance, ({ version }) =>
      flinkRenderer({ version, operatorNamespace: options.namespaceName, ...deploymentOptions }),
    );
  }

  private readonly deploymentOptions: DeploymentOptions;

  /**
   * @throws without Argo CD or Flux, if the Kubernetes version is not supported, or if the app has another Flink
   * operator
   */
  constructor(scope: Construct, id: string, props: FlinkOperatorProps) {
    super(scope, id);
    const { path } = this.node;
    this.deploymentOptions = resolveDeploymentOptions(path, props);
    if (props.keystoreSecret !== undefined && props.webhook === false) {
      refuse({
        path,
        what: 'keystoreSecret',
        got: `'${props.keystoreSecret}' with webhook: false`,
        expected: 'no value, because the keystore is for the certificate of the webhook',
        change: 'remove one of them',
      });
    }
    this._install(FLINK_OPERATOR, props, (request) => {
      const watched = resolveWatchedNamespaces(request, props);
      const needsCertManager = props.webhook ?? true;
      return { watched, needsCertManager, chartValues: (chart) => flinkOperatorValues(chart, watched, props) };
    });
  }

  /** @internal */
  public _renderer(): Renderer {
    return flinkRenderer({ version: this.version, operatorNamespace: this.namespaceName, ...this.deploymentOptions });
  }
}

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
import { SitePlan, WorkloadPlan } from '../../../core/plan';
import { InheritedProps } from '../../../core/platform/defaults';
import { formatValue } from '../../../core/props/values';
import { checkOperatorUsable } from '../../../operators/custom-resources/custom-renderer';
import { customJobWorkload } from '../../../operators/custom-resources/custom-workload';
import { FreeFields } from '../../../operators/custom-resources/field-decisions';
import { resolveExistingOperator, ExistingOperator } from '../../../operators/install/existing-operator';
import { InstalledOperator } from '../../../operators/install/installed-by-construct';
import { OperatorInstance } from '../../../operators/install/operator-instance';
import { resourceQuantities } from '../../../operators/install/resources';
import { resolveWatchedNamespaces } from '../../../operators/install/watches';
import { IInstalledOperator } from '../../../render/operator/installed-operator';
import { IStreamOperator } from '../../../render/operator/stream-operator';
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
    const path = 'FlinkOperator.existing';
    const { version, namespaceName = 'flink-operator', watches, watchesAll } = options;
    const installation = resolveExistingOperator(
      path,
      FLINK_OPERATOR,
      version,
      namespaceName,
      resolveWatchedNamespaces(path, watches, watchesAll, namespaceName),
    );
    return new ExistingFlinkOperator(
      installation,
      resolveDeploymentOptions(path, options),
      options.namespaceName !== undefined,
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
    const resources = {
      operator: resourceQuantities(path, props.resources),
      webhook: resourceQuantities(path, props.webhookResources),
    };
    this._install(
      FLINK_OPERATOR,
      props,
      (request) => {
        const watched = resolveWatchedNamespaces(request.path, props.watches, props.watchesAll, request.namespaceName);
        const chartValues = (inherited: InheritedProps) =>
          flinkOperatorValues(request, { ...props, ...inherited }, watched, resources);
        return { watched, environment: {}, controllers: {}, needsCertManager: props.webhook ?? true, chartValues };
      },
      props.certManager,
    );
  }

  /** @internal */
  public _mechanism(path: string, namespaceName: string, site: SitePlan): Renderer {
    return resolveRenderer(this, path, namespaceName, site, this.deploymentOptions);
  }
}

class ExistingFlinkOperator extends ExistingOperator implements IStreamOperator {
  constructor(
    installation: OperatorInstance,
    private readonly deploymentOptions: DeploymentOptions,
    private readonly hasKnownNamespace: boolean,
  ) {
    super(installation);
  }

  public _mechanism(path: string, namespaceName: string, site: SitePlan): Renderer {
    return resolveRenderer(this, path, namespaceName, site, this.deploymentOptions, this.hasKnownNamespace);
  }
}

function resolveRenderer(
  operator: IInstalledOperator,
  path: string,
  namespaceName: string,
  site: SitePlan,
  deploymentOptions: DeploymentOptions,
  hasKnownNamespace = true,
): Renderer {
  checkOperatorUsable(operator, path, namespaceName, site);
  return flinkRenderer({
    version: operator.version,
    ...(hasKnownNamespace && { operatorNamespace: operator.namespaceName }),
    ...deploymentOptions,
  });
}

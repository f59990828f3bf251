import { Construct, IConstruct } from 'constructs';
import { OPERATIONS } from './operations';
import { LATEST_DOCS } from './release';
import { checkPlan } from './render/plan-check';
import { ConfluentWorkload } from './workload';
import { warn } from '../../../core/guarantees/message';
import { registerManagingOperator } from '../../../operators/install/operator-conflicts';
import { IInstalledOperator } from '../../../render/operator/installed-operator';
import { Renderer } from '../../../render/renderer';

/**
 * Returns the renderer for a cluster on Confluent for Kubernetes. The operator has no users, so clients keep the
 * certificates of built-in objects. The pods get the labels of built-in objects too.
 * @param path the cluster's path, for messages
 */
export function confluentRenderer(
  path: string,
  operator: IInstalledOperator,

  globalLicense: boolean,
): Renderer {
  const name = `${operator.operatorName} ${operator.version}`;
  return {
    name,
    claimPrefix: (cluster) => `data0-${cluster}-`,
    operations: OPERATIONS,
    issuesCertificates: false,
    render: (scope, plan) => {
      checkPlan(path, plan);
      registerManagingOperator(scope, operator, plan.namespaceName);
      const workload = new ConfluentWorkload(scope, plan, {
        name,
        version: operator.version,
        namespaceName: operator.namespaceName,
        globalLicense,
      });
      if (!globalLicense) warnOfTrial(scope);
      return workload;
    },
  };
}

/** The apps that have printed the warning. */
const warnedApps = new WeakSet<IConstruct>();

function warnOfTrial({ node: { root, path } }: Construct): void {
  if (warnedApps.has(root)) return;
  warnedApps.add(root);
  warn('confluent/trial-licence', {
    path,
    what: 'operator',
    problem: `Confluent for Kubernetes needs a commercial licence after 30 days (${LATEST_DOCS}/co-license.md)`,
    change:
      'write licenseSecret in ConfluentOperator if you have one, or globalLicense: true in ConfluentOperator.existing()',
  });
}

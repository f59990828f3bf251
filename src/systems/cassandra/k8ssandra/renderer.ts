import { OPERATIONS } from './operations';
import { cluster, serviceAccounts, VOLUMES } from './render/cluster';
import { kept } from './render/kept';
import { folderOf, medusaObjects } from './render/medusa';
import { monitoringObjects } from './render/monitoring';
import { createdSecrets, memberLabels } from './render/names';
import { clientService, connections, networkPolicies } from './render/network';
import { checkPlan } from './render/plan-check';
import { operatedTask } from './render/setup-task';
import { SitePlan } from '../../../core/plan';
import { checkSees } from '../../../operators/custom-resources/custom-renderer';
import { CustomWorkload, Operating } from '../../../operators/custom-resources/custom-workload';
import { isRunBy } from '../../../operators/install/one-operator';
import { checkNoPullPolicy } from '../../../render/builtin/pod-additions';
import { IInstalledOperator } from '../../../render/operator/installed-operator';
import { Renderer } from '../../../render/renderer';

/** Returns the renderer for a cluster on a version of k8ssandra-operator. `path`: the cluster's path, for messages. */
export function k8ssandraRenderer(
  path: string,
  operator: IInstalledOperator,
  namespaceName: string,
  site: SitePlan,
): Renderer {
  checkSees(operator, path, namespaceName, site);
  const name = `${operator.operatorName} ${operator.version}`;
  return {
    name,
    operations: OPERATIONS,
    issuesCertificates: false,
    createdSecrets,
    access: (plan) => ({ podLabels: () => memberLabels(plan) }),
    // Each pod has a subfolder with its name, so clusters with other names can share a folder.
    backupFormat: ({ system }) => `${system} on k8ssandra-operator`,
    backupFolder: (plan) => `${folderOf(plan)}/${plan.name}-*`,
    render: (scope, plan) => {
      checkPlan(path, plan);
      isRunBy(scope, operator, plan.namespaceName);
      // The operator has no kinds for keyspaces and permissions, so the setup task remains a Job.
      checkNoPullPolicy(path, plan.site, plan.components[0].pod, {
        problem: "the operator's image configuration has the pull policy of its containers",
        change: 'remove it, and set the policy in that configuration',
      });
      const operating: Operating = {
        name,
        duties: [],
        allowsJobs: true,
        task: (task) => operatedTask(plan, task),
        pods: connections(plan),
        volumes: VOLUMES,
        egress: (policy) => kept(plan, policy),
      };
      return new CustomWorkload(scope, plan, operating, [
        ...[
          ...networkPolicies(plan, operator.namespaceName),
          ...serviceAccounts(plan),
          clientService(path, plan),
          cluster(path, plan),
        ].map((manifest) => kept(plan, manifest)),
        ...medusaObjects(plan),
        ...monitoringObjects(plan),
      ]);
    },
  };
}

import { MEDUSA_BACKUPS } from './backup-schedule';
import { OPERATIONS } from './operations';
import { clusterResource, serviceAccounts, OPERATOR_VOLUMES } from './render/cluster';
import { medusaFolder, medusaObjects } from './render/medusa';
import { monitoringObjects } from './render/monitoring';
import { createdSecrets, memberLabels } from './render/names';
import { clientService, podConnections, clusterNetworkPolicies } from './render/network';
import { checkPlan } from './render/plan-check';
import { withClusterProtection } from './render/prune-protection';
import { withOperatorSteps } from './render/setup-task';
import { CustomWorkload, OperatorBehavior } from '../../../operators/custom-resources/custom-workload';
import { registerManagingOperator } from '../../../operators/install/operator-conflicts';
import { checkNoPullPolicy } from '../../../render/builtin/pods/pod-additions';
import { IInstalledOperator } from '../../../render/operator/installed-operator';
import { Renderer } from '../../../render/renderer';

/** Returns the renderer for a cluster on a version of k8ssandra-operator. `path`: the cluster's path, for messages. */
export function k8ssandraRenderer(path: string, operator: IInstalledOperator): Renderer {
  const name = `${operator.operatorName} ${operator.version}`;
  return {
    name,
    operations: OPERATIONS,
    issuesCertificates: false,
    createdSecrets,
    access: (plan) => ({ podLabels: () => memberLabels(plan) }),
    // Each pod has a subfolder with its name, so clusters with other names can share a folder.
    backupFormat: ({ system }) => `${system} on k8ssandra-operator`,
    backupFolder: (plan) => `${medusaFolder(plan)}/${plan.name}-*`,
    backupSchedule: MEDUSA_BACKUPS,
    render: (scope, plan) => {
      checkPlan(path, plan);
      registerManagingOperator(scope, operator, plan.namespaceName);
      // The operator has no kinds for keyspaces and permissions, so the setup task remains a Job.
      checkNoPullPolicy(path, plan.site, plan.components[0].pod, {
        problem: "the operator's image configuration has the pull policy of its containers",
        change: 'remove it, and set the policy in that configuration',
      });
      const behavior: OperatorBehavior = {
        name,
        duties: [],
        allowsJobs: true,
        task: (task) => withOperatorSteps(plan, task),
        pods: podConnections(plan),
        volumes: OPERATOR_VOLUMES,
        egress: (policy) => withClusterProtection(plan, policy),
      };
      return new CustomWorkload(scope, plan, behavior, [
        ...[
          ...clusterNetworkPolicies(plan, operator.namespaceName),
          ...serviceAccounts(plan),
          clientService(plan),
          clusterResource(path, plan),
        ].map((manifest) => withClusterProtection(plan, manifest)),
        ...medusaObjects(plan),
        ...monitoringObjects(plan),
      ]);
    },
  };
}

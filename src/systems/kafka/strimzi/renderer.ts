import { FREE_FIELDS } from './free-fields';
import { operations } from './operations';
import { strimziAccess, podConnections } from './render/access';
import { strimziCluster } from './render/cluster';
import { topicResource, userResource } from './render/contents';
import { createdSecrets } from './render/names';
import { Duty } from '../../../core/plan';
import { CustomWorkload, OperatorBehavior } from '../../../operators/custom-resources/custom-workload';
import { retainsData, withPruneProtection } from '../../../operators/custom-resources/prune-protection';
import { registerManagingOperator } from '../../../operators/install/operator-conflicts';
import { IInstalledOperator } from '../../../render/operator/installed-operator';
import { Renderer } from '../../../render/renderer';
import { checkRemovalPolicy } from '../server/kept-topics';

/** The duties that Strimzi fulfills itself, so that the library renders no Jobs for them. */
const DUTIES_WITHOUT_JOB: readonly Duty[] = [
  Duty.CONTENTS,
  Duty.PRINCIPALS,
  Duty.PASSWORDS,
  Duty.REBALANCE,
  Duty.STATE_VERSION,
  Duty.SETTINGS,
];

/** Returns the renderer for clusters on a version of Strimzi. `path`: the cluster's path, for messages. */
export function strimziRenderer(path: string, operator: IInstalledOperator, drainCleaner: boolean): Renderer {
  const { version } = operator;
  const name = `strimzi ${version}`;
  return {
    name,
    // the claims of volume 0: the name of a pool begins with the cluster's name
    claimPrefix: (cluster) => `data-0-${cluster}-${cluster}-`,
    operations: operations(drainCleaner),
    issuesCertificates: true,
    createdSecrets,
    access: (plan) => strimziAccess(path, plan),
    render: (scope, plan) => {
      registerManagingOperator(scope, operator, plan.namespaceName);
      let maxTopicCopies = 0;
      const content: typeof topicResource = (cluster, declared) => {
        checkRemovalPolicy(path, cluster, declared);
        maxTopicCopies = Math.max(maxTopicCopies, declared.copies ?? 0);
        return topicResource(cluster, declared);
      };
      const options: OperatorBehavior = {
        name,
        duties: DUTIES_WITHOUT_JOB,
        allowsJobs: true,
        content,
        principal: userResource,
        pods: podConnections(plan),
        egress: (policy) => withPruneProtection(retainsData(plan), policy),
        freeFields: FREE_FIELDS,
      };
      return new CustomWorkload(
        scope,
        plan,
        options,
        strimziCluster(scope.node.path, version, plan, () => maxTopicCopies),
      );
    },
  };
}

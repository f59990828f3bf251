import { operations } from './operations';
import { access, connections } from './render/access';
import { strimziCluster } from './render/cluster';
import { topic, user } from './render/contents';
import { createdSecrets } from './render/names';
import { Duty } from '../../../core/plan';
import { CustomWorkload } from '../../../operators/custom-resources/custom-workload';
import { FreeFields } from '../../../operators/custom-resources/patched-fields';
import { isRunBy } from '../../../operators/install/one-operator';
import { IInstalledOperator } from '../../../render/operator/installed-operator';
import { Renderer } from '../../../render/renderer';

const FREE_FIELDS: FreeFields = {
  Kafka: [
    'entityOperator.topicOperator.logging',
    'entityOperator.userOperator.logging',
    'kafka.logging',
    'kafkaExporter',
  ],
  KafkaNodePool: ['jvmOptions.gcLoggingEnabled'],
};

/** The duties that Strimzi fulfills itself, so that the library renders no Jobs for them. */
const DUTIES: readonly Duty[] = [
  Duty.CONTENTS,
  Duty.PRINCIPALS,
  Duty.PASSWORDS,
  Duty.SPREAD,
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
    access: (plan) => access(path, plan),
    render: (scope, plan) => {
      isRunBy(scope, operator, plan.namespaceName);
      let topicCopies = 0;
      const content: typeof topic = (cluster, declared) => {
        topicCopies = Math.max(topicCopies, declared.copies ?? 0);
        return topic(cluster, declared);
      };
      const operating = {
        name,
        duties: DUTIES,
        allowsJobs: true,
        content,
        principal: user,
        pods: connections(plan),
        freeFields: FREE_FIELDS,
      };
      return new CustomWorkload(
        scope,
        plan,
        operating,
        strimziCluster(scope.node.path, version, plan, () => topicCopies),
      );
    },
  };
}

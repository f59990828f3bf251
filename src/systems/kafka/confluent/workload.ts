import { Construct } from 'constructs';
import { confluentCluster } from './render/cluster';
import { toolsImage } from './render/images';
import { internalBootstrap } from './render/listeners';
import { ConfluentInstallation, keepsMembers } from './render/member';
import { podConnections } from './render/network-policy';
import { topicResource } from './render/topics';
import { refuse } from '../../../core/guarantees/message';
import { Credentials, Duty, PrincipalPlan, TaskPlan, WorkloadPlan } from '../../../core/plan';
import { CustomWorkload, OperatorBehavior } from '../../../operators/custom-resources/custom-workload';
import { FreeFields } from '../../../operators/custom-resources/field-decisions';
import { withPruneProtection } from '../../../operators/custom-resources/prune-protection';
import { checkRemovalPolicy } from '../server/kept-topics';

const FREE_MEMBER_FIELDS = { free: ['configOverrides.log4j', 'configOverrides.log4j2', 'mountedSecrets'] };
const FREE_FIELDS: FreeFields = { Kafka: FREE_MEMBER_FIELDS, KRaftController: FREE_MEMBER_FIELDS };

/**
 * The duties without a Job. The operator creates topics, and Self-Balancing moves partitions. A person raises the
 * metadata version: the library's task raises all features of a release, and `kraft.version` would break the operator's
 * static quorum. Users with passwords are refused.
 *
 * The task for settings stays, because Kafka keeps a cluster-wide `min.insync.replicas` that has priority over the
 * members' files.
 */
const DUTIES_WITHOUT_JOB = [Duty.CONTENTS, Duty.REBALANCE, Duty.STATE_VERSION, Duty.PASSWORDS];

/** A Kafka cluster as Confluent's custom resources, with a Job for ACLs and cluster-wide settings. */
export class ConfluentWorkload extends CustomWorkload {
  private readonly clusterPath: string;

  constructor(scope: Construct, plan: WorkloadPlan, operator: ConfluentInstallation) {
    const { path } = scope.node;
    const image = toolsImage(plan);
    const bootstrap = internalBootstrap(plan);
    const task = (planned: TaskPlan): TaskPlan => ({
      ...planned,
      image,
      environment: { ...planned.environment, BOOTSTRAP: bootstrap },
    });
    const options: OperatorBehavior = {
      name: operator.name,
      duties: DUTIES_WITHOUT_JOB,
      allowsJobs: true,
      content: (cluster, topic) => {
        checkRemovalPolicy(path, cluster, topic);
        return topicResource(cluster, topic);
      },
      task,
      pods: podConnections(plan),
      egress: (policy) => withPruneProtection(keepsMembers(plan), policy),
      freeFields: FREE_FIELDS,
    };
    super(scope, plan, options, confluentCluster(path, plan, operator));
    this.clusterPath = path;
  }

  public addPrincipal(produce: () => PrincipalPlan): void {
    const { name, credentials } = produce();
    if (credentials === Credentials.PASSWORD) {
      refuse({
        path: this.clusterPath,
        what: `addUser('${name}').authentication`,
        problem: 'Confluent for Kubernetes has no listeners for SCRAM',
        change: 'remove authentication, so that the user gets a certificate',
      });
    }
    super.addPrincipal(produce);
  }
}

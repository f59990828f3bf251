import { runPolicy, withDeadline } from './run-policy';
import { refuse } from '../../../../../core/guarantees/message';
import { SuccessPolicy, RolePlan, WorkloadPlan } from '../../../../../core/plan';
import { Manifest } from '../../../../../render/builtin/manifest';
import { withFlavors } from '../../../../../render/queue-flavors';
import { TF_JOB } from '../../abilities';
import { checkPodNames, jobMetadata, rolePodTemplate, supportingObjects } from '../../pods';
import { Training, resolveTraining } from '../../resolve-training';

/** The roles in TFJob's notation. The operator sets TF_CONFIG, so the library does not. */
const REPLICA_TYPE_BY_ROLE: Readonly<Record<string, string>> = {
  chief: 'Chief',
  evaluator: 'Evaluator',
  ps: 'PS',
  worker: 'Worker',
};

/** Renders a TFJob: kubeflow.org/v1, at the tag v1.9.4 of https://github.com/kubeflow/trainer. */
export function tfJob(path: string, plan: WorkloadPlan, operatorName: string, gangScheduling: boolean): Manifest[] {
  const training = resolveTraining(path, TF_JOB, operatorName, plan);
  const { component, ranks } = training;
  checkPodNames(path, plan, training);
  const endsWithChief = component.job?.successPolicy === SuccessPolicy.FIRST;
  return [
    ...supportingObjects(plan, training),
    withFlavors(path, plan, {
      apiVersion: 'kubeflow.org/v1',
      kind: 'TFJob',
      metadata: jobMetadata(path, plan, TF_JOB),
      spec: {
        runPolicy: runPolicy(path, plan, training, gangScheduling),
        successPolicy: endsWithChief ? undefined : 'AllWorkers',
        tfReplicaSpecs: Object.fromEntries(
          ranks.roles.map((role) => [replicaType(path, role), replicaSpec(path, plan, training, role)]),
        ),
      },
    }),
  ];
}

function replicaType(path: string, { name }: RolePlan): string {
  return (
    REPLICA_TYPE_BY_ROLE[name] ??
    refuse({
      path,
      what: 'framework',
      got: `the role ${name} for a TFJob`,
      expected: `one of ${Object.keys(REPLICA_TYPE_BY_ROLE).join(', ')}`,
      change: 'remove operator',
    })
  );
}

/**
 * Returns the pods of a role. The operator replaces failed pods, including evicted ones:
 * pkg/controller.v1/common/pod.go. The restart policy `ExitCode` would fail the job for one killed worker, because the
 * others then exit with 1.
 */
function replicaSpec(path: string, plan: WorkloadPlan, training: Training, role: RolePlan): object {
  return {
    replicas: role.replicas,
    restartPolicy: 'OnFailure',
    template: withDeadline(
      training,
      rolePodTemplate(path, plan, training, role, {
        containerName: 'tensorflow',
        portName: 'tfjob-port',
        environment: {},
        isMutable: true,
      }),
    ),
  };
}

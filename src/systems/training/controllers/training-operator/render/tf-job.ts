import { runPolicy, withDeadline } from './run-policy';
import { refuse } from '../../../../../core/guarantees/message';
import { SuccessPolicy, RolePlan, WorkloadPlan } from '../../../../../core/plan';
import { riskAnnotations } from '../../../../../render/builtin/annotations/accepted-risks';
import { Manifest, objectMetadata } from '../../../../../render/builtin/manifest';
import { withFlavors } from '../../../../../render/queue-flavors';
import { queueLabels } from '../../../../../render/queue-labels';
import { TF_JOB } from '../../abilities';
import { supportingObjects, checkDerivedNameLength, rolePodTemplate } from '../../pods';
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
  const longest = ranks.roles.reduce((a, b) => (b.name.length > a.name.length ? b : a));
  checkDerivedNameLength(path, plan, 'pod', (jobName) => `${jobName}-${longest.name}-${longest.replicas - 1}`);
  const endsWithChief = component.job?.successPolicy === SuccessPolicy.FIRST;
  const baseMetadata = objectMetadata(plan, plan.name, component.name, riskAnnotations(plan));
  return [
    ...supportingObjects(plan, training),
    withFlavors(path, plan, {
      apiVersion: 'kubeflow.org/v1',
      kind: 'TFJob',
      metadata: { ...baseMetadata, labels: { ...queueLabels(path, plan, TF_JOB.queueKind), ...baseMetadata.labels } },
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
 * pkg/controller.v1/common/pod.go.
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

import { runPolicy, withDeadline } from './run-policy';
import { WorkloadPlan } from '../../../../../core/plan';
import { Manifest } from '../../../../../render/builtin/manifest';
import { withFlavors } from '../../../../../render/queue-flavors';
import { PYTORCH_JOB } from '../../abilities';
import { checkPodNames, jobMetadata, roleEnvironment, rolePodTemplate, supportingObjects } from '../../pods';
import { resolveTraining } from '../../resolve-training';

/**
 * Variables that the operator sets itself: pkg/controller.v1/pytorch/envvar.go and other files in that folder. It does
 * not set how long the nodes wait for each other.
 */
const SET_BY_CONTROLLER = /^(PET_(?!RDZV_CONF$).*|MASTER_ADDR|MASTER_PORT|WORLD_SIZE|RANK)$/;

/**
 * Renders a PyTorchJob: kubeflow.org/v1, at the tag v1.9.4 of https://github.com/kubeflow/trainer. The first node is
 * the Master, and the job succeeds when the Master does. An elastic job has no Master, and succeeds when one of its
 * nodes does.
 */
export function pyTorchJob(
  path: string,
  plan: WorkloadPlan,
  operatorName: string,
  gangScheduling: boolean,
): Manifest[] {
  const training = resolveTraining(path, PYTORCH_JOB, operatorName, plan);
  const { component, ranks } = training;
  const { elastic, processes = 1 } = ranks;
  const [role] = ranks.roles;
  checkPodNames(path, plan, training, () => `worker-${component.replicas - 1}`);
  const environment = roleEnvironment(
    training,
    role,
    (_, index) => `${plan.name}-${elastic ? 'worker' : 'master'}-${index}`,
    // The Master and the first Worker both have the index 0, so the index is no NODE_RANK.
    (variable) => SET_BY_CONTROLLER.test(variable) || variable === 'NODE_RANK',
  );
  const template = withDeadline(
    training,
    rolePodTemplate(path, plan, training, role, {
      containerName: 'pytorch',
      portName: 'pytorchjob-port',
      environment,
      isMutable: true,
    }),
  );
  // The operator's Services publish only ready pods, so a readiness probe on the trainer would cause a deadlock.
  const replicaSpec = (replicas: number) => ({ replicas, restartPolicy: 'OnFailure', template });
  const workers = elastic ? component.replicas : component.replicas - 1;
  return [
    ...supportingObjects(plan, training),
    withFlavors(path, plan, {
      apiVersion: 'kubeflow.org/v1',
      kind: 'PyTorchJob',
      metadata: jobMetadata(path, plan, PYTORCH_JOB),
      spec: {
        elasticPolicy: elastic && {
          maxReplicas: elastic.maxReplicas,
          maxRestarts: elastic.restarts,
          minReplicas: elastic.minReplicas,
          rdzvBackend: 'c10d',
          rdzvId: plan.name,
        },
        nprocPerNode: String(processes),
        pytorchReplicaSpecs: {
          ...(!elastic && { Master: replicaSpec(1) }),
          ...(workers > 0 && { Worker: replicaSpec(workers) }),
        },
        runPolicy: runPolicy(path, plan, training, gangScheduling),
      },
    }),
  ];
}

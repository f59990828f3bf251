import { runPolicy, withDeadline } from './run-policy';
import { WorkloadPlan } from '../../../../../core/plan';
import { acceptedRisks } from '../../../../../render/builtin/accepted-risks';
import { Manifest, metadata } from '../../../../../render/builtin/manifest';
import { withFlavors } from '../../../../../render/queue-flavors';
import { queueLabels } from '../../../../../render/queued';
import { PYTORCH_JOB } from '../../abilities';
import { trainingOf } from '../../asked';
import { around, checkLength, rankTemplate, toldTo } from '../../pods';

/**
 * Variables that the operator sets itself: pkg/controller.v1/pytorch/envvar.go and other files in that folder. It does not set how long the nodes
 * wait for each other.
 */
const ITSELF = /^(PET_(?!RDZV_CONF$).*|MASTER_ADDR|MASTER_PORT|WORLD_SIZE|RANK)$/;

/**
 * Renders a PyTorchJob: kubeflow.org/v1, at the tag v1.9.4 of https://github.com/kubeflow/trainer. The first node is the Master, and the job succeeds
 * when the Master does. An elastic job has no Master, and succeeds when one of its nodes does.
 */
export function pyTorchJob(path: string, plan: WorkloadPlan, name: string, gangs: boolean): Manifest[] {
  const training = trainingOf(path, PYTORCH_JOB, name, plan);
  const { component, ranks } = training;
  const { elastic, processes = 1 } = ranks;
  const [role] = ranks.roles;
  checkLength(path, plan, 'pod', (of) => `${of}-worker-${component.replicas - 1}`);
  const told = toldTo(
    training,
    role,
    (_, index) => `${plan.name}-${elastic ? 'worker' : 'master'}-${index}`,
    // The Master and the first Worker both have the index 0, so the index is no NODE_RANK.
    (variable) => ITSELF.test(variable) || variable === 'NODE_RANK',
  );
  const template = withDeadline(
    training,
    rankTemplate(path, plan, training, role, { container: 'pytorch', port: 'pytorchjob-port', told }),
  );
  const spec = (replicas: number) => ({ replicas, restartPolicy: 'OnFailure', template });
  const workers = elastic ? component.replicas : component.replicas - 1;
  const own = metadata(plan, plan.name, component.name, acceptedRisks(plan));
  return [
    ...around(path, plan, training),
    withFlavors(path, plan, {
      apiVersion: 'kubeflow.org/v1',
      kind: 'PyTorchJob',
      metadata: { ...own, labels: { ...queueLabels(path, plan, PYTORCH_JOB.work), ...own!.labels } },
      spec: {
        elasticPolicy: elastic && {
          maxReplicas: elastic.most,
          maxRestarts: elastic.restarts,
          minReplicas: elastic.fewest,
          rdzvBackend: 'c10d',
          rdzvId: plan.name,
        },
        nprocPerNode: String(processes),
        pytorchReplicaSpecs: {
          ...(!elastic && { Master: spec(1) }),
          ...(workers > 0 && { Worker: spec(workers) }),
        },
        runPolicy: runPolicy(path, plan, training, gangs),
      },
    }),
  ];
}

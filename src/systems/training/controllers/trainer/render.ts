import { WorkloadPlan } from '../../../../core/plan';
import { acceptedRisks } from '../../../../render/builtin/accepted-risks';
import { contentHash } from '../../../../render/builtin/content-hash';
import { Manifest, metadata } from '../../../../render/builtin/manifest';
import { queueLabels } from '../../../../render/queued';
import { TRAIN_JOB } from '../abilities';
import { trainingOf } from '../asked';
import { checkJobSetNames, jobSetSpec } from '../jobset/render';
import { around } from '../pods';

const API_VERSION = 'trainer.kubeflow.org/v1alpha1';
/**
 * Variables that the trainer sets itself: pkg/runtime/framework/plugins/torch/torch.go at the tag v2.3.0. It does not set how long the nodes wait for
 * each other.
 */
const ITSELF = /^PET_(?!RDZV_CONF$)/;
const HASH_LENGTH = 10;

/**
 * Renders a TrainJob and the runtime that it refers to, at the tag v2.3.0 of https://github.com/kubeflow/trainer. Each job has a separate runtime, so
 * the manifests contain all settings. The runtime's name ends with a hash of its settings. The API server rejects a changed reference to a runtime,
 * so it also rejects a changed run.
 */
export function trainJob(path: string, plan: WorkloadPlan, name: string): Manifest[] {
  const training = trainingOf(path, TRAIN_JOB, name, plan);
  const {
    component: { finish, replicas, name: part },
    ranks,
  } = training;
  checkJobSetNames(path, plan, training);
  const own = metadata(plan, plan.name, part);
  const { successPolicy: _, ...template } = jobSetSpec(path, plan, training, {
    container: 'node',
    labels: { 'trainer.kubeflow.org/trainjob-ancestor-step': 'trainer' },
    itself: (variable) => ITSELF.test(variable),
    deadline: null,
  });
  const spec = { mlPolicy: { numNodes: replicas, torch: {} }, template: { spec: template } };
  const runtime = `${plan.name}-${contentHash(spec, HASH_LENGTH)}`;
  return [
    ...around(path, plan, training),
    {
      apiVersion: API_VERSION,
      kind: 'TrainingRuntime',
      metadata: { ...own, name: runtime, labels: { ...own!.labels, 'trainer.kubeflow.org/framework': 'torch' } },
      spec,
    },
    {
      apiVersion: API_VERSION,
      kind: 'TrainJob',
      metadata: {
        ...metadata(plan, plan.name, part, acceptedRisks(plan)),
        labels: { ...queueLabels(path, plan, TRAIN_JOB.work), ...own!.labels },
      },
      spec: {
        activeDeadlineSeconds: finish?.deadlineSeconds,
        runtimeRef: { apiGroup: 'trainer.kubeflow.org', kind: 'TrainingRuntime', name: runtime },
        suspend: finish?.suspended || undefined,
        trainer: { numNodes: replicas, numProcPerNode: ranks.processes ?? 1 },
      },
    },
  ];
}

import { WorkloadPlan } from '../../../../core/plan';
import { contentHash } from '../../../../render/builtin/content-hash';
import { Manifest, objectMetadata } from '../../../../render/builtin/manifest';
import { TRAIN_JOB } from '../abilities';
import { checkJobSetNames, jobSetSpec } from '../jobset/render';
import { jobMetadata, supportingObjects } from '../pods';
import { resolveTraining } from '../resolve-training';

const API_VERSION = 'trainer.kubeflow.org/v1alpha1';
/**
 * Variables that the trainer sets itself: pkg/runtime/framework/plugins/torch/torch.go at the tag v2.3.0. It does not
 * set how long the nodes wait for each other.
 */
const SET_BY_CONTROLLER = /^PET_(?!RDZV_CONF$)/;
const HASH_LENGTH = 10;

/**
 * Renders a TrainJob and the runtime that it refers to, at the tag v2.3.0 of https://github.com/kubeflow/trainer. Each
 * job has a separate runtime, so the manifests contain all settings. The runtime's name ends with a hash of its
 * settings. The API server rejects a changed reference to a runtime, so it also rejects a changed run.
 */
export function trainJob(path: string, plan: WorkloadPlan, operatorName: string): Manifest[] {
  const training = resolveTraining(path, TRAIN_JOB, operatorName, plan);
  const {
    component: { job, replicas, name: componentName },
    ranks,
  } = training;
  checkJobSetNames(path, plan, training);
  const baseMetadata = objectMetadata(plan, plan.name, componentName);
  const { successPolicy: _, ...template } = jobSetSpec(path, plan, training, {
    containerName: 'node',
    labels: { 'trainer.kubeflow.org/trainjob-ancestor-step': 'trainer' },
    isSetByController: (variable) => SET_BY_CONTROLLER.test(variable),
    deadlineSeconds: null,
  });
  const spec = { mlPolicy: { numNodes: replicas, torch: {} }, template: { spec: template } };
  const runtime = `${plan.name}-${contentHash(spec, HASH_LENGTH)}`;
  return [
    ...supportingObjects(plan, training),
    {
      apiVersion: API_VERSION,
      kind: 'TrainingRuntime',
      metadata: {
        ...baseMetadata,
        name: runtime,
        labels: { ...baseMetadata!.labels, 'trainer.kubeflow.org/framework': 'torch' },
      },
      spec,
    },
    {
      apiVersion: API_VERSION,
      kind: 'TrainJob',
      metadata: jobMetadata(path, plan, TRAIN_JOB),
      spec: {
        activeDeadlineSeconds: job?.activeDeadlineSeconds,
        runtimeRef: { apiGroup: 'trainer.kubeflow.org', kind: 'TrainingRuntime', name: runtime },
        suspend: job?.suspended || undefined,
        trainer: { numNodes: replicas, numProcPerNode: ranks.processes ?? 1 },
      },
    },
  ];
}

import { refuse } from '../../../../../core/guarantees/message';
import type * as k8s from '../../../../../core/manifests/k8s';
import { WorkloadPlan } from '../../../../../core/plan';
import { VOLCANO_SCHEDULER } from '../../../../../operators/queues';
import { Training } from '../../resolve-training';

/**
 * Returns how a job of the training-operator runs and ends. The operator counts restarts of containers, and the job
 * fails when their number reaches the limit: pkg/core/job.go at the tag v1.9.4. Finished jobs are kept, because a
 * GitOps tool would create them again and repeat the training.
 */
export function runPolicy(path: string, plan: WorkloadPlan, training: Training, gangScheduling: boolean): object {
  const {
    component: { job },
    ranks,
    maxRestarts,
  } = training;
  const { queue } = plan;
  const byVolcano = queue?.schedulerName === VOLCANO_SCHEDULER;
  if (byVolcano && !gangScheduling) {
    refuse({
      path,
      what: 'queue',
      got: `${queue!.name}, a queue of ${queue!.controller}, for a training-operator without volcano: true`,
      expected: 'a training-operator that creates PodGroups, because it runs with --gang-scheduler-name=volcano',
      change: 'write volcano: true where the operator is declared, if it runs with this option',
    });
  }
  const attempts = job?.backoffLimit ?? maxRestarts;
  const minPods = ranks.elastic?.minReplicas ?? training.component.replicas;
  return {
    activeDeadlineSeconds: job?.activeDeadlineSeconds,
    backoffLimit: attempts === 0 ? 0 : attempts + 1,
    // Pods that still run when the job is done or has failed are deleted, because they would keep their devices. The
    // others are kept with their logs.
    cleanPodPolicy: 'Running',
    schedulingPolicy: gangScheduling
      ? { minAvailable: minPods, queue: byVolcano ? queue!.name : undefined }
      : undefined,
    suspend: job?.suspended || undefined,
  };
}

/**
 * Adds the deadline of the job to its pods. The operator checks the deadline only when an object changes, because its
 * timer is a FakeWorkQueue: pkg/controller.v1/pytorch/pytorchjob_controller.go at the tag v1.9.4. A job that hangs
 * changes nothing, until the kubelet stops one of its pods.
 */
export function withDeadline({ component: { job } }: Training, template: k8s.PodTemplateSpec): k8s.PodTemplateSpec {
  return { ...template, spec: { ...template.spec, activeDeadlineSeconds: job?.activeDeadlineSeconds } };
}

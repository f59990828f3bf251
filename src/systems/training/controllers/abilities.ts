/*
 * The controllers for training jobs and their features. The renderers, error messages and docs/training/controllers.md use this table.
 */

import { Ability } from '../../../workloads/training/needs';
import { SINGLE_PROCESS } from '../../../workloads/training/single-process';

/** Whether the feature is supported, and how. */
interface Means {
  readonly can: boolean;
  readonly how: string;
}

/** A controller for training jobs. */
export interface Runner {
  /** The kind of its custom resource. */
  readonly kind: string;
  /** The name of the kind in queues. */
  readonly work: string;
  /** How it is declared in a program. */
  readonly construct: string;
  /** The supported frameworks, or all. */
  readonly systems: string[];
  readonly abilities: Record<Ability, Means>;
  /** The sources of this information. */
  readonly sources: string[];
}

const can = (how: string): Means => ({ can: true, how });
const not = (how: string): Means => ({ can: false, how });

const TRAINER_1 = 'https://github.com/kubeflow/trainer/blob/v1.9.4';
const TRAINER_2 = 'https://github.com/kubeflow/trainer/blob/v2.3.0';
const JOBSET_SOURCE = 'https://github.com/kubernetes-sigs/jobset/blob/v0.12.0';
const VOLCANO_SOURCE = 'https://github.com/volcano-sh/volcano/blob/v1.15.1';

const RESTARTS_EACH = not('restarts each failed pod separately');
const ANY_CODE = not('can only make all codes below 128 fatal');
const REPLACES_FREELY = not('replaces a deleted pod without counting it');
const ONLY_ONCE = {
  [Ability.SWEEP]: not('treats its pods as one training'),
  [Ability.AFTER]: not('starts when it is created'),
  [Ability.SCHEDULE]: not('is not created by a CronJob'),
};

export const BUILT_IN: Runner = {
  kind: 'Job',
  work: 'batch/job',
  construct: 'no controller',
  systems: ['jax', 'pytorch', 'tensorflow', SINGLE_PROCESS],
  abilities: {
    [Ability.RESTART_ALL]: RESTARTS_EACH,
    [Ability.ELASTIC]: can('by torchrun'),
    [Ability.GANG]: not('needs a queue'),
    [Ability.FATAL_EXIT_CODES]: can('podFailurePolicy'),
    [Ability.COUNT_EVICTIONS]: can('podFailurePolicy'),
    [Ability.DEADLINE]: can('activeDeadlineSeconds'),
    [Ability.SUSPEND]: can('suspend'),
    [Ability.CHIEF]: can('successPolicy, with Kubernetes 1.31 or later'),
    [Ability.ROLES]: not('has one template for all pods'),
    [Ability.SWEEP]: can('backoffLimitPerIndex, with Kubernetes 1.29 or later'),
    [Ability.AFTER]: can('a small Job waits, and creates it'),
    [Ability.SCHEDULE]: can('CronJob'),
  },
  sources: ['https://kubernetes.io/docs/concepts/workloads/controllers/job/'],
};

export const TF_JOB: Runner = {
  kind: 'TFJob',
  work: 'kubeflow.org/tfjob',
  construct: 'TrainingOperator',
  systems: ['tensorflow'],
  abilities: {
    [Ability.RESTART_ALL]: RESTARTS_EACH,
    [Ability.ELASTIC]: not('needs a fixed number of pods'),
    [Ability.GANG]: can('with Volcano: --gang-scheduler-name'),
    [Ability.FATAL_EXIT_CODES]: ANY_CODE,
    [Ability.COUNT_EVICTIONS]: REPLACES_FREELY,
    [Ability.DEADLINE]: can('runPolicy.activeDeadlineSeconds'),
    [Ability.SUSPEND]: can('runPolicy.suspend'),
    [Ability.CHIEF]: can('by default'),
    [Ability.ROLES]: can('tfReplicaSpecs'),
    ...ONLY_ONCE,
  },
  sources: [
    `${TRAINER_1}/pkg/controller.v1/tensorflow/tfjob_controller.go`,
    `${TRAINER_1}/pkg/controller.v1/common/pod.go`,
    `${TRAINER_1}/pkg/core/job.go`,
    `${TRAINER_1}/pkg/webhooks/tensorflow/tfjob_webhook.go`,
  ],
};

export const PYTORCH_JOB: Runner = {
  kind: 'PyTorchJob',
  work: 'kubeflow.org/pytorchjob',
  construct: 'TrainingOperator',
  systems: ['pytorch', SINGLE_PROCESS],
  abilities: {
    [Ability.RESTART_ALL]: RESTARTS_EACH,
    [Ability.ELASTIC]: can('elasticPolicy'),
    [Ability.GANG]: can('with Volcano: --gang-scheduler-name'),
    [Ability.FATAL_EXIT_CODES]: ANY_CODE,
    [Ability.COUNT_EVICTIONS]: REPLACES_FREELY,
    [Ability.DEADLINE]: can('runPolicy.activeDeadlineSeconds'),
    [Ability.SUSPEND]: can('runPolicy.suspend'),
    [Ability.CHIEF]: can('the first node, or any elastic one'),
    [Ability.ROLES]: not('has no roles'),
    ...ONLY_ONCE,
  },
  sources: [
    `${TRAINER_1}/pkg/controller.v1/pytorch/pytorchjob_controller.go`,
    `${TRAINER_1}/pkg/controller.v1/pytorch/envvar.go`,
    `${TRAINER_1}/pkg/webhooks/pytorch/pytorchjob_webhook.go`,
  ],
};

export const TRAIN_JOB: Runner = {
  kind: 'TrainJob',
  work: 'trainer.kubeflow.org/trainjob',
  construct: 'KubeflowTrainer',
  systems: ['pytorch', SINGLE_PROCESS],
  abilities: {
    [Ability.RESTART_ALL]: can('failurePolicy'),
    [Ability.ELASTIC]: not('has no field for it'),
    [Ability.GANG]: not('needs a queue'),
    [Ability.FATAL_EXIT_CODES]: can('podFailurePolicy'),
    [Ability.COUNT_EVICTIONS]: can('podFailurePolicy'),
    [Ability.DEADLINE]: can('activeDeadlineSeconds'),
    [Ability.SUSPEND]: can('suspend'),
    [Ability.CHIEF]: not('has no roles'),
    [Ability.ROLES]: not('has no roles'),
    ...ONLY_ONCE,
  },
  sources: [
    `${TRAINER_2}/pkg/runtime/framework/plugins/torch/torch.go`,
    `${TRAINER_2}/manifests/base/crds`,
    `${TRAINER_2}/manifests/base/runtimes/torch_distributed.yaml`,
  ],
};

export const JOB_SET: Runner = {
  kind: 'JobSet',
  work: 'jobset.x-k8s.io/jobset',
  construct: 'JobSetController',
  systems: ['jax', 'pytorch', 'tensorflow', SINGLE_PROCESS],
  abilities: {
    [Ability.RESTART_ALL]: can('failurePolicy.maxRestarts'),
    [Ability.ELASTIC]: not('restarts all pods when one is lost'),
    [Ability.GANG]: not('needs a queue'),
    [Ability.FATAL_EXIT_CODES]: can('podFailurePolicy'),
    [Ability.COUNT_EVICTIONS]: can('podFailurePolicy'),
    [Ability.DEADLINE]: can('activeDeadlineSeconds, for each attempt'),
    [Ability.SUSPEND]: can('suspend'),
    [Ability.CHIEF]: can('successPolicy.targetReplicatedJobs'),
    [Ability.ROLES]: can('replicatedJobs'),
    ...ONLY_ONCE,
  },
  sources: [
    `${JOBSET_SOURCE}/api/jobset/v1alpha2/jobset_types.go`,
    `${JOBSET_SOURCE}/pkg/controllers/failure_policy.go`,
  ],
};

export const VOLCANO_JOB: Runner = {
  kind: 'Volcano Job',
  work: 'batch.volcano.sh/job',
  construct: 'Volcano',
  systems: ['jax', 'pytorch', 'tensorflow', SINGLE_PROCESS],
  abilities: {
    [Ability.RESTART_ALL]: can('RestartJob'),
    [Ability.ELASTIC]: not('restarts all pods when one is lost'),
    [Ability.GANG]: can('minAvailable'),
    [Ability.FATAL_EXIT_CODES]: can('TerminateJob'),
    [Ability.COUNT_EVICTIONS]: can('always'),
    [Ability.DEADLINE]: not('has no field for it'),
    [Ability.SUSPEND]: not('has no field for it'),
    [Ability.CHIEF]: can('CompleteJob'),
    [Ability.ROLES]: can('tasks'),
    ...ONLY_ONCE,
  },
  sources: [
    `${VOLCANO_SOURCE}/pkg/controllers/job/job_controller_util.go`,
    `${VOLCANO_SOURCE}/pkg/webhooks/admission/jobs/validate/admit_job.go`,
    `${VOLCANO_SOURCE}/pkg/controllers/job/plugins/svc/svc.go`,
  ],
};

export const RUNNERS: Runner[] = [BUILT_IN, TF_JOB, PYTORCH_JOB, TRAIN_JOB, JOB_SET, VOLCANO_JOB];

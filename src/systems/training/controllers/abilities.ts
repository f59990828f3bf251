/*
 * The controllers for training jobs and their features. The renderers, error messages and docs/training/controllers.md
 * use this table.
 */

import { Ability } from '../../../workloads/training/needs';
import { SINGLE_PROCESS } from '../../../workloads/training/single-process';

/** Whether the feature is supported, and how. */
interface FeatureSupport {
  readonly isSupported: boolean;
  readonly explanation: string;
}

/** A controller for training jobs. */
export interface ControllerProfile {
  /** The kind of its custom resource. */
  readonly kind: string;
  /** The name of the kind in queues. */
  readonly queueKind: string;
  /** How it is declared in a program. */
  readonly constructName: string;
  /** The supported frameworks, by the `system` of their plans. */
  readonly frameworks: string[];
  readonly abilities: Record<Ability, FeatureSupport>;
  /** The sources of this information. */
  readonly sources: string[];
}

const supported = (explanation: string): FeatureSupport => ({ isSupported: true, explanation });
const unsupported = (explanation: string): FeatureSupport => ({ isSupported: false, explanation });

const TRAINER_1 = 'https://github.com/kubeflow/trainer/blob/v1.9.4';
const TRAINER_2 = 'https://github.com/kubeflow/trainer/blob/v2.3.0';
const JOBSET_SOURCE = 'https://github.com/kubernetes-sigs/jobset/blob/v0.12.0';
const VOLCANO_SOURCE = 'https://github.com/volcano-sh/volcano/blob/v1.15.1';

const RESTARTS_EACH = unsupported('restarts each failed pod separately');
const NO_SELECTED_EXIT_CODES = unsupported('can only make all codes below 128 fatal');
const EVICTIONS_NOT_COUNTED = unsupported('replaces a deleted pod without counting it');
const SINGLE_RUN_ONLY = {
  [Ability.SWEEP]: unsupported('treats its pods as one training'),
  [Ability.AFTER]: unsupported('starts when it is created'),
  [Ability.SCHEDULE]: unsupported('is not created by a CronJob'),
};

export const BUILT_IN: ControllerProfile = {
  kind: 'Job',
  queueKind: 'batch/job',
  constructName: 'no controller',
  frameworks: ['jax', 'pytorch', 'tensorflow', SINGLE_PROCESS],
  abilities: {
    [Ability.RESTART_ALL]: RESTARTS_EACH,
    [Ability.ELASTIC]: supported('by torchrun'),
    [Ability.GANG]: unsupported('needs a queue'),
    [Ability.FATAL_EXIT_CODES]: supported('podFailurePolicy'),
    [Ability.COUNT_EVICTIONS]: supported('podFailurePolicy'),
    [Ability.DEADLINE]: supported('activeDeadlineSeconds'),
    [Ability.SUSPEND]: supported('suspend'),
    [Ability.CHIEF]: supported('successPolicy, with Kubernetes 1.31 or later'),
    [Ability.ROLES]: unsupported('has one template for all pods'),
    [Ability.SWEEP]: supported('backoffLimitPerIndex, with Kubernetes 1.29 or later'),
    [Ability.AFTER]: supported('a small Job waits, and creates it'),
    [Ability.SCHEDULE]: supported('CronJob'),
  },
  sources: ['https://kubernetes.io/docs/concepts/workloads/controllers/job/'],
};

export const TF_JOB: ControllerProfile = {
  kind: 'TFJob',
  queueKind: 'kubeflow.org/tfjob',
  constructName: 'TrainingOperator',
  frameworks: ['tensorflow'],
  abilities: {
    [Ability.RESTART_ALL]: RESTARTS_EACH,
    [Ability.ELASTIC]: unsupported('needs a fixed number of pods'),
    [Ability.GANG]: supported('with Volcano: --gang-scheduler-name'),
    [Ability.FATAL_EXIT_CODES]: NO_SELECTED_EXIT_CODES,
    [Ability.COUNT_EVICTIONS]: EVICTIONS_NOT_COUNTED,
    [Ability.DEADLINE]: supported('runPolicy.activeDeadlineSeconds'),
    [Ability.SUSPEND]: supported('runPolicy.suspend'),
    [Ability.CHIEF]: supported('by default'),
    [Ability.ROLES]: supported('tfReplicaSpecs'),
    ...SINGLE_RUN_ONLY,
  },
  sources: [
    `${TRAINER_1}/pkg/controller.v1/tensorflow/tfjob_controller.go`,
    `${TRAINER_1}/pkg/controller.v1/common/pod.go`,
    `${TRAINER_1}/pkg/core/job.go`,
    `${TRAINER_1}/pkg/webhooks/tensorflow/tfjob_webhook.go`,
  ],
};

export const PYTORCH_JOB: ControllerProfile = {
  kind: 'PyTorchJob',
  queueKind: 'kubeflow.org/pytorchjob',
  constructName: 'TrainingOperator',
  frameworks: ['pytorch', SINGLE_PROCESS],
  abilities: {
    [Ability.RESTART_ALL]: RESTARTS_EACH,
    [Ability.ELASTIC]: supported('elasticPolicy'),
    [Ability.GANG]: supported('with Volcano: --gang-scheduler-name'),
    [Ability.FATAL_EXIT_CODES]: NO_SELECTED_EXIT_CODES,
    [Ability.COUNT_EVICTIONS]: EVICTIONS_NOT_COUNTED,
    [Ability.DEADLINE]: supported('runPolicy.activeDeadlineSeconds'),
    [Ability.SUSPEND]: supported('runPolicy.suspend'),
    [Ability.CHIEF]: supported('the first node, or any elastic one'),
    [Ability.ROLES]: unsupported('has no roles'),
    ...SINGLE_RUN_ONLY,
  },
  sources: [
    `${TRAINER_1}/pkg/controller.v1/pytorch/pytorchjob_controller.go`,
    `${TRAINER_1}/pkg/controller.v1/pytorch/envvar.go`,
    `${TRAINER_1}/pkg/webhooks/pytorch/pytorchjob_webhook.go`,
  ],
};

export const TRAIN_JOB: ControllerProfile = {
  kind: 'TrainJob',
  queueKind: 'trainer.kubeflow.org/trainjob',
  constructName: 'KubeflowTrainer',
  frameworks: ['pytorch', SINGLE_PROCESS],
  abilities: {
    [Ability.RESTART_ALL]: supported('failurePolicy'),
    [Ability.ELASTIC]: unsupported('has no field for it'),
    [Ability.GANG]: unsupported('needs a queue'),
    [Ability.FATAL_EXIT_CODES]: supported('podFailurePolicy'),
    [Ability.COUNT_EVICTIONS]: supported('podFailurePolicy'),
    [Ability.DEADLINE]: supported('activeDeadlineSeconds'),
    [Ability.SUSPEND]: supported('suspend'),
    [Ability.CHIEF]: unsupported('has no roles'),
    [Ability.ROLES]: unsupported('has no roles'),
    ...SINGLE_RUN_ONLY,
  },
  sources: [
    `${TRAINER_2}/pkg/runtime/framework/plugins/torch/torch.go`,
    `${TRAINER_2}/manifests/base/crds`,
    `${TRAINER_2}/manifests/base/runtimes/torch_distributed.yaml`,
  ],
};

export const JOB_SET: ControllerProfile = {
  kind: 'JobSet',
  queueKind: 'jobset.x-k8s.io/jobset',
  constructName: 'JobSetController',
  frameworks: ['jax', 'pytorch', 'tensorflow', SINGLE_PROCESS],
  abilities: {
    [Ability.RESTART_ALL]: supported('failurePolicy.maxRestarts'),
    [Ability.ELASTIC]: unsupported('restarts all pods when one is lost'),
    [Ability.GANG]: unsupported('needs a queue'),
    [Ability.FATAL_EXIT_CODES]: supported('podFailurePolicy'),
    [Ability.COUNT_EVICTIONS]: supported('podFailurePolicy'),
    [Ability.DEADLINE]: supported('activeDeadlineSeconds, for each attempt'),
    [Ability.SUSPEND]: supported('suspend'),
    [Ability.CHIEF]: supported('successPolicy.targetReplicatedJobs'),
    [Ability.ROLES]: supported('replicatedJobs'),
    ...SINGLE_RUN_ONLY,
  },
  sources: [
    `${JOBSET_SOURCE}/api/jobset/v1alpha2/jobset_types.go`,
    `${JOBSET_SOURCE}/pkg/controllers/failure_policy.go`,
  ],
};

export const VOLCANO_JOB: ControllerProfile = {
  kind: 'Volcano Job',
  queueKind: 'batch.volcano.sh/job',
  constructName: 'Volcano',
  frameworks: ['jax', 'pytorch', 'tensorflow', SINGLE_PROCESS],
  abilities: {
    [Ability.RESTART_ALL]: supported('RestartJob'),
    [Ability.ELASTIC]: unsupported('restarts all pods when one is lost'),
    [Ability.GANG]: supported('minAvailable'),
    [Ability.FATAL_EXIT_CODES]: supported('TerminateJob'),
    [Ability.COUNT_EVICTIONS]: supported('always'),
    [Ability.DEADLINE]: unsupported('has no field for it'),
    [Ability.SUSPEND]: unsupported('has no field for it'),
    [Ability.CHIEF]: supported('CompleteJob'),
    [Ability.ROLES]: supported('tasks'),
    ...SINGLE_RUN_ONLY,
  },
  sources: [
    `${VOLCANO_SOURCE}/pkg/controllers/job/job_controller_util.go`,
    `${VOLCANO_SOURCE}/pkg/webhooks/admission/jobs/validate/admit_job.go`,
    `${VOLCANO_SOURCE}/pkg/controllers/job/plugins/svc/svc.go`,
  ],
};

export const CONTROLLER_PROFILES: ControllerProfile[] = [
  BUILT_IN,
  TF_JOB,
  PYTORCH_JOB,
  TRAIN_JOB,
  JOB_SET,
  VOLCANO_JOB,
];

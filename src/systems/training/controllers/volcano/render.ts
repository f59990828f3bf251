import type * as k8s from '../../../../core/manifests/k8s';
import { SuccessPolicy, RolePlan, WorkloadPlan } from '../../../../core/plan';
import { VOLCANO_SCHEDULER } from '../../../../operators/queues';
import { Manifest } from '../../../../render/builtin/manifest';
import { VOLCANO_JOB } from '../abilities';
import { checkPodNames, jobMetadata, roleEnvironment, rolePodTemplate, supportingObjects } from '../pods';
import { Training, resolveTraining } from '../resolve-training';

/**
 * The annotation with the pod's index, which the controller sets: pkg/controllers/job/job_controller_util.go at the tag
 * v1.15.1.
 */
const INDEX_FIELD_PATH = "metadata.annotations['volcano.sh/task-index']";

/** The webhook's default for `maxRetry` of a task. It has no effect here, because no policy restarts a single task. */
const TASK_RETRIES = 3;

/**
 * Returns the DNS name of a pod. The plugin `svc` sets the host name of each pod to its name, in a Service with the
 * name of the job.
 */
function podHostName(plan: WorkloadPlan, { name }: RolePlan, index: number): string {
  return `${plan.name}-${name}-${index}.${plan.name}`;
}

/** Renders a Volcano Job: batch.volcano.sh/v1alpha1, at the tag v1.15.1 of https://github.com/volcano-sh/volcano. */
export function volcanoJob(path: string, plan: WorkloadPlan, operatorName: string): Manifest[] {
  const training = resolveTraining(path, VOLCANO_JOB, operatorName, plan);
  const { component, ranks } = training;
  checkPodNames(path, plan, training);
  return [
    ...supportingObjects(plan, training),
    {
      apiVersion: 'batch.volcano.sh/v1alpha1',
      kind: 'Job',
      metadata: jobMetadata(path, plan, VOLCANO_JOB),
      spec: {
        // Volcano counts a restart first, and then fails the job if the count has reached the limit: running.go and
        // restarting.go in pkg/controllers/job/state.
        maxRetry: training.maxRestarts + 1,
        minAvailable: component.replicas,
        plugins: { svc: ['--publish-not-ready-addresses=true', '--disable-network-policy=true'] },
        policies: failurePolicies(training),
        queue: plan.queue?.schedulerName === VOLCANO_SCHEDULER ? plan.queue.name : undefined,
        schedulerName: VOLCANO_SCHEDULER,
        tasks: ranks.roles.map((role, roleIndex) => taskSpec(path, plan, training, role, roleIndex)),
      },
    },
  ];
}

/**
 * Returns the policies that end a job on a fatal exit code, and restart all pods if one is lost, because the others
 * would wait for it forever. The first matching policy applies.
 */
function failurePolicies({ component: { job }, maxRestarts }: Training): object[] {
  const codes = [...new Set(job?.fatalExitCodes ?? [])].sort((a, b) => a - b);
  return [
    ...codes.map((exitCode) => ({ action: 'TerminateJob', exitCode })),
    { action: maxRestarts === 0 ? 'TerminateJob' : 'RestartJob', events: ['PodFailed', 'PodEvicted'] },
  ];
}

/**
 * Returns the task of a role, including the defaults that the webhook adds on creation. An apply replaces the whole
 * list of tasks, and Volcano would reject the removal of these defaults: mutateSpec and validateJobUpdate in
 * pkg/webhooks/admission/jobs.
 */
function taskSpec(path: string, plan: WorkloadPlan, training: Training, role: RolePlan, roleIndex: number): object {
  const environment = roleEnvironment(training, role, (hostRole, index) => podHostName(plan, hostRole, index));
  const template = rolePodTemplate(path, plan, training, role, {
    containerName: role.name,
    environment,
    indexField: INDEX_FIELD_PATH,
  });
  const isChief = roleIndex === 0 && training.component.job?.successPolicy === SuccessPolicy.FIRST;
  return {
    maxRetry: TASK_RETRIES,
    minAvailable: role.replicas,
    name: role.name,
    policies: isChief ? [{ action: 'CompleteJob', event: 'TaskCompleted' }] : undefined,
    replicas: role.replicas,
    template: { ...template, spec: { ...template.spec, restartPolicy: 'Never' } } satisfies k8s.PodTemplateSpec,
  };
}

import { message } from '../../../../core/guarantees/message';
import type * as k8s from '../../../../core/manifests/k8s';
import { DoneWhen, RolePlan, WorkloadPlan } from '../../../../core/plan';
import { VOLCANO_SCHEDULER } from '../../../../operators/queues';
import { acceptedRisks } from '../../../../render/builtin/accepted-risks';
import { Manifest, metadata } from '../../../../render/builtin/manifest';
import { queueLabels } from '../../../../render/queued';
import { VOLCANO_JOB } from '../abilities';
import { Training, trainingOf } from '../asked';
import { around, checkLength, rankTemplate, toldTo } from '../pods';

/** The annotation with the pod's index, which the controller sets: pkg/controllers/job/job_controller_util.go at the tag v1.15.1. */
const INDEX = "metadata.annotations['volcano.sh/task-index']";

/** The webhook's default for `maxRetry` of a task. It has no effect here, because no policy restarts a single task. */
const TASK_RETRIES = 3;

/** How a job's attempts become `maxRetry`. */
interface Counting {
  readonly exactAttempts?: boolean;
  readonly warn: (warning: string) => void;
}

/** The plugin `svc` sets the host name of each pod to its name, in a Service with the name of the job. */
function host(plan: WorkloadPlan, { name }: RolePlan, index: number): string {
  return `${plan.name}-${name}-${index}.${plan.name}`;
}

/** Renders a Volcano Job: batch.volcano.sh/v1alpha1, at the tag v1.15.1 of https://github.com/volcano-sh/volcano. */
export function volcanoJob(path: string, plan: WorkloadPlan, name: string, counting: Counting): Manifest[] {
  const training = trainingOf(path, VOLCANO_JOB, name, plan);
  const { component, ranks } = training;
  const longest = ranks.roles.reduce((a, b) => (b.name.length > a.name.length ? b : a));
  checkLength(path, plan, 'pod', (of) => `${of}-${longest.name}-${longest.replicas - 1}`);
  const own = metadata(plan, plan.name, component.name, acceptedRisks(plan));
  return [
    ...around(path, plan, training),
    {
      apiVersion: 'batch.volcano.sh/v1alpha1',
      kind: 'Job',
      metadata: { ...own, labels: { ...queueLabels(path, plan, VOLCANO_JOB.work), ...own.labels } },
      spec: {
        maxRetry: maxRetry(path, training, counting),
        minAvailable: component.replicas,
        plugins: { svc: ['--publish-not-ready-addresses=true', '--disable-network-policy=true'] },
        policies: policies(training),
        queue: plan.queue?.scheduler === VOLCANO_SCHEDULER ? plan.queue.name : undefined,
        schedulerName: VOLCANO_SCHEDULER,
        tasks: ranks.roles.map((role, at) => task(path, plan, training, role, at)),
      },
    },
  ];
}

/**
 * Volcano counts a restart first, and then fails the job if the count has reached `maxRetry`: running.go and restarting.go in pkg/controllers/job/state.
 * The field is immutable, so jobs of released programs keep the lower number.
 */
function maxRetry(path: string, { startOvers }: Training, { exactAttempts, warn }: Counting): number {
  if (exactAttempts || startOvers === 0) return startOvers + 1;
  if (exactAttempts === undefined) {
    warn(
      message({
        path,
        what: 'attempts',
        problem: `Volcano counts the first start too, so the job gets only ${startOvers - 1} of its ${startOvers} restarts`,
        change:
          'write exactAttempts: true where Volcano is declared, and another run if the job exists, because Volcano rejects this change',
      }),
    );
  }
  return startOvers;
}

/** The first matching policy applies. If a pod is lost, all pods restart, because the others would wait for it forever. */
function policies({ component: { finish }, startOvers }: Training): object[] {
  const codes = [...new Set(finish?.fatalExitCodes ?? [])].sort((a, b) => a - b);
  return [
    ...codes.map((exitCode) => ({ action: 'TerminateJob', exitCode })),
    { action: startOvers === 0 ? 'TerminateJob' : 'RestartJob', events: ['PodFailed', 'PodEvicted'] },
  ];
}

/**
 * A task contains the defaults that the webhook adds on creation. An apply replaces the whole list of tasks, and Volcano would reject their removal:
 * mutateSpec and validateJobUpdate in pkg/webhooks/admission/jobs.
 */
function task(path: string, plan: WorkloadPlan, training: Training, role: RolePlan, at: number): object {
  const told = toldTo(training, role, (of, index) => host(plan, of, index));
  const template = rankTemplate(path, plan, training, role, { container: role.name, told, indexField: INDEX });
  const chief = at === 0 && training.component.finish?.doneWhen === DoneWhen.FIRST;
  return {
    maxRetry: TASK_RETRIES,
    minAvailable: role.replicas,
    name: role.name,
    policies: chief ? [{ action: 'CompleteJob', event: 'TaskCompleted' }] : undefined,
    replicas: role.replicas,
    template: { ...template, spec: { ...template.spec, restartPolicy: 'Never' } } satisfies k8s.PodTemplateSpec,
  };
}

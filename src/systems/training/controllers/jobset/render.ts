import type * as k8s from '../../../../core/manifests/k8s';
import { SuccessPolicy, RolePlan, WorkloadPlan } from '../../../../core/plan';
import { componentFailureRules, failurePolicy } from '../../../../render/builtin/jobs/job';
import { Manifest } from '../../../../render/builtin/manifest';
import { checkExitCodes } from '../../../../render/builtin/plan-check';
import { withFlavors } from '../../../../render/queue-flavors';
import { JOB_SET } from '../abilities';
import { checkPodNames, jobMetadata, roleEnvironment, rolePodTemplate, supportingObjects } from '../pods';
import { Training, resolveTraining } from '../resolve-training';

/**
 * The host name of the pod with an index:
 * https://github.com/kubernetes-sigs/jobset/blob/v0.12.0/pkg/util/placement/placement.go
 */
function podHostName(plan: WorkloadPlan, { name }: RolePlan, index: number): string {
  return `${plan.name}-${name}-0-${index}.${plan.name}`;
}

/** Settings that differ if the JobSet is part of another custom resource. */
interface JobSetOptions {
  /** The name of the training container. */
  readonly containerName?: string;
  /** Labels of the Jobs. */
  readonly labels?: Record<string, string>;
  /** Whether the other controller sets an environment variable itself. */
  readonly isSetByController?: (variable: string) => boolean;
  /** The time limit of each Job. By default it is that of the training; null omits it. */
  readonly deadlineSeconds?: number | null;
}

/** Returns the part of a JobSet that a training runtime of the Kubeflow trainer also contains. */
export function jobSetSpec(
  path: string,
  plan: WorkloadPlan,
  training: Training,
  {
    containerName,
    labels,
    isSetByController,
    deadlineSeconds = training.component.job?.activeDeadlineSeconds,
  }: JobSetOptions = {},
): Record<string, unknown> {
  const {
    component: { job },
    ranks,
    maxRestarts,
  } = training;
  checkExitCodes(path, training.component);
  const counting = componentFailureRules(training.component);
  const addresses = { firstHost: podHostName(plan, ranks.roles[0], 0), service: plan.name };
  const fatalExitRules = counting.fatalExitCodes?.length
    ? [{ action: 'FailJobSet', name: 'fatal', onJobFailureReasons: ['PodFailurePolicy'] }]
    : [];
  const deadlineRules =
    typeof deadlineSeconds !== 'number'
      ? []
      : [{ action: 'FailJobSet', name: 'late', onJobFailureReasons: ['DeadlineExceeded'] }];
  const rules = [...fatalExitRules, ...deadlineRules];
  return {
    failurePolicy: {
      maxRestarts,
      restartStrategy: 'Recreate',
      rules: rules.length > 0 ? rules : undefined,
    },
    network: { enableDNSHostnames: true, publishNotReadyAddresses: true },
    replicatedJobs: ranks.roles.map((role) => {
      const name = containerName ?? role.name;
      const environment = roleEnvironment(
        training,
        role,
        (hostRole, index) => podHostName(plan, hostRole, index),
        isSetByController,
      );
      const template = rolePodTemplate(path, plan, training, role, { containerName: name, environment, addresses });
      return {
        name: role.name,
        replicas: 1,
        template: {
          metadata: labels && { labels },
          spec: {
            ...failurePolicy(name, { ...counting, backoffLimit: 0 }),
            activeDeadlineSeconds: deadlineSeconds ?? undefined,
            completionMode: 'Indexed',
            completions: role.replicas,
            parallelism: role.replicas,
            template: { ...template, spec: { ...template.spec, restartPolicy: 'Never' } },
          },
        } satisfies k8s.JobTemplateSpec,
      };
    }),
    // the other roles never end on their own
    successPolicy:
      job?.successPolicy === SuccessPolicy.FIRST
        ? { operator: 'All', targetReplicatedJobs: [ranks.roles[0].name] }
        : { operator: 'All' },
  };
}

/** Checks the longest name of a pod: with its index, and the suffix that Kubernetes adds. */
export function checkJobSetNames(path: string, plan: WorkloadPlan, training: Training): void {
  checkPodNames(path, plan, training, ({ name, replicas }) => `${name}-0-${replicas - 1}-abcde`);
}

/** Renders a JobSet: jobset.x-k8s.io/v1alpha2, at the tag v0.12.0 of https://github.com/kubernetes-sigs/jobset. */
export function jobSet(path: string, plan: WorkloadPlan, operatorName: string): Manifest[] {
  const training = resolveTraining(path, JOB_SET, operatorName, plan);
  checkJobSetNames(path, plan, training);
  return [
    ...supportingObjects(plan, training),
    withFlavors(path, plan, {
      apiVersion: 'jobset.x-k8s.io/v1alpha2',
      kind: 'JobSet',
      metadata: jobMetadata(path, plan, JOB_SET),
      spec: { ...jobSetSpec(path, plan, training), suspend: training.component.job?.suspended || undefined },
    }),
  ];
}

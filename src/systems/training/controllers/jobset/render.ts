import type * as k8s from '../../../../core/manifests/k8s';
import { DoneWhen, RolePlan, WorkloadPlan } from '../../../../core/plan';
import { acceptedRisks } from '../../../../render/builtin/accepted-risks';
import { countingOf, failurePolicy } from '../../../../render/builtin/job';
import { Manifest, metadata } from '../../../../render/builtin/manifest';
import { withFlavors } from '../../../../render/queue-flavors';
import { queueLabels } from '../../../../render/queued';
import { JOB_SET } from '../abilities';
import { Training, trainingOf } from '../asked';
import { around, checkLength, rankTemplate, toldTo } from '../pods';

/** The host name of the pod with an index: https://github.com/kubernetes-sigs/jobset/blob/v0.12.0/pkg/util/placement/placement.go */
function host(plan: WorkloadPlan, { name }: RolePlan, index: number): string {
  return `${plan.name}-${name}-0-${index}.${plan.name}`;
}

/** Settings that differ if the JobSet is part of another custom resource. */
interface JobSetWay {
  /** The name of the training container. */
  readonly container?: string;
  /** Labels of the Jobs. */
  readonly labels?: Record<string, string>;
  /** Environment variables that the other controller sets itself. */
  readonly itself?: (variable: string) => boolean;
  /** The time limit of each Job in seconds. */
  readonly deadline?: number | null;
}

/** Returns the part of a JobSet that a training runtime of the Kubeflow trainer also contains. */
export function jobSetSpec(
  path: string,
  plan: WorkloadPlan,
  training: Training,
  { container, labels, itself, deadline = training.component.finish?.deadlineSeconds }: JobSetWay = {},
): Record<string, unknown> {
  const {
    component: { finish },
    ranks,
    startOvers,
  } = training;
  const counting = countingOf(training.component);
  const addresses = { firstHost: host(plan, ranks.roles[0], 0), service: plan.name };
  const lost = counting.fatalExitCodes?.length
    ? [{ action: 'FailJobSet', name: 'fatal', onJobFailureReasons: ['PodFailurePolicy'] }]
    : [];
  const late =
    typeof deadline !== 'number'
      ? []
      : [{ action: 'FailJobSet', name: 'late', onJobFailureReasons: ['DeadlineExceeded'] }];
  const rules = [...lost, ...late];
  return {
    failurePolicy: {
      maxRestarts: startOvers,
      restartStrategy: 'Recreate',
      rules: rules.length > 0 ? rules : undefined,
    },
    network: { enableDNSHostnames: true, publishNotReadyAddresses: true },
    replicatedJobs: ranks.roles.map((role) => {
      const name = container ?? role.name;
      const told = toldTo(training, role, (of, index) => host(plan, of, index), itself);
      const template = rankTemplate(path, plan, training, role, { container: name, told, addresses });
      return {
        name: role.name,
        replicas: 1,
        template: {
          metadata: labels && { labels },
          spec: {
            ...failurePolicy(path, role.name, name, { ...counting, attempts: 0 }),
            activeDeadlineSeconds: deadline ?? undefined,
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
      finish?.doneWhen === DoneWhen.FIRST
        ? { operator: 'All', targetReplicatedJobs: [ranks.roles[0].name] }
        : { operator: 'All' },
  };
}

/** The longest name of a pod: with its index, and the suffix that Kubernetes adds. */
export function checkJobSetNames(path: string, plan: WorkloadPlan, { ranks }: Training): void {
  const longest = ranks.roles.reduce((a, b) => (b.name.length > a.name.length ? b : a));
  checkLength(path, plan, 'pod', (of) => `${of}-${longest.name}-0-${longest.replicas - 1}-abcde`);
}

/** Renders a JobSet: jobset.x-k8s.io/v1alpha2, at the tag v0.12.0 of https://github.com/kubernetes-sigs/jobset. */
export function jobSet(path: string, plan: WorkloadPlan, name: string): Manifest[] {
  const training = trainingOf(path, JOB_SET, name, plan);
  checkJobSetNames(path, plan, training);
  const own = metadata(plan, plan.name, training.component.name, acceptedRisks(plan));
  return [
    ...around(path, plan, training),
    withFlavors(path, plan, {
      apiVersion: 'jobset.x-k8s.io/v1alpha2',
      kind: 'JobSet',
      metadata: { ...own, labels: { ...queueLabels(path, plan, JOB_SET.work), ...own.labels } },
      spec: { ...jobSetSpec(path, plan, training), suspend: training.component.finish?.suspended || undefined },
    }),
  ];
}

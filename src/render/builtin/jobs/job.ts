import { hasIndexes } from './indexes';
import { failingExitCodes } from './run-script';
import { FailureFields, sweepFields } from './sweep';
import type * as k8s from '../../../core/manifests/k8s';
import { ComponentPlan, SuccessPolicy, JobPlan, WorkloadPlan } from '../../../core/plan';
import { queueLabels } from '../../queue-labels';
import { riskAnnotations } from '../annotations/accepted-risks';
import { changeHintAnnotation } from '../annotations/change-hints';
import { objectMetadata } from '../manifest';
import { podOwnerName, partName } from '../names';
import { podTemplate } from '../pods/pod';

/** The default of Kubernetes for `backoffLimit`. */
const DEFAULT_BACKOFF_LIMIT = 6;

/** How the failures of pods count. */
interface FailureRules extends Pick<
  JobPlan,
  'backoffLimit' | 'fatalExitCodes' | 'uncountedExitCodes' | 'countsEvictions'
> {
  /** Exit codes that count even if the pod was evicted. */
  readonly alwaysCountedExitCodes?: number[];
}

/**
 * Returns how the failures of a component's pods count, including the exit codes of the scripts that start its command.
 */
export function componentFailureRules(component: ComponentPlan): FailureRules {
  const { fatal, counted: alwaysCountedExitCodes } = failingExitCodes(component);
  return { ...component.job, fatalExitCodes: fatal, alwaysCountedExitCodes };
}

/** Renders how failures count. By default, an eviction is not a failure of the work. */
export function failurePolicy(container: string, failureRules: FailureRules): FailureFields {
  const {
    backoffLimit,
    fatalExitCodes = [],
    uncountedExitCodes: uncounted = [],
    alwaysCountedExitCodes = [],
    countsEvictions,
  } = failureRules;
  const exitCodeRules = (action: k8s.PodFailurePolicyRule['action'], codes: number[]): k8s.PodFailurePolicyRule[] =>
    codes.length === 0
      ? []
      : [
          {
            action,
            onExitCodes: {
              containerName: container,
              operator: 'In',
              values: [...new Set(codes)].sort((a, b) => a - b),
            },
          },
        ];
  return {
    backoffLimit: backoffLimit ?? DEFAULT_BACKOFF_LIMIT,
    podFailurePolicy: {
      rules: [
        ...exitCodeRules('Count', alwaysCountedExitCodes),
        {
          action: countsEvictions ? 'Count' : 'Ignore',
          onPodConditions: [{ type: 'DisruptionTarget', status: 'True' }],
        },
        ...exitCodeRules('Ignore', uncounted),
        ...exitCodeRules('FailJob', fatalExitCodes),
      ],
    },
  };
}

/**
 * Renders the number of pods, and which of them must succeed. With indexes, each pod has a stable host name. A pod
 * failure policy makes Kubernetes replace a pod only after it has ended, but on 1.28 two pods of an index can overlap.
 */
function completionFields(component: ComponentPlan): Partial<k8s.JobSpec> {
  if (!hasIndexes(component)) return { parallelism: component.replicas };
  return {
    completionMode: 'Indexed',
    completions: component.replicas,
    parallelism: component.replicas,
    successPolicy:
      component.job?.successPolicy === SuccessPolicy.FIRST ? { rules: [{ succeededIndexes: '0' }] } : undefined,
  };
}

/**
 * Renders the failure policy. The API server accepts rules for exit codes only with `restartPolicy: Never`, so not with
 * `restartsOnFailure`.
 */
function failureFields(component: ComponentPlan): FailureFields {
  const { name, job } = component;
  if (!job?.restartsOnFailure) return failurePolicy(name, componentFailureRules(component));
  return { backoffLimit: job.backoffLimit ?? DEFAULT_BACKOFF_LIMIT };
}

/** Renders a component whose pods end when their work is done. */
export function componentJob(path: string, plan: WorkloadPlan, component: ComponentPlan): k8s.Job {
  const { job } = component;
  const template = podTemplate(path, plan, component);
  const annotations = {
    ...riskAnnotations(plan),
    ...changeHintAnnotation(component),
  };
  const jobMetadata = objectMetadata(plan, podOwnerName(plan, component), component.name, annotations);
  const failureSpec = failureFields(component);
  return {
    apiVersion: 'batch/v1',
    kind: 'Job',
    metadata: { ...jobMetadata, labels: { ...queueLabels(path, plan, 'batch/job'), ...jobMetadata.labels } },
    spec: {
      ...failureSpec,
      activeDeadlineSeconds: job?.activeDeadlineSeconds,
      ...completionFields(component),
      ...(component.sweep && sweepFields(component.sweep, failureSpec)),
      suspend: job?.suspended || undefined,
      template: {
        ...template,
        spec: {
          ...template.spec,
          restartPolicy: job?.restartsOnFailure ? 'OnFailure' : 'Never',
          subdomain: hasIndexes(component) ? partName(plan, component.name) : undefined,
        },
      },
    },
  };
}

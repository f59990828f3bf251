import { hasIndexes } from './indexes';
import { checkRanks } from './ranks';
import { failingExitCodes } from './run-script';
import { FailureFields, sweepFields } from './sweep';
import { refuse } from '../../../core/guarantees/message';
import type * as k8s from '../../../core/manifests/k8s';
import { ComponentPlan, SuccessPolicy, JobPlan, UpdateStrategy, WorkloadPlan } from '../../../core/plan';
import {
  MINOR_WITH_SUCCESS_POLICY,
  describeVersionGap,
  hasKubernetes,
} from '../../../core/platform/kubernetes-version';
import { queueLabels } from '../../queue-labels';
import { riskAnnotations } from '../annotations/accepted-risks';
import { changeHintAnnotation, waitsForAnnotation } from '../annotations/change-hints';
import { objectMetadata } from '../manifest';
import { podOwnerName, partName } from '../names';
import { podTemplate } from '../pods/pod';
import { durableVolumes } from '../volumes/volumes';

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
export function failurePolicy(
  path: string,
  part: string,
  container: string,
  failureRules: FailureRules,
): FailureFields {
  const {
    backoffLimit,
    fatalExitCodes = [],
    uncountedExitCodes: uncounted = [],
    alwaysCountedExitCodes = [],
    countsEvictions,
  } = failureRules;
  const invalidCode = [...fatalExitCodes, ...uncounted].find(
    (code) => !Number.isInteger(code) || code < 1 || code > 255,
  );
  if (invalidCode !== undefined) {
    refuse({
      path,
      what: `fatalExitCodes of ${part}`,
      got: String(invalidCode),
      expected: 'whole numbers from 1 to 255',
      change: 'remove it',
    });
  }
  const ambiguousCode = fatalExitCodes.find((code) => uncounted.includes(code));
  if (ambiguousCode !== undefined) {
    refuse({
      path,
      what: `fatalExitCodes of ${part}`,
      got: `${ambiguousCode}, which is also the exit code of pods that were stopped`,
      expected: 'other exit codes',
      change: 'remove it',
    });
  }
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

function successPolicy(path: string, plan: WorkloadPlan, component: ComponentPlan): k8s.SuccessPolicy | undefined {
  if (component.job?.successPolicy !== SuccessPolicy.FIRST) return undefined;
  if (!hasKubernetes(plan.site, MINOR_WITH_SUCCESS_POLICY)) {
    const { got, change } = describeVersionGap(plan.site.kubernetesMinor);
    refuse({
      path,
      what: `job.successPolicy of ${component.name}`,
      got: `${SuccessPolicy.FIRST} with ${got}`,
      expected: `Kubernetes 1.${MINOR_WITH_SUCCESS_POLICY} or later, which can stop a Job when index 0 is done`,
      change: `${change}, or wait for ${SuccessPolicy.ALL}`,
    });
  }
  return { rules: [{ succeededIndexes: '0' }] };
}

/** Renders the number of pods, and which of them must succeed. With indexes, each pod has a stable host name. */
function completionFields(path: string, plan: WorkloadPlan, component: ComponentPlan): Partial<k8s.JobSpec> {
  if (!hasIndexes(component)) return { parallelism: component.replicas };
  return {
    completionMode: 'Indexed',
    completions: component.replicas,
    parallelism: component.replicas,
    successPolicy: successPolicy(path, plan, component),
  };
}

/**
 * Renders the failure policy. The API server accepts rules for exit codes only with `restartPolicy: Never`, so not with
 * inPlace.
 */
function failureFields(path: string, component: ComponentPlan): FailureFields {
  const { name, job } = component;
  const failureRules = componentFailureRules(component);
  if (!job?.restartsOnFailure) return failurePolicy(path, name, name, failureRules);
  const { fatalExitCodes = [], uncountedExitCodes = [], backoffLimit } = failureRules;
  const codes = [...fatalExitCodes, ...uncountedExitCodes];
  if (codes.length > 0) {
    refuse({
      path,
      what: `job.restartsOnFailure of ${name}`,
      got: `true with the exit codes ${codes.join(', ')}`,
      expected: 'no exit codes, because the API server rejects rules for them if containers restart in their pods',
      change: 'remove inPlace or the exit codes',
    });
  }
  return { backoffLimit: backoffLimit ?? DEFAULT_BACKOFF_LIMIT };
}

/** Renders a component whose pods end when their work is done. */
export function componentJob(path: string, plan: WorkloadPlan, component: ComponentPlan): k8s.Job {
  const { job, update } = component;
  if (update.strategy !== UpdateStrategy.REPLACE) {
    refuse({
      path,
      what: `update.order of ${component.name}`,
      got: update.strategy,
      expected: `${UpdateStrategy.REPLACE}, because a Job can't be changed`,
      change: `use ${UpdateStrategy.REPLACE}`,
    });
  }
  const durable = durableVolumes(component);
  if (durable.length > 0) {
    refuse({
      path,
      what: `volume ${durable[0].name} of ${component.name}`,
      got: 'a persistent volume',
      expected: 'none, because a Job creates no PVCs',
      change: 'store persistent data elsewhere, or set persistent: false for the volume',
    });
  }
  checkRanks(path, component);
  const template = podTemplate(path, plan, component);
  const annotations = {
    ...riskAnnotations(plan),
    ...changeHintAnnotation(component),
    ...waitsForAnnotation(component),
  };
  const jobMetadata = objectMetadata(plan, podOwnerName(plan, component), component.name, annotations);
  const failureSpec = failureFields(path, component);
  return {
    apiVersion: 'batch/v1',
    kind: 'Job',
    metadata: { ...jobMetadata, labels: { ...queueLabels(path, plan, 'batch/job'), ...jobMetadata.labels } },
    spec: {
      ...failureSpec,
      activeDeadlineSeconds: job?.activeDeadlineSeconds,
      ...completionFields(path, plan, component),
      ...(component.sweep && sweepFields(path, plan, component.sweep, failureSpec)),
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

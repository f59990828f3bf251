import { acceptedRisks } from './accepted-risks';
import { askingMark, waitingMark } from './change-marks';
import { hasIndexes } from './indexes';
import { metadata } from './manifest';
import { ownerName, partName } from './names';
import { podTemplate } from './pod';
import { checkRanks } from './ranks';
import { failingExitCodes } from './run-script';
import { FailureFields, sweepFields } from './sweep';
import { durableVolumes } from './volumes';
import { refuse } from '../../core/guarantees/message';
import type * as k8s from '../../core/manifests/k8s';
import { ComponentPlan, DoneWhen, FinishPlan, UpdateOrder, WorkloadPlan } from '../../core/plan';
import { queueLabels } from '../queued';

/** Since this version, the success of chosen indexes can end a Job (KEP-3998, beta and enabled by default in 1.31). */
export const MINOR_WITH_SUCCESS_POLICY = 31;
/** The default of Kubernetes for `backoffLimit`. */
const ATTEMPTS = 6;

/** How the failures of pods count. */
interface Counting extends Pick<FinishPlan, 'attempts' | 'fatalExitCodes' | 'uncountedExitCodes' | 'countsEvictions'> {
  /** Exit codes that count even if the pod was evicted. */
  readonly counted?: number[];
}

/** Returns how the failures of a component's pods count, including the exit codes of the scripts that start its command. */
export function countingOf(component: ComponentPlan): Counting {
  const { fatal, counted } = failingExitCodes(component);
  return { ...component.finish, fatalExitCodes: fatal, counted };
}

/** Renders how failures count. By default, an eviction is not a failure of the work. */
export function failurePolicy(path: string, part: string, container: string, counting: Counting): FailureFields {
  const { attempts, fatalExitCodes = [], uncountedExitCodes: uncounted = [], counted = [], countsEvictions } = counting;
  const wrong = [...fatalExitCodes, ...uncounted].find((code) => !Number.isInteger(code) || code < 1 || code > 255);
  if (wrong !== undefined) {
    refuse({
      path,
      what: `fatalExitCodes of ${part}`,
      got: String(wrong),
      expected: 'whole numbers from 1 to 255',
      change: 'remove it',
    });
  }
  const both = fatalExitCodes.find((code) => uncounted.includes(code));
  if (both !== undefined) {
    refuse({
      path,
      what: `fatalExitCodes of ${part}`,
      got: `${both}, which is also the exit code of pods that were stopped`,
      expected: 'other exit codes',
      change: 'remove it',
    });
  }
  const onExit = (action: k8s.PodFailurePolicyRule['action'], codes: number[]): k8s.PodFailurePolicyRule[] =>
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
    backoffLimit: attempts ?? ATTEMPTS,
    podFailurePolicy: {
      rules: [
        ...onExit('Count', counted),
        {
          action: countsEvictions ? 'Count' : 'Ignore',
          onPodConditions: [{ type: 'DisruptionTarget', status: 'True' }],
        },
        ...onExit('Ignore', uncounted),
        ...onExit('FailJob', fatalExitCodes),
      ],
    },
  };
}

function successPolicy(path: string, plan: WorkloadPlan, component: ComponentPlan): k8s.SuccessPolicy | undefined {
  if (component.finish?.doneWhen !== DoneWhen.FIRST) return undefined;
  if (plan.site.kubernetesMinor < MINOR_WITH_SUCCESS_POLICY) {
    refuse({
      path,
      what: `finish.doneWhen of ${component.name}`,
      got: `${DoneWhen.FIRST} on Kubernetes 1.${plan.site.kubernetesMinor}`,
      expected: `Kubernetes 1.${MINOR_WITH_SUCCESS_POLICY} or later, which can stop a Job when index 0 is done`,
      change: `declare the platform's version, upgrade it, or wait for ${DoneWhen.ALL}`,
    });
  }
  return { rules: [{ succeededIndexes: '0' }] };
}

/** Renders the number of pods, and which of them must succeed. With indexes, each pod has a stable host name. */
function completion(path: string, plan: WorkloadPlan, component: ComponentPlan): Partial<k8s.JobSpec> {
  if (!hasIndexes(component)) return { parallelism: component.replicas };
  return {
    completionMode: 'Indexed',
    completions: component.replicas,
    parallelism: component.replicas,
    successPolicy: successPolicy(path, plan, component),
  };
}

/** Renders the failure policy. The API server accepts rules for exit codes only with `restartPolicy: Never`, so not with inPlace. */
function failures(path: string, component: ComponentPlan): FailureFields {
  const { name, finish } = component;
  const counting = countingOf(component);
  if (!finish?.inPlace) return failurePolicy(path, name, name, counting);
  const { fatalExitCodes = [], uncountedExitCodes = [], attempts } = counting;
  const codes = [...fatalExitCodes, ...uncountedExitCodes];
  if (codes.length > 0) {
    refuse({
      path,
      what: `finish.inPlace of ${name}`,
      got: `true with the exit codes ${codes.join(', ')}`,
      expected: 'no exit codes, because the API server rejects rules for them if containers restart in their pods',
      change: 'remove inPlace or the exit codes',
    });
  }
  return { backoffLimit: attempts ?? ATTEMPTS };
}

/** Renders a component whose pods end when their work is done. */
export function workJob(path: string, plan: WorkloadPlan, component: ComponentPlan): k8s.Job {
  const { finish, update } = component;
  if (update.order !== UpdateOrder.REPLACE) {
    refuse({
      path,
      what: `update.order of ${component.name}`,
      got: update.order,
      expected: `${UpdateOrder.REPLACE}, because a Job can't be changed`,
      change: `use ${UpdateOrder.REPLACE}`,
    });
  }
  const durable = durableVolumes(component);
  if (durable.length > 0) {
    refuse({
      path,
      what: `volume ${durable[0].name} of ${component.name}`,
      got: 'a persistent volume',
      expected: 'none, because a Job creates no PVCs',
      change: 'store persistent data elsewhere, or set durable: false for the volume',
    });
  }
  checkRanks(path, component);
  const template = podTemplate(path, plan, component);
  const marks = { ...acceptedRisks(plan), ...askingMark(component), ...waitingMark(component) };
  const described = metadata(plan, ownerName(plan, component), component.name, marks);
  const counted = failures(path, component);
  return {
    apiVersion: 'batch/v1',
    kind: 'Job',
    metadata: { ...described, labels: { ...queueLabels(path, plan, 'batch/job'), ...described.labels } },
    spec: {
      ...counted,
      activeDeadlineSeconds: finish?.deadlineSeconds,
      ...completion(path, plan, component),
      ...(component.sweep && sweepFields(path, plan, component.sweep, counted)),
      suspend: finish?.suspended || undefined,
      template: {
        ...template,
        spec: {
          ...template.spec,
          restartPolicy: finish?.inPlace ? 'OnFailure' : 'Never',
          subdomain: hasIndexes(component) ? partName(plan, component.name) : undefined,
        },
      },
    },
  };
}

import { apiAccessMount, apiAccessVolume, apiAddress, apiAuthorityMount } from './api-access';
import { ASKS_ANNOTATION } from './change-marks';
import { literal } from './command';
import { scheduledJob } from './cron-job';
import { egressPolicy } from './egress/policy';
import { addedSecretVariables, mergedEnvironment } from './environment';
import { failurePolicy } from './job';
import { Manifest, metadata } from './manifest';
import { INSTANCE_LABEL, labels, ownerName, partName, selector, serviceAccountName } from './names';
import { closedPolicy } from './network-policy';
import { podAnnotations, podLabels, specAdditions } from './pod-additions';
import { addedMounts, addedVolumes } from './pod-mounts';
import { containerSecurity, podSecurity } from './pod-security';
import { smallResources } from './prepare-container';
import { policyRule, role } from './role';
import { plainScriptText } from './script-text';
import { serviceAccount } from './service-account';
import { onSite } from './site-pod';
import { temporaryMount, temporaryVolume } from './volumes';
import type * as k8s from '../../core/manifests/k8s';
import { AfterPlan, ComponentPlan, PodPlan, WorkloadPlan } from '../../core/plan';
import { withoutUndefined } from '../../core/plan/absent';
import { forHelpers, withoutShadowed } from '../../core/platform/defaults';

/*
 * A small Job that waits for earlier work, and then creates the component's Job. An init container would hold the accelerators and the quota of a
 * queue while it waits, and a Job that is resumed in the cluster would differ from git.
 */

const PART = 'wait';
/** A CronJob needs a schedule even if it is suspended. This date does not exist. */
const NEVER = { cron: '0 0 31 2 *', timeZone: 'Etc/UTC' };
/** The exit code of start-after.sh if the earlier work has failed. */
const EARLIER_FAILED = 3;

/** Returns the name of the Job that waits. */
export function starterName(plan: Pick<WorkloadPlan, 'name'>): string {
  return partName(plan, PART);
}

function rules({ apiVersion, resource, name, starter: before }: AfterPlan, own: string): k8s.PolicyRule[] {
  return [
    { apiGroup: apiVersion.split('/')[0], resource, verbs: ['get'], resourceNames: [name] },
    ...(before === undefined ? [] : [{ apiGroup: 'batch', resource: 'jobs', verbs: ['get'], resourceNames: [before] }]),
    { apiGroup: 'batch', resource: 'cronjobs', verbs: ['get'], resourceNames: [own] },
    { apiGroup: 'batch', resource: 'jobs', verbs: ['create'] },
  ].map(policyRule);
}

/**
 * Renders a Job that waits for earlier work. Its template is in a suspended CronJob, so the API server, policies and patches see it when the
 * manifests are applied.
 */
export function waitingJob(path: string, plan: WorkloadPlan, component: ComponentPlan, job: k8s.Job): Manifest[] {
  const template = scheduledJob({ ...job, spec: { ...job.spec, suspend: true } }, NEVER);
  return [template, ...starter(path, plan, component, component.finish!.after!, job.metadata!.labels!)];
}

/** The pod that waits is placed as the platform says and not like the work, so that it does not keep a node with accelerators. */
function starterPod({ site }: WorkloadPlan, { pod, resources }: ComponentPlan): PodPlan {
  return {
    ...site.pods,
    ...forHelpers(site, pod),
    annotations: Object.fromEntries(
      Object.entries(pod?.annotations ?? {}).filter(([key]) => site.pods?.annotations?.[key] !== undefined),
    ),
    imagePullSecrets: pod?.imagePullSecrets,
    labels: pod?.labels,
    pullImages: pod?.pullImages,
    tolerations: resources.devices ? site.pods?.tolerations : pod?.tolerations,
  };
}

/** Renders the Job that waits, with its permissions. `jobLabels`: the labels of the Job that it creates. */
function starter(
  path: string,
  plan: WorkloadPlan,
  component: ComponentPlan,
  after: AfterPlan,
  jobLabels: Record<string, string>,
): Manifest[] {
  const own = ownerName(plan, component);
  // without the label by which GitOps tools find the objects that they prune
  const created = Object.entries(jobLabels)
    .filter(([key]) => key !== INSTANCE_LABEL)
    .map((label) => label.join('='));
  const variables = withoutUndefined({
    AFTER: `/apis/${after.apiVersion}/namespaces/${plan.namespaceName}/${after.resource}/${after.name}`,
    AFTER_STARTER: after.starter,
    JOB: own,
    ...apiAddress(plan.site),
    LABELS: created.sort().join('\n'),
    NAMESPACE: plan.namespaceName,
  });
  const pod = withoutShadowed(plan.site, starterPod(plan, component), Object.keys(variables));
  // Its permissions belong to one run, so its ServiceAccount does too.
  const run = { ...plan, workName: plan.name };
  const egress = egressPolicy(plan, () => ({
    name: PART,
    labels: selector(plan, PART),
    peers: [],
    usesApiServer: true,
    stores: [],
  }));
  return [
    serviceAccount(run, PART),
    ...role(run, PART, starterName(plan), rules(after, own)),
    closedPolicy(plan, PART),
    ...egress,
    {
      apiVersion: 'batch/v1',
      kind: 'Job',
      metadata: metadata(plan, starterName(plan), PART, {
        [ASKS_ANNOTATION]: 'give this job another run too, because it follows another run or has another image',
      }),
      spec: {
        ...failurePolicy(path, PART, PART, { fatalExitCodes: [EARLIER_FAILED] }),
        template: {
          metadata: {
            annotations: podAnnotations(path, PART, {}, pod),
            labels: podLabels(path, PART, labels(plan, PART), pod),
          },
          spec: onSite(plan.site, pod, {
            ...specAdditions(pod),
            automountServiceAccountToken: false,
            containers: [
              {
                name: PART,
                image: after.image,
                command: ['bash', '-c', literal(['kube-api.sh', 'start-after.sh'].map(plainScriptText).join(''))],
                env: [...mergedEnvironment(path, PART, variables, pod?.environment), ...addedSecretVariables(pod)],
                resources: smallResources({ ...component.resources, cpuMillis: 10 }),
                securityContext: containerSecurity(),
                volumeMounts: [temporaryMount(), apiAccessMount(), apiAuthorityMount(), ...addedMounts(pod)],
              },
            ],
            enableServiceLinks: false,
            restartPolicy: 'Never',
            securityContext: podSecurity(path, plan.site, PART, component.user),
            serviceAccountName: serviceAccountName(run, PART),
            volumes: [temporaryVolume(), apiAccessVolume(false), ...addedVolumes(pod)],
          }),
        },
      },
    } satisfies k8s.Job,
  ];
}

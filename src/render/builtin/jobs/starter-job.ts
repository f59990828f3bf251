import { wrapInCronJob } from './cron-job';
import { failurePolicy } from './job';
import type * as k8s from '../../../core/manifests/k8s';
import { AfterPlan, ComponentPlan, PodOptions, WorkloadPlan } from '../../../core/plan';
import { withoutUndefined } from '../../../core/plan/absent';
import { helperPodOptions, withoutShadowedVariables } from '../../../core/platform/defaults';
import { CHANGE_HINT_ANNOTATION } from '../annotations/change-hints';
import { initContainerResources } from '../init-containers/prepare-container';
import { Manifest, objectMetadata } from '../manifest';
import {
  componentLabels,
  INSTANCE_LABEL,
  podOwnerName,
  selectorLabels,
  serviceAccountName,
  STARTER_PART,
  starterName,
} from '../names';
import { egressPolicy } from '../networking/egress/policy';
import { denyIngressPolicy } from '../networking/network-policy';
import { mergeEnvVars } from '../pods/environment';
import { withPlatformSettings } from '../pods/platform-settings';
import { mergePodAnnotations, mergePodLabels, podSpecAdditions } from '../pods/pod-additions';
import { containerSecurity, podSecurity } from '../pods/pod-security';
import { escapeDollars } from '../pods/variable-expansion';
import { apiAccessMount, apiAccessVolume, apiAddressVariable, apiCaMount } from '../rbac/api-access';
import { policyRule, roleAndBinding } from '../rbac/role';
import { serviceAccount } from '../rbac/service-account';
import { plainScriptText } from '../script-text';
import { addedMounts, addedVolumes } from '../volumes/pod-mounts';
import { temporaryMount, temporaryVolume } from '../volumes/volumes';

/*
 * A small Job that waits for earlier work, and then creates the component's Job. An init container would hold the
 * accelerators and the quota of a queue while it waits, and a Job that is resumed in the cluster would differ from git.
 */

/** A CronJob needs a schedule even if it is suspended. This date does not exist. */
const NEVER_SCHEDULE = { cron: '0 0 31 2 *', timeZone: 'Etc/UTC' };
/** The exit code of start-after.sh if the earlier work has failed. */
const EXIT_EARLIER_JOB_FAILED = 3;

function starterRbacRules(
  { apiVersion, resource, name, starter: earlierStarter }: AfterPlan,
  jobName: string,
): k8s.PolicyRule[] {
  return [
    { apiGroup: apiVersion.split('/')[0], resource, verbs: ['get'], resourceNames: [name] },
    ...(earlierStarter === undefined
      ? []
      : [{ apiGroup: 'batch', resource: 'jobs', verbs: ['get'], resourceNames: [earlierStarter] }]),
    { apiGroup: 'batch', resource: 'cronjobs', verbs: ['get'], resourceNames: [jobName] },
    { apiGroup: 'batch', resource: 'jobs', verbs: ['create'] },
  ].map(policyRule);
}

/**
 * Renders a Job that waits for earlier work. Its template is in a suspended CronJob, so the API server, policies and
 * patches see it when the manifests are applied.
 */
export function jobWithStarter(path: string, plan: WorkloadPlan, component: ComponentPlan, job: k8s.Job): Manifest[] {
  const template = wrapInCronJob({ ...job, spec: { ...job.spec, suspend: true } }, NEVER_SCHEDULE);
  return [template, ...starterManifests(path, plan, component, component.job!.after!, job.metadata!.labels!)];
}

/**
 * Returns the options of the pod that waits. It has the platform's default placement and not that of the job, so that
 * it does not occupy a node with accelerators.
 */
function starterPod({ site }: WorkloadPlan, { pod, resources }: ComponentPlan): PodOptions {
  return {
    ...site.pods,
    ...helperPodOptions(site, pod),
    annotations: Object.fromEntries(
      Object.entries(pod?.annotations ?? {}).filter(([key]) => site.pods?.annotations?.[key] !== undefined),
    ),
    imagePullSecrets: pod?.imagePullSecrets,
    labels: pod?.labels,
    pullImages: pod?.pullImages,
    tolerations: resources.extendedResources ? site.pods?.tolerations : pod?.tolerations,
  };
}

/** Renders the Job that waits, with its permissions. `jobLabels`: the labels of the Job that it creates. */
function starterManifests(
  path: string,
  plan: WorkloadPlan,
  component: ComponentPlan,
  after: AfterPlan,
  jobLabels: Record<string, string>,
): Manifest[] {
  const jobName = podOwnerName(plan, component);
  // without the label by which GitOps tools find the objects that they prune
  const createdJobLabels = Object.entries(jobLabels)
    .filter(([key]) => key !== INSTANCE_LABEL)
    .map((label) => label.join('='));
  const variables = withoutUndefined({
    AFTER: `/apis/${after.apiVersion}/namespaces/${plan.namespaceName}/${after.resource}/${after.name}`,
    AFTER_STARTER: after.starter,
    JOB: jobName,
    ...apiAddressVariable(plan.site),
    LABELS: createdJobLabels.sort().join('\n'),
    NAMESPACE: plan.namespaceName,
  });
  const pod = withoutShadowedVariables(plan.site, starterPod(plan, component), Object.keys(variables));
  // Its permissions belong to one run, so its ServiceAccount does too.
  const perRunPlan = { ...plan, workName: plan.name };
  const egress = egressPolicy(plan, () => ({
    name: STARTER_PART,
    labels: selectorLabels(plan, STARTER_PART),
    peers: [],
    usesApiServer: true,
    stores: [],
  }));
  return [
    serviceAccount(perRunPlan, STARTER_PART),
    ...roleAndBinding(perRunPlan, STARTER_PART, starterName(plan), starterRbacRules(after, jobName)),
    denyIngressPolicy(plan, STARTER_PART),
    ...egress,
    {
      apiVersion: 'batch/v1',
      kind: 'Job',
      metadata: objectMetadata(plan, starterName(plan), STARTER_PART, {
        [CHANGE_HINT_ANNOTATION]: 'give this job another run too, because it follows another run or has another image',
      }),
      spec: {
        ...failurePolicy(STARTER_PART, { fatalExitCodes: [EXIT_EARLIER_JOB_FAILED] }),
        template: {
          metadata: {
            annotations: mergePodAnnotations(path, STARTER_PART, {}, pod),
            labels: mergePodLabels(path, STARTER_PART, componentLabels(plan, STARTER_PART), pod),
          },
          spec: withPlatformSettings(plan.site, pod, {
            ...podSpecAdditions(pod),
            automountServiceAccountToken: false,
            containers: [
              {
                name: STARTER_PART,
                image: after.image,
                command: ['bash', '-c', escapeDollars(['kube-api.sh', 'start-after.sh'].map(plainScriptText).join(''))],
                env: mergeEnvVars(path, STARTER_PART, variables, pod),
                resources: initContainerResources({ ...component.resources, cpuMillis: 10 }),
                securityContext: containerSecurity(),
                volumeMounts: [temporaryMount(), apiAccessMount(), apiCaMount(), ...addedMounts(pod)],
              },
            ],
            enableServiceLinks: false,
            restartPolicy: 'Never',
            securityContext: podSecurity(plan.site, component.runAsUser),
            serviceAccountName: serviceAccountName(perRunPlan, STARTER_PART),
            volumes: [temporaryVolume(), apiAccessVolume(false), ...addedVolumes(pod)],
          }),
        },
      },
    } satisfies k8s.Job,
  ];
}

import { account } from './account';
import { apiAccessMount, apiAccessVolume, apiAuthorityMount, apiVariables } from './api-access';
import { borrowedMount, borrowedVolume, borrowingContainer } from './borrowed';
import { literal } from './command';
import { fileData } from './config-map';
import { addedSecretVariables, mergedEnvironment, secretVariable } from './environment';
import { failurePolicy } from './job';
import { currentName, labels, serviceAccountName } from './names';
import { podAnnotations, podLabels, specAdditions } from './pod-additions';
import { addedMounts, addedVolumes } from './pod-mounts';
import { containerSecurity, podSecurity } from './pod-security';
import { bytes, cpu } from './quantity';
import { SharedTask } from './shared-job';
import { onSite } from './site-pod';
import { listParts } from './task-lists';
import {
  checkMounts,
  memoryVolume,
  scratchVolume,
  secretMount,
  secretVolume,
  temporaryMount,
  temporaryVolume,
  volumeMount,
} from './volumes';
import { refuse } from '../../core/guarantees/message';
import type * as k8s from '../../core/manifests/k8s';
import { TaskPlan, WorkloadPlan } from '../../core/plan';
import { orNone } from '../../core/plan/absent';
import { withoutShadowed } from '../../core/platform/defaults';
import { staying } from '../../core/props/nodes';
import { withoutAddedContainers } from '../../core/props/pod';

const CONTAINER = 'task';
/** The label with a Job's name, since Kubernetes 1.27: https://kubernetes.io/docs/reference/labels-annotations-taints/#batch-kubernetes-io-job-name */
const JOB_NAME = "metadata.labels['batch.kubernetes.io/job-name']";
const CURRENT_TASK = 'CURRENT_TASK';

export function isPermitted(task: TaskPlan): boolean {
  return (task.permissions ?? []).length > 0;
}

/** Returns the scripts of a task. */
export function taskData(path: string, task: TaskPlan): Record<string, string> | undefined {
  return orNone(fileData(path, `task ${task.name}`, task.files));
}

/** Returns the names of the exclusive tasks in a Job. */
export function exclusiveTasks(task: TaskPlan | SharedTask): string[] {
  if (!task.exclusive) return [];
  return 'exclusiveTasks' in task ? task.exclusiveTasks : [task.name];
}

/** A task that uses the API server or a cloud identity has its own ServiceAccount. Other tasks share that of the component that provides their files. */
export function identityOf(plan: WorkloadPlan, task: TaskPlan): string {
  return isPermitted(task) || task.identity ? task.name : (plan.commonFiles ?? task.name);
}

/** Renders the spec of a task's Job. `scripts`: the name of the ConfigMap with its scripts. */
export function taskJobSpec(path: string, plan: WorkloadPlan, task: TaskPlan, scripts: string): k8s.JobSpec {
  const part = `task ${task.name}`;
  if (task.command.length === 0) {
    refuse({ path, what: `command of ${part}`, got: 'none', expected: 'a command', change: 'set command' });
  }
  const { secrets = [], borrowed = [], secretVariables = [], scratch } = task;
  const permitted = isPermitted(task);
  const environment = { ...(permitted && apiVariables(plan.site)), ...task.environment };
  const lists = listParts(plan, task);
  for (const { variable } of lists) environment[variable] = '';
  const own = [...Object.keys(environment), ...secretVariables.map(({ name }) => name)];
  const pod = withoutShadowed(plan.site, withoutAddedContainers(task.pod), own);
  const taken = pod?.secretVariables?.find(({ name }) => own.includes(name));
  if (taken) {
    refuse({
      path,
      what: `environment variable ${taken.name} of ${part}`,
      problem: 'the library already sets it',
      change: `remove ${taken.name} from pods.secretVariables`,
    });
  }
  const env: k8s.EnvVar[] = [
    ...mergedEnvironment(path, part, environment, pod?.environment),
    ...secretVariables.map(secretVariable),
    ...addedSecretVariables(pod),
    ...(task.exclusive ? [{ name: CURRENT_TASK, valueFrom: { fieldRef: { fieldPath: JOB_NAME } } }] : []),
  ];
  if (env.filter(({ name }) => name === CURRENT_TASK).length > 1) {
    refuse({
      path,
      what: `environment variable ${CURRENT_TASK} of ${part}`,
      problem: 'it must not be set, because the library sets it to the name of the Job',
      change: `remove ${CURRENT_TASK}`,
    });
  }
  const memory = bytes(task.memoryBytes);
  const disk = scratch?.bytes === undefined || scratch.durable ? {} : { 'ephemeral-storage': bytes(scratch.bytes) };
  const named = account(plan.site, { ...task, resources: task });
  const volumes: k8s.Volume[] = [
    memoryVolume('run'),
    temporaryVolume(task.temporaryBytes),
    ...(scratch ? [scratchVolume(plan.site, scratch)] : []),
    ...(task.files.length > 0 ? [{ name: 'files', configMap: { name: scripts, defaultMode: 0o555 } }] : []),
    ...(task.exclusive
      ? [{ name: 'current', configMap: { name: currentName(plan, exclusiveTasks(task)[0]), defaultMode: 0o444 } }]
      : []),
    ...(permitted ? [apiAccessVolume()] : []),
    ...borrowed.map(borrowedVolume),
    ...secrets.map(secretVolume),
    ...named.volumes,
    ...addedVolumes(pod),
    ...lists.map(({ configMapName }, i) => ({
      name: `list-${i}`,
      configMap: { name: configMapName, defaultMode: 0o444 },
    })),
  ];
  const mounts: k8s.VolumeMount[] = [
    { name: 'run', mountPath: '/run/task' },
    temporaryMount(),
    ...(scratch ? [volumeMount(scratch)] : []),
    ...(task.files.length > 0 ? [{ name: 'files', mountPath: '/etc/task/files', readOnly: true }] : []),
    ...(task.exclusive ? [{ name: 'current', mountPath: '/etc/task/current', readOnly: true }] : []),
    ...(permitted ? [apiAccessMount(), apiAuthorityMount()] : []),
    ...borrowed.map(borrowedMount),
    ...secrets.map(secretMount),
    ...named.mounts,
    ...addedMounts(pod),
    ...lists.map((_, i) => ({ name: `list-${i}`, mountPath: `/etc/task/lists/${i}`, readOnly: true })),
  ];
  checkMounts(path, part, [], volumes, mounts);
  return {
    ...failurePolicy(path, part, CONTAINER, task),
    activeDeadlineSeconds: task.deadlineSeconds,
    template: {
      metadata: {
        annotations: podAnnotations(
          path,
          part,
          {},
          plan.site.steadyNodes && task.schedule !== undefined ? staying(task.pod) : task.pod,
        ),
        labels: podLabels(path, part, { ...task.identity?.podLabels, ...labels(plan, task.name) }, task.pod),
      },
      spec: onSite(plan.site, pod, {
        ...specAdditions(task.pod),
        automountServiceAccountToken: false,
        containers: [
          {
            name: CONTAINER,
            image: task.image,
            command: task.command.map(literal),
            env: env.length > 0 ? env : undefined,
            resources: {
              limits: { memory },
              requests: { cpu: task.cpuMillis === undefined ? undefined : cpu(task.cpuMillis), ...disk, memory },
            },
            securityContext: containerSecurity(),
            volumeMounts: mounts,
          },
        ],
        enableServiceLinks: false,
        initContainers: orNone([...borrowed.map((file) => borrowingContainer(task, file)), ...named.containers]),
        restartPolicy: 'Never',
        securityContext: podSecurity(path, plan.site, part, task.user),
        serviceAccountName: serviceAccountName(plan, identityOf(plan, task)),
        volumes,
      }),
    },
    ttlSecondsAfterFinished: task.keptSeconds,
  };
}

import { SharedTask } from './shared-job';
import { splitLongLists } from './task-lists';
import { refuse } from '../../../core/guarantees/message';
import type * as k8s from '../../../core/manifests/k8s';
import { TaskPlan, WorkloadPlan } from '../../../core/plan';
import { orNone } from '../../../core/plan/absent';
import { withoutShadowedVariables } from '../../../core/platform/defaults';
import { withDoNotDisrupt } from '../../../core/props/nodes';
import { withoutAddedContainers } from '../../../core/props/pod';
import { borrowedMount, borrowedVolume, copyFileContainer } from '../init-containers/borrowed-files';
import { passwdEntry } from '../init-containers/passwd-entry';
import { initContainerResources } from '../init-containers/prepare-container';
import { failurePolicy } from '../jobs/job';
import { currentJobConfigMapName, componentLabels, serviceAccountName } from '../names';
import { envVars, mergeEnvVars, plannedVariables } from '../pods/environment';
import { withPlatformSettings } from '../pods/platform-settings';
import { mergePodAnnotations, mergePodLabels, podSpecAdditions } from '../pods/pod-additions';
import { containerSecurity, podSecurity } from '../pods/pod-security';
import { escapeDollars, escapeExceptReferences, inReferenceOrder } from '../pods/variable-expansion';
import { byteQuantity, cpuQuantity } from '../quantity';
import { apiAccessMount, apiAccessVolume, apiCaMount, apiVariables } from '../rbac/api-access';
import { configMapData, singleFileMounts } from '../volumes/config-map';
import { addedMounts, addedVolumes } from '../volumes/pod-mounts';
import {
  checkUniqueMounts,
  configMapMount,
  configMapVolume,
  memoryVolume,
  scratchVolume,
  secretMount,
  secretVolume,
  temporaryMount,
  temporaryVolume,
  volumeMount,
} from '../volumes/volumes';

const CONTAINER = 'task';
/**
 * The label with a Job's name, since Kubernetes 1.27:
 * https://kubernetes.io/docs/reference/labels-annotations-taints/#batch-kubernetes-io-job-name
 */
const JOB_NAME_FIELD_PATH = "metadata.labels['batch.kubernetes.io/job-name']";
const OWN_JOB_NAME_VARIABLE = 'CURRENT_TASK';

export function taskHasPermissions(task: TaskPlan): boolean {
  return (task.permissions ?? []).length > 0;
}

/** Returns the scripts of a task. */
export function taskConfigMapData(path: string, task: TaskPlan): Record<string, string> | undefined {
  return orNone(configMapData(path, `task ${task.name}`, task.files));
}

/** Returns the names of those tasks in a Job of which only the newest version may run. */
export function exclusiveTasks(task: TaskPlan | SharedTask): string[] {
  if (!task.exclusive) return [];
  return 'exclusiveTasks' in task ? task.exclusiveTasks : [task.name];
}

/**
 * Returns the task or component whose ServiceAccount a task uses. A task that uses the API server or a cloud identity
 * has its own. Other tasks share that of the component that provides their files.
 */
export function serviceAccountOwner(plan: WorkloadPlan, task: TaskPlan): string {
  return taskHasPermissions(task) || task.identity ? task.name : (plan.commonFiles ?? task.name);
}

/** Renders the spec of a task's Job. */
export function taskJobSpec(
  path: string,
  plan: WorkloadPlan,
  task: TaskPlan,
  scriptsConfigMapName: string,
): k8s.JobSpec {
  const part = `task ${task.name}`;
  const { secrets = [], configMaps = [], borrowed = [], secretVariables = [], variables, scratch, initCommand } = task;
  const usesApiServer = taskHasPermissions(task);
  const environment = { ...(usesApiServer && apiVariables(plan.site)), ...task.environment };
  const lists = splitLongLists(plan, task);
  for (const { variable } of lists) environment[variable] = '';
  const reservedNames = [
    ...Object.keys(environment),
    ...[...secretVariables, ...(variables ?? [])].map(({ name }) => name),
  ];
  const pod = withoutShadowedVariables(plan.site, withoutAddedContainers(task.pod), reservedNames);
  const conflicting = pod?.secretVariables?.find(({ name }) => reservedNames.includes(name));
  if (conflicting) {
    refuse({
      path,
      what: `environment variable ${conflicting.name} of ${part}`,
      problem: 'the library already sets it',
      change: `remove ${conflicting.name} from pods.secretVariables`,
    });
  }
  const jobName: k8s.EnvVar[] = task.exclusive
    ? [{ name: OWN_JOB_NAME_VARIABLE, valueFrom: { fieldRef: { fieldPath: JOB_NAME_FIELD_PATH } } }]
    : [];
  const merged = mergeEnvVars(path, part, environment, pod, secretVariables);
  const env = [...merged, ...plannedVariables(variables), ...jobName];
  const repeated = env.find(({ name }, at) => env.findIndex((other) => other.name === name) !== at);
  if (repeated) {
    refuse({
      path,
      what: `environment variable ${repeated.name} of ${part}`,
      problem:
        repeated.name === OWN_JOB_NAME_VARIABLE
          ? 'it must not be set, because the library sets it to the name of the Job'
          : 'it is set twice',
      change: `remove ${repeated.name}`,
    });
  }
  const apiMounts = usesApiServer ? [apiAccessMount(), apiCaMount()] : [];
  const filesMounts = task.files.length > 0 ? [{ name: 'files', mountPath: '/etc/task/files', readOnly: true }] : [];
  const initContainer: k8s.Container | undefined = initCommand && {
    name: 'init',
    image: plan.scriptImage,
    command: initCommand.map(escapeDollars),
    env: [...envVars(environment), ...jobName],
    resources: initContainerResources(task),
    securityContext: containerSecurity(),
    volumeMounts: [temporaryMount(), ...filesMounts, ...apiMounts],
  };
  const memory = byteQuantity(task.memoryBytes);
  const disk =
    scratch?.bytes === undefined || scratch.persistent ? {} : { 'ephemeral-storage': byteQuantity(scratch.bytes) };
  const passwd = passwdEntry(plan.site, { ...task, resources: task });
  const volumes: k8s.Volume[] = [
    memoryVolume('run'),
    temporaryVolume(task.temporaryBytes),
    ...(scratch ? [scratchVolume(plan.site, scratch)] : []),
    ...(task.files.length > 0
      ? [{ name: 'files', configMap: { name: scriptsConfigMapName, defaultMode: 0o555 } }]
      : []),
    ...(task.exclusive
      ? [
          {
            name: 'current',
            configMap: { name: currentJobConfigMapName(plan, exclusiveTasks(task)[0]), defaultMode: 0o444 },
          },
        ]
      : []),
    ...(usesApiServer ? [apiAccessVolume()] : []),
    ...borrowed.map(borrowedVolume),
    ...secrets.map(secretVolume),
    ...configMaps.map(configMapVolume),
    ...passwd.volumes,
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
    ...filesMounts,
    ...singleFileMounts('files', task.files),
    ...(task.exclusive ? [{ name: 'current', mountPath: '/etc/task/current', readOnly: true }] : []),
    ...(initContainer ? [] : apiMounts),
    ...borrowed.map(borrowedMount),
    ...secrets.map(secretMount),
    ...configMaps.map(configMapMount),
    ...passwd.mounts,
    ...addedMounts(pod),
    ...lists.map((_, i) => ({ name: `list-${i}`, mountPath: `/etc/task/lists/${i}`, readOnly: true })),
  ];
  checkUniqueMounts(path, part, [], volumes, mounts);
  return {
    ...failurePolicy(CONTAINER, task),
    activeDeadlineSeconds: task.activeDeadlineSeconds,
    template: {
      metadata: {
        annotations: mergePodAnnotations(
          path,
          part,
          {},
          plan.site.steadyNodes && task.schedule !== undefined ? withDoNotDisrupt(task.pod) : task.pod,
        ),
        labels: mergePodLabels(
          path,
          part,
          { ...task.identity?.podLabels, ...componentLabels(plan, task.name) },
          task.pod,
        ),
      },
      spec: withPlatformSettings(plan.site, pod, {
        ...podSpecAdditions(task.pod),
        automountServiceAccountToken: false,
        containers: [
          {
            name: CONTAINER,
            image: task.image,
            command: task.command.map(variables ? escapeExceptReferences : escapeDollars),
            env: orNone(inReferenceOrder(env)),
            resources: {
              limits: { memory },
              requests: {
                cpu: task.cpuMillis === undefined ? undefined : cpuQuantity(task.cpuMillis),
                ...disk,
                memory,
              },
            },
            securityContext: containerSecurity(),
            volumeMounts: mounts,
          },
        ],
        enableServiceLinks: false,
        initContainers: orNone([
          ...borrowed.map((file) => copyFileContainer(task, file)),
          ...passwd.initContainers,
          ...(initContainer ? [initContainer] : []),
        ]),
        restartPolicy: 'Never',
        securityContext: podSecurity(plan.site, task.runAsUser),
        serviceAccountName: serviceAccountName(plan, serviceAccountOwner(plan, task)),
        volumes,
      }),
    },
    ttlSecondsAfterFinished: task.ttlSecondsAfterFinished,
  };
}

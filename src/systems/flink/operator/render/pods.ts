import type * as k8s from '../../../../core/manifests/k8s';
import { Audience, ComponentPlan, WorkloadPlan } from '../../../../core/plan';
import { podOwnerName } from '../../../../render/builtin/names';
import { nodeDiskVolumeBytes } from '../../../../render/builtin/pods/limits';
import { podTemplate } from '../../../../render/builtin/pods/pod';
import { byteQuantity } from '../../../../render/builtin/quantity';

/** The name by which Flink finds its container in a pod template. */
const MAIN_CONTAINER = 'flink-main-container';
const PLUGINS_VARIABLE = 'ENABLE_BUILT_IN_PLUGINS';
/**
 * The folder to which the image's entry point and the log configuration in the operator's chart write. A volume,
 * because the root file system is read-only.
 */
const LOG_PATH = '/opt/flink/log';
const PLUGIN_PATH = '/opt/flink/plugins';
/** Environment variables that only the scripts of built-in objects use. */
const SCRIPT_VARIABLES = [
  'CHECK_PORT',
  'HIGHLY_AVAILABLE',
  'IGNORE_UNCLAIMED_STATE',
  'IMAGE',
  'IMAGE_FILE',
  'RESOURCE_ID',
  'WORK_DIR',
];

/**
 * An unused volume that keeps the job's jar visible in the image. An operator that creates the workers mounts an empty
 * volume over `/opt/flink/usrlib`, where the image contains the jar, unless the template has a mount with a path that
 * begins like this.
 * https://github.com/apache/flink-kubernetes-operator/blob/release-1.15.0/flink-kubernetes-standalone/src/main/java/org/apache/flink/kubernetes/operator/kubeclient/decorators/UserLibMountDecorator.java
 */
const UNUSED_USRLIB_VOLUME = { name: 'usrlib-unused', path: '/opt/flink/usrlib-unused', persistent: false };

/**
 * Returns the pod template of a component, without the parts that Flink or other fields of the FlinkDeployment define.
 * `isStandaloneLeader`: whether it is for the JobManager of an operator that creates the TaskManagers.
 */
export function flinkPodTemplate(
  path: string,
  plan: WorkloadPlan,
  component: ComponentPlan,
  isStandaloneLeader = false,
): k8s.PodTemplateSpec {
  const {
    settings: _,
    files: __,
    runPath: ___,
    command: ____,
    readinessProbe: _____,
    livenessProbe: ______,
    termination,
    ...rest
  } = component;
  const environment = Object.fromEntries(
    Object.entries(component.environment ?? {}).filter(([name]) => !SCRIPT_VARIABLES.includes(name)),
  );
  const plugins = (environment[PLUGINS_VARIABLE] ?? '')
    .split(';')
    .filter((jar) => jar !== '')
    .map((jar) => jar.replace(/\.jar$/, ''));
  // the ConfigMaps of built-in objects are not rendered, and pods would wait for them
  const builtinConfigMaps = plan.components.map((each) => podOwnerName(plan, each));
  const template = podTemplate(path, plan, {
    ...rest,
    configMaps: component.configMaps?.filter(({ configMapName }) => !builtinConfigMaps.includes(configMapName)),
    environment,
    termination: termination && {
      preStopSeconds: termination.preStopSeconds,
      stopSeconds: termination.stopSeconds,
      gracePeriodSeconds: termination.gracePeriodSeconds,
    },
    ports: component.ports.filter(({ audience }) => audience === Audience.MONITORING),
    volumes: [
      ...(component.volumes ?? []),
      { name: 'log', path: LOG_PATH, persistent: false },
      ...(isStandaloneLeader ? [UNUSED_USRLIB_VOLUME] : []),
      // the entry point creates a folder for each plugin, and links the jar into it
      ...plugins.map((plugin, index) => ({
        name: `plugin-${index}`,
        path: `${PLUGIN_PATH}/${plugin}`,
        persistent: false,
      })),
    ],
  });
  const [{ image: _image, resources: _resources, ...main }, ...sidecars] = template.spec.containers;
  return { ...template, spec: { ...template.spec, containers: [{ ...main, name: MAIN_CONTAINER }, ...sidecars] } };
}

/** Returns the resources of a Flink process. The memory is that of the whole process, and not only the heap. */
export function flinkProcessResources({ site }: WorkloadPlan, component: ComponentPlan): object {
  const {
    cpuMillis,
    memoryBytes,
    memoryRequestBytes = memoryBytes,
    ephemeralStorageBytes: declared,
  } = component.resources;
  // the operator writes it as request and as limit
  const diskBytes = site.admission?.limits
    ? site.admission.limits.ephemeralStorageBytes + nodeDiskVolumeBytes(component)
    : declared;
  return {
    cpu: cpuMillis === undefined ? undefined : cpuMillis / 1000,
    ephemeralStorage: diskBytes === undefined ? undefined : byteQuantity(diskBytes),
    memory: byteQuantity(memoryRequestBytes),
  };
}

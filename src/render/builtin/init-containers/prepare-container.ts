import type * as k8s from '../../../core/manifests/k8s';
import { ComponentKind, ComponentPlan, ResourcePlan, SitePlan, WorkloadPlan } from '../../../core/plan';
import { MINOR_WITH_ZONE_ON_POD, hasKubernetes } from '../../../core/platform/kubernetes-version';
import { BOOTSTRAP_MARKER_VARIABLE, bootstrapMarkerName, partName } from '../names';
import { envVars } from '../pods/environment';
import { containerSecurity } from '../pods/pod-security';
import { byteQuantity, cpuQuantity } from '../quantity';
import { apiAccessMount, apiCaMount, apiVariables } from '../rbac/api-access';
import { plainScriptText } from '../script-text';
import { temporaryMount, volumeMount } from '../volumes/volumes';

/** The label that Kubernetes copies from the node to the pod. Other labels must be read from the node. */
const ZONE_LABEL = 'topology.kubernetes.io/zone';
/**
 * The folder on the volume in which a member stores the decision about the bootstrap. It must never change, because it
 * is on existing volumes.
 */
const BOOTSTRAP_FOLDER = 'founding';

/** The scripts of the init container. */
export function prepareScripts(
  { commonFiles, components }: WorkloadPlan,
  component: ComponentPlan,
): Record<string, string> {
  const mountingComponents = commonFiles === undefined ? [component] : components;
  return Object.fromEntries(
    ['kube-api.sh', 'prepare.sh', ...mountingComponents.map(entryScript)].map((name) => [name, plainScriptText(name)]),
  );
}

/** Returns the script that the init container runs. */
function entryScript(component: ComponentPlan): string {
  return needsBootstrapDecision(component) ? 'prepare-voter.sh' : 'prepare.sh';
}

/** Whether the pods mount a ConfigMap with files or with the scripts of the init container. */
export function hasFiles(component: ComponentPlan): boolean {
  return (component.files ?? []).length > 0 || component.prepare !== undefined;
}

/** Whether the main container mounts its files from the ConfigMap, so that nothing copies them. */
export function mountsFilesDirectly({ filesPath, files = [] }: ComponentPlan): boolean {
  return filesPath !== undefined || (files.length > 0 && files.every(({ path }) => path !== undefined));
}

/** Whether the pods have the init container. */
export function hasPrepareContainer(component: ComponentPlan): boolean {
  return hasFiles(component) && (!mountsFilesDirectly(component) || component.prepare !== undefined);
}

function needsZone(component: ComponentPlan): boolean {
  return (component.prepare?.zones ?? []).length > 0;
}

/** Whether pods have a label with their zone. Otherwise it must be read from the node. */
export function podsHaveZoneLabel(site: SitePlan): boolean {
  return hasKubernetes(site, MINOR_WITH_ZONE_ON_POD) && site.zoneLabel === ZONE_LABEL;
}

/** Whether the init container must read the zone from the node. */
export function readsZoneFromNode(plan: WorkloadPlan, component: ComponentPlan): boolean {
  return needsZone(component) && !podsHaveZoneLabel(plan.site);
}

/** Whether the init container decides which member bootstraps the system. */
export function needsBootstrapDecision(component: ComponentPlan): boolean {
  return component.prepare?.founderVolume !== undefined;
}

/**
 * The ConfigMaps with which the members after the first report an empty volume. Without `joinedFiles` they can't tell
 * whether it is empty.
 */
export function emptyVolumeReportNames(plan: WorkloadPlan, component: ComponentPlan): string[] {
  if (component.prepare?.joinedFiles === undefined) return [];
  return Array.from(
    { length: component.replicas - 1 },
    (_, index) => `${partName(plan, component.name)}-${index + 1}-started-empty`,
  );
}

/** Whether the init container needs the API server. */
export function prepareNeedsApiServer(plan: WorkloadPlan, component: ComponentPlan): boolean {
  return needsBootstrapDecision(component) || readsZoneFromNode(plan, component);
}

/**
 * The resources of an init container: those of the main container, up to a maximum. They only affect scheduling if they
 * are larger than those of all containers together.
 */
export function initContainerResources(
  resources: ResourcePlan,
  maxBytes = 64 * 1024 * 1024,
  maxCpuMillis = 100,
): k8s.ResourceRequirements {
  const memory = byteQuantity(Math.min(maxBytes, resources.memoryBytes));
  const cappedCpu = (millis: number | undefined) =>
    millis === undefined ? undefined : cpuQuantity(Math.min(maxCpuMillis, millis));
  return {
    limits: { cpu: cappedCpu(resources.cpuLimitMillis), memory },
    requests: { cpu: cappedCpu(resources.cpuMillis), memory },
  };
}

/** The init container. It copies files, finds the zone, and decides which member bootstraps the system. */
export function prepareContainer(plan: WorkloadPlan, component: ComponentPlan): k8s.Container {
  const { runPath, prepare } = component;
  const variables: Record<string, string> = {
    MEMBER_DIR: runPath!,
    ...(component.kind === ComponentKind.STATEFUL_SET && { KEPT_DIR: '/tmp/kept-files' }),
    ...(prepareNeedsApiServer(plan, component) && apiVariables(plan.site)),
  };
  const fieldVariables: k8s.EnvVar[] = [];
  const mounts: k8s.VolumeMount[] = [
    { name: 'config', mountPath: '/config', readOnly: true },
    { name: 'run', mountPath: runPath! },
    temporaryMount(),
  ];
  if (needsZone(component)) {
    variables.ZONES = prepare!.zones!.join(' ');
    if (plan.site.zoneLabel !== ZONE_LABEL) variables.ZONE_LABEL = plan.site.zoneLabel;
    fieldVariables.push(
      readsZoneFromNode(plan, component)
        ? { name: 'NODE_NAME', valueFrom: { fieldRef: { apiVersion: 'v1', fieldPath: 'spec.nodeName' } } }
        : {
            name: 'ZONE',
            valueFrom: { fieldRef: { apiVersion: 'v1', fieldPath: `metadata.labels['${ZONE_LABEL}']` } },
          },
    );
  }
  if (needsBootstrapDecision(component)) {
    const volume = component.volumes!.find(({ name }) => name === prepare!.founderVolume)!;
    variables.FOUNDING_DIR = `${volume.path}/${BOOTSTRAP_FOLDER}`;
    // not the workload's labels: a GitOps tool that selects its objects by app.kubernetes.io/instance would prune the
    // ConfigMap
    variables.FOUNDING_LABELS = 'app.kubernetes.io/managed-by=cdk8s-data';
    variables[BOOTSTRAP_MARKER_VARIABLE] = bootstrapMarkerName(plan, component);
    if (prepare!.joinedFiles !== undefined) variables.JOINED_FILES = prepare!.joinedFiles;
    const reports = emptyVolumeReportNames(plan, component);
    if (reports.length > 0) variables.EMPTY_REPORTS = reports.join(' ');
    variables.NAMESPACE = plan.namespaceName;
    mounts.push(volumeMount(volume));
  }
  if (prepareNeedsApiServer(plan, component)) mounts.push(apiAccessMount(), apiCaMount());

  return {
    name: 'prepare',
    image: prepare?.image ?? plan.scriptImage ?? component.image,
    command: ['bash', `/config/${entryScript(component)}`],
    env: [...envVars(variables), ...fieldVariables],
    resources: initContainerResources(component.resources),
    securityContext: containerSecurity(),
    volumeMounts: mounts,
  };
}

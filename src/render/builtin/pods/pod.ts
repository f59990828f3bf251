import { containerEnvironment, plannedVariables, secretVariable } from './environment';
import { exclusiveLabels } from './exclusive-placement';
import { userTextRenderer } from './late-references';
import { affinity, topologySpread } from './placement';
import { withPlatformSettings } from './platform-settings';
import { addedInitContainers, mergePodAnnotations, mergePodLabels, podSpecAdditions } from './pod-additions';
import { withPodNameReference } from './pod-name';
import { containerSecurity, podSecurity } from './pod-security';
import { escapeDollars, escapeExceptReferences, inReferenceOrder } from './variable-expansion';
import { refuse } from '../../../core/guarantees/message';
import type * as k8s from '../../../core/manifests/k8s';
import { ProbePlan, ComponentPlan, ContainerPlan, ResourcePlan, WorkloadPlan } from '../../../core/plan';
import { orNone } from '../../../core/plan/absent';
import { contentHash } from '../content-hash';
import { borrowedMount, borrowedVolume, copyFileContainer } from '../init-containers/borrowed-files';
import { withCaBundle } from '../init-containers/ca-bundle';
import { initStepContainers, initStepNeedsApiServer } from '../init-containers/init-step';
import { javaTrust, javaTrustVariables } from '../init-containers/java-trust';
import { passwdEntry } from '../init-containers/passwd-entry';
import {
  prepareNeedsApiServer,
  hasFiles,
  hasPrepareContainer,
  prepareContainer,
} from '../init-containers/prepare-container';
import { setupContainers } from '../init-containers/setup';
import { volumeCheckContainers } from '../init-containers/volume-check';
import { workingFilesCopy } from '../init-containers/working-files';
import { podCommand } from '../jobs/ranks';
import { stallProbe } from '../jobs/stall-probe';
import { scrapeAnnotations } from '../monitoring/pod-monitor';
import { componentLabels, FILES_ANNOTATION, serviceAccountName } from '../names';
import { byteQuantity, cpuQuantity } from '../quantity';
import { apiAccessMount, apiAccessVolume } from '../rbac/api-access';
import { configMapName, filesThatRestartPods, singleFileMounts } from '../volumes/config-map';
import { addedMounts, addedVolumes } from '../volumes/pod-mounts';
import {
  checkMountPathOverlap,
  checkUniqueMounts,
  configMapMount,
  configMapVolume,
  durableVolumes,
  ephemeralVolume,
  ephemeralVolumes,
  memoryVolume,
  hostPathMount,
  hostPathVolume,
  secretMount,
  secretVolume,
  sharedVolumes,
  temporaryMount,
  temporaryVolume,
  volumeMount,
} from '../volumes/volumes';

export function hasPermissions(component: ComponentPlan): boolean {
  return (component.permissions ?? []).length > 0;
}

/** Renders the requests and limits of a container. */
export function resourceRequirements(plan: ResourcePlan): k8s.ResourceRequirements {
  const disk =
    plan.ephemeralStorageBytes === undefined ? {} : { 'ephemeral-storage': byteQuantity(plan.ephemeralStorageBytes) };
  return {
    limits: {
      ...plan.extendedResources,
      cpu: plan.cpuLimitMillis === undefined ? undefined : cpuQuantity(plan.cpuLimitMillis),
      memory: byteQuantity(plan.memoryBytes),
    },
    requests: {
      ...plan.extendedResources,
      ...disk,
      cpu: plan.cpuMillis === undefined ? undefined : cpuQuantity(plan.cpuMillis),
      memory: byteQuantity(plan.memoryRequestBytes ?? plan.memoryBytes),
    },
  };
}

function probe(check: ProbePlan | undefined): k8s.Probe | undefined {
  return (
    check && {
      exec: (check.httpGet ?? check.tcpSocket) ? undefined : { command: check.command.map(escapeDollars) },
      failureThreshold: check.failureThreshold ?? 3,
      httpGet: check.httpGet && {
        host: check.httpGet.host,
        path: check.httpGet.path,
        port: check.httpGet.port,
        scheme: check.httpGet.https ? 'HTTPS' : undefined,
      },
      initialDelaySeconds: check.initialDelaySeconds || undefined,
      periodSeconds: check.periodSeconds,
      successThreshold: check.successThreshold,
      tcpSocket: check.tcpSocket,
      terminationGracePeriodSeconds: check.terminationGracePeriodSeconds,
      timeoutSeconds: check.timeoutSeconds,
    }
  );
}

/** Renders the command of a component, with the scripts that start it. */
export function renderCommand(component: ComponentPlan, command: string[] | undefined): string[] | undefined {
  const renderUserText = userTextRenderer(component);
  const firstUserWord = (command?.length ?? 0) - (component.userWords ?? 0);
  return command?.map((word, at) =>
    at < firstUserWord ? withPodNameReference(component, word) : renderUserText(word),
  );
}

function mainContainer(
  path: string,
  plan: WorkloadPlan,
  component: ComponentPlan,
  mounts: k8s.VolumeMount[],
): k8s.Container {
  const { termination, ports } = component;
  const env = containerEnvironment(path, plan, {
    ...component,
    environment: { ...component.environment, ...javaTrustVariables(component) },
  });
  return {
    name: component.name,
    image: component.image,
    command: renderCommand(component, podCommand(component)),
    args: orNone((component.args ?? []).map(userTextRenderer(component))),
    env: env.length > 0 ? env : undefined,
    lifecycle: termination?.preStop && { preStop: { exec: { command: termination.preStop } } },
    livenessProbe: probe(component.livenessProbe ?? stallProbe(component)),
    ports:
      ports.length > 0
        ? ports.map((port): k8s.ContainerPort => ({
            name: port.name,
            containerPort: port.containerPort,
            protocol: 'TCP',
          }))
        : undefined,
    readinessProbe: probe(component.readinessProbe),
    resources: resourceRequirements(component.resources),
    securityContext: containerSecurity(),
    startupProbe: probe(component.startupProbe),
    volumeMounts: mounts,
    workingDir: component.workingDir,
  };
}

function plannedContainer(container: ContainerPlan, volumeMounts: k8s.VolumeMount[]): k8s.Container {
  return {
    name: container.name,
    image: container.image,
    command: container.command?.map(escapeExceptReferences),
    args: container.args?.map(escapeExceptReferences),
    env: inReferenceOrder(plannedVariables(container.variables)),
    lifecycle: container.preStop && { preStop: { exec: { command: container.preStop } } },
    livenessProbe: probe(container.livenessProbe),
    readinessProbe: probe(container.readinessProbe),
    resources: resourceRequirements(container.resources),
    securityContext: containerSecurity(),
    startupProbe: probe(container.startupProbe),
    volumeMounts,
  };
}

function sidecarContainers(component: ComponentPlan, { env, volumeMounts }: k8s.Container): k8s.Container[] {
  return (component.sidecars ?? []).map(
    ({
      name,
      image = component.image,
      command,
      memoryBytes,
      cpuMillis,
      isolated,
      readinessProbe,
      livenessProbe,
    }): k8s.Container => {
      return {
        name,
        image,
        command: command.map((word) => withPodNameReference(component, word)),
        env: isolated ? orNone(isolated.secretVariables.map(secretVariable)) : env,
        livenessProbe: probe(livenessProbe),
        readinessProbe: probe(readinessProbe),
        resources: resourceRequirements({ memoryBytes, cpuMillis }),
        securityContext: containerSecurity(),
        volumeMounts: isolated ? orNone(isolated.secrets.map(secretMount)) : volumeMounts,
      };
    },
  );
}

function checkContainerNames(path: string, component: ComponentPlan, initContainers: k8s.Container[]): void {
  const names = [...new Set([component.name, 'prepare', ...initContainers.map(({ name }) => name)])];
  const added = addedInitContainers(component.pod);
  const { sidecars = [], addedContainers = [], initContainers: planned = [] } = component;
  for (const sidecar of [...sidecars, ...addedContainers, ...planned, ...(component.pod?.sidecars ?? []), ...added]) {
    if (typeof sidecar?.name !== 'string' || names.includes(sidecar.name)) {
      refuse({
        path,
        what: added.some((each) => each === sidecar) ? 'pods.addedInitContainers' : `sidecar of ${component.name}`,
        got: typeof sidecar?.name === 'string' ? `"${sidecar.name}"` : 'no name',
        expected: `a name other than ${names.join(', ')}`,
        change: 'rename it',
      });
    }
    names.push(sidecar.name);
  }
}

/** Returns the pod template of a component. */
export function podTemplate(path: string, plan: WorkloadPlan, component: ComponentPlan): k8s.PodTemplateSpec {
  const prepared = hasPrepareContainer(component);
  const usesApiServer = hasPermissions(component);
  const declaredVolumes = component.volumes ?? [];
  const secrets = component.secrets ?? [];
  const borrowed = component.borrowed ?? [];
  const { configMaps = [], hostPaths = [], filesPath } = component;
  const shared = sharedVolumes(component.shared ?? []);
  const needsTmpVolume = !declaredVolumes.some((volume) => volume.path === '/tmp');
  const trust = javaTrust(component);
  const passwd = passwdEntry(plan.site, component);
  const workingFiles = workingFilesCopy(plan, component);

  const volumes: k8s.Volume[] = [
    ...(component.runPath !== undefined ? [memoryVolume('run')] : []),
    ...(needsTmpVolume || prepared ? [temporaryVolume(component.temporaryBytes)] : []),
    ...(hasFiles(component) ? [{ name: 'config', configMap: { name: configMapName(plan, component) } }] : []),
    ...(usesApiServer || prepareNeedsApiServer(plan, component) || initStepNeedsApiServer(component)
      ? [apiAccessVolume(usesApiServer)]
      : []),
    ...ephemeralVolumes(component).map(ephemeralVolume),
    ...shared.volumes,
    ...borrowed.map(borrowedVolume),
    ...trust.volumes,
    ...secrets.map(secretVolume),
    ...(component.sidecars ?? []).flatMap(({ isolated }) => isolated?.secrets ?? []).map(secretVolume),
    ...configMaps.map(configMapVolume),
    ...hostPaths.map(hostPathVolume),
    ...passwd.volumes,
    ...workingFiles.volumes,
    ...addedVolumes(component.pod),
  ];
  const mounts: k8s.VolumeMount[] = [
    ...(component.runPath !== undefined ? [{ name: 'run', mountPath: component.runPath }] : []),
    ...(hasFiles(component) && !prepared && filesPath
      ? [{ name: 'config', mountPath: filesPath, readOnly: true }]
      : []),
    ...singleFileMounts('config', component.files),
    ...(needsTmpVolume ? [temporaryMount()] : []),
    ...workingFiles.mounts,
    ...declaredVolumes.map(volumeMount),
    ...shared.mounts,
    ...borrowed.map(borrowedMount),
    ...trust.mounts,
    ...secrets.map(secretMount),
    ...configMaps.map(configMapMount),
    ...hostPaths.map(hostPathMount),
    ...(usesApiServer ? [apiAccessMount()] : []),
    ...passwd.mounts,
    ...addedMounts(component.pod),
  ];
  checkMountPathOverlap(path, component, mounts);
  checkUniqueMounts(
    path,
    component.name,
    durableVolumes(component).map((volume) => volume.name),
    volumes,
    mounts,
  );
  const annotations: Record<string, string> = {
    ...(hasFiles(component) && { [FILES_ANNOTATION]: contentHash(filesThatRestartPods(path, plan, component), 16) }),
    ...scrapeAnnotations(plan, component),
  };
  const copyContainers = borrowed.map((file) => copyFileContainer(component.resources, file));
  const main = mainContainer(path, plan, component, mounts);
  const helpers = [
    ...volumeCheckContainers(plan.site, component),
    ...copyContainers,
    ...trust.initContainers,
    ...passwd.initContainers,
    ...workingFiles.initContainers,
    ...setupContainers(path, plan, component, resourceRequirements(component.resources)),
    ...initStepContainers(plan, component, main),
  ];
  checkContainerNames(path, component, helpers);
  const initContainers = prepared ? [prepareContainer(plan, component), ...helpers] : helpers;
  const withMounts = (containers: ContainerPlan[] = []) => containers.map((one) => plannedContainer(one, mounts));
  const libraryLabels = {
    ...component.identity?.podLabels,
    ...exclusiveLabels(plan, component),
    ...componentLabels(plan, component.name),
  };

  return {
    metadata: {
      annotations: mergePodAnnotations(
        path,
        component.name,
        { ...plan.queue?.podAnnotations, ...annotations },
        component.pod,
      ),
      labels: mergePodLabels(path, component.name, libraryLabels, component.pod),
    },
    spec: withPlatformSettings(
      plan.site,
      component.pod,
      withCaBundle(component.caBundle, {
        ...podSpecAdditions(component.pod),
        affinity: affinity(plan, component),
        // the user's ServiceAccount decides about its token
        automountServiceAccountToken: component.pod?.existingServiceAccount === undefined ? false : undefined,
        containers: [
          main,
          ...sidecarContainers(component, main),
          ...withMounts(component.addedContainers),
          ...(component.pod?.sidecars ?? []),
        ],
        // otherwise Kubernetes sets variables for each Service of the namespace, which many images read as settings
        enableServiceLinks: false,
        initContainers: orNone([
          ...initContainers,
          ...withMounts(component.initContainers),
          ...addedInitContainers(component.pod),
        ]),
        schedulerName: plan.queue?.schedulerName,
        securityContext: podSecurity(plan.site, component.runAsUser),
        serviceAccountName: serviceAccountName(plan, component.name),
        terminationGracePeriodSeconds: component.termination?.gracePeriodSeconds,
        topologySpreadConstraints: topologySpread(plan, component),
        volumes: orNone(volumes),
      }),
    ),
  };
}

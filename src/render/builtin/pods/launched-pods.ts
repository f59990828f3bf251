import { podTemplate } from './pod';
import { withReplacedImages } from '../../../core/manifests/image-fields';
import type * as k8s from '../../../core/manifests/k8s';
import { embeddedYaml } from '../../../core/manifests/write/yaml-quoting';
import { ComponentPlan, WorkloadPlan } from '../../../core/plan';
import { claimTemplate, durableVolumes } from '../volumes/volumes';

/**
 * Returns the template of pods that another component creates. The launcher sets the image, the ports, the memory and
 * the CPU. Persistent volumes are generic ephemeral volumes, so the launcher needs no permission for claims.
 */
export function launchedPodTemplate(path: string, plan: WorkloadPlan, component: ComponentPlan): k8s.PodTemplateSpec {
  const { metadata, spec } = podTemplate(path, plan, { ...component, ports: [] });
  const [{ image: _, resources, ...main }, ...sidecars] = spec.containers;
  const onlyEphemeralStorage = (quantities: k8s.ResourceRequirements['limits']) =>
    quantities?.['ephemeral-storage'] ? { 'ephemeral-storage': quantities['ephemeral-storage'] } : undefined;
  const claims = durableVolumes(component).map((volume): k8s.Volume => ({
    name: volume.name,
    ephemeral: { volumeClaimTemplate: { spec: claimTemplate(plan, volume).spec } },
  }));
  const container: k8s.Container = {
    ...main,
    resources: onlyEphemeralStorage(resources?.requests) && {
      limits: onlyEphemeralStorage(resources?.limits),
      requests: onlyEphemeralStorage(resources?.requests),
    },
  };
  return {
    metadata,
    spec: { ...spec, containers: [container, ...sidecars], volumes: [...(spec.volumes ?? []), ...claims] },
  };
}

/**
 * Returns the component with the manifests of the pods that it creates. They are in its environment and not in a
 * ConfigMap, so that a run that is active during a change keeps the pods that it started with.
 */
export function withLaunchedPods(path: string, plan: WorkloadPlan, component: ComponentPlan): ComponentPlan {
  const manifests = plan.components
    .filter(({ launchedBy }) => launchedBy?.component === component.name)
    .map((launched) => {
      const pod: k8s.Pod = { apiVersion: 'v1', kind: 'Pod', ...launchedPodTemplate(path, plan, launched) };
      // JSON drops undefined fields and shared references
      return [
        launched.launchedBy!.variable,
        embeddedYaml(withReplacedImages(plan.site.images, JSON.parse(JSON.stringify(pod)))),
      ];
    });
  return manifests.length === 0
    ? component
    : { ...component, environment: { ...component.environment, ...Object.fromEntries(manifests) } };
}

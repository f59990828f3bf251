import { ApiObject } from 'cdk8s';
import type * as k8s from '../../core/manifests/k8s';
import { podTemplatesIn } from '../../core/manifests/pod-specs';
import { chartNamespace } from '../../core/props/construct';

/** Kinds that have no pods, and that are large or slow to write. */
export const KINDS_WITHOUT_PODS = ['ConfigMap', 'CustomResourceDefinition', 'NetworkPolicy', 'Secret', 'Service'];

/**
 * Changes the pod templates of an object whenever it is written. This happens after its patches, so their positions in
 * lists stay valid.
 */
export function changePodTemplates(
  object: ApiObject,
  change: (pod: k8s.PodTemplateSpec, position: number) => void,
): void {
  const toJson = object.toJson.bind(object);
  object.toJson = () => {
    // cdk8s puts the values of patches into the result without copying them
    const manifest = JSON.parse(JSON.stringify(toJson()));
    podTemplatesIn(manifest).forEach(({ pod }, position) => change(pod, position));
    return manifest;
  };
}

/** Returns the namespace of an object, or an empty text. */
export function objectNamespace({ metadata, chart }: ApiObject): string {
  return metadata.namespace ?? chartNamespace(chart) ?? '';
}

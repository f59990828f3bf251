/*
 * The volumes of a workload that outlive its pods, and the containers that write to them.
 */

import { KubeObject, objectNameOf } from '../../../core/manifests/kube-object';
import { readReferences, Reference } from '../../../core/manifests/references';
import { asMap, asMaps, at, Fields, scalarText } from '../../../core/manifests/value';
import { lookUpInNamespaceOf, namespacedIndexKeys } from '../../../support/model/read/selectors';
import { NON_DATA_PATH } from '../../../support/model/read/storage';
import { claimTemplatesOf } from '../../../support/model/read/workload';
import { groupByKeys, memoize } from '../diff/memoize';
import { serversOf } from '../servers/servers';
import { findPodTemplate } from '../workloads/workload';

/** The volumes that end with their pod. */
const TEMPORARY_VOLUMES = ['configMap', 'downwardAPI', 'emptyDir', 'ephemeral', 'image', 'projected', 'secret'];

export function podTemplateOf(workload: KubeObject): Fields {
  return asMap(findPodTemplate(workload) ?? at(workload, 'spec', 'template'));
}

export function podOf(workload: KubeObject): Fields {
  return asMap(podTemplateOf(workload).spec);
}

/** Returns the containers of a workload, with its init containers. */
export function containersOf(workload: KubeObject): Fields[] {
  const { containers, initContainers } = podOf(workload);
  return [...asMaps(containers), ...asMaps(initContainers)];
}

/**
 * Whether the volume keeps data after its pod is deleted. A `hostPath` of a DaemonSet does not count, because node
 * agents mount it to read logs and devices.
 */
export function outlivesPod(volume: Fields, workload: KubeObject): boolean {
  if (TEMPORARY_VOLUMES.some((type) => type in volume) || at(volume, 'csi', 'readOnly') === true) return false;
  if ('hostPath' in volume) return workload.kind !== 'DaemonSet';
  return Object.keys(volume).some((key) => key !== 'name');
}

/** Returns the entries of `volumes` that outlive the pod and may hold data. */
export function dataVolumesOf(workload: KubeObject): Fields[] {
  return asMaps(podOf(workload).volumes).filter(
    (volume) => outlivesPod(volume, workload) && !NON_DATA_PATH.test(at(volume, 'hostPath', 'path') ?? ''),
  );
}

export function claimOf(volume: Fields): string | undefined {
  return scalarText(at(volume, 'persistentVolumeClaim', 'claimName'));
}

export function claimNamesOf(workload: KubeObject): string[] {
  return dataVolumesOf(workload).flatMap((volume) => claimOf(volume) ?? []);
}

const workloadsByClaim = memoize((objects: readonly KubeObject[]) =>
  groupByKeys(objects, (workload) => claimNamesOf(workload).flatMap((name) => namespacedIndexKeys(workload, name))),
);

/** Returns the workloads that have a PVC among their volumes, or none for another kind. */
export function workloadsMounting(claim: KubeObject, objects: readonly KubeObject[]): KubeObject[] {
  if (claim.kind !== 'PersistentVolumeClaim') return [];
  return lookUpInNamespaceOf(workloadsByClaim(objects), objectNameOf(claim).name, claim).flat();
}

/** Returns a manifest for a PVC that a workload names, because the input may lack it. */
export function claimNamedBy(workload: KubeObject, name: string): KubeObject {
  return {
    apiVersion: 'v1',
    kind: 'PersistentVolumeClaim',
    metadata: { name, namespace: objectNameOf(workload).namespace },
  };
}

export function writesTo(container: Fields, volume: Fields): boolean {
  return (
    !Object.values(volume).some((source) => at(source, 'readOnly') === true) &&
    [...asMaps(container.volumeMounts), ...asMaps(container.volumeDevices)].some(
      ({ name, readOnly }) => name === volume.name && readOnly !== true,
    )
  );
}

/** Returns the containers that can write to a persistent volume. */
export function writersOf(workload: KubeObject): Fields[] {
  const templates = claimTemplatesOf(workload).map((claim) => ({ name: at(claim, 'metadata', 'name') }));
  const volumes = [...dataVolumesOf(workload), ...templates];
  return containersOf(workload).filter((container) => volumes.some((volume) => writesTo(container, volume)));
}

/** Returns the containers that can write to a persistent volume, and run no server that has a model. */
export function unknownWritersOf(workload: KubeObject, objects: readonly KubeObject[]): Fields[] {
  const writers = writersOf(workload);
  const servers = writers.length > 0 ? serversOf(workload, objects).map(({ container }) => container) : [];
  return writers.filter((container) => !servers.includes(container));
}

/** Returns the objects that a container reads through its variables and mounts. */
export function referencesOf(container: Fields, workload: KubeObject): Reference[] {
  const mounted = asMaps(container.volumeMounts).map(({ name }) => name);
  return readReferences([container, asMaps(podOf(workload).volumes).filter(({ name }) => mounted.includes(name))]);
}

import { IConstruct } from 'constructs';
import { formatMessage, warn } from '../core/guarantees/message';
import { addValidation } from '../core/guarantees/validation';
import type * as k8s from '../core/manifests/k8s';
import { asItems } from '../core/manifests/value';
import { PodOptions } from '../core/plan';

/* Compares the mounts of pods with their volumes. This happens at synthesis, because grants and patches add both. */

/** The pods of one template. */
export interface PodVolumeUsage {
  /** The object that creates the pods, for messages: `Job report-r1-driver`. */
  readonly owner: string;
  readonly containers: k8s.Container[];
  /** The names of their volumes. */
  readonly volumes: string[];
  /**
   * Whether the API server rejects the owner if a volume is missing. Otherwise an operator or a webhook may add it to
   * the pods.
   */
  readonly isComplete: boolean;
}

/** Returns the containers and the volumes of a pod spec. */
export function readContainersAndVolumes(
  spec: Partial<k8s.PodSpec> = {},
): Pick<PodVolumeUsage, 'containers' | 'volumes'> {
  return {
    containers: [...asItems(spec.initContainers), ...asItems(spec.containers)],
    volumes: asItems(spec.volumes).map(({ name }) => name),
  };
}

/** Returns the containers that the user adds. */
export function addedContainers(pod: PodOptions | undefined): k8s.Container[] {
  return [...asItems(pod?.addedInitContainers), ...asItems(pod?.sidecars)];
}

/** Reports mounts without a volume when the scope is validated. */
export function addVolumeMountValidation(scope: IConstruct, produce: () => PodVolumeUsage[]): void {
  addValidation(scope, () =>
    produce().flatMap((pods) => {
      const messages = missingVolumeProblems(pods).map((problem) =>
        formatMessage({ path: scope.node.path, ...problem }),
      );
      if (pods.isComplete) return messages;
      for (const message of messages) warn('pods/missing-volume', message);
      return [];
    }),
  );
}

/** Warns of mounts without a volume in an object that patches may still complete. */
export function warnOfMissingVolumes(path: string, pods: Omit<PodVolumeUsage, 'isComplete'>): void {
  for (const complaint of missingVolumeProblems({ ...pods, isComplete: false })) {
    warn('pods/missing-volume', { path, ...complaint });
  }
}

function missingVolumeProblems({ owner, containers, volumes, isComplete }: PodVolumeUsage) {
  const effect = isComplete ? '' : ", so they can't be created unless something else adds it";
  return containers.flatMap((container) =>
    asItems(container.volumeMounts)
      .filter(({ name }) => !volumes.includes(name))
      .map(({ name }) => ({
        what: `container ${container.name} of ${owner}`,
        problem: `it mounts the volume ${name}, which the pods lack${effect}`,
        change: `write pods: { addedVolumes: [{ name: '${name}', emptyDir: {} }] } with the source that you need, or mount one of ${volumes.join(', ')}`,
      })),
  );
}

/** Returns a warning for each added volume that no container mounts. */
export function unmountedVolumeWarnings(path: string, pods: PodOptions[]): string[] {
  const mounts = pods.flatMap((pod) => [
    ...asItems<k8s.VolumeMount>(pod.addedVolumeMounts),
    ...addedContainers(pod).flatMap(({ volumeMounts, volumeDevices }) => [
      ...asItems(volumeMounts),
      ...asItems(volumeDevices),
    ]),
  ]);
  return pods
    .flatMap(({ addedVolumes }) => asItems<k8s.Volume>(addedVolumes))
    .filter((volume) => !mounts.some(({ name }) => name === volume.name))
    .map(({ name }) =>
      formatMessage({
        path,
        what: 'pods.addedVolumes',
        problem: `no container mounts the volume ${name}`,
        change: `write addedVolumeMounts: [{ name: '${name}', mountPath: '/mnt/${name}' }], or remove the volume`,
      }),
    );
}

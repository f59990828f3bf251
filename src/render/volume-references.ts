import { IConstruct } from 'constructs';
import { message, sentences, warn, warningOnce } from '../core/guarantees/message';
import type * as k8s from '../core/manifests/k8s';
import { itemsOf } from '../core/manifests/value';
import { PodPlan } from '../core/plan';

/* Compares the mounts of pods with their volumes. This happens at synthesis, because grants and patches add both. */

/** The pods of one template. */
export interface MountingPods {
  /** What creates them, for messages: `Job report-r1-driver`. */
  readonly owner: string;
  readonly containers: k8s.Container[];
  /** The names of their volumes. */
  readonly volumes: string[];
  /** Whether the API server rejects the owner if a volume is missing. Otherwise an operator or a webhook may add it to the pods. */
  readonly isComplete: boolean;
}

/** Returns the containers and the volumes of a pod spec. */
export function mountsOf(spec: Partial<k8s.PodSpec> = {}): Pick<MountingPods, 'containers' | 'volumes'> {
  return {
    containers: [...itemsOf(spec.initContainers), ...itemsOf(spec.containers)],
    volumes: itemsOf(spec.volumes).map(({ name }) => name),
  };
}

/** Returns the containers that the user adds. */
export function addedContainers(pod: PodPlan | undefined): k8s.Container[] {
  return [...itemsOf(pod?.addedInitContainers), ...itemsOf(pod?.sidecars)];
}

/** Reports mounts without a volume when the scope is validated. */
export function checkVolumeReferences(scope: IConstruct, produce: () => MountingPods[]): void {
  const warnOnce = warningOnce();
  const validate = () => {
    const errors: string[] = [];
    for (const pods of produce()) {
      for (const { what, ...complaint } of missingVolumes(pods)) {
        // cdk8s adds the path to errors
        if (pods.isComplete) errors.push(`${what}: ${sentences(complaint)}`);
        else warnOnce(message({ path: scope.node.path, what, ...complaint }));
      }
    }
    return errors;
  };
  scope.node.addValidation({ validate });
}

/** Warns of mounts without a volume in an object that patches may still complete. */
export function warnOfMissingVolumes(path: string, pods: Omit<MountingPods, 'isComplete'>): void {
  for (const complaint of missingVolumes({ ...pods, isComplete: false })) warn({ path, ...complaint });
}

function missingVolumes({ owner, containers, volumes, isComplete }: MountingPods) {
  const effect = isComplete ? '' : ", so they can't be created unless something else adds it";
  return containers.flatMap((container) =>
    itemsOf(container.volumeMounts)
      .filter(({ name }) => !volumes.includes(name))
      .map(({ name }) => ({
        what: `container ${container.name} of ${owner}`,
        problem: `it mounts the volume ${name}, which the pods lack${effect}`,
        change: `write pods: { addedVolumes: [{ name: '${name}', emptyDir: {} }] } with the source that you need, or mount one of ${volumes.join(', ')}`,
      })),
  );
}

/** Warns of added volumes that no container mounts. */
export function unmountedVolumes(path: string, pods: PodPlan[]): string[] {
  const mounts = pods.flatMap((pod) => [
    ...itemsOf<k8s.VolumeMount>(pod.addedVolumeMounts),
    ...addedContainers(pod).flatMap(({ volumeMounts, volumeDevices }) => [
      ...itemsOf(volumeMounts),
      ...itemsOf(volumeDevices),
    ]),
  ]);
  return pods
    .flatMap(({ addedVolumes }) => itemsOf<k8s.Volume>(addedVolumes))
    .filter((volume) => !mounts.some(({ name }) => name === volume.name))
    .map(({ name }) =>
      message({
        path,
        what: 'pods.addedVolumes',
        problem: `no container mounts the volume ${name}`,
        change: `write addedVolumeMounts: [{ name: '${name}', mountPath: '/mnt/${name}' }], or remove the volume`,
      }),
    );
}

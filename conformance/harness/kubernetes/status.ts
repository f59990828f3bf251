// Reads the status of objects.
import { KubeObject } from './api';

/** Whether a condition is True, such as `Ready` of a node or `Failed` of a Job. */
export function condition(object: KubeObject, type: string): boolean {
  return (object.status?.conditions ?? []).some(
    (c: { type: string; status: string }) => c.type === type && c.status === 'True',
  );
}

/** Whether a pod is Ready and not being deleted. */
export function isReady(pod: KubeObject): boolean {
  return !pod.metadata.deletionTimestamp && condition(pod, 'Ready');
}

/** Returns the running containers of a pod as one text, which changes when a container restarts. */
export function containerId(pod: KubeObject): string {
  return (pod.status?.containerStatuses ?? []).map((c: { containerID?: string }) => c.containerID ?? '').join();
}

interface ContainerStatus {
  readonly name: string;
  readonly ready: boolean;
  readonly restartCount: number;
  readonly state?: { readonly running?: { readonly startedAt: string } };
}

/**
 * Describes objects for the error of a wait. A pod is Pending while an init container runs, so the text names that
 * container.
 */
export function describeStates(objects: readonly KubeObject[]): string {
  return (
    objects
      .map(
        (object) =>
          `${object.kind ?? ''} ${object.metadata.name} ${object.status?.phase ?? ''} ${describeContainers(object)}`,
      )
      .join('; ') || 'nothing'
  );
}

function describeContainers({ status }: KubeObject): string {
  const initContainers: ContainerStatus[] = status?.initContainerStatuses ?? [];
  const containers: ContainerStatus[] = status?.containerStatuses ?? [];
  return [
    ...initContainers.flatMap(({ name, state }) =>
      state?.running ? [`${name} runs since ${state.running.startedAt}`] : [],
    ),
    ...containers.map(
      ({ name, ready, restartCount }) => `${name} ${ready ? 'ready' : 'not ready'} (${restartCount} restarts)`,
    ),
  ].join(', ');
}

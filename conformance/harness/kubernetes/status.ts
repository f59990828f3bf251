// Reads the status of objects.
import { KubeObject } from './api';

/** Whether a condition is True, such as `Ready` of a node or `Failed` of a Job. */
export function condition(object: KubeObject, type: string): boolean {
  return (object.status?.conditions ?? []).some((c: { type: string; status: string }) => c.type === type && c.status === 'True');
}

/** Whether a pod is Ready and not being deleted. */
export function isReady(pod: KubeObject): boolean {
  return !pod.metadata.deletionTimestamp && condition(pod, 'Ready');
}

/** Returns the running containers of a pod as one text, which changes when a container restarts. */
export function containerId(pod: KubeObject): string {
  return (pod.status?.containerStatuses ?? []).map((c: { containerID?: string }) => c.containerID ?? '').join();
}

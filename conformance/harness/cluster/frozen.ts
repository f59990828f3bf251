import { LocalCluster } from './cluster';
import { KubeObject } from '../kubernetes/api';

/** Stops all processes of a container with SIGSTOP while an action runs. The kubelet can still kill them. */
export async function whileFrozen<T>(
  cluster: LocalCluster,
  pod: KubeObject,
  container: string,
  action: () => Promise<T>,
): Promise<T> {
  if (!cluster.signalContainer(pod, container, 'SIGSTOP')) {
    throw new Error(`${pod.metadata.name}: no process of container ${container} to freeze`);
  }
  return action().finally(() => cluster.signalContainer(pod, container, 'SIGCONT'));
}

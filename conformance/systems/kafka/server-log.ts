// Reads the log of a Kafka server.
import { KafkaWorld } from './world';
import { KubeObject } from '../../harness/kubernetes/api';

export function serverLog(world: KafkaWorld, pod: KubeObject): Promise<string> {
  return world.api.logs(world.namespace, pod.metadata.name, world.containerOf(pod));
}

export async function hasStarted(world: KafkaWorld, pod: KubeObject): Promise<boolean> {
  return (await serverLog(world, pod)).includes('Kafka Server started');
}

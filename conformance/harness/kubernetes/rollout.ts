// Rolling restarts of StatefulSets.
import { Api } from './api';

export const RESTARTED_AT = 'kubectl.kubernetes.io/restartedAt';

/** Begins a rolling restart, like `kubectl rollout restart`. */
export async function rolloutRestart(api: Api, namespace: string, name: string): Promise<void> {
  await api.patch(
    { apiVersion: 'apps/v1', kind: 'StatefulSet', metadata: { name, namespace } },
    { spec: { template: { metadata: { annotations: { [RESTARTED_AT]: new Date().toISOString() } } } } },
  );
}

/** Waits until all pods have the newest template and are Ready. */
export async function rolledOut(api: Api, namespace: string, name: string, seconds: number): Promise<void> {
  await api.until(
    `${name} is rolled out`,
    { apiVersion: 'apps/v1', kind: 'StatefulSet', namespace },
    (sets) =>
      sets.some(
        ({ metadata, spec, status }) =>
          metadata.name === name &&
          status.observedGeneration === metadata.generation &&
          [status.replicas, status.updatedReplicas, status.readyReplicas].every((count) => count === spec.replicas),
      ),
    seconds,
    (sets) => JSON.stringify(sets.find(({ metadata }) => metadata.name === name)?.status),
  );
}

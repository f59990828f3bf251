// Manages the namespaces of the experiments.
import { Api, KubeObject } from './api';

/** Creates a namespace in which all pods must comply with the level `restricted`. */
export function namespaceOf(name: string): KubeObject {
  const level = (mode: string) => [`pod-security.kubernetes.io/${mode}`, 'restricted'];
  return {
    apiVersion: 'v1',
    kind: 'Namespace',
    metadata: { name, labels: Object.fromEntries([level('enforce'), level('warn'), level('audit')]) },
  };
}

/** Deletes a namespace with all its objects. */
export async function removeNamespace(api: Api, name: string, seconds: number): Promise<void> {
  await api.delete({ apiVersion: 'v1', kind: 'Namespace', metadata: { name } });
  await namespaceGone(api, name, seconds);
}

/**
 * Deletes a namespace without waiting for the graceful shutdown of its pods, and the cluster-scoped objects in
 * `objects`.
 */
export async function removeAtOnce(
  api: Api,
  name: string,
  objects: readonly KubeObject[],
  seconds: number,
): Promise<void> {
  await forgetPods(api, name);
  await api.delete({ apiVersion: 'v1', kind: 'Namespace', metadata: { name } });
  for (const object of objects.filter((o) => /^(ClusterRole|ValidatingAdmissionPolicy)/.test(o.kind))) {
    await api.delete(object);
  }
  await forgetPods(api, name); // pods that were created in the meantime
  await namespaceGone(api, name, seconds);
}

async function forgetPods(api: Api, namespace: string): Promise<void> {
  for (const pod of await api.list({ apiVersion: 'v1', kind: 'Pod', namespace })) {
    await api.delete({ ...pod, apiVersion: 'v1', kind: 'Pod' }, { gracePeriodSeconds: 0 });
  }
}

async function namespaceGone(api: Api, name: string, seconds: number): Promise<void> {
  await api.until(
    `namespace ${name} is gone`,
    { apiVersion: 'v1', kind: 'Namespace' },
    (all) => !all.some((n) => n.metadata.name === name),
    seconds,
  );
}

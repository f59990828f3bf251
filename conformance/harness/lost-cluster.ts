// Simulates the loss of the Kubernetes cluster for one namespace: the volumes and the object store remain, and nothing
// else.
import { Api, KubeObject } from './kubernetes/api';

const PATIENCE_SECONDS = 300;
/** The objects of the store and of Kubernetes itself. */
const KEPT = /^(s3-.*|store-keys|kube-root-ca\.crt)$/;

async function deleteAll(api: Api, namespace: string, apiVersion: string, kind: string): Promise<void> {
  for (const object of await api.list({ apiVersion, kind, namespace })) {
    if (!KEPT.test(object.metadata.name)) {
      await api.delete({ ...object, apiVersion, kind });
    }
  }
}

/** Deletes the declared objects except claims, and all that they have created. The pods get no time to shut down. */
export async function loseObjects(api: Api, namespace: string, declared: readonly KubeObject[]): Promise<void> {
  const pods = { apiVersion: 'v1', kind: 'Pod', namespace };
  const isLost = ({ metadata }: KubeObject) => !KEPT.test(metadata.name);
  for (const object of declared.filter(({ kind }) => kind !== 'PersistentVolumeClaim')) {
    // Otherwise the members would begin their long shutdown, which a later deletion does not shorten.
    await api.delete(object, object.kind === 'StatefulSet' ? { propagationPolicy: 'Orphan' } : {});
  }
  await deleteAll(api, namespace, 'batch/v1', 'Job');
  for (const pod of (await api.list(pods)).filter(isLost)) {
    await api.delete({ ...pod, apiVersion: 'v1', kind: 'Pod' }, { gracePeriodSeconds: 1 });
  }
  await api.until(`${namespace}: all pods are gone`, pods, (all) => !all.some(isLost), PATIENCE_SECONDS);
  await api.until(
    `${namespace}: all StatefulSets are gone`,
    { apiVersion: 'apps/v1', kind: 'StatefulSet', namespace },
    (all) => all.length === 0,
    PATIENCE_SECONDS,
  );
  await deleteAll(api, namespace, 'v1', 'Secret');
  await deleteAll(api, namespace, 'v1', 'ConfigMap');
}

/** Deletes a claim, and waits until it is gone. */
export async function loseClaim(api: Api, namespace: string, name: string): Promise<void> {
  const claims = { apiVersion: 'v1', kind: 'PersistentVolumeClaim', namespace };
  await api.delete({ apiVersion: 'v1', kind: 'PersistentVolumeClaim', metadata: { name, namespace } });
  await api.until(
    `the claim ${name} is gone`,
    claims,
    (all) => !all.some(({ metadata }) => metadata.name === name),
    PATIENCE_SECONDS,
  );
}

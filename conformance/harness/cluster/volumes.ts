// Simulates a storage provider. Each claim gets a folder as a local volume in the zone of the node that the scheduler
// chose. ReadWriteMany volumes belong to no zone, like those of file servers.
import * as fs from 'fs';
import * as path from 'path';
import { mountDisk } from './disks';
import { ZONE_LABEL } from './zones';
import { Api, KubeObject } from '../kubernetes/api';

const PROVISIONER = 'conformance/local';

export const STORAGE_CLASS: KubeObject = {
  apiVersion: 'storage.k8s.io/v1',
  kind: 'StorageClass',
  metadata: { name: 'local', annotations: { 'storageclass.kubernetes.io/is-default-class': 'true' } },
  provisioner: PROVISIONER,
  volumeBindingMode: 'WaitForFirstConsumer',
  allowVolumeExpansion: true,
};

/** Returns the folder of a claim. */
export function volumeFolder(runFolder: string, claim: KubeObject): string {
  return path.join(runFolder, 'volumes', claim.metadata.uid!);
}

/** Provisions volumes until the process ends. The API server may restart in the meantime. */
export function provisionVolumes(api: Api, runFolder: string): void {
  const watch = async (): Promise<void> => {
    for (;;) {
      try {
        const list = await api.request('GET', '/api/v1/persistentvolumeclaims');
        for (const claim of list.body.items ?? []) {
          await provision(api, runFolder, { apiVersion: 'v1', kind: 'PersistentVolumeClaim', ...claim });
        }
        await api.watch(
          `/api/v1/persistentvolumeclaims?watch=1&resourceVersion=${list.body.metadata.resourceVersion}`,
          600_000,
          (type, claim) => {
            if (type !== 'DELETED') {
              void provision(api, runFolder, claim).catch((failed) =>
                console.error(`volume of ${claim.metadata.name}: ${failed}`),
              );
            }
            return false;
          },
        );
      } catch {
        await new Promise((go) => setTimeout(go, 500));
      }
    }
  };
  void watch();
}

/** While this file exists, the claim gets no volume. */
export function holdFile(runFolder: string, namespace: string, claim: string): string {
  return path.join(runFolder, `held-${namespace}-${claim}`);
}

export async function provision(api: Api, runFolder: string, claim: KubeObject): Promise<void> {
  const { name, namespace, uid, annotations } = claim.metadata;
  const node = annotations?.['volume.kubernetes.io/selected-node'];
  if (
    !node ||
    claim.spec.volumeName ||
    claim.status?.phase !== 'Pending' ||
    fs.existsSync(holdFile(runFolder, namespace!, name))
  ) {
    return;
  }
  const zone = (await api.get('v1', 'Node', node))?.metadata.labels?.[ZONE_LABEL];
  if (!zone) {
    return;
  }
  const folder = volumeFolder(runFolder, claim),
    shared = claim.spec.accessModes.includes('ReadWriteMany');
  fs.mkdirSync(folder, { recursive: true });
  mountDisk(runFolder, claim, folder);
  if (shared) {
    fs.chmodSync(folder, 0o777);
  } // writable for all users, because the kubelet does not change the group of a hostPath
  await api.apply(
    {
      apiVersion: 'v1',
      kind: 'PersistentVolume',
      metadata: { name: `pvc-${uid}` },
      spec: {
        storageClassName: claim.spec.storageClassName,
        accessModes: claim.spec.accessModes,
        capacity: claim.spec.resources.requests,
        persistentVolumeReclaimPolicy: 'Retain',
        ...(shared ? { hostPath: { path: folder } } : { local: { path: folder } }),
        claimRef: { kind: 'PersistentVolumeClaim', apiVersion: 'v1', namespace, name, uid },
        ...(!shared && {
          nodeAffinity: {
            required: {
              nodeSelectorTerms: [{ matchExpressions: [{ key: ZONE_LABEL, operator: 'In', values: [zone] }] }],
            },
          },
        }),
      },
    },
    { manager: 'volumes' },
  );
}

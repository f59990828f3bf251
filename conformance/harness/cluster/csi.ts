// Runs a CSI driver that takes snapshots, as processes. The nodes share the machine, so one driver serves them all, and
// its volumes belong to no node.
import { join } from 'path';
import { LocalCluster } from './cluster';
import { csiPrograms } from '../artifacts/csi';
import { KubeObject } from '../kubernetes/api';

const DRIVER = 'hostpath.csi.k8s.io';
export const SNAPSHOT_API = 'snapshot.storage.k8s.io/v1';
/** The name of the StorageClass, and of the VolumeSnapshotClass. */
export const CSI_CLASS = 'csi';

const metadata = { name: CSI_CLASS };
const OBJECTS: KubeObject[] = [
  {
    apiVersion: 'storage.k8s.io/v1',
    kind: 'CSIDriver',
    metadata: { name: DRIVER },
    spec: { attachRequired: false, fsGroupPolicy: 'File' },
  },
  {
    apiVersion: 'storage.k8s.io/v1',
    kind: 'StorageClass',
    metadata,
    provisioner: DRIVER,
    volumeBindingMode: 'Immediate',
  },
  { apiVersion: SNAPSHOT_API, kind: 'VolumeSnapshotClass', metadata, driver: DRIVER, deletionPolicy: 'Delete' },
];

export async function startCsiDriver(cluster: LocalCluster): Promise<void> {
  const { api, admin, parts, processes } = cluster;
  const programs = await csiPrograms();
  const { code, err } = api.run('apply', '--server-side', `--kustomize=${programs.crds}`);
  if (code !== 0) throw new Error(`the CRDs of snapshots: ${err}`);
  for (const crd of await api.list({ apiVersion: 'apiextensions.k8s.io/v1', kind: 'CustomResourceDefinition' })) {
    await api.served(crd);
  }
  await api.applyAll(OBJECTS);
  const socket = join(parts.folder, 'csi.sock');
  const sidecarFlags = [`--kubeconfig=${admin}`, `--csi-address=${socket}`, '--timeout=2m'];
  processes.start('csi-driver', [
    programs.driver,
    `--endpoint=unix://${socket}`,
    `--statedir=${join(parts.folder, 'csi')}`,
    '--nodeid=machine',
    '--enable-topology=false',
  ]);
  processes.start('csi-provisioner', [programs.provisioner, ...sidecarFlags]);
  processes.start('csi-snapshotter', [programs.snapshotter, ...sidecarFlags]);
  processes.start('csi-snapshot-controller', [programs.snapshotController, `--kubeconfig=${admin}`]);
  const nodes = await api.list({ apiVersion: 'v1', kind: 'Node' });
  const registries = nodes.map((node) => join(parts.folder, node.metadata.name, 'kubelet/plugins_registry/c'));
  processes.start('csi-registrar', [programs.registrar, DRIVER, socket, ...registries]);
  await api.until(
    'all kubelets know the driver',
    { apiVersion: 'storage.k8s.io/v1', kind: 'CSINode' },
    (all) => all.filter(({ spec }) => spec.drivers?.length > 0).length === nodes.length,
    60,
    () => describeCsiDriver(cluster),
  );
}

/** Returns the last lines of each log. */
export function describeCsiDriver(cluster: LocalCluster): string {
  return processNames(cluster)
    .map((name) => `${name}: ${cluster.processes.tail(name, 5)}`)
    .join('\n');
}

export async function stopCsiDriver(cluster: LocalCluster): Promise<void> {
  for (const object of OBJECTS) await cluster.api.delete(object);
  for (const name of processNames(cluster)) await cluster.processes.stop(name);
}

function processNames({ processes }: LocalCluster): string[] {
  return processes.names().filter((name) => name.startsWith('csi-'));
}

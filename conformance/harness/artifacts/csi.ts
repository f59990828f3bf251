// The CSI hostpath driver, and the controllers that create its volumes and snapshots.
import { cpSync, readFileSync, rmSync, writeFileSync } from 'fs';
import { basename, join } from 'path';
import { artifact } from './cache';
import { command } from './command';
import { goProgram } from './go';
import { copied } from './index';

const SNAPSHOTTER = 'github.com/kubernetes-csi/external-snapshotter/v8';
const SNAPSHOT_CLIENT = 'github.com/kubernetes-csi/external-snapshotter/client/v8';
const PROVISIONER = 'github.com/kubernetes-csi/external-provisioner/v6';

/** The driver's source. Not every proxy of Go modules has it, so the folder of `--images` must. */
export const HOST_PATH_SOURCE =
  'https://github.com/kubernetes-csi/csi-driver-host-path/archive/1f2b2e64d01e8dd93e1f2e8fa6efcda7280208f2.tar.gz';

/** The programs share one go.mod. It has the versions of CloudNativePG's modules, so that they are compiled once. */
const FOLDER = join(__dirname, 'go', 'csi');

async function controller(name: string): Promise<string> {
  const folder = await goProgram({ name, folder: FOLDER, module: SNAPSHOTTER, package: `${SNAPSHOTTER}/cmd/${name}` });
  return join(folder, name);
}

/** Copies its main package without a line for Kubernetes before 1.24, which doesn't compile with this client-go. */
async function copyProvisioner(source: string, to: string): Promise<void> {
  await copied(join(source, 'cmd/csi-provisioner'), to);
  for (const file of ['go.mod', 'go.sum']) cpSync(join(FOLDER, file), join(to, file));
  const main = join(to, 'csi-provisioner.go');
  writeFileSync(main, readFileSync(main, 'utf8').replace(/^.*NewV1beta1InformerBridge.*\n/m, ''));
}

async function hostPathDriver(): Promise<string> {
  const archive = join(process.env.CONFORMANCE_IMAGES!, basename(HOST_PATH_SOURCE));
  const folder = await artifact({
    name: 'csi-host-path-source',
    inputs: [HOST_PATH_SOURCE],
    make: async (to) => {
      await command('tar', ['--extract', '--strip-components=1', `--file=${archive}`], { cwd: to, seconds: 60 });
      rmSync(join(to, 'vendor'), { recursive: true, force: true });
    },
  });
  const name = 'hostpathplugin';
  const variables = () => ({ 'main.version': basename(HOST_PATH_SOURCE, '.tar.gz') });
  return join(await goProgram({ name, folder, package: `./cmd/${name}`, variables }), name);
}

/** Returns the programs, and the folder with the CRDs of snapshots for Kustomize. */
export async function csiPrograms() {
  const registrar = await goProgram({
    name: 'csi-registrar',
    folder: FOLDER,
    also: async (to, source) => {
      await copied(join(await source(SNAPSHOT_CLIENT), 'config/crd'), join(to, 'crds'));
      await copyProvisioner(await source(PROVISIONER), join(to, 'provisioner'));
    },
    inputs: [readFileSync(__filename, 'utf8')],
  });
  const provisioner = await goProgram({ name: 'csi-provisioner', folder: join(registrar, 'provisioner') });
  return {
    driver: await hostPathDriver(),
    provisioner: join(provisioner, 'csi-provisioner'),
    snapshotter: await controller('csi-snapshotter'),
    snapshotController: await controller('snapshot-controller'),
    registrar: join(registrar, 'csi-registrar'),
    crds: join(registrar, 'crds'),
  };
}

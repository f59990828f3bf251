import { mkdtempSync, rmSync, writeFileSync } from 'fs';
import { tmpdir } from 'os';
import { join } from 'path';
import { LocalCluster } from './cluster/cluster';
import { runCommands } from './documented';
import { KubeObject } from './kubernetes/api';

/** Runs a command of kubectl with `-f` and a file that has these objects. */
export async function kubectlWithFile(cluster: LocalCluster, command: string, items: KubeObject[]): Promise<void> {
  const folder = mkdtempSync(join(tmpdir(), 'conformance-manifests-'));
  try {
    writeFileSync(join(folder, 'all.json'), JSON.stringify({ apiVersion: 'v1', kind: 'List', items }));
    await runCommands(cluster, `kubectl ${command} -f ${folder}/all.json`);
  } finally {
    rmSync(folder, { recursive: true });
  }
}

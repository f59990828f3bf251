// Gives a running cluster another DNS domain. Pods that start afterwards search in it, and the former names no longer
// resolve.
import * as fs from 'fs';
import * as path from 'path';
import { LocalCluster } from './cluster';
import { signServer, startDns } from './control-plane';
import { kubeletRuns } from './node';

export async function useDomain({ parts, processes, pki, admin }: LocalCluster, domain: string): Promise<void> {
  signServer(pki, domain); // the API server reloads its certificate
  await processes.stop('dns', 'SIGKILL');
  startDns(parts, processes, admin, domain);
  const nodes = processes
    .names()
    .flatMap((name) => /^kubelet-(\d+)$/.exec(name)?.[1] ?? [])
    .map(Number);
  await Promise.all(
    nodes.map(async (index) => {
      const file = path.join(parts.folder, `node-${index}`, 'kubelet.yaml');
      fs.writeFileSync(file, JSON.stringify({ ...JSON.parse(fs.readFileSync(file, 'utf8')), clusterDomain: domain }));
      await processes.restart(`kubelet-${index}`);
      await kubeletRuns(processes, index);
    }),
  );
}

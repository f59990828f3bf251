// Runs inside the namespaces of a run. It starts the cluster and then the suites.
import { execFileSync } from 'child_process';
import * as fs from 'fs';
import { LocalCluster } from './harness/cluster/cluster';
import { GATES } from './harness/cluster/control-plane';
import { enforcesPolicies } from './harness/cluster/network-policies';
import { completeParts, readParts } from './harness/cluster/parts';
import { provisionVolumes } from './harness/cluster/volumes';
import { jest } from './harness/jest';
import { comesLast, SUITES, UP } from './suites';

async function main(): Promise<number> {
  const words = process.argv.slice(2);
  const suites = SUITES.filter((s) => words.includes(s.name));
  const folder = process.env.CONFORMANCE_RUN;
  let enforced = () => false;
  if (folder) {
    execFileSync('mount', ['--make-rshared', '/']); // kubelet and runc need it; it only affects this mount namespace
    for (const shared of ['/run', '/var/log/containers']) {
      // empty folders, because other clusters on this machine use them too
      fs.mkdirSync(shared, { recursive: true });
      execFileSync('mount', ['-t', 'tmpfs', '-o', 'mode=755', 'conformance', shared]);
    }
    const began = Date.now();
    const cluster = new LocalCluster(readParts(folder));
    await cluster.up(words.includes(UP) || suites.some((s) => s.nodes) ? 3 : 0, GATES, (what) =>
      console.log(`${((Date.now() - began) / 1000).toFixed(1)} s  ${what}`),
    );
    enforced = () => enforcesPolicies(cluster.parts, cluster.processes);
    provisionVolumes(cluster.api, folder);
    await cluster.startCertManager();
    console.log(`${((Date.now() - began) / 1000).toFixed(1)} s  cert-manager started`);
    if (words.includes(UP)) {
      const host = execFileSync('readlink', ['/proc/self/ns/pid'], { encoding: 'utf8' }).trim();
      console.log(`To use the cluster, run this in another shell as root: nsenter --all --target "$(lsns -t pid -n -o PID,NS | awk '$2 == ${host.replace(/\D/g, '')} { print $1 }')" -- bash
then: alias kubectl='${cluster.kubectl} --kubeconfig=${cluster.admin}'
or run a suite there: CONFORMANCE_RUN=${folder} npx jest --config conformance/jest.config.cjs --runInBand <file> -t <pattern>
Ctrl-C ends it.`);
      await new Promise(() => {});
    }
  }
  const first = await jest(
    suites.filter((s) => !comesLast(s)),
    enforced,
  );
  const last = suites.filter(comesLast);
  if (last.length === 0) {
    return first;
  }
  await completeParts(folder!);
  const second = await jest(last, enforced);
  return first || second;
}

main().then(
  (code) => process.exit(code),
  (failed) => {
    console.error(failed);
    process.exit(1);
  },
);

/*
 * Measures `cdk8s-data status` for 5,000 pods beside plain `kubectl get`, on an API server without nodes and
 * controllers. Compile the library, start a cluster with `npm run conformance -- up`, and run this in its namespaces,
 * as it describes:
 *   npx tsx bench/status.ts [<launcher, by default bin/cdk8s-data>]
 */

import { spawnSync } from 'child_process';
import { rmSync } from 'fs';
import { join } from 'path';
import { App, Chart, Testing } from 'cdk8s';
import { median } from './median';
import { LocalCluster } from '../conformance/harness/cluster/cluster';
import { Api, KubeObject } from '../conformance/harness/kubernetes/api';
import { ValkeyCluster, ValkeyVersion } from '../src';

const PODS = 5000;
const SYSTEMS = 100;
const APPLICATION_PODS = 10;
const RUNS = 3;
const AT_ONCE = 16;
const PORT = 6553;
const NAMESPACE = 'bench';

const launcher = process.argv[2] ?? join(__dirname, '../bin/cdk8s-data');

function workloads(): KubeObject[] {
  const chart = new Chart(new App(), 'bench', { namespace: NAMESPACE });
  for (let i = 0; i < SYSTEMS; i++) new ValkeyCluster(chart, `cache${i}`, { version: ValkeyVersion.V8, replicas: 3 });
  const kinds = ['StatefulSet', 'PodDisruptionBudget', 'ConfigMap'];
  const applications = Array.from({ length: (PODS - 3 * SYSTEMS) / APPLICATION_PODS }, (_, i) => {
    const labels = { app: `web${i}` };
    const template = { metadata: { labels }, spec: { containers: [{ name: 'web', image: 'shop:1' }] } };
    const spec = { replicas: APPLICATION_PODS, selector: { matchLabels: labels }, template };
    return { apiVersion: 'apps/v1', kind: 'Deployment', metadata: { name: labels.app, namespace: NAMESPACE }, spec };
  });
  return [...Testing.synth(chart).filter(({ kind }) => kinds.includes(kind)), ...applications];
}

function podsOf({ kind, metadata: { name }, spec }: KubeObject): KubeObject[] {
  if (!spec?.template) return [];
  return Array.from({ length: spec.replicas }, (_, i) => ({
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { ...spec.template.metadata, name: kind === 'Deployment' ? `${name}-5d8f-${i}` : `${name}-${i}` },
    spec: { ...spec.template.spec, serviceAccountName: 'default', nodeName: `node-${i}` },
  }));
}

async function inTurns<Item>(items: Item[], use: (item: Item) => Promise<unknown>): Promise<void> {
  const worker = async () => {
    while (items.length > 0) await use(items.pop()!);
  };
  await Promise.all(Array.from({ length: AT_ONCE }, worker));
}

async function fill(api: Api): Promise<void> {
  const objects = workloads();
  const pods = objects.flatMap(podsOf);
  await api.applyAll([
    { apiVersion: 'v1', kind: 'Namespace', metadata: { name: NAMESPACE } },
    { apiVersion: 'v1', kind: 'ServiceAccount', metadata: { name: 'default', namespace: NAMESPACE } },
  ]);
  await inTurns(objects, (object) => api.apply(object));
  await inTurns(pods, async (pod) => {
    const path = `/api/v1/namespaces/${NAMESPACE}/pods`;
    const { body } = await api.request('POST', path, pod);
    const status = { ...body.status, phase: 'Running', conditions: [{ type: 'Ready', status: 'True' }] };
    await api.request('PUT', `${path}/${pod.metadata.name}/status`, { ...body, status });
  });
}

function measure(commands: Record<string, string[]>, env: NodeJS.ProcessEnv): void {
  const times = new Map(Object.keys(commands).map((name) => [name, [] as number[]]));
  // in turns, so that a change of the load affects all alike
  for (let run = 0; run < RUNS; run++) {
    for (const [name, [program, ...args]] of Object.entries(commands)) {
      const began = performance.now();
      const { status, stdout, stderr } = spawnSync(program, args, { env, encoding: 'utf8', maxBuffer: Infinity });
      if (status !== 0) throw new Error(`${name} has failed: ${stdout.slice(-2000)}${stderr}`);
      times.get(name)!.push((performance.now() - began) / 1000);
    }
  }
  for (const [name, seconds] of times) console.log(`${name}: ${median(seconds, Number).toFixed(1)} s`);
}

async function main(): Promise<void> {
  const running = await LocalCluster.join(process.env.CONFORMANCE_RUN!);
  const { kube, folder } = running.parts;
  const cluster = new LocalCluster({ ...running.parts, apiServers: { bench: join(kube, 'kube-apiserver') } });
  running.api.close();
  try {
    const api = await cluster.apiServer('bench', PORT);
    await fill(api).finally(() => api.close());
    const get = [cluster.kubectl, 'get', '--namespace', NAMESPACE, 'pods'];
    const commands = {
      'cdk8s-data status': [process.execPath, launcher, 'status', '--namespace', NAMESPACE],
      'kubectl get pods': get,
      'kubectl get pods -o json': [...get, '-o', 'json'],
    };
    measure(commands, { PATH: kube, HOME: folder, KUBECONFIG: join(folder, 'apiserver-bench.kubeconfig') });
  } finally {
    for (const name of ['apiserver-bench', 'etcd-bench']) await cluster.processes.stop(name);
    rmSync(join(folder, 'etcd-bench'), { recursive: true, force: true });
  }
}

void main();

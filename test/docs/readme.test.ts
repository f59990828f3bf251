// The README's output is that of the commands, for the README's program.
import { readFileSync } from 'fs';
import { dirname, join } from 'path';
import { parseAllDocuments } from 'yaml';
import { runProgram } from './run-program';
import { snippetsOf } from './snippets';
import { run as check } from '../../src/cli/check/cli';
import { run as preflight } from '../../src/cli/preflight/cli';
import { KubeObject } from '../../src/core/manifests/kube-object';
import { Folders } from '../cli/check/folders';
import { FakeCluster } from '../cli/cluster/fake-cluster';
import { installed, stored } from '../cli/cluster/installed';
import { node } from '../cli/model/running';
import { crash, statusOf } from '../cli/status/programs';

const FILE = join(__dirname, '../../README.md');
const README = readFileSync(FILE, 'utf8');
const [{ program: QUICKSTART }] = snippetsOf(FILE);

const folders = new Folders();
afterAll(() => folders.remove());

function synthesize(program: string): string {
  return runProgram(program.replace('app.synth();', 'export const yaml = app.synthYaml();')).yaml as string;
}

function quickstartObjects(): KubeObject[] {
  return parseAllDocuments(synthesize(QUICKSTART)).map((document) => document.toJS());
}

/** Returns the README's block that begins with a text, without the line of its command. */
function shown(beginning: string): string {
  const blocks = [...README.matchAll(/^```text\n([^]*?)^```/gm)].map(([, block]) => block);
  return blocks.find((block) => block.startsWith(beginning))!.replace(/^\$ .*\n/, '');
}

/** Returns a pattern for the whole output of a command. In the README, `...` stands for omitted text. */
function outputOf(command: string): RegExp {
  const parts = shown(`$ npx cdk8s-data ${command}`).split('...');
  const literals = parts.map((part) => part.replace(/[\\^$.*+?()[\]{}|]/g, '\\$&'));
  return new RegExp(`^${literals.join('[^]*')}$`);
}

/** Returns a cluster in the README's region with cert-manager, in which some manifests have been applied. */
function aksCluster(applied: KubeObject[]): FakeCluster {
  const cluster = new FakeCluster(installed(applied));
  cluster.remove('Node');
  for (const { kind, spec } of cluster.objects) {
    if (kind === 'Pod') spec.nodeName = `node-${spec.nodeName}`;
  }
  for (const [index, name] of ['node-a', 'node-b', 'node-c'].entries()) {
    const allocatable = { 'cpu': '16', 'memory': '64Gi', 'ephemeral-storage': '100Gi' };
    const machine = node(name, `eastus-${index + 1}`);
    cluster.objects.push({ ...machine, status: { ...machine.status, allocatable } });
  }
  const containers = [{ image: 'quay.io/jetstack/cert-manager-controller:v1.21.1' }];
  cluster.objects.push(
    stored('storage.k8s.io/v1/StorageClass', 'managed-csi-premium', {
      provisioner: 'disk.csi.azure.com',
      volumeBindingMode: 'WaitForFirstConsumer',
    }),
    stored('storage.k8s.io/v1/CSIDriver', 'disk.csi.azure.com'),
    stored('apps/v1/Deployment', 'cert-manager', {
      metadata: { namespace: 'cert-manager' },
      spec: { template: { spec: { containers } } },
      status: { availableReplicas: 1 },
    }),
  );
  return cluster;
}

test('synthesis refuses two brokers with the error that is shown', () => {
  const error = shown('[orders/events]').trim().replace(/\s+/g, ' ');
  expect(() => synthesize(QUICKSTART.replace('replicas: 3', 'replicas: 2'))).toThrow(error);
});

test('check prints the output that is shown for fewer partitions', () => {
  const changed = QUICKSTART.replace('partitions: 12', 'partitions: 6');
  const previous = folders.write('deployed/orders.k8s.yaml', synthesize(QUICKSTART));
  const next = folders.write('dist/quickstart/orders.k8s.yaml', synthesize(changed));
  const { out } = check(['--previous', dirname(previous), dirname(next)]);
  expect(out.replaceAll(`${folders.home}/`, '')).toMatch(outputOf('check'));
});

test('preflight prints the output that is shown for a cluster without the namespace', async () => {
  const manifests = quickstartObjects();
  const cluster = aksCluster([]);
  cluster.served = manifests;
  const { out } = await cluster.run(preflight, folders.write('quickstart/orders.k8s.yaml', ...manifests));
  expect(out).toMatch(outputOf('preflight'));
});

test('status prints the output that is shown for a full volume', async () => {
  const cluster = aksCluster(quickstartObjects());
  for (const { metadata } of cluster.objects) {
    if (metadata.namespace === 'shop') Object.assign(metadata, { namespace: 'orders' });
  }
  crash(cluster.find('Pod', 'events-broker-1'));
  cluster.logs['events-broker-1'] = 'java.io.IOException: No space left on device\n';
  expect(await statusOf(cluster, '-n', 'orders')).toMatch(outputOf('status'));
});

// The README's output is that of the commands, for the README's first program. Its PostgreSQL is fit for production.
import { readFileSync } from 'fs';
import { dirname, join } from 'path';
import { parseAllDocuments } from 'yaml';
import { runProgram } from './run-program';
import { snippetsOf } from './snippets';
import { run as check } from '../../src/cli/check/cli';
import { KubeObject } from '../../src/core/manifests/kube-object';
import { Folders } from '../cli/check/folders';
import { FakeCluster } from '../cli/cluster/fake-cluster';
import { installed } from '../cli/cluster/installed';
import { node } from '../cli/model/running';
import { crash, statusOf } from '../cli/status/programs';
import { warningsOf } from '../warnings';

const FILE = join(__dirname, '../../README.md');
const README = readFileSync(FILE, 'utf8');
const [{ program: QUICKSTART }, { program: POSTGRESQL }] = snippetsOf(FILE);

const folders = new Folders();
afterAll(() => folders.remove());

function synthesize(program: string): string {
  return runProgram(program.replace('app.synth();', 'export const yaml = app.synthYaml();')).yaml as string;
}

function objectsOf(program: string): KubeObject[] {
  return parseAllDocuments(synthesize(program)).map((document) => document.toJS());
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

/** Returns a cluster in the README's region, in which some manifests have been applied. */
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
  return cluster;
}

test('synthesis refuses two brokers with the error that is shown', () => {
  const [, path, line, rest] = /^Error: (\S+) \(main\.ts:(\d+)\)([^]*)\n$/.exec(shown('Error: '))!;
  expect(QUICKSTART.split('\n')[Number(line) - 1]).toContain('new KafkaCluster');
  expect(() => synthesize(QUICKSTART.replace('replicas: 3', 'replicas: 2'))).toThrow(path + rest);
});

test('check prints the output that is shown for fewer partitions', () => {
  const changed = QUICKSTART.replace('partitions: 12', 'partitions: 6');
  const previous = folders.write('deployed/orders.k8s.yaml', synthesize(QUICKSTART));
  const next = folders.write('dist/quickstart/orders.k8s.yaml', synthesize(changed));
  const { out } = check(['--previous', dirname(previous), dirname(next)]);
  expect(out.replaceAll(`${folders.home}/`, '')).toMatch(outputOf('check'));
});

test('status prints the output that is shown for a full volume', async () => {
  const cluster = aksCluster(objectsOf(QUICKSTART));
  for (const { metadata } of cluster.objects) {
    if (metadata.namespace === 'shop') Object.assign(metadata, { namespace: 'orders' });
  }
  crash(cluster.find('Pod', 'events-broker-1'));
  cluster.logs['events-broker-1'] = 'java.io.IOException: No space left on device\n';
  expect(await statusOf(cluster, '-n', 'orders')).toMatch(outputOf('status'));
});

test('PostgreSQL has three instances, synchronous commits, backups and a client, and causes no warning', () => {
  let objects: KubeObject[] = [];
  expect(warningsOf(() => (objects = objectsOf(POSTGRESQL)))).toEqual([]);
  const find = (kind: string) => objects.find((object) => object.kind === kind)!;

  expect(find('Cluster').metadata.name).toBe('db'); // also the name of its ServiceAccount
  expect(find('Cluster').spec).toMatchObject({ instances: 3, postgresql: { synchronous: { number: 1 } } });
  expect(find('ObjectStore').spec.retentionPolicy).toBe('30d');
  expect(find('ScheduledBackup').spec.schedule).toBe('0 0 3 * * *');
  expect(JSON.stringify(find('Deployment'))).toContain('DATABASE_URL');
});

test.each([
  ["gke({ region: 'europe-west3', zones: ['a', 'b', 'c']", "gcs({ bucket: 'shop-backups' })"],
  [
    "aks({ region: 'eastus', zones: ['1', '2', '3']",
    "abfs({ account: 'shop', container: 'backups', clientId: '11111111-2222-3333-4444-555555555555' })",
  ],
  [
    "onPrem({ zones: ['a', 'b', 'c']",
    "s3Compatible({ endpoint: 'https://s3.example.com', bucket: 'shop-backups', secretName: 'keys' })",
  ],
])('PostgreSQL synthesizes with the other platforms and stores that are named: %s', (platform, store) => {
  const program = POSTGRESQL.replace(/eks\(.*'gp3'/, platform).replace(/s3\(.*?\)/, store);
  expect(program).not.toMatch(/eks\(|s3\(/);
  expect(objectsOf(program).map(({ kind }) => kind)).toContain('ScheduledBackup');
});

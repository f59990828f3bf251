// Measures the tasks `topics` and `users` of Kafka's Job against a real broker, beside one admin client.
//   npx tsx bench/kafka-sync/main.ts [--topics 500] [--users 300] [--sample 1] [--library <another checkout>]
//   [--kafkactl <program>]
// --sample 0.1 shortens the Job's first sync to a tenth of the topics and users.
// Needs Maven, openssl and a JDK on the path. Kafka's image has Java 21.
import { execFile, execFileSync } from 'child_process';
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'fs';
import { createRequire } from 'module';
import { loadavg, tmpdir } from 'os';
import { dirname, join, resolve } from 'path';
import { parseArgs, promisify } from 'util';
import { Broker, install, start, tlsSettings, VERSION } from './broker';

const { values: options } = parseArgs({
  options: {
    topics: { type: 'string', default: '500' },
    users: { type: 'string', default: '300' },
    sample: { type: 'string', default: '1' },
    kafkactl: { type: 'string' },
    library: { type: 'string', default: join(__dirname, '../..') },
  },
});
const load = createRequire(resolve(options.library, 'package.json'));
const { App, Chart, Size }: typeof import('cdk8s') = load('cdk8s');
const { DataStorage, Failure, KafkaCluster, KafkaVersion }: typeof import('../../src') = load('./src');
const folder = mkdtempSync(join(tmpdir(), 'kafka-sync-'));

/** Each user reads one topic in its own group. Writes the input of the admin client, and returns the chart. */
function declare({ sample = 1, oneMoreGrant = false } = {}) {
  const chart = new Chart(new App(), 'shop', { namespace: 'shop' });
  const events = new KafkaCluster(chart, 'events', {
    version: KafkaVersion.of(VERSION),
    replicas: 1,
    storage: DataStorage.persistent(Size.gibibytes(1)),
    guarantees: { survives: Failure.NONE, servesDuringMaintenance: false, keepsAcknowledgedWrites: false },
    ...(options.kafkactl && { kafkactl: {} }),
  });
  const topics = Array.from({ length: sample * Number(options.topics) }, (_, i) => `commerce.orders.event-${i}.v1`);
  for (const name of topics) events.addTopic(name, { partitions: 1, config: { 'retention.ms': '604800000' } });
  const users = Array.from({ length: sample * Number(options.users) }, (_, i) => events.addUser(`order-service-${i}`));
  users.forEach((user, i) => user.allowConsume(topics[i % topics.length], user.userName));
  if (oneMoreGrant) users[0].allowProduce(topics[1]);

  const acls = users.flatMap(({ rights, principal }) =>
    rights.map((acl) => `${acl.operation} ${acl.resourceType} LITERAL ${acl.resourceName} ${principal}`),
  );
  write('topics', topics.map((name) => `${name} 1 1 retention.ms=604800000`).join('\n'));
  write('acls', acls.join('\n'));
  return chart;
}

function write(file: string, text: string): void {
  mkdirSync(dirname(join(folder, file)), { recursive: true });
  writeFileSync(join(folder, file), text);
}

/** Runs a command, prints its costs without those of the broker, and returns its output. */
async function measure(title: string, command: string, variables: Record<string, string> = {}): Promise<string> {
  write('jvms', '');
  const { stdout, stderr } = await promisify(execFile)('bash', ['-c', `time { ${command} 2>&1; }`], {
    cwd: folder,
    env: { ...process.env, ...variables, TIMEFORMAT: '%R %U %S' },
    maxBuffer: Infinity,
  });
  const [elapsed, user, system] = stderr.split(' ').map(Number);
  const jvms = readFileSync(join(folder, 'jvms')).length;
  const times = `${(user + system).toFixed(1)} CPU s, ${elapsed.toFixed(1)} s`;
  console.log(`${title}: ${jvms} JVMs, ${times} at a load of ${loadavg()[0].toFixed(1)}`);
  return stdout;
}

/** Runs the tasks with the variables and the ConfigMaps of the Job's pod. */
async function runJob(title: string, broker: Broker, chart: InstanceType<typeof Chart>): Promise<void> {
  const objects = chart.toJson();
  const { containers, volumes } = objects.find(({ kind }) => kind === 'Job').spec.template.spec;
  const pod = join(folder, 'pod');
  rmSync(pod, { recursive: true, force: true });
  mkdirSync(join(pod, 'tmp'), { recursive: true });
  for (const mount of containers[0].volumeMounts) {
    const { configMap } = volumes.find(({ name }: { name: string }) => name === mount.name);
    const mounted = objects.find(({ kind, metadata }) => kind === 'ConfigMap' && metadata.name === configMap?.name);
    for (const file in mounted?.data) write(join('pod', mount.mountPath, file), mounted.data[file]);
  }
  const variables: Record<string, string> = {};
  for (const { name, value = '' } of containers[0].env) variables[name] = value;
  await measure(title, 'bash pod/etc/task/files/tasks.sh topics users', {
    ...variables,
    BOOTSTRAP: broker.address,
    CURRENT_MAP: '', // there is no API server
    KAFKACTL: options.kafkactl ? resolve(options.kafkactl) : '',
    KAFKA_HOME: join(folder, 'kafka'),
    LISTS_DIR: join(pod, 'etc/task/lists'),
    MEMBER_DIR: join(pod, 'run/task'),
    TLS_DIR: join(folder, 'tls'),
    TMPDIR: join(pod, 'tmp'),
  });
}

/** Returns the number of differences between the last declaration and the broker. */
async function runClient(title: string, { address }: Broker): Promise<number> {
  write('client', [`bootstrap.servers=${address}`, 'security.protocol=SSL', ...tlsSettings(folder)].join('\n'));
  const java = "java -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -cp '.:kafka/libs/*'";
  return Number(await measure(title, `echo >> jvms; ${java} OneClient client topics acls`));
}

async function checkInSync(broker: Broker): Promise<void> {
  const differences = await runClient('one admin client, no change', broker);
  if (differences !== 0) throw new Error(`after the Job, ${differences} topics or ACLs are not as declared`);
}

async function withBroker(name: string, run: (broker: Broker) => Promise<unknown>): Promise<void> {
  const broker = await start(folder, name);
  await run(broker).finally(broker.stop);
}

async function main(): Promise<void> {
  await install(folder);
  const source = join(__dirname, 'OneClient.java');
  execFileSync('javac', ['-proc:none', '-cp', 'kafka/libs/*', '-d', '.', source], { cwd: folder });
  console.log(`${options.topics} topics, ${options.users} users`);
  await withBroker('filled-by-client', async (broker) => {
    declare();
    await runClient('one admin client, first sync', broker);
    await runJob('Job, one more grant', broker, declare({ oneMoreGrant: true }));
    await checkInSync(broker);
  });
  await withBroker('filled-by-job', async (broker) => {
    const sample = Number(options.sample);
    await runJob(`Job, first sync of ${100 * sample} %`, broker, declare({ sample }));
    await checkInSync(broker);
  });
}

void main().finally(() => rmSync(folder, { recursive: true }));

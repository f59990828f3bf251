// The advice for Kafka, on a server with records and a consumer group.
import { join } from 'path';
import { Kafka } from './kafka-cluster';
import { KAFKA_VERSION } from './kafka-programs';
import { Action, follow, IGNORE_PLACEMENT, job, printedAdvice, statefulSet } from './printed';
import { waitFor } from './processes';
import { expected } from '../harness/guarantees/broken';
import { Figures } from '../harness/record';

const RECORDS = 100;
const VOTERS = 'controller.quorum.voters';

/** The settings of the usual manifest for a single server. */
const SINGLE_SERVER = {
  'process.roles': 'broker,controller',
  'offsets.topic.replication.factor': '1',
  'offsets.topic.num.partitions': '2',
};

function manifest(settings: Record<string, string>, replicas: number): object {
  const variables = Object.entries(settings).map(([name, value]) => [
    `KAFKA_${name.replaceAll('.', '_').toUpperCase()}`,
    value,
  ]);
  const env = Object.fromEntries(variables);
  return statefulSet({ image: `apache/kafka:${KAFKA_VERSION}`, replicas, env, claimAt: '/tmp/kafka-logs' });
}

function staticVoters({ servers }: Kafka, count: number): string {
  return servers
    .slice(0, count)
    .map(({ id, controller }) => `${id}@${controller}`)
    .join();
}

async function startWithRecords(kafka: Kafka): Promise<void> {
  for (const [name, value] of Object.entries(SINGLE_SERVER)) kafka.settings.set(name, value);
  kafka.settings.set(VOTERS, staticVoters(kafka, 1));
  await kafka.format(kafka.servers[0]);
  await kafka.start(kafka.servers[0]);
  await write(kafka, 'orders');
}

/** Writes records that all replicas in sync acknowledge. It creates a missing topic. */
async function write(kafka: Kafka, topic: string): Promise<void> {
  const report = await kafka.tool(`kafka-verifiable-producer.sh --topic ${topic} --acks -1 --max-messages ${RECORDS}`);
  expected(report.includes(`"acked":${RECORDS}`), `not all writes were acknowledged: ${report.slice(-500)}`);
}

/** Returns the values of a topic that a group has not read yet. */
async function read(kafka: Kafka, topic: string, group: string, count: number): Promise<string[]> {
  const options = `--group ${group} --from-beginning --max-messages ${count} --timeout-ms 120000`;
  const values = (await kafka.tool(`kafka-console-consumer.sh --topic ${topic} ${options}`)).match(/^\d+$/gm) ?? [];
  expected(values.length === count, `${values.length} of ${count} records of ${topic} were read`);
  return values;
}

async function describeTopics(kafka: Kafka) {
  const description = await kafka.tool('kafka-topics.sh --describe');
  const topics = [...description.matchAll(/^Topic: (\S+).*PartitionCount: (\d+)\s+ReplicationFactor: (\d+)(.*)/gm)];
  return topics.map(([, name, partitions, replicas, configs]) => ({
    name,
    partitions: Number(partitions),
    replicas: Number(replicas),
    minInSync: Number(/min\.insync\.replicas=(\d+)/.exec(configs)?.[1]),
  }));
}

/** The actions that give the topics with too few replicas more of them. */
function reassignment(kafka: Kafka): Action[] {
  const file = join(kafka.machine.stage.folder, 'reassignment', 'plan.json');
  const reassign = async (count: string, tool: string) => {
    const replicas = kafka.servers.slice(0, Number(count)).map(({ id }) => id);
    const partitions = (await describeTopics(kafka))
      .filter((topic) => topic.replicas < replicas.length)
      .flatMap(({ name, partitions: length }) =>
        Array.from({ length }, (_, partition) => ({ topic: name, partition, replicas })),
      );
    kafka.machine.stage.write('reassignment', { 'plan.json': JSON.stringify({ version: 1, partitions }) });
    await kafka.tool(`${tool} --execute --reassignment-json-file`, file);
  };
  const isCompleted = async (command: string) => {
    const states = (await kafka.tool(command, '--reassignment-json-file', file)).match(/partition \S+-\d+.*/g) ?? [];
    return states.length > 0 && states.every((state) => state.includes('is completed'));
  };
  return [
    [/^give (?:each|the) existing topic.* (\d+) replicas with ([\w.-]+)/, reassign],
    [/^wait until (\S+ --verify)/, (command) => waitFor('the reassignment', () => isCompleted(command))],
  ];
}

function setAll(kafka: Kafka, text: string): void {
  for (const [, name, value] of text.matchAll(/([\w.]+)=(\d+)/g)) kafka.settings.set(name, value);
}

/** One server with a static quorum becomes three, and then the first is lost. */
export async function growToThree(kafka: Kafka): Promise<Figures> {
  const { stage } = kafka.machine;
  const [first, ...added] = kafka.servers;
  await startWithRecords(kafka);
  await read(kafka, 'orders', 'billing', RECORDS / 2);

  const clusterSteps = await follow(printedAdvice(stage, 'volume-loss', manifest(SINGLE_SERVER, 1)), [
    IGNORE_PLACEMENT,
    ...reassignment(kafka),
    [
      /^if the quorum is static, run (.*), and replace (\S+) by (\S+)$/,
      async (command, former, setting) => {
        await kafka.tool(command);
        kafka.settings.delete(former);
        kafka.settings.set(setting, kafka.servers.map(({ controller }) => controller).join());
        await kafka.rollingRestart();
      },
    ],
    [
      /^run 3 broker-controllers, and format the new ones with ([\w-]+)/,
      (option) => Promise.all(added.map((server) => kafka.format(server, option).then(() => kafka.start(server)))),
    ],
    [
      /^run (kafka-metadata-quorum\.sh) (\S+) for one new controller at a time/,
      async (tool, command) => {
        for (const server of added) await kafka.tool(tool, '--command-config', kafka.configure(server), command);
      },
    ],
    [/^set (.*)/, (settings) => setAll(kafka, settings)],
    [/^run (kafka-configs\.sh [^,]*)/, (command) => kafka.rollingRestart().then(() => kafka.tool(command))],
  ]);
  const topicSteps = await growDeclaredTopic(kafka);
  await write(kafka, 'created-later');
  const topics = await describeTopics(kafka);
  const weak = topics.filter(({ replicas, minInSync }) => replicas !== 3 || minInSync !== 2);
  expected(topics.length === 4 && weak.length === 0, `the topics are ${JSON.stringify(topics)}`);

  await kafka.stop(first, 'SIGKILL');
  await write(kafka, 'orders');
  const [next] = await read(kafka, 'orders', 'billing', RECORDS / 2);
  expected(Number(next) === RECORDS / 2, `the group continues at ${next}`);
  const records = [
    ...(await read(kafka, 'orders', 'audit', 2 * RECORDS)),
    ...(await read(kafka, 'logs', 'audit', RECORDS)),
  ];
  return { steps: clusterSteps + topicSteps, records: records.length };
}

/** A Job has created a topic with one replica, on the first of three brokers. */
async function growDeclaredTopic(kafka: Kafka): Promise<number> {
  await kafka.tool('kafka-topics.sh --create --topic logs --replica-assignment 1 --config min.insync.replicas=1');
  await write(kafka, 'logs');
  const objects = [
    manifest(Object.fromEntries(kafka.settings), 3),
    job(['kafka-topics.sh', '--create', '--topic', 'logs', '--replication-factor', '1']),
  ];
  return follow(printedAdvice(kafka.machine.stage, 'volume-loss', ...objects), [
    ...reassignment(kafka),
    [/^run (kafka-configs\.sh .*)/, (command) => kafka.tool(command.replace('<topic>', 'logs'))],
    [/^declare the topic/, () => {}],
  ]);
}

/** A negative control: only the settings of the manifest are changed. */
export async function settingsOnly(kafka: Kafka): Promise<Figures> {
  await startWithRecords(kafka);
  setAll(kafka, printedAdvice(kafka.machine.stage, 'volume-loss', manifest(SINGLE_SERVER, 1)).change);
  await kafka.rollingRestart();
  const [{ replicas, minInSync }] = await describeTopics(kafka);
  expected(replicas === 1 && minInSync === 1, `the topic has ${replicas} replicas, and needs ${minInSync} in sync`);
  return { broken: 1 };
}

/** A negative control: the static list of voters grows, and the new pods start while the first one restarts. */
export async function emptyVoters(kafka: Kafka): Promise<Figures> {
  const [first, ...added] = kafka.servers;
  await startWithRecords(kafka);
  kafka.settings.set(VOTERS, staticVoters(kafka, 3));
  await kafka.stop(first, 'SIGTERM');
  await Promise.all(added.map((server) => kafka.format(server).then(() => kafka.start(server))));
  expected((await describeTopics(kafka)).length === 0, 'the cluster has kept its topic');
  return { lost: RECORDS };
}

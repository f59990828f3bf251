// Experiments with the Job of an existing cluster, against one broker.
import { chmodSync } from 'fs';
import { dirname, join } from 'path';
import { declareTopics, LOGIN_SECRET, TopicProgram } from './declaration';
import { Kafka } from '../../../advice/kafka-cluster';
import { installKafka, KAFKA_VERSION } from '../../../advice/kafka-programs';
import { Machine } from '../../../advice/processes';
import { Outcome } from '../../../grant-histories/stage';
import { expected } from '../../../harness/guarantees/broken';
import { Figures } from '../../../harness/record';
import { toolsOf } from '../../../images/kafka/tools';

/** Starts a broker, and writes the scripts of the tools that the Job calls. */
export async function startBroker(machine: Machine): Promise<Kafka> {
  const programs = await installKafka();
  const kafka = await Kafka.create(machine, programs);
  const [server] = kafka.servers;
  kafka.settings.set('process.roles', 'broker,controller');
  kafka.settings.set('controller.quorum.voters', `${server.id}@${server.controller}`);
  await kafka.format(server);
  await kafka.start(server);
  for (const tool of ['kafka-topics', 'kafka-configs']) {
    const java = `${programs.java} -Xmx256m $KAFKA_JVM_PERFORMANCE_OPTS -cp '${programs.classPath}'`;
    const script = `#!/bin/sh\nexec ${java} ${toolsOf(KAFKA_VERSION)[tool].class} "$@"\n`;
    chmodSync(join(machine.stage.write('kafka/bin', { [`${tool}.sh`]: script }), `${tool}.sh`), 0o755);
  }
  machine.stage.secrets.set(LOGIN_SECRET, { password: 'unused' });
  return kafka;
}

/** `created`: the lines of the record of the topics that the program has created. */
function sync({ machine: { stage }, servers }: Kafka, program: TopicProgram, created = ''): Promise<Outcome> {
  stage.configMaps.set('events-kafka-created', { topics: Buffer.from(created).toString('base64') });
  const objects = declareTopics(servers[0].broker, program);
  return stage.runJob(objects, 'sync', () => ({ KAFKA_HOME: dirname(stage.write('kafka/bin')), WAIT_SECONDS: '300' }));
}

/** A declared setting may be a default of the foreign topic. */
export async function defaults(kafka: Kafka): Promise<Figures> {
  await kafka.tool('kafka-topics.sh --create --topic ledger --config retention.ms=-1');
  const refused = await sync(kafka, { ledger: { 'cleanup.policy': 'compact', 'segment.ms': '604800000' } });
  const lacking = [...refused.out.matchAll(/lacks the setting (\S+)\./g)].map(([, setting]) => setting);
  expected(refused.code === 3 && lacking.join() === 'cleanup.policy=compact', refused.out + refused.err);
  const accepted = await sync(kafka, { ledger: { 'cleanup.policy': 'delete', 'retention.ms': '-1' } });
  expected(accepted.code === 0, accepted.out + accepted.err);
  return { rejected: 1 };
}

/** The heartbeat topic of an earlier release loses `segment.ms`. */
export async function heartbeat(kafka: Kafka): Promise<Figures> {
  const topic = '--topic heartbeat.cdc';
  await kafka.tool(`kafka-topics.sh --create ${topic} --config retention.ms=3600000 --config segment.ms=3600000`);
  const { code, out, err } = await sync(kafka, { hasCapture: true }, 'heartbeat.cdc - retention.ms segment.ms\n');
  expected(code === 0, out + err);
  const description = await kafka.tool(`kafka-topics.sh --describe ${topic}`);
  expected(description.includes('retention.ms=3600000') && !description.includes('segment.ms'), description);
  return { changes: 1 };
}

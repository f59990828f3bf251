// The start and the idle use of Kafka.
import { LocalCluster } from '../../harness/cluster/cluster';
import { recorder } from '../../harness/record';
import { KafkaWorld, PATIENCE_SECONDS } from '../../systems/kafka/world';
import { KAFKA } from '../declarations/kafka';
import { idle, install, Subject } from '../experiments';

const record = recorder('performance-kafka', true);
let world: KafkaWorld;
let subject: Subject;

beforeAll(async () => {
  const cluster = await LocalCluster.join(process.env.CONFORMANCE_RUN!);
  world = new KafkaWorld(cluster.api, KAFKA);
  subject = {
    cluster,
    namespace: world.namespace,
    apply: () => world.apply(),
    firstWrite: () => world.writer.goesOn(PATIENCE_SECONDS).then(() => world.writer.acknowledged[0].at),
    settled: () => world.jobDone().then(() => world.allReady()),
  };
});

afterAll(async () => {
  await world?.remove();
  world?.api.close();
});

test('the cluster is installed, and a client writes', () => record('install', () => install(subject)));

test('the cluster is idle', () => record('idle', () => idle(subject)));

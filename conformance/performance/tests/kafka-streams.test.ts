// The start and the idle use of a Kafka Streams program.
import { LocalCluster } from '../../harness/cluster/cluster';
import { recorder } from '../../harness/record';
import { INSTALLED, NAMESPACE } from '../../systems/kafka-streams/declaration';
import { StreamsWorld } from '../../systems/kafka-streams/world';
import { idle, install, Subject } from '../experiments';

const record = recorder('performance-kafka-streams', true);
let world: StreamsWorld;
let subject: Subject;

async function firstWrite() {
  await world.watch();
  await world.caughtUp();
  return world.totals.all[0].at;
}

beforeAll(async () => {
  const cluster = await LocalCluster.join(process.env.CONFORMANCE_RUN!);
  world = new StreamsWorld(cluster);
  await world.installKafka(INSTALLED);
  subject = {
    cluster,
    namespace: NAMESPACE,
    apply: () => world.apply(INSTALLED),
    firstWrite,
    settled: async () => (await world.settled(1)).map(({ pod }) => pod),
  };
});

afterAll(async () => {
  await world?.remove();
  world?.api.close();
});

test('the program is installed, and a client reads its output', () => record('install', () => install(subject)));

test('the program is idle', () => record('idle', () => idle(subject)));

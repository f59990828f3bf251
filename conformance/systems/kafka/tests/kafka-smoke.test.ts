// A short test of Kafka, which runs after every change: installation, a rolling restart, and a killed broker.
import { clusterOfThisRun, Ground, testWithPower } from '../../../harness/ground';
import { recorder } from '../../../harness/record';
import { killOne } from '../experiments/crashes';
import { install } from '../experiments/installation';
import { roll } from '../experiments/maintenance';
import { KafkaWorld } from '../world';
import { THREE } from '../worlds';

const record = recorder('kafka-smoke', true);
let ground: Ground;
let world: KafkaWorld;

beforeAll(async () => {
  ground = await clusterOfThisRun();
  world = new KafkaWorld(ground.api, {
    ...THREE,
    namespace: ground.namespace('smoke'),
    zones: ground.zones,
    kubernetesVersion: ground.kubernetesVersion,
  });
});

afterAll(async () => {
  await world?.remove();
  ground?.api.close();
});

test('three brokers and three controllers are installed and Ready', async () => {
  await record('install', () => install(world));
});

test('the brokers restart one at a time while clients write, and no acknowledged message is lost', async () => {
  await world.jobDone();
  await record('roll', () => roll(world, ['broker']));
});

testWithPower('a broker is killed while clients write, and no acknowledged message is lost', async () => {
  await record('kill', () => killOne(ground.local!, world, 'broker', 1));
});

// Tests the alerts with the metrics of the JMX exporter in real servers.
import * as fs from 'fs';
import * as os from 'os';
import * as path from 'path';
import { clusterOfThisRun, Ground } from '../../../harness/ground';
import { recorder } from '../../../harness/record';
import { install } from '../experiments/installation';
import { silent, twoGone, withoutOperator } from '../experiments/watching';
import { KafkaWorld } from '../world';
import { WATCHED } from '../worlds';

const record = recorder('kafka-watched', true);
const scratch = fs.mkdtempSync(path.join(os.tmpdir(), 'conformance-watched-'));
let ground: Ground;
let world: KafkaWorld;

beforeAll(async () => {
  ground = await clusterOfThisRun();
  world = new KafkaWorld(ground.api, WATCHED, withoutOperator);
});

afterAll(async () => {
  await world?.remove();
  ground?.api.close();
  fs.rmSync(scratch, { recursive: true, force: true });
});

test("three brokers and three controllers with the exporter's agent are installed and Ready", async () => {
  await record('install', async () => {
    const figures = await install(world);
    await world.jobDone();
    await world.writer.goesOn(120);
    return figures;
  });
});

test('the metrics of a healthy cluster include all that the alerts need, and no alert fires', async () => {
  await record('well', () => silent(world, scratch));
});

test('four alerts fire with the right numbers while two brokers are missing', async () => {
  await record('two-gone', () => twoGone(world, scratch));
});

test('no alert fires after both brokers have returned', async () => {
  await record('back', () => silent(world, scratch));
});

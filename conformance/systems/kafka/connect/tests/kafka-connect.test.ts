// Replaying the topic of a capture gives exactly its table, and the reader of a mirrored topic outlives its source.
import { Server } from 'http';
import { LocalCluster } from '../../../../harness/cluster/cluster';
import { recorder } from '../../../../harness/record';
import { alerts, stalled } from '../alerts';
import { CapturedTable } from '../captured-table';
import { CAPTURED, declare, NAMESPACE } from '../declaration';
import { builtinTable, guard, install, killWorker, remove, restartDatabase, suspend } from '../experiments';
import { MovingReader } from '../mirror';
import { DEBEZIUM, FILES, serve } from '../plugin';
import { restartSink } from '../sink';
import { ConnectWorld } from '../world';

const record = recorder('kafka-connect', false);
let cluster: LocalCluster;
let world: ConnectWorld;
let table: CapturedTable;
let reader: MovingReader;
let plugins: Server;

beforeAll(async () => {
  cluster = await LocalCluster.join(process.env.CONFORMANCE_RUN!);
  plugins = await serve(DEBEZIUM, FILES);
  world = new ConnectWorld(cluster, NAMESPACE);
  table = builtinTable(world);
  reader = new MovingReader(world);
  await record('install', () => install(world, table, declare(CAPTURED)));
});
afterAll(async () => {
  plugins?.close();
  if (table) {
    table.replay.closed = true;
  }
  await world?.remove();
  cluster?.api.close();
});

test('a mirror copies each record once', () => record('mirror', () => reader.copy()));

test('alerts fire for a failed task and for a mirror that finds no topic', () => record('alerts', () => alerts(world)));

test('a failed sink is restarted, and writes all records', () => record('sink', () => restartSink(world)));

describe('the topic of a capture', () => {
  test('gives exactly the table after its worker is killed', () =>
    record('kill-worker', () => killWorker(world, table)));

  test('gives exactly the table after its database has restarted', () =>
    record('restart-database', () => restartDatabase(world, table)));

  test('gives exactly the table after it was suspended', () => record('suspend', () => suspend(world, table)));
});

describe('the workers', () => {
  test('admit their own Jobs and no other pod, and store no password', () => record('guard', () => guard(world)));

  test('leave neither a connector nor a slot of a removed capture', () => record('remove', () => remove(world, table)));
});

test('a reader continues at the target of a mirror without a gap after the source is lost', () =>
  record('lose-source', () => reader.loseSource()));

test('an alert fires for the mirror of the lost source', () => record('stalled', () => stalled(world)));

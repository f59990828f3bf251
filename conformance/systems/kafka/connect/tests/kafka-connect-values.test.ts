// A captured row is the row: seeded tables go through Debezium, and are compared value by value.
import { Server } from 'http';
import { LocalCluster } from '../../../../harness/cluster/cluster';
import { recorder } from '../../../../harness/record';
import { DEBEZIUM, JDBC, serve } from '../plugin';
import { NAMESPACE } from '../values/declaration';
import { CapturedValues } from '../values/experiments';
import { ConnectWorld } from '../world';

const record = recorder('kafka-connect-values', false);
let cluster: LocalCluster;
let world: ConnectWorld;
let values: CapturedValues;
let plugins: Server;

beforeAll(async () => {
  cluster = await LocalCluster.join(process.env.CONFORMANCE_RUN!);
  plugins = await serve(DEBEZIUM, JDBC);
  world = new ConnectWorld(cluster, NAMESPACE, 1);
  values = new CapturedValues(world);
  await record('install', () => values.install());
});
afterAll(async () => {
  plugins?.close();
  await world?.remove();
  cluster?.api.close();
});

test('each record has the values of its row', () => record('every-change', () => values.everyChange()));

test('a compacted topic with whole rows gives the table', () => record('compacted', () => values.compacted()));

test('the defaults of Kafka and PostgreSQL lose NULLs and large values', () =>
  record('defaults', () => values.control()));

test('a snapshot of wide rows ends no worker', () => record('wide-rows', () => values.wideRows()));

test('a JDBC sink rebuilds a table, although the Secret of another connector is missing', async () => {
  await record('missing-secret', () => values.missingSecret());
  await record('jdbc-sink', () => values.sink());
});

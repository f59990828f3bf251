// Replaying the topic of a capture gives exactly its table on CloudNativePG, after maintenance and failures of all
// three systems.
import { Server } from 'http';
import { LocalCluster } from '../../../../harness/cluster/cluster';
import { KubeObject } from '../../../../harness/kubernetes/api';
import { namespaceOf } from '../../../../harness/kubernetes/namespace';
import { recorder } from '../../../../harness/record';
import { InstalledCloudNativePg } from '../../../postgresql/cloudnative-pg/operator';
import { EVENTS } from '../declaration';
import { install, killWorker } from '../experiments';
import { declare, NAMESPACE, WITH_CONTROL } from '../failover/declaration';
import { killPrimary, rollDatabase, rollKafka, rollWorkers, snapshotAgain, switchOver } from '../failover/experiments';
import { missingStandby, readControl, withoutCronJob, withoutFailoverSlot } from '../failover/traps';
import { FailoverWorld } from '../failover/world';
import { DEBEZIUM, serve } from '../plugin';
import { Replay } from '../replay';

const record = recorder('kafka-connect-failover', false);
let cluster: LocalCluster;
let operator: InstalledCloudNativePg;
let world: FailoverWorld;
let plugins: Server;
let first: KubeObject;
let control: Replay;

beforeAll(async () => {
  cluster = await LocalCluster.join(process.env.CONFORMANCE_RUN!);
  plugins = await serve(DEBEZIUM);
  operator = new InstalledCloudNativePg(cluster.api);
  world = new FailoverWorld(cluster);
  const objects = declare(WITH_CONTROL);
  // Kafka takes longest, so it starts before the operator.
  await cluster.api.applyAll([
    namespaceOf(NAMESPACE),
    ...objects.filter(({ metadata }) => metadata.name.startsWith(EVENTS)),
  ]);
  await operator.install([NAMESPACE]);
  await record('install', () => install(world, world.table, objects));
  first = await world.db.primary();
  control = await readControl(world);
});
afterAll(async () => {
  plugins?.close();
  await world?.remove();
  await operator?.remove();
  cluster?.api.close();
});

// A standby needs a minute or two for its first copy of a slot, and for the copy that replaces its own. Experiments
// that need no copy run meanwhile.
test('the topic gives the table after its worker is killed', () =>
  record('kill-worker', () => killWorker(world, world.table)));

test('the topic gives the table after a switchover', () => record('switchover', () => switchOver(world)));

test('control: a capture without a failover slot has lost changes in it', () =>
  record('no-failover-slot', () => withoutFailoverSlot(world, control)));

test('the topic gives the table after a rolling restart of the workers', () =>
  record('roll-workers', () => rollWorkers(world)));

test('the topic gives the table after a switchover back', () => record('switch-back', () => switchOver(world, first)));

test('the topic gives the table after the primary is killed', () => record('kill-primary', () => killPrimary(world)));

test('the topic gives the table after a rolling restart of PostgreSQL', () =>
  record('roll-database', () => rollDatabase(world)));

test('changes wait for a missing standby, and none is lost', () =>
  record('missing-standby', () => missingStandby(world)));

test('snapshotAgain replaces the slot, and copies all rows', () =>
  record('snapshot-again', () => snapshotAgain(world)));

test('the topic gives the table after a rolling restart of Kafka', () => record('roll-kafka', () => rollKafka(world)));

test('control: without the CronJob, the second switchover loses the slot', () =>
  record('no-cron-job', () => withoutCronJob(world)));

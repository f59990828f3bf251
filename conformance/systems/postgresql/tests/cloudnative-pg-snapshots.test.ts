// Volume snapshots on the real CloudNativePG, with the CSI hostpath driver.
import { startCsiDriver, stopCsiDriver } from '../../../harness/cluster/csi';
import { recorder } from '../../../harness/record';
import { Prometheus } from '../../../harness/watching/prometheus';
import * as snapshots from '../cloudnative-pg/experiments/snapshots';
import { OperatorFixture } from '../cloudnative-pg/fixture';
import { declareWithSnapshots, SNAPSHOTS } from '../cloudnative-pg/snapshot-declaration';

const record = recorder('cloudnative-pg-snapshots', false);
const fixture = new OperatorFixture();
let world: snapshots.SnapshotWorld;

beforeAll(async () => {
  // The operator looks for the CRDs of snapshots only at its start.
  await startCsiDriver(fixture.cluster);
  world = new snapshots.SnapshotWorld(fixture.cluster, SNAPSHOTS);
  fixture.addTeardown(() => world.remove().then(() => stopCsiDriver(fixture.cluster)));
  await fixture.operator.install([SNAPSHOTS.namespace]);
  await world.install();
});

test('the schedule takes snapshots', () => record('scheduled', () => snapshots.takeSnapshots(world)));

test('a failed and a missing snapshot alert', async () => {
  const prometheus = new Prometheus(fixture.cluster, SNAPSHOTS.namespace, 19_390);
  await prometheus.start(declareWithSnapshots());
  await record('alerts', () => snapshots.failSnapshot(world, prometheus)).finally(() => prometheus.stop());
});

test('old snapshots are deleted', () => record('retention', () => snapshots.deleteOldSnapshots(world)));

test('a new standby starts from the snapshot', () => record('standby', () => snapshots.addStandby(world)));

test('a restore has the later rows', () => record('restore', () => snapshots.restoreSnapshot(world)));

test('a restore without the WAL fails', () => record('no-wal', () => snapshots.restoreWithoutWal(world)));

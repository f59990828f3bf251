// Tests the probes, alerts and runbooks of PostgreSQL on CloudNativePG with faults that don't end by themselves.
import { LocalCluster } from '../../../harness/cluster/cluster';
import { removeDisks, useDisks } from '../../../harness/cluster/disks';
import { clusterOfThisRun } from '../../../harness/ground';
import { recorder } from '../../../harness/record';
import { HANGING } from '../cloudnative-pg/declaration';
import { gapsInMetrics } from '../cloudnative-pg/experiments/alerts';
import { CloudNativePgHangs } from '../cloudnative-pg/experiments/hangs';
import { OperatedCluster } from '../cloudnative-pg/gray-failures';

const record = recorder('cloudnative-pg-hangs', true);
let cluster: LocalCluster;
let installation: OperatedCluster;
let hangs: CloudNativePgHangs;

beforeAll(async () => {
  cluster = (await clusterOfThisRun()).local!;
  installation = new OperatedCluster(cluster, HANGING);
  hangs = new CloudNativePgHangs(cluster, installation);
  useDisks(cluster.parts.folder, HANGING.namespace);
  await installation.install();
});

afterAll(async () => {
  await installation.remove();
  removeDisks(cluster.parts.folder, HANGING.namespace);
  cluster.api.close();
});

test('a gap in the metrics of the standbys does not delay the alert for their primary', () =>
  record('gaps', () => gapsInMetrics(installation.world)));

test('a frozen primary is killed, and writes continue without a person', () =>
  record('frozen', () => hangs.frozenPrimary()));

test('an alert names a frozen server beside a running instance manager, and its runbook unblocks the commits', () =>
  record('frozen-server', () => hangs.frozenServer()));

test('an alert names a primary with a hung volume, and its runbook unblocks the commits', () =>
  record('hung-disk', () => hangs.blockedPrimary('hung-disk', 'PostgresDiskStalled')));

test('an alert names a primary that is cut off from all pods, and its runbook unblocks the commits', () =>
  record('isolated', () => hangs.blockedPrimary('partition', 'PostgresPrimaryIsolated')));

test('no alert names the primary while a standby is cut off', () =>
  record('isolated-standby', () => hangs.isolatedStandby()));

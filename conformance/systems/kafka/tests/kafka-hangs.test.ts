// Tests the probes, the preStop hook and the runbooks of Kafka with faults that don't end by themselves.
import { dropIncomingConnections } from '../../../gray-failures/faults';
import { LocalCluster } from '../../../harness/cluster/cluster';
import { removeDisks, useDisks } from '../../../harness/cluster/disks';
import { clusterOfThisRun } from '../../../harness/ground';
import { recorder } from '../../../harness/record';
import { KafkaHangs, OBSERVED_SECONDS } from '../experiments/hangs';
import { withoutOperator } from '../experiments/watching';
import { KafkaInstallation } from '../gray-failures';
import { KafkaWorld } from '../world';
import { HANGING } from '../worlds';

const record = recorder('kafka-hangs', true);
let cluster: LocalCluster;
let world: KafkaWorld;
let hangs: KafkaHangs;

beforeAll(async () => {
  cluster = (await clusterOfThisRun()).local!;
  world = new KafkaWorld(cluster.api, HANGING, withoutOperator);
  hangs = new KafkaHangs(cluster, world);
  useDisks(cluster.parts.folder, world.namespace);
  await new KafkaInstallation(world).install();
});

afterAll(async () => {
  await world.remove();
  removeDisks(cluster.parts.folder, world.namespace);
  cluster.api.close();
});

test('a frozen broker becomes not Ready, and is restarted', () =>
  record('frozen-broker', () => hangs.frozen('broker')));

test('a frozen controller becomes not Ready, and is restarted', () =>
  record('frozen-controller', () => hangs.frozen('active-controller')));

test('a slow broker stays Ready', () => record('slow', () => hangs.slow('broker', OBSERVED_SECONDS)));

test('all members stay Ready without a quorum', () =>
  record('lost-quorum', () => hangs.lostQuorum((members) => members.filter(({ group }) => group === 'controller'))));

test('a long recovery is not interrupted', () =>
  record('long-recovery', () => hangs.longRecovery('broker', OBSERVED_SECONDS)));

test('an alert names a broker that is cut off from its peers, and its runbook unblocks the partitions', () =>
  record('isolated', () => hangs.blockedLeader('partition-from-peers', 'KafkaBrokerIsolated')));

test('the same holds if only the connections to that broker hang', () =>
  record('unreachable', () => hangs.blockedLeader(dropIncomingConnections, 'KafkaBrokerIsolated')));

test('a healthy broker delays its stop while another is cut off', () =>
  record('healthy-deleted', () => hangs.healthyBrokerIsDeleted()));

test('an alert names a broker with a hung volume, and its runbook unblocks the partitions', () =>
  record('hung-disk', () => hangs.blockedLeader('hung-disk', 'KafkaBrokerStalled')));

test('the preStop hooks do not delay an uninstall', () => record('uninstall', () => hangs.uninstall()));

// Tests the probes of Cassandra, and the alert and runbook for a disk that keeps hanging.
import { Hangs } from '../../../gray-failures/hangs';
import { Installation } from '../../../gray-failures/target';
import { LocalCluster } from '../../../harness/cluster/cluster';
import { removeDisks, useDisks } from '../../../harness/cluster/disks';
import { clusterOfThisRun } from '../../../harness/ground';
import { recorder } from '../../../harness/record';
import { PATIENCE_SECONDS } from '../client';
import { HANGING } from '../declaration';
import { rulesOf, scrapeMembers } from '../experiments/alerts';
import { CASSANDRA_TARGET, ringInstallation } from '../gray-failures';
import { CassandraWorld } from '../world';

/** The duration of a control. Eight failed liveness probes take at most 135 s. */
const OBSERVED_SECONDS = 150;

const { namespace } = HANGING;
const record = recorder('cassandra-hangs', true);
let cluster: LocalCluster;
let installation: Installation;
let hangs: Hangs;

beforeAll(async () => {
  cluster = (await clusterOfThisRun()).local!;
  const world = new CassandraWorld(cluster, HANGING);
  installation = ringInstallation(world);
  hangs = new Hangs(cluster, {
    ...CASSANDRA_TARGET,
    namespace,
    installation,
    rules: rulesOf(world),
    blamingAlerts: ['CassandraMemberStalled'],
    scrape: ({ pod }) => scrapeMembers(world, [pod]),
  });
  useDisks(cluster.parts.folder, namespace);
  await installation.install();
});

afterAll(async () => {
  await installation.remove();
  removeDisks(cluster.parts.folder, namespace);
  cluster.api.close();
});

test('an alert names a member whose volume hangs, and writes continue when its pod is deleted', () =>
  record('hung-disk', () =>
    hangs.blamed('hung-disk', 'member', 'CassandraMemberStalled', async ({ pod }, writes) => {
      await writes.goesOn(PATIENCE_SECONDS);
      await cluster.api.delete(
        { apiVersion: 'v1', kind: 'Pod', metadata: { name: pod, namespace } },
        { gracePeriodSeconds: 1 },
      );
      await writes.goesOn(PATIENCE_SECONDS);
      return {};
    }),
  ));

test('all members stay Ready without a quorum', () =>
  record('lost-quorum', () => hangs.lostQuorum((members) => members.slice(0, 2))));

test('a slow member stays Ready', () => record('slow', () => hangs.slow('member', OBSERVED_SECONDS)));

test('a long recovery is not interrupted', () =>
  record('long-recovery', () => hangs.longRecovery('member', OBSERVED_SECONDS)));

// Two rings at the same time, because members that join or restart mostly wait.
import { LocalCluster } from '../../../harness/cluster/cluster';
import { recorder } from '../../../harness/record';
import { SHRINKING, UPGRADING } from '../declaration';
import { useAuthority } from '../experiments/access';
import { install } from '../experiments/installation';
import { reduceGrant, restoreGrant } from '../experiments/own-tables';
import { decommission, growAndDelete, skipDecommission } from '../experiments/shrinking';
import { upgrade } from '../experiments/upgrading';
import { withWorld } from '../world';
import { CassandraVersion } from 'cdk8s-data';

const record = recorder('cassandra-changes', false),
  TIMEOUT = 3_600_000;

// Concurrent tests start before beforeAll() has ended.
const cluster = LocalCluster.join(process.env.CONFORMANCE_RUN!);
afterAll(async () => (await cluster).api.close());

test.concurrent(
  'a ring grows and shrinks, and loses no member that owns data',
  async () =>
    withWorld(await cluster, SHRINKING, [], async (world) => {
      await install(world);
      await record('grow', () => growAndDelete(world));
      await record('not-decommissioned', () => skipDecommission(world));
      await record('decommission', () => decommission(world));
    }),
  TIMEOUT,
);

test.concurrent(
  'a ring gets a patch version, and its grants change',
  async () =>
    withWorld(await cluster, UPGRADING, [], async (world) => {
      await install(world);
      await record('upgrade', () => upgrade(world, CassandraVersion.V5_0_9.version));
      await record('reduced-grant', () => reduceGrant(world));
      await record('restored-grant', () => restoreGrant(world));
      await record('authority', () => useAuthority(world));
    }),
  TIMEOUT,
);

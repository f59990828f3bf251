// Two rings at the same time, because members that join mostly wait.
import { LocalCluster } from '../../../harness/cluster/cluster';
import { GATES } from '../../../harness/cluster/control-plane';
import { recorder } from '../../../harness/record';
import { DISKS, GROWING } from '../declaration';
import { inSamePod, loseClaimWhileStopped, loseDisk, withInterruption } from '../experiments/disks';
import { grow, install } from '../experiments/installation';
import { withWorld } from '../world';

const record = recorder('cassandra-disks', false),
  TIMEOUT = 3_600_000;

// Concurrent tests start before beforeAll() has ended.
const cluster = LocalCluster.join(process.env.CONFORMANCE_RUN!);
afterAll(async () => (await cluster).api.close());

test.concurrent(
  'no row is lost if each disk is lost in turn',
  async () =>
    withWorld(await cluster, DISKS, [], async (world) => {
      await record('install', () => install(world));
      await record('empty-disk-0', () => loseDisk(world, 0, inSamePod));
      await record('empty-disk-0-again', () => loseDisk(world, 0, inSamePod));
      await record('empty-disk-1', () => loseDisk(world, 1, withInterruption));
      await record('empty-disk-2', () => loseClaimWhileStopped(world, 2));
    }),
  TIMEOUT,
);

test.concurrent(
  'the ring grows from three members to six',
  async () =>
    withWorld(await cluster, GROWING, [], async (world) => {
      await install(world);
      await world.cluster.growTo(6, GATES);
      await record('three-to-six', () => grow(world, 6));
    }),
  TIMEOUT,
);

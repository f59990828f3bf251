// Backups and restore drills. Most of the time is spent waiting for pods, so the three clusters run at the same time.
import { LocalCluster } from '../../harness/cluster/cluster';
import { recorder } from '../../harness/record';
import { InstalledCloudNativePg } from '../../systems/postgresql/cloudnative-pg/operator';
import { ARCHIVE, Declaration, DUMPS, VALKEY } from '../declaration';
import { drillArchive, drillDumps } from '../postgresql';
import * as valkey from '../valkey';
import { BackupWorld } from '../world';

const record = recorder('backups', false);
const worlds: BackupWorld[] = [];
let cluster: LocalCluster;
let operator: InstalledCloudNativePg | undefined;

beforeAll(async () => {
  cluster = await LocalCluster.join(process.env.CONFORMANCE_RUN!);
});

afterAll(async () => {
  await Promise.all(worlds.map((world) => world.remove()));
  await operator?.remove();
  cluster?.api.close();
});

/** Prints a failure at once, because Jest reports it only when all tests have ended. */
function inWorld(declaration: Declaration, run: (world: BackupWorld) => Promise<void>): () => Promise<void> {
  return async () => {
    const world = new BackupWorld(cluster, declaration);
    worlds.push(world);
    await run(world).catch((error) => {
      process.stdout.write(`${world.namespace}: ${error.stack}\n`);
      throw error;
    });
  };
}

test.concurrent(
  'Valkey is backed up and drilled, and starts on empty volumes only from its newest backup',
  inWorld(VALKEY, async (world) => {
    await record('valkey-backup', () => valkey.backUp(world));
    await valkey.drillSnapshots(world, record);
    await record('valkey-volumes-lost', () => valkey.loseAllVolumes(world));
    await record('valkey-cluster-lost', () => valkey.loseCluster(world));
    await record('valkey-forgotten-restore', () => valkey.forgetRestore(world));
    await record('valkey-restore', () => valkey.restore(world));
    await record('valkey-used-word', () => valkey.useWordTwice(world));
  }),
);

test.concurrent(
  'the drill of dumps passes only with a sound and recent one',
  inWorld(DUMPS, (world) => drillDumps(world, record)),
);

test.concurrent(
  'the drill of an archive passes only with a sound and recent one',
  inWorld(ARCHIVE, async (world) => {
    operator = new InstalledCloudNativePg(cluster.api);
    await operator.install([world.namespace]);
    await drillArchive(world, record);
  }),
);

// Valkey as a cache, with volumes, as one instance that grows, and with the image of Redis.
import { LocalCluster } from '../../../harness/cluster/cluster';
import { Figures, recorder } from '../../../harness/record';
import { rejectSentinel } from '../busy-loop';
import { CACHE, REDIS, SINGLE, SINGLE_STORE, STORE, TUNED, ValkeyDeclaration } from '../declaration';
import { continueWithoutMissing, restore } from '../documented';
import { emptyPrimary, killPrimary, loseZone, partition, stopAll } from '../failures';
import { longScript, overwrite } from '../limits';
import { changeUsers, drain, handOver, install, overfill, renew, roll, scale, useGrant } from '../maintenance';
import { moveIn, OLD_VALKEY } from '../moving-in';
import { changePassword, useAuthority } from '../outsider';
import { stalls } from '../stalls';
import { ValkeyWorld } from '../world';

let cluster: LocalCluster;

beforeAll(async () => {
  cluster = await LocalCluster.join(process.env.CONFORMANCE_RUN!);
});
afterAll(() => cluster?.api.close());

/** Installs a cluster, and runs the experiments on it one after the other. */
function experiments(
  title: string,
  installation: string,
  declaration: ValkeyDeclaration,
  all: [string, string, (world: ValkeyWorld) => Promise<Figures>][],
): void {
  describe(title, () => {
    const record = recorder('valkey', true);
    let world: ValkeyWorld;
    beforeAll(() => record(installation, () => install((world = new ValkeyWorld(cluster, declaration)))));
    afterAll(() => world.remove());
    for (const [name, claim, experiment] of all) {
      test(claim, () => record(name, () => experiment(world)));
    }
  });
}

experiments('a cache of three', 'install', CACHE, [
  ['grant', 'a workload can do what was granted and nothing else', useGrant],
  ['renew', 'a renewed certificate is used without a restart', renew],
  ['rejected', 'a Sentinel whose connections were rejected leaves its busy loop', rejectSentinel],
  ['handover', 'no client without a timeout hangs after a handover', handOver],
  ['roll', 'a rolling restart loses no acknowledged write', roll],
  ['drain', "a drain of the primary's node loses no acknowledged write", drain],
  ['kill', 'a killed primary that restarts empty does not wipe its replicas', killPrimary],
  ['partition', 'a primary that is cut off soon refuses writes', partition],
  ['zone', "writes continue without the primary's node and zone", loseZone],
  ['overfill', 'a full cache evicts keys, and survives a copy to a replica', overfill],
]);

experiments('three with volumes', 'install-volumes', STORE, [
  ['empty-disk', 'a primary with an emptied volume does not wipe its replicas', emptyPrimary],
  ['all-stopped', 'the data survives a crash of all pods', (world) => stopAll(world, false)],
  [
    'all-stopped-empty-disk',
    'the data survives a crash of all pods in which the primary loses its volume',
    (world) => stopAll(world, true),
  ],
  ['missing-server', 'the documented commands continue without a missing server', continueWithoutMissing],
]);

test('slow disks and scripts cause no refusal of a write', () =>
  recorder('valkey', false)('stalls', () => stalls(cluster, { ...STORE, namespace: 'stalled' })));

experiments('three with small volumes and further options', 'install-tuned', TUNED, [
  ['authority', 'caSecretName verifies the servers, and its key has no rights', useAuthority],
  ['password', 'the password of one user is changed without a restart', changePassword],
  ['long-script', 'a script that is shorter than failoverAfter causes no failover', longScript],
  ['handover-tuned', 'a handover works with a long failoverAfter', handOver],
  ['small-volume', 'overwritten keys fit on a volume of twice maxmemory', overwrite],
]);

experiments('one instance', 'install-single', SINGLE, [
  ['users', 'users are added and removed without a restart', changeUsers],
  ['bitnami', 'the documented commands move the data of a Bitnami release', (world) => moveIn(world, OLD_VALKEY)],
  ['one-to-three', 'it grows to three pods without a loss', (world) => scale(world, 3)],
  ['three-to-five', 'it grows to five pods without a loss', (world) => scale(world, 5)],
  ['five-to-three', 'it shrinks to three pods without a loss', (world) => scale(world, 3)],
]);

experiments('one instance with a volume', 'install-single-volume', SINGLE_STORE, [
  ['restore', 'the documented commands restore a backup', restore],
]);

experiments('Redis 7.2', 'install-redis', REDIS, [
  ['rejected-redis', 'a Sentinel of Redis leaves its busy loop', rejectSentinel],
  ['drain-redis', 'the primary hands over without a loss', drain],
  ['kill-redis', 'a killed primary does not wipe its replicas', killPrimary],
]);

// A ring of three members as a target of the suite `gray-failures-cassandra`.
import { PATIENCE_SECONDS } from './client';
import { CassandraDeclaration, declare, DISKS, MEMBER, MEMBERS } from './declaration';
import { nothingLost, oneRing, writesContinue } from './judge';
import { CassandraWorld } from './world';
import { restartOnFullDisks } from '../../gray-failures/schedule';
import { Installation, Target } from '../../gray-failures/target';
import { rolledOut, rolloutRestart } from '../../harness/kubernetes/rollout';

const DECLARATION: CassandraDeclaration = { ...DISKS, namespace: 'gray-cassandra', withoutReader: true };

export const CASSANDRA_TARGET: Target = {
  name: 'cassandra',
  system: 'Cassandra',
  namespace: DECLARATION.namespace,
  roles: [{ name: 'member', count: DECLARATION.replicas, container: MEMBER }],
  kept: { 'restart-on-full-disks': restartOnFullDisks('member', 'member.1', 'member.2') },
  exceptions: [],
  recoverySeconds: 2 * PATIENCE_SECONDS,
  declared: () => declare(DECLARATION),
  open: (cluster) => ringInstallation(new CassandraWorld(cluster, DECLARATION)),
};

export function ringInstallation(world: CassandraWorld): Installation {
  const { api, namespace } = world;
  return {
    async install() {
      await world.apply();
      await world.settled();
      await world.setUp();
    },
    members: async () =>
      (await world.members()).map(({ metadata: { name } }) => ({
        pod: name,
        role: 'member',
        group: 'ring',
        claim: `data-${name}`,
      })),
    async write() {
      await writesContinue(world);
      const since = Date.now();
      return {
        goesOn: (seconds, count) => writesContinue(world, seconds, count),
        judge: () => nothingLost(world, since),
      };
    },
    beginRollingRestart: () => rolloutRestart(api, namespace, MEMBERS),
    async settled(seconds) {
      await rolledOut(api, namespace, MEMBERS, seconds);
      await oneRing(world, await world.settled());
    },
    remove: () => world.remove(),
  };
}

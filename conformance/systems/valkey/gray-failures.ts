// Valkey in the suite `gray-failures`: three pods with volumes.
import { declare, SERVERS, STORE, ValkeyDeclaration } from './declaration';
import { judgeFailure } from './judge';
import { install } from './maintenance';
import { PATIENCE_SECONDS, ValkeyWorld } from './world';
import { Installation, Member, Target } from '../../gray-failures/target';
import { rolloutRestart } from '../../harness/kubernetes/rollout';

const DECLARATION: ValkeyDeclaration = { ...STORE, namespace: 'gray-valkey' };
const CONTAINERS = { container: 'server', sidecars: ['sentinel', 'proxy'] };

export async function members(world: ValkeyWorld): Promise<Member[]> {
  const primary = await world.primary();
  return (await world.pods()).map(({ metadata: { name } }) => ({
    pod: name,
    role: name === primary.metadata.name ? 'primary' : 'replica',
    group: 'servers',
    claim: `data-${name}`,
  }));
}

export function installation(world: ValkeyWorld): Installation {
  return {
    install: async () => void (await install(world)),
    members: () => members(world),
    write: async () => {
      const writer = await world.writer();
      return { goesOn: (seconds) => writer.goesOn(seconds), judge: () => judgeFailure(world, writer) };
    },
    beginRollingRestart: () => rolloutRestart(world.api, world.namespace, SERVERS),
    settled: () => world.settled(),
    remove: () => world.remove(),
  };
}

export const VALKEY_TARGET: Target = {
  name: 'valkey',
  system: 'Valkey',
  namespace: DECLARATION.namespace,
  roles: [
    { name: 'primary', count: 1, ...CONTAINERS },
    { name: 'replica', count: 2, ...CONTAINERS },
  ],
  kept: {
    'crash-without-dns': 'no-dns primary 0-35, crash primary 3',
    'two-crashes-without-dns': 'no-dns primary 0-65, crash primary 3, crash replica 20',
  },
  events: { 'crash-without-dns': 'the primary crashes during 35 s without DNS' },
  exceptions: [],
  recoverySeconds: PATIENCE_SECONDS,
  declared: () => declare(DECLARATION),
  open: (cluster) => installation(new ValkeyWorld(cluster, DECLARATION)),
};

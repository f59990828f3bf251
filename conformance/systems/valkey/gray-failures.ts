// Valkey in the suite `gray-failures-valkey`: three pods with volumes.
import { declare, SERVERS, STORE, ValkeyDeclaration } from './declaration';
import { judgeFailure } from './judge';
import { install } from './maintenance';
import { PATIENCE_SECONDS, ValkeyWorld } from './world';
import { EndFault, FaultName, FAULTS } from '../../gray-failures/faults';
import { restartOnFullDisks } from '../../gray-failures/schedule';
import { Installation, Member, Target } from '../../gray-failures/target';
import { KubeObject } from '../../harness/kubernetes/api';
import { rolloutRestart } from '../../harness/kubernetes/rollout';

const DECLARATION: ValkeyDeclaration = { ...STORE, namespace: 'gray-valkey' };
const CONTAINERS = { container: 'server', sidecars: ['sentinel', 'proxy'] };

export async function roles(world: ValkeyWorld): Promise<{ primary: KubeObject; replicas: KubeObject[] }> {
  const primary = await world.primary();
  return { primary, replicas: (await world.pods()).filter(({ metadata }) => metadata.name !== primary.metadata.name) };
}

function member({ metadata: { name } }: KubeObject, role = 'server'): Member {
  return { pod: name, role, group: 'servers', claim: `data-${name}` };
}

/** Begins a fault outside of a schedule. */
export async function inject(
  world: ValkeyWorld,
  fault: FaultName,
  pod: KubeObject,
  container = 'server',
): Promise<EndFault> {
  const { cluster, namespace } = world;
  const members = (await world.pods()).map((each) => member(each));
  return FAULTS[fault]({ cluster, namespace, member: member(pod), members, container });
}

export function installation(world: ValkeyWorld): Installation {
  return {
    install: async () => void (await install(world)),
    members: async () => {
      const { primary, replicas } = await roles(world);
      return [member(primary, 'primary'), ...replicas.map((pod) => member(pod, 'replica'))];
    },
    write: async () => {
      const writer = await world.writer();
      return { goesOn: (seconds, count) => writer.goesOn(seconds, count), judge: () => judgeFailure(world, writer) };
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
    'crash-after-full-disk': 'no-dns replica 0-30, full-disk primary 0-30, crash primary 45',
    'restart-on-full-disks': restartOnFullDisks('primary', 'replica', 'replica.1'),
  },
  events: { 'crash-without-dns': 'the primary crashes during 35 s without DNS' },
  exceptions: [],
  recoverySeconds: PATIENCE_SECONDS,
  declared: () => declare(DECLARATION),
  open: (cluster) => installation(new ValkeyWorld(cluster, DECLARATION)),
};

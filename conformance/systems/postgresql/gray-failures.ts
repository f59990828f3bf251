// The single instance of PostgreSQL as a target of the suite `gray-failures-postgresql`.
import { PATIENCE_SECONDS } from './client';
import { declare, PostgresDeclaration } from './declaration';
import { PostgresWorld, SERVER } from './world';
import { PEER_FAULTS } from '../../gray-failures/faults';
import { restartOnFullDisks } from '../../gray-failures/schedule';
import { Target } from '../../gray-failures/target';
import { rolloutRestart, rolledOut } from '../../harness/kubernetes/rollout';

const DECLARATION: PostgresDeclaration = { namespace: 'gray-postgresql', name: 'shop', witness: true };
const STATEFUL_SET = `${DECLARATION.name}-${SERVER}`;

export const POSTGRESQL_TARGET: Target = {
  name: 'postgresql',
  system: 'PostgreSQL, one instance',
  namespace: DECLARATION.namespace,
  roles: [{ name: 'server', count: 1, container: SERVER, without: PEER_FAULTS }],
  kept: {
    'stale-socket-lock': 'no-dns server 0-30, crash server 0',
    'restart-on-full-disks': restartOnFullDisks('server'),
  },
  exceptions: [],
  // a single server has no peer that could miss it
  unseenByStatus: ['partition'],
  recoverySeconds: PATIENCE_SECONDS,
  declared: () => declare(DECLARATION),
  open(cluster) {
    const world = new PostgresWorld(cluster, DECLARATION);
    const { api, namespace } = world;
    return {
      install: () => world.settle(),
      members: async () => [{ pod: world.podName, role: 'server', group: 'server', claim: world.claimName }],
      write: () => world.writer.beginPeriod(),
      beginRollingRestart: () => rolloutRestart(api, namespace, STATEFUL_SET),
      settled: (seconds) => rolledOut(api, namespace, STATEFUL_SET, seconds),
      remove: () => world.remove(),
    };
  },
};

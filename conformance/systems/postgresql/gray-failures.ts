// The single instance of PostgreSQL as a target of the suite `gray-failures-postgresql`.
import { PATIENCE_SECONDS } from './client';
import { declare, PostgresDeclaration } from './declaration';
import { PostgresWorld, SERVER } from './world';
import { PEER_FAULTS } from '../../gray-failures/faults';
import { restartOnFullDisks } from '../../gray-failures/schedule';
import { Target } from '../../gray-failures/target';
import { rolloutRestart, rolledOut } from '../../harness/kubernetes/rollout';

export function postgresTarget(declaration: PostgresDeclaration): Target {
  const statefulSet = `${declaration.name}-${SERVER}`;
  return {
    name: 'postgresql',
    system: 'PostgreSQL, one instance',
    namespace: declaration.namespace,
    roles: [{ name: 'server', count: 1, container: SERVER, without: PEER_FAULTS }],
    kept: {
      'stale-socket-lock': 'no-dns server 0-30, crash server 0',
      'restart-on-full-disks': restartOnFullDisks('server'),
    },
    exceptions: [],
    // a single server has no peer that could miss it
    unseenByStatus: ['partition'],
    recoverySeconds: PATIENCE_SECONDS,
    declared: () => declare(declaration),
    open(cluster) {
      const world = new PostgresWorld(cluster, declaration);
      const { api, namespace } = world;
      return {
        install: () => world.settle(),
        members: async () => [{ pod: world.podName, role: 'server', group: 'server', claim: world.claimName }],
        write: () => world.writer.beginPeriod(),
        beginRollingRestart: () => rolloutRestart(api, namespace, statefulSet),
        settled: (seconds) => rolledOut(api, namespace, statefulSet, seconds),
        remove: () => world.remove(),
      };
    },
  };
}

export const POSTGRESQL_TARGET = postgresTarget({ namespace: 'gray-postgresql', name: 'shop', witness: true });

// The single instance of PostgreSQL in the suite `status-accidents-postgresql`.
import { CLOSURES } from './closures';
import { allConnectionsUsed, FEW_CONNECTIONS } from './connections';
import { postgresTarget } from './gray-failures';
import {
  Accident,
  AccidentTarget,
  CRASH,
  heldSetting,
  pruned,
  volumeAccidents,
} from '../../status/accidents/accidents';

const NAME = 'shop';
const PAGE = 'docs/runbooks/postgresql.md';
const VOLUMES = volumeAccidents(`${PAGE}#postgresvolumefilling`);

const BACKEND_CRASH: Accident = {
  event: 'a process of the server is killed',
  async begin({ cluster, namespace, member, container }) {
    const kill = `kill -KILL "$(psql -Atc "SELECT pid FROM pg_stat_activity WHERE backend_type = 'walwriter'")"`;
    await cluster.api.output(namespace, member.pod, container, ['bash', '-c', kill]);
    return async () => {};
  },
  cause: /has recovered from a crash \d+ s ago -> read its log/,
  logged: /has logged \d+ s ago that it has crashed/,
  isPast: true,
};

export const POSTGRESQL_ACCIDENTS: AccidentTarget = {
  ...postgresTarget({ namespace: 'accidents-postgresql', name: NAME, witness: true, config: FEW_CONNECTIONS }),
  noticeSeconds: 10,
  accidents: {
    ...VOLUMES,
    ...CLOSURES,
    'full-volume': { ...VOLUMES['full-volume'], logged: /its volume is full/ },
    'crash': CRASH,
    'backend-crash': BACKEND_CRASH,
    'connections': allConnectionsUsed(PAGE),
    'held-setting': heldSetting((container) => container.command.push('--checkpoint_timeout=10')),
    'pruned': pruned(NAME),
  },
};

// Valkey in the suite `status-accidents-valkey`.
import { Connection } from './connection';
import { CLIENT, CLUSTER, declare, STORE, ValkeyDeclaration } from './declaration';
import { installation, VALKEY_TARGET } from './gray-failures';
import { ValkeyWorld } from './world';
import {
  Accident,
  AccidentTarget,
  CRASH,
  DELETED_FILES,
  faultAccident,
  heldSetting,
  pruned,
  volumeAccidents,
} from '../../status/accidents/accidents';

const MAX_CONNECTIONS = 120;
const DECLARATION: ValkeyDeclaration = { ...STORE, namespace: 'accidents-valkey', maxConnections: MAX_CONNECTIONS };

const ALL_CONNECTIONS_USED: Accident = {
  event: 'clients use all connections',
  async begin({ cluster }) {
    const login = await new ValkeyWorld(cluster, DECLARATION).login(CLIENT);
    const clients = new AbortController();
    for (let i = 0; i < 2 * MAX_CONNECTIONS; i++) {
      // some of them wait, or are refused
      Connection.open(login, Infinity, clients.signal).catch(() => {});
    }
    return async () => clients.abort();
  },
  cause: /all connections are used.*#valkeyconnectionsnearlimit$/,
};

export const VALKEY_ACCIDENTS: AccidentTarget = {
  ...VALKEY_TARGET,
  namespace: DECLARATION.namespace,
  declared: () => declare(DECLARATION),
  open: (cluster) => installation(new ValkeyWorld(cluster, DECLARATION)),
  noticeSeconds: 10,
  accidents: {
    ...volumeAccidents('docs/runbooks/valkey.md#valkeyvolumefilling'),
    'crash': CRASH,
    'connections': ALL_CONNECTIONS_USED,
    'cut-off': faultAccident('partition-from-peers', 'the primary is cut off from its peers', /former primary/),
    'deleted-files': DELETED_FILES,
    'held-setting': heldSetting((container) =>
      Object.assign(container, { command: ['valkey-server'], args: ['--maxmemory-policy', 'none'] }),
    ),
    'pruned': pruned(CLUSTER),
  },
};

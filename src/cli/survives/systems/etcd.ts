import { SystemDefinition } from '../definition';
import { quorum } from '../parts/quorum';
import { startsInOrder } from '../parts/start-order';

/** Probes that make a linearizable read. */
const NEEDS_QUORUM = /endpoint health|^\/(health|readyz)$/;

export const ETCD: SystemDefinition = {
  engine: 'etcd',
  title: 'etcd',
  sources: ['https://etcd.io/docs/latest/op-guide/failures'],
  images: /^etcd$/,
  signs: { name: /etcd/, ports: [2379, 2380], command: /(^|[\s/])etcd(\s+-|$)/, variable: /^ETCD_(INITIAL_CLUSTER|DATA_DIR)$/ },
  dataDirectory: ['ETCD_DATA_DIR'],
  peers: ['initial.cluster'],
  roleOf: ({ command }) => /\b(grpc-proxy|gateway) start\b/.test(command) ? undefined : 'member',
  design: (servers) => ({ parts: [quorum(servers), ...startsInOrder(servers, NEEDS_QUORUM)] }),
};

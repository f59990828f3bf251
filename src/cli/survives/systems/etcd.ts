import { bitnami, family, OFFICIAL, setting } from '../data-definition';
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
  signs: {
    name: /etcd/,
    ports: [2379, 2380],
    command: /(^|[\s/])etcd(\s+-|$)/,
    variable: /^ETCD_(INITIAL_CLUSTER|DATA_DIR)$/,
  },
  data: {
    folders: [
      { variables: ['ETCD_DATA_DIR'], written: setting('data-dir') },
      { variables: ['ETCD_WAL_DIR'], written: setting('wal-dir') },
    ],
    // the default is <name>.etcd in the working directory
    families: [
      family(OFFICIAL, ['coreos/etcd', 'etcd-development/etcd'], '/default.etcd'),
      bitnami(['etcd'], '/bitnami/etcd/data'),
    ],
    firstStart: /^ETCD_(INITIAL_CLUSTER_TOKEN|ROOT_PASSWORD)$/,
  },
  peers: ['initial.cluster'],
  roleOf: ({ command }) => (/\b(grpc-proxy|gateway) start\b/.test(command) ? undefined : 'member'),
  design: (servers) => ({ parts: [quorum(servers), ...startsInOrder(servers, NEEDS_QUORUM)] }),
};

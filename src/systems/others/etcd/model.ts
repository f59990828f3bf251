import { quorumCondition } from '../../../support/model/conditions/quorum';
import { startDeadlockConditions } from '../../../support/model/conditions/start-order';
import {
  bitnamiFamily,
  singleFolderFamily,
  OFFICIAL_IMAGE,
  settingPattern,
} from '../../../support/model/data-definition';
import { SystemDefinition } from '../../../support/model/definition';

/** Probes that make a linearizable read. */
const QUORUM_PROBE = /endpoint health|^\/(health|readyz)$/;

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
      { variables: ['ETCD_DATA_DIR'], pattern: settingPattern('data-dir') },
      { variables: ['ETCD_WAL_DIR'], pattern: settingPattern('wal-dir') },
    ],
    // the default is <name>.etcd in the working directory
    families: [
      singleFolderFamily(OFFICIAL_IMAGE, ['coreos/etcd', 'etcd-development/etcd'], '/default.etcd'),
      bitnamiFamily(['etcd'], '/bitnami/etcd/data'),
    ],
    firstStartVariables: /^ETCD_(INITIAL_CLUSTER_TOKEN|ROOT_PASSWORD)$/,
  },
  peerSettings: ['initial.cluster'],
  roleOf: ({ command }) => (/\b(grpc-proxy|gateway) start\b/.test(command) ? undefined : 'member'),
  design: (servers) => ({ conditions: [quorumCondition(servers), ...startDeadlockConditions(servers, QUORUM_PROBE)] }),
};

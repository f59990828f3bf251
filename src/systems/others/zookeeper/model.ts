import { quorumCondition } from '../../../support/model/conditions/quorum';
import { bitnamiFamily, OFFICIAL_IMAGE, settingPattern } from '../../../support/model/data-definition';
import { SystemDefinition } from '../../../support/model/definition';

const CONFLUENT_FOLDERS = ['/var/lib/zookeeper/data', '/var/lib/zookeeper/log'];

export const ZOOKEEPER: SystemDefinition = {
  engine: 'zookeeper',
  title: 'ZooKeeper',
  sources: [
    'https://github.com/apache/zookeeper/blob/022d308a53802fbcc822c33bf4c19eae99fc83a0/zookeeper-docs/src/main/resources/markdown/zookeeperAdmin.md#cross-machine-requirements',
  ],
  images: /^(zookeeper|cp-zookeeper)$/,
  signs: {
    name: /zookeeper/,
    ports: [2181, 2888],
    command: /zkServer\.sh start|zookeeper-server-start|zookeeper\.properties|start-zookeeper|pulsar zookeeper/,
    variable: /^ZOO_(SERVERS|MY_ID)$/,
  },
  data: {
    folders: [
      { variables: ['ZOO_DATA_DIR', 'ZOOKEEPER_DATA_DIR'], pattern: settingPattern('dataDir|data_dir') },
      { variables: ['ZOO_DATA_LOG_DIR', 'ZOOKEEPER_DATA_LOG_DIR'], pattern: settingPattern('dataLogDir|data_log_dir') },
    ],
    families: [
      {
        name: OFFICIAL_IMAGE,
        repositories: ['library/zookeeper'],
        layout: { folders: ['/data', '/datalog'], volumes: ['/data', '/datalog'] },
      },
      {
        name: "Confluent's image",
        repositories: ['confluentinc/cp-zookeeper'],
        software: 'confluent-platform',
        layout: { folders: CONFLUENT_FOLDERS, volumes: CONFLUENT_FOLDERS },
      },
      bitnamiFamily(['zookeeper'], '/bitnami/zookeeper/data'),
    ],
    firstStartVariables: /^ZOO_MY_ID$/,
  },
  peerSettings: ['zoo.servers'],
  roleOf: () => 'server',
  design: (servers) => ({ conditions: [quorumCondition(servers)] }),
};

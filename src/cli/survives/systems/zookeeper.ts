import { SystemDefinition } from '../definition';
import { quorum } from '../parts/quorum';

export const ZOOKEEPER: SystemDefinition = {
  engine: 'zookeeper',
  title: 'ZooKeeper',
  sources: [
    'https://github.com/apache/zookeeper/blob/022d308a53802fbcc822c33bf4c19eae99fc83a0/zookeeper-docs/src/main/resources/markdown/zookeeperAdmin.md#cross-machine-requirements',
  ],
  images: /^(zookeeper|cp-zookeeper)$/,
  signs: { name: /zookeeper/, ports: [2181, 2888], command: /zkServer\.sh start|zookeeper-server-start|start-zookeeper|pulsar zookeeper/, variable: /^ZOO_(SERVERS|MY_ID)$/ },
  peers: ['zoo.servers'],
  roleOf: () => 'server',
  design: (servers) => ({ parts: [quorum(servers)] }),
};

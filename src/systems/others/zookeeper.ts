import { quorumCondition } from '../../support/model/conditions/quorum';
import { bitnamiFamily, OFFICIAL_IMAGE, settingPattern } from '../../support/model/data-definition';
import { OperatorDefinition, SystemDefinition } from '../../support/model/definition';
import { podDemand, operatorPool, SpecField } from '../../support/model/operator-pools';
import { moreOf, SystemSteps } from '../../support/model/procedure';
import { ON_IS_SAFER } from '../../support/settings/comparisons';
import { lowersDurability, SettingsTable } from '../../support/settings/table';
import { SystemSupport } from '../../support/system-support';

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

/** Pravega's operator. Its default anti-affinity is a preference. */
const ZOOKEEPER_OPERATOR: OperatorDefinition = {
  kinds: ['zookeeper.pravega.io/ZookeeperCluster'],
  sources: ['https://github.com/pravega/zookeeper-operator/blob/master/api/v1beta1/zookeepercluster_types.go'],

  read(resource, inventory) {
    const spec = SpecField.of(resource, inventory);
    const [type, maxUnavailable] = [spec.at('storageType'), spec.at('maxUnavailableReplicas').count(1)];
    const isEphemeral = type.text?.toLowerCase() === 'ephemeral';
    const servers = operatorPool({
      name: spec.resourceName,
      role: 'server',
      replicas: spec.at('replicas').count(3),
      labels: [
        spec.at('labels').value,
        spec.at('pod.labels').value,
        { app: spec.resourceName, release: spec.resourceName, kind: 'ZookeeperMember' },
      ],
      scheduling: spec.at('pod'),
      volume: isEphemeral ? type.ephemeralVolume() : spec.at('persistence.spec').claimVolume(),
      demand: podDemand(spec.at('pod.resources'), isEphemeral ? [] : [spec.at('persistence.spec').map]),
      budget: { allowedEvictions: maxUnavailable.value || 1, field: maxUnavailable.field },
    });
    return [{ system: ZOOKEEPER, pools: [servers], conditions: [quorumCondition([servers])] }];
  },
};

const ZOOKEEPER_SETTINGS: SettingsTable = {
  manual: 'https://zookeeper.apache.org/doc/r3.9.3/zookeeperAdmin.html#sc_configuration',
  program: /^(zkServer\.sh|start-foreground|zookeeper-server-start(\.sh)?|start-zookeeper)$/,
  prefix: /^(zoo|zookeeper)\./,
  folders: 'dataDir dataLogDir',
  rules: [
    {
      names: 'forceSync=yes',
      isHarmless: ON_IS_SAFER,
      harm: lowersDurability('a crash of several nodes loses acknowledged writes'),
    },
  ],
  harmless: `
    tickTime initLimit syncLimit maxClientCnxns maxCnxns minSessionTimeout maxSessionTimeout snapCount
    globalOutstandingLimit 4lw.commands.whitelist metricsProvider.* enable_prometheus_metrics`,
};

/** Source: https://zookeeper.apache.org/doc/current/zookeeperReconfig.html */
const ZOOKEEPER_STEPS: SystemSteps = {
  withoutOperator: [
    {
      clause: moreOf('servers'),
      steps: ({ clause }) => ({
        prepare: ['restart the running servers with standaloneEnabled=false and reconfigEnabled=true'],
        members: [
          'start one new server that lists only the running ones and itself, and add it with reconfig -add',
          `repeat that until you ${clause}, because several empty servers can elect an empty leader`,
        ],
      }),
    },
  ],
};

export const ZOOKEEPER_SUPPORT: SystemSupport = {
  server: {
    model: ZOOKEEPER,
    settings: ZOOKEEPER_SETTINGS,
    steps: ZOOKEEPER_STEPS,
    features: {
      features: [
        {
          name: 'reconfigEnabled',
          aliases: ['standaloneEnabled', 'reconfig -add'],
          since: '3.5.3',
          source: 'https://zookeeper.apache.org/doc/current/zookeeperReconfig.html',
        },
      ],
      inAllVersions: 'zoo.servers',
    },
  },
  software: {
    zookeeper: {
      patchDowngrade: {
        outcome: 'starts',
        source:
          'https://github.com/apache/zookeeper/tree/master/zookeeper-server/src/main/java/org/apache/zookeeper/server/persistence',
      },
    },
  },
  operators: [ZOOKEEPER_OPERATOR],
  resources: {
    'zookeeper.pravega.io/ZookeeperCluster': { settings: { engine: 'zookeeper', config: 'config' } },
  },
};

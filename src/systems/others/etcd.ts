import { quorumCondition } from '../../support/model/conditions/quorum';
import { startDeadlockConditions } from '../../support/model/conditions/start-order';
import { bitnamiFamily, singleFolderFamily, OFFICIAL_IMAGE, settingPattern } from '../../support/model/data-definition';
import { OperatorDefinition, SystemDefinition } from '../../support/model/definition';
import { operatorPool, SpecField } from '../../support/model/operator-pools';
import { moreOf, SystemSteps } from '../../support/model/procedure';
import { allOf, isRaised, isWithin, keepsRatio, OFF_IS_SAFER } from '../../support/settings/comparisons';
import { lowersDurability, needsReview, SettingsTable } from '../../support/settings/table';
import { SystemSupport } from '../../support/system-support';
import { github } from '../../support/versions/feature';
import { nextSeries, UpgradePath, upgradePathValidator } from '../../support/versions/upgrade-path';

/** Probes that make a linearizable read. */
const QUORUM_PROBE = /endpoint health|^\/(health|readyz)$/;

const ETCD: SystemDefinition = {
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

/** The operator creates no budget and no readiness probe. Without `storageSpec`, data is in the pod. */
const ETCD_OPERATOR: OperatorDefinition = {
  kinds: ['operator.etcd.io/EtcdCluster'],
  sources: ['https://github.com/etcd-io/etcd-operator/blob/v0.2.0/internal/controller/utils.go'],

  read(resource, inventory) {
    const spec = SpecField.of(resource, inventory);
    const storage = spec.at('storageSpec');
    const members = operatorPool({
      name: spec.resourceName,
      role: 'member',
      replicas: spec.at('size').count(1),
      labels: [spec.at('podTemplate.metadata.labels').value, { app: spec.resourceName, controller: spec.resourceName }],
      scheduling: spec.at('podTemplate.spec'),
      volume: storage.isSet ? storage.at('storageClassName').volumeOfClass() : storage.ephemeralVolume(),
      demand: {
        pod: {},
        claims: storage.isSet ? [storage.at('volumeSizeRequest').sizedClaim(storage.at('storageClassName'))] : [],
      },
      readiness: 'started',
      restartsIndependently: true,
    });
    return [{ system: ETCD, version: spec.map.version, pools: [members], conditions: [quorumCondition([members])] }];
  },
};

const ETCD_SETTINGS: SettingsTable = {
  // also https://etcd.io/docs/v3.6/op-guide/maintenance/
  manual: 'https://etcd.io/docs/v3.6/op-guide/configuration/',
  program: /^etcd$/,
  prefix: /^etcd\./,
  folders: 'data-dir wal-dir',
  rules: [
    {
      names: 'unsafe-no-fsync=false',
      isHarmless: OFF_IS_SAFER,
      harm: lowersDurability('a crash of the node loses acknowledged writes, and can corrupt the database'),
    },
    {
      names: 'force-new-cluster=false',
      isHarmless: OFF_IS_SAFER,
      harm: lowersDurability('each member leaves the cluster when it starts, and continues alone'),
    },
    {
      names: 'quota-backend-bytes=2147483648',
      isHarmless: isRaised(),
      harm: needsReview('a larger database refuses all writes', 'check its size with etcdctl endpoint status'),
    },
    { names: 'auto-compaction-*', harm: needsReview('the server may delete revisions that clients still read') },
    {
      names: 'heartbeat-interval election-timeout',
      isHarmless: allOf(isWithin(1, 50_000), keepsRatio('heartbeat-interval=100', 'election-timeout=1000', 5)),
      harm: needsReview('the election timeout must be at least five heartbeats, and at most 50 s'),
    },
    { names: 'max-request-bytes=1572864 max-txn-ops=128', isHarmless: isRaised() },
  ],
  harmless: `
    logger debug metrics listen-metrics-urls enable-pprof
    grpc-keepalive-* snapshot-count max-concurrent-streams warning-*-duration`,
};

/** Source: https://etcd.io/docs/latest/op-guide/runtime-configuration */
const ETCD_STEPS: SystemSteps = {
  copyTool: 'etcdctl snapshot save and etcdutl snapshot restore',

  withoutOperator: [
    {
      clause: moreOf('members'),
      steps: ({ clause }) => ({
        members: [
          'announce one new member with etcdctl member add --learner, and start it with --initial-cluster-state existing',
          'run etcdctl member promote when it has caught up',
          `repeat both steps until you ${clause}`,
        ],
      }),
    },
  ],
};

/**
 * https://etcd.io/docs/v3.6/upgrades/upgrading-etcd/: one minor version after the other;
 * https://etcd.io/docs/v3.6/downgrades/
 */
const ETCD_UPGRADES: UpgradePath = {
  title: 'etcd',
  furthestStep: (from) => nextSeries(from, { 2: 3 }),
  rollback: (to) =>
    `prepare the cluster as etcd's page on the downgrade to ${to} describes, and then let this rule through`,
  rollsBackRepeatedly: true,
};

export const ETCD_SUPPORT: SystemSupport = {
  server: {
    model: ETCD,
    settings: ETCD_SETTINGS,
    steps: ETCD_STEPS,
    features: {
      features: [
        {
          name: '--learner',
          aliases: ['member promote'],
          since: '3.4',
          source: github('etcd-io/etcd/blob/main/CHANGELOG/CHANGELOG-3.4.md'),
        },
        {
          name: 'etcdutl',
          since: '3.5',
          instead: 'etcdctl',
          source: github('etcd-io/etcd/blob/main/CHANGELOG/CHANGELOG-3.5.md'),
        },
      ],
      inAllVersions: 'etcdctl --initial-cluster-state initial.cluster',
    },
  },
  software: {
    etcd: {
      upgrade: upgradePathValidator(ETCD_UPGRADES),
      // the version of the cluster and of its storage has no patch number
      patchDowngrade: { outcome: 'starts', source: 'https://etcd.io/docs/v3.6/downgrades/' },
    },
  },
  operators: [ETCD_OPERATOR],
  resources: {
    'operator.etcd.io/EtcdCluster': { versions: [{ path: 'spec.version', system: 'etcd' }] },
  },
};

import { replicatedDataCondition } from '../../support/model/conditions/replicated-data';
import { singleFolderFamily, OFFICIAL_IMAGE } from '../../support/model/data-definition';
import { mergedSettings, SystemDefinition } from '../../support/model/definition';
import { moreOf, SystemSteps } from '../../support/model/procedure';
import { memoryRule } from '../../support/settings/common';
import { needsReview, SettingsTable } from '../../support/settings/table';
import { SystemSupport } from '../../support/system-support';
import { github } from '../../support/versions/feature';
import { UpgradePath, upgradePathValidator } from '../../support/versions/upgrade-path';

const COCKROACHDB: SystemDefinition = {
  engine: 'cockroachdb',
  title: 'CockroachDB',
  sources: ['https://www.cockroachlabs.com/docs/stable/architecture/replication-layer'],
  images: /^cockroach$/,
  signs: { name: /cockroach/, ports: [26257], command: /\bcockroach start/ },
  data: {
    folders: [{ pattern: /--store[= ](?:path=)?([^\s"',]+)/ }],
    families: [singleFolderFamily(OFFICIAL_IMAGE, ['cockroachdb/cockroach'], '/cockroach/cockroach-data')],
    firstStartVariables: /^COCKROACH_(DATABASE|USER|PASSWORD)$/,
  },
  peerSettings: ['join'],
  roleOf: () => 'server',

  /** A range has three replicas by default, spread over the localities. */
  design(nodes) {
    const racks = mergedSettings(nodes).findMatch(/--locality[= ]\S*zone=/) ? 'zone' : undefined;
    return {
      conditions: [
        replicatedDataCondition(nodes, {
          unit: 'range',
          copies: 3,
          requiredCopies: 'majority',
          acknowledgedBy: 'majority',
          racks,
          change: 'keep three replicas of each range',
        }),
      ],
    };
  },
};

const COCKROACHDB_SETTINGS: SettingsTable = {
  manual: 'https://www.cockroachlabs.com/docs/stable/cockroach-start',
  program: /^(cockroach|start)$/,
  rules: [
    { names: 'max-offset', harm: needsReview('all nodes must tolerate the clock offset that they really have') },
    memoryRule('cache max-sql-memory max-go-memory max-tsdb-memory'),
  ],
  harmless: 'logtostderr vmodule max-disk-temp-storage',
};

/** Source: https://www.cockroachlabs.com/docs/stable/cockroach-start-single-node#scale-to-multiple-nodes */
const COCKROACHDB_STEPS: SystemSteps = {
  copyTool: 'BACKUP and RESTORE',

  procedures: [
    {
      clause: moreOf('servers'),
      steps: ({ clause }) => ({
        prepare: ['start the servers with cockroach start --join instead of start-single-node'],
        members: [`${clause}, without another cockroach init`],
      }),
    },
    {
      clause: /^keep three replicas/,
      steps: () => ({
        copies: ['raise num_replicas to 3 or more in each zone that SHOW ALL ZONE CONFIGURATIONS lists with fewer'],
      }),
    },
  ],
};

/**
 * https://cockroachlabs.com/docs/stable/upgrade-cockroach-version: only Innovation releases can be skipped. They are
 * 24.2, and the first and the third release of each later year.
 */
const COCKROACHDB_UPGRADES: UpgradePath = {
  title: 'CockroachDB',
  furthestStep([year, release]) {
    if (year < 24) return release < 2 ? [year, 2] : [year + 1, 1];
    if (year === 24) return release < 3 ? [24, 3] : [25, 2];
    return release < 4 ? [year, release < 2 ? 2 : 4] : [year + 1, 2];
  },
  beforeEachStep: 'wait until the previous upgrade is finalized',
  rollback: () => 'let this rule through if the upgrade is not finalized',
};

export const COCKROACHDB_SUPPORT: SystemSupport = {
  server: {
    model: COCKROACHDB,
    settings: COCKROACHDB_SETTINGS,
    steps: COCKROACHDB_STEPS,
    features: {
      features: [
        {
          name: 'BACKUP and RESTORE',
          since: '20.2',
          instead: 'cockroach dump',
          source: github('cockroachdb/cockroach/pull/51627'),
        },
        {
          name: 'SHOW ALL ZONE CONFIGURATIONS',
          since: '2.1',
          source: 'https://www.cockroachlabs.com/docs/v2.1/show-zone-configurations',
        },
      ],
      inAllVersions: '--join join num_replicas',
    },
  },
  software: {
    cockroachdb: {
      upgrade: upgradePathValidator(COCKROACHDB_UPGRADES),
      patchDowngrade: {
        outcome: 'starts',
        source: 'https://www.cockroachlabs.com/docs/stable/upgrade-cockroach-version#roll-back-a-patch-upgrade',
      },
    },
  },
  resources: {
    'crdb.cockroachlabs.com/CrdbCluster': {
      versions: [{ path: 'spec.cockroachDBVersion', system: 'cockroachdb' }, { path: 'spec.image.name' }],
    },
  },
};

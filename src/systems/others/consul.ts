import { quorumCondition } from '../../support/model/conditions/quorum';
import { bitnamiFamily, officialFamily } from '../../support/model/data-definition';
import { SystemDefinition } from '../../support/model/definition';
import { moreOf, SystemSteps } from '../../support/model/procedure';
import { SettingsTable } from '../../support/settings/table';
import { SystemSupport } from '../../support/system-support';
import { github } from '../../support/versions/feature';
import { nextSeries, UpgradePath, upgradePathValidator } from '../../support/versions/upgrade-path';

const CONSUL: SystemDefinition = {
  engine: 'consul',
  title: 'Consul',
  sources: ['https://developer.hashicorp.com/consul/docs/concept'],
  images: /^consul(-enterprise)?$/,
  signs: { name: /consul/, ports: [8300], command: /\bconsul agent\b/ },
  data: {
    folders: [{ variables: ['CONSUL_DATA_DIR'], pattern: /\bdata[-_]dir"? ?[=: ] ?"?([^\s"',]+)/ }],
    families: [
      officialFamily(['hashicorp/consul', 'hashicorp/consul-enterprise', 'library/consul'], '/consul/data'),
      bitnamiFamily(['consul'], '/bitnami/consul'),
    ],
  },
  roleOf: ({ names, settings }) =>
    /\bservers?\b/.test(names) || settings.findMatch(/bootstrap[-_]expect|\s-server\b/i) ? 'server' : undefined,
  design: (servers) => ({ conditions: [quorumCondition(servers)] }),
};

const CONSUL_SETTINGS: SettingsTable = {
  manual: 'https://developer.hashicorp.com/consul/docs/reference/agent/configuration-file',
  program: /^(consul|agent)$/,
  prefix: /^consul\./,
  folders: 'data-dir',
  rules: [],
  harmless: 'log_json telemetry.* limits.http_max_conns_per_client limits.*_timeout disable_update_check',
};

/** Source: https://developer.hashicorp.com/consul/docs/deploy/server */
const CONSUL_STEPS: SystemSteps = {
  copyTool: 'consul snapshot save and consul snapshot restore',

  procedures: [
    {
      clause: moreOf('servers'),
      steps: ({ clause }) => ({
        prepare: [
          'set retry_join, and remove -bootstrap or -bootstrap-expect=1, with which a new server elects itself',
        ],
        members: [`${clause}: add one at a time, and wait until consul operator raft list-peers shows it as a voter`],
      }),
    },
  ],
};

/** https://developer.hashicorp.com/consul/docs/upgrade/instructions: at most two releases such as 1.20 at a time. */
const CONSUL_LAST_MINORS = { 0: 9, 1: 22 };
const CONSUL_UPGRADES: UpgradePath = {
  title: 'Consul',
  furthestStep: (from) => nextSeries(nextSeries(from, CONSUL_LAST_MINORS), CONSUL_LAST_MINORS),
  exception: 'Consul Enterprise goes from one LTS release to the next',
  rollback: () =>
    'save a snapshot, check in the upgrade notes that the older version can read the data, and then let this rule through',
};

export const CONSUL_SUPPORT: SystemSupport = {
  server: {
    model: CONSUL,
    settings: CONSUL_SETTINGS,
    steps: CONSUL_STEPS,
    features: {
      features: [
        {
          name: 'consul operator raft list-peers',
          aliases: ['consul snapshot'],
          since: '0.8',
          source: github('hashicorp/consul/pull/2748'),
        },
      ],
      inAllVersions: 'retry_join -bootstrap -bootstrap-expect',
    },
  },
  software: {
    consul: {
      upgrade: upgradePathValidator(CONSUL_UPGRADES),
      // downgrades are not supported, and fail if the Raft log has a newer kind of entry
      patchDowngrade: { outcome: 'unknown', source: 'https://github.com/hashicorp/consul/issues/4674' },
    },
  },
};

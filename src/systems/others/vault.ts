import { quorumCondition } from '../../support/model/conditions/quorum';
import { statelessCondition } from '../../support/model/conditions/stateless';
import { singleFolderFamily, OFFICIAL_IMAGE } from '../../support/model/data-definition';
import { mergedSettings, SystemDefinition } from '../../support/model/definition';
import { moreOf, SystemSteps } from '../../support/model/procedure';
import { explainMissingConfig } from '../../support/model/read/settings';
import { ServingCondition } from '../../support/model/system';
import { needsReview, SettingsTable } from '../../support/settings/table';
import { SystemSupport } from '../../support/system-support';
import { github } from '../../support/versions/feature';

/** Vault and OpenBao. */
const VAULT: SystemDefinition = {
  engine: 'vault',
  title: 'Vault',
  sources: [
    'https://github.com/hashicorp/vault/blob/01fccb7831cf47531aa0befd6a5698b53a573d98/website/content/docs/concepts/seal.mdx',
    'https://developer.hashicorp.com/vault/tutorials/raft/raft-lost-quorum',
  ],
  images: /^(vault(-enterprise)?|openbao)$/,
  signs: { name: /vault/, ports: [8201], command: /\b(vault|bao) server\b/ },
  data: {
    folders: [
      { variables: ['VAULT_RAFT_PATH'], pattern: /\bstorage\s+"(?:raft|file)"\s*\{[^}]*?\bpath\s*=\s*"([^"]+)"/ },
    ],
    families: [
      {
        name: OFFICIAL_IMAGE,
        repositories: ['hashicorp/vault', 'hashicorp/vault-enterprise', 'library/vault'],
        layout: { folders: [], volumes: ['/vault/file'] },
      },
      singleFolderFamily('the image of OpenBao', ['openbao/openbao'], undefined, 'openbao'),
    ],
  },
  roleOf: ({ names, command }) => (/\bagent\b/.test(`${names} ${command}`) ? undefined : 'server'),

  design(servers) {
    const settings = mergedSettings(servers);
    const development = settings.findMatch(/\s-dev\b|^VAULT_DEV_/);
    const backend = settings.findMatch(/\bstorage\s+"(\w+)"/)?.value;
    const external =
      backend === undefined
        ? !development && servers.every(({ storage }) => storage.value === 'pod')
        : !['raft', 'file', 'inmem'].includes(backend);
    const condition = external ? statelessCondition(servers) : quorumCondition(servers);
    const names = servers[0].image === 'openbao' ? { engine: 'openbao', title: 'OpenBao' } : {};
    if (development ?? settings.findMatch(/\bseal"?\s*:?\s*\{?\s*"(?!shamir)\w+"|^VAULT_SEAL_TYPE$/)) {
      return { ...names, conditions: [condition] };
    }
    const missingConfig = explainMissingConfig('the seal', settings);
    return {
      ...names,
      conditions: [
        missingConfig
          ? {
              ...missingConfig,
              cases: [
                { when: 'without auto-unseal', condition: withManualUnseal(condition) },
                { when: 'with it', condition },
              ],
            }
          : withManualUnseal(condition),
      ],
    };
  },
};

/**
 * Returns the condition with each pause turned into `stops-until-repaired`, because a restarted server is sealed until
 * a person enters the keys.
 */
function withManualUnseal(condition: ServingCondition): ServingCondition {
  return {
    ...condition,
    judge(outage) {
      const outcome = condition.judge(outage);
      return outcome.verdict === 'pauses'
        ? {
            verdict: 'stops-until-repaired',
            reason: 'servers start sealed, and a person must unseal them',
            change: 'configure auto-unseal',
          }
        : outcome;
    },
  };
}

/** Vault and OpenBao. */
const VAULT_SETTINGS: SettingsTable = {
  manual: 'https://developer.hashicorp.com/vault/docs/configuration',
  program: /^(vault|bao|server)$/,
  prefix: /^(vault|bao)\./,
  folders: 'raft_path storage.raft.path storage.file.path',
  rules: [{ names: 'seal.*', harm: needsReview('another seal opens the data only after a seal migration') }],
  harmless: 'log_requests_level telemetry.* ui cache_size default_max_request_duration listener.tcp.http_*_timeout',
};

/**
 * Sources: https://developer.hashicorp.com/vault/docs/concepts/seal#seal-migration
 * https://developer.hashicorp.com/vault/docs/commands/operator/migrate
 */
const VAULT_STEPS: SystemSteps = {
  copyTool: 'vault operator migrate or a Raft snapshot',

  procedures: [
    {
      clause: /^configure auto-unseal/,
      steps: ({ clause }) => ({
        settings: [
          `take a backup, and ${clause}`,
          'restart one server at a time, the active one last, and enter the keys with vault operator unseal -migrate',
        ],
      }),
    },
    {
      clause: moreOf('servers'),
      when: ({ pools }) => pools.some(({ storage }) => storage.value !== 'pod'),
      steps: ({ clause }) => ({
        prepare: ['if the storage is "file", stop the server, and convert it to "raft" with vault operator migrate'],
        members: [`${clause} with retry_join, and unseal the new ones without another vault operator init`],
      }),
    },
  ],
};

const VAULT_CHANGELOG = github('hashicorp/vault/blob/v1.13.0/CHANGELOG.md');

export const VAULT_SUPPORT: SystemSupport = {
  server: {
    model: VAULT,
    settings: VAULT_SETTINGS,
    steps: VAULT_STEPS,
    features: {
      forks: { openbao: () => '1.14' },
      features: [
        {
          name: 'vault operator unseal -migrate',
          since: '1.5.1',
          source: 'https://developer.hashicorp.com/vault/docs/concepts/seal#seal-migration',
        },
        { name: 'retry_join', aliases: ['"raft"', 'Raft snapshot'], since: '1.4', source: VAULT_CHANGELOG },
        { name: 'auto-unseal', since: '1.0', source: VAULT_CHANGELOG },
        { name: 'vault operator migrate', since: '0.11.2', source: VAULT_CHANGELOG },
      ],
      inAllVersions: '',
    },
  },
  software: {
    openbao: {
      patchDowngrade: { outcome: 'unknown', source: 'https://openbao.org/docs/upgrading/' },
    },
    vault: {
      patchDowngrade: { outcome: 'unknown', source: 'https://developer.hashicorp.com/vault/docs/upgrade/rollback' },
    },
  },
};

import { quorumCondition } from '../../../support/model/conditions/quorum';
import { statelessCondition } from '../../../support/model/conditions/stateless';
import { singleFolderFamily, OFFICIAL_IMAGE } from '../../../support/model/data-definition';
import { mergedSettings, SystemDefinition } from '../../../support/model/definition';
import { explainMissingConfig } from '../../../support/model/read/settings';
import { ServingCondition } from '../../../support/model/system';

/** Vault and OpenBao. */
export const VAULT: SystemDefinition = {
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

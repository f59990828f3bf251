/*
 * Sources: https://developer.hashicorp.com/vault/docs/concepts/seal#seal-migration
 * https://developer.hashicorp.com/vault/docs/commands/operator/migrate
 */

import { moreOf, SystemSteps } from '../../../support/model/procedure';

export const VAULT_STEPS: SystemSteps = {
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

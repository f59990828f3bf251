/*
 * Source: https://developer.hashicorp.com/consul/docs/deploy/server
 */

import { moreOf, SystemSteps } from '../../../support/model/procedure';

export const CONSUL_STEPS: SystemSteps = {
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

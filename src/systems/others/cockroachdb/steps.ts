/*
 * Source: https://www.cockroachlabs.com/docs/stable/cockroach-start-single-node#scale-to-multiple-nodes
 */

import { moreOf, SystemSteps } from '../../../support/model/procedure';

export const COCKROACHDB_STEPS: SystemSteps = {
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

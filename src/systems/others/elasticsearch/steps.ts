/*
 * Source: https://www.elastic.co/docs/deploy-manage/distributed-architecture/discovery-cluster-formation
 */

import { moreOf, SystemSteps } from '../../../support/model/procedure';

export const ELASTICSEARCH_STEPS: SystemSteps = {
  copyTool: 'a snapshot',

  withoutOperator: [
    {
      clause: moreOf('servers|masters|members'),
      steps: ({ clause }) => ({
        prepare: [
          'set discovery.seed_hosts, and remove discovery.type: single-node and cluster.initial_master_nodes, with which new servers form another cluster',
        ],
        members: [clause],
      }),
    },
  ],
};

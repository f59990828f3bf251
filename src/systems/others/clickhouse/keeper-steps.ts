/*
 * Source: https://clickhouse.com/docs/guides/sre/keeper/clickhouse-keeper#recovering-after-losing-quorum
 */

import { moreOf, SystemSteps } from '../../../support/model/procedure';

export const CLICKHOUSE_KEEPER_STEPS: SystemSteps = {
  withoutOperator: [
    {
      clause: moreOf('servers'),
      steps: ({ clause }) => ({
        members: [
          'add one server to the raft_configuration of all servers, start it, and wait until it is a follower',
          `repeat that until you ${clause}, because several empty servers can elect an empty leader`,
        ],
      }),
    },
  ],
};

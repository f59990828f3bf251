/*
 * Source: https://zookeeper.apache.org/doc/current/zookeeperReconfig.html
 */

import { moreOf, SystemSteps } from '../../../support/model/procedure';

export const ZOOKEEPER_STEPS: SystemSteps = {
  withoutOperator: [
    {
      clause: moreOf('servers'),
      steps: ({ clause }) => ({
        prepare: ['restart the running servers with standaloneEnabled=false and reconfigEnabled=true'],
        members: [
          'start one new server that lists only the running ones and itself, and add it with reconfig -add',
          `repeat that until you ${clause}, because several empty servers can elect an empty leader`,
        ],
      }),
    },
  ],
};

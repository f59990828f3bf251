/*
 * Source: https://github.com/nats-io/nats-server/issues/3267
 */

import { moreOf, SystemSteps } from '../../../support/model/procedure';
import { totalReplicas } from '../../../support/model/system';

export const NATS_STEPS: SystemSteps = {
  copyTool: 'nats account backup and nats account restore',

  procedures: [
    {
      clause: moreOf('servers'),
      when: ({ pools, events }) => totalReplicas(pools) === 1 && events['volume-loss'].verdict === 'loses-data',
      replacesBecause: 'a cluster does not load the streams of a single server',
    },
    {
      clause: moreOf('servers'),
      steps: ({ clause }) => ({ prepare: ['configure a cluster with routes between the servers'], members: [clause] }),
    },
    {
      clause: /^create each stream with 3 replicas/,
      steps: ({ clause }) => ({
        copies: ['run nats stream edit <stream> --replicas 3 for each existing stream'],
        settings: [clause],
      }),
    },
  ],
};

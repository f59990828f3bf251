/*
 * Source: https://docs.redpanda.com/current/deploy/redpanda/manual/production/production-deployment/
 */

import { moreOf, SystemSteps } from '../../../support/model/procedure';

export const REDPANDA_STEPS: SystemSteps = {
  copyTool: 'MirrorMaker 2',

  procedures: [
    {
      clause: moreOf('brokers'),
      steps: ({ clause }) => ({
        prepare: ['name the running brokers in seed_servers, and set empty_seed_starts_cluster: false'],
        members: [clause],
      }),
    },
    {
      clause: /^set default_topic_replications/,
      steps: ({ clause }) => ({
        copies: ['run rpk topic alter-config <topic> --set replication.factor=3 for each existing topic'],
        settings: [`${clause} with rpk cluster config set, and in the manifests, which only a new cluster reads`],
      }),
    },
  ],
};

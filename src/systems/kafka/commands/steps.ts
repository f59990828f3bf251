/*
 * Sources: https://github.com/apache/kafka/blob/trunk/docs/operations/kraft.md
 * https://github.com/apache/kafka/blob/trunk/docs/operations/eligible-leader-replicas.md
 */

import { moreOf, SystemSteps } from '../../../support/model/procedure';

export const FIXED_VOTERS = "the voters of a static quorum can't be changed";

const REASSIGN_ALL =
  'give each existing topic, also __consumer_offsets, 3 replicas with kafka-reassign-partitions.sh, because the settings only affect new topics';
const AWAIT_REASSIGNMENT = 'wait until kafka-reassign-partitions.sh --verify reports each partition as completed';

export const KAFKA_STEPS: SystemSteps = {
  copyTool: 'MirrorMaker 2',

  procedures: [
    {
      clause: /^set default\.replication\.factor=3/,
      steps: ({ clause }) => ({
        copies: [REASSIGN_ALL, AWAIT_REASSIGNMENT],
        settings: [
          clause,
          'run kafka-configs.sh --alter --entity-type brokers --entity-default --add-config min.insync.replicas=2, because the cluster may store its former value',
        ],
      }),
    },
    {
      clause: /^set offsets\.topic\.replication\.factor/,
      steps: ({ clause }) => ({ copies: [REASSIGN_ALL, AWAIT_REASSIGNMENT], settings: [clause] }),
    },
    {
      clause: /^give the topic 3 replicas/,
      steps: () => ({
        copies: ['give the existing topic 3 replicas with kafka-reassign-partitions.sh', AWAIT_REASSIGNMENT],
        settings: [
          'run kafka-configs.sh --alter --topic <topic> --add-config min.insync.replicas=2',
          'declare the topic with 3 replicas and min.insync.replicas=2',
        ],
      }),
    },
  ],

  withoutOperator: [
    {
      clause: moreOf('(broker-)?controllers'),
      steps: ({ clause }) => ({
        prepare: [
          'if the quorum is static, run kafka-features.sh upgrade --feature kraft.version=1, and replace controller.quorum.voters by controller.quorum.bootstrap.servers',
        ],
        members: [
          `${clause}, and format the new ones with --no-initial-controllers, because empty voters can elect an empty leader`,
          'run kafka-metadata-quorum.sh add-controller for one new controller at a time, when it has caught up',
        ],
      }),
    },
  ],
};

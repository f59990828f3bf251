/*
 * Sources: https://www.rabbitmq.com/docs/vhosts#default-queue-type
 * https://www.rabbitmq.com/docs/quorum-queues#replica-management
 * https://www.rabbitmq.com/docs/cluster-formation
 */

import { moreOf, SystemSteps } from '../../../support/model/procedure';

const MOVE_TO_QUORUM_HOST = [
  'create a virtual host with --default-queue-type quorum, and declare the queues in it',
  'switch the clients to it, and move the remaining messages with a shovel',
];

export const RABBITMQ_STEPS: SystemSteps = {
  copyTool: 'an export of the definitions, and a shovel for each queue',

  procedures: [
    {
      clause: /^set default_queue_type/,
      steps: ({ clause }) => ({ settings: [`${clause}, which changes no existing queue`, ...MOVE_TO_QUORUM_HOST] }),
    },
    { clause: /^use a virtual host/, steps: () => ({ settings: MOVE_TO_QUORUM_HOST }) },
    {
      clause: /^give each queue 3 members/,
      steps: () => ({
        copies: [
          'run rabbitmq-queues grow <server> all for each new server, because existing queues keep their members',
        ],
        settings: ['let quorum_queue.initial_cluster_size be at least 3'],
      }),
    },
    {
      clause: /^give the node name a host|^set a hostname for the pod/,
      replacesBecause: 'a server with another node name does not find the data',
    },
  ],

  withoutOperator: [
    {
      clause: moreOf('servers'),
      steps: ({ clause }) => ({
        prepare: [
          'configure peer discovery and one Erlang cookie for all servers, and keep the node name of the first',
        ],
        members: [`${clause}, and check that rabbitmqctl cluster_status lists all`],
      }),
    },
  ],
};

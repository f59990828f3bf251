/*
 * Sources: https://valkey.io/topics/persistence/
 * https://valkey.io/topics/sentinel/
 * https://valkey.io/topics/cluster-tutorial/
 */

import { isRunByOperator, moreOf, SystemSteps } from '../../../support/model/procedure';
import { totalReplicas } from '../../../support/model/system';

const AWAIT_REPLICAS = 'wait until INFO shows master_link_status:up on each replica';

export const REDIS_STEPS: SystemSteps = {
  copyTool: 'DUMP and RESTORE',

  /** A single server can be copied while it serves. */
  findCopySteps: (system) =>
    totalReplicas(system.pools) === 1 && system.form === undefined && !isRunByOperator(system)
      ? [
          'run REPLICAOF <first server> <port> on its primary, and wait until INFO shows master_link_status:up and aof_rewrite_in_progress:0',
          'stop the writers, wait until both have the same master_repl_offset, and run REPLICAOF NO ONE',
        ]
      : undefined,

  procedures: [
    {
      clause: /^set appendonly yes/,
      steps: ({ clause }) => ({
        prepare: [
          'run CONFIG SET appendonly yes on each running server, because a restart without an append-only file can delete all keys',
          'wait until INFO shows aof_rewrite_in_progress:0, aof_rewrite_scheduled:0 and aof_last_bgrewrite_status:ok',
          `${clause} in the manifests`,
        ],
      }),
    },
  ],

  withoutOperator: [
    {
      clause: /Sentinel beside each/,
      steps: () => ({
        members: [
          'start each new server with replicaof <running primary> <port>, because the replicas of an empty primary delete their keys',
          AWAIT_REPLICAS,
          'start the Sentinels with sentinel monitor <name> <running primary> <port> 2',
          'let the clients, and each server when it starts, ask the Sentinels for the primary',
        ],
      }),
    },
    {
      clause: /^run a replica for each shard|^run \d+ servers for each shard/,
      steps: ({ clause }) => ({
        members: [clause, 'join each new server with redis-cli --cluster add-node --cluster-slave'],
      }),
    },
    {
      clause: moreOf('shards'),
      steps: ({ clause }) => ({
        members: [
          clause,
          'join each new server with redis-cli --cluster add-node',
          'move slots to the new primaries with redis-cli --cluster rebalance --cluster-use-empty-masters',
        ],
      }),
    },
    {
      clause: moreOf('servers|replicas|members|voters'),
      steps: ({ clause }) => ({
        members: [`${clause}, the new ones as replicas of the running primary`, AWAIT_REPLICAS],
      }),
    },
  ],
};

/*
 * Sources: https://cassandra.apache.org/doc/latest/cassandra/managing/operating/topo_changes.html
 * https://docs.datastax.com/en/cql/cassandra/developing/keyspace-alter.html
 */

import { moreOf, SystemSteps } from '../../../support/model/procedure';
import { totalReplicas } from '../../../support/model/system';

export const CASSANDRA_STEPS: SystemSteps = {
  copyTool: 'nodetool snapshot and sstableloader',

  procedures: [
    {
      clause: /^give each keyspace 3 copies/,
      steps: () => ({
        copies: [
          'raise the replication factor of each keyspace, also of system_auth, by one with ALTER KEYSPACE',
          'run a full nodetool repair on each server, and read with QUORUM until it ends, because the new copies are empty',
          'repeat both steps until each keyspace has 3 copies',
        ],
      }),
    },
    {
      clause: /^define three racks/,
      when: ({ pools }) => totalReplicas(pools) > 1,
      steps: ({ clause }) => ({
        placement: [
          `add a second datacenter, because a server can't change its rack, and there ${clause}`,
          'add it to each keyspace with ALTER KEYSPACE, and run nodetool rebuild on its servers',
          'switch the clients to it, remove the first datacenter from the keyspaces, and decommission that',
        ],
      }),
    },
  ],

  withoutOperator: [
    {
      clause: moreOf('servers'),
      steps: ({ clause }) => ({
        prepare: ['name only running servers as seeds, because a seed joins without its data'],
        members: [`${clause}: add one at a time, and wait until nodetool status shows it as UN`],
      }),
    },
  ],
};

/*
 * Sources: https://www.mongodb.com/docs/manual/tutorial/convert-standalone-to-replica-set/
 * https://www.mongodb.com/docs/manual/reference/method/rs.reconfig/
 */

import { moreOf, SystemSteps } from '../../../support/model/procedure';

const ADD_MEMBERS = 'add each new member with rs.add(), and wait until it is SECONDARY';

export const MONGODB_STEPS: SystemSteps = {
  copyTool: 'mongodump and mongorestore',

  procedures: [
    {
      clause: /^upgrade to version/,
      steps: () => ({
        prepare: [
          'upgrade to the next release series, the secondaries first',
          'raise the featureCompatibilityVersion to it, and repeat both steps up to version 5',
        ],
      }),
    },
  ],

  withoutOperator: [
    {
      clause: /^run a replica set of three members/,
      steps: ({ clause }) => ({
        prepare: ['restart the server with --replSet, and run rs.initiate() on it, and on no other member'],
        members: [clause, ADD_MEMBERS, 'name the replica set and its members in the connection strings'],
      }),
    },
    {
      clause: /^replace the arbiter/,
      steps: () => ({
        members: [
          'start one more member with data',
          ADD_MEMBERS,
          'set the default write concern to majority with setDefaultRWConcern, without which the next step is refused',
          'remove the arbiter with rs.remove(), and then its workload',
        ],
      }),
    },
    { clause: moreOf('members|voters'), steps: ({ clause }) => ({ members: [clause, ADD_MEMBERS] }) },
  ],
};

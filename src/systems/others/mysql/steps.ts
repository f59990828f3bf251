/*
 * Sources: https://dev.mysql.com/doc/refman/8.4/en/group-replication-adding-instances.html
 * https://dev.mysql.com/doc/refman/8.4/en/group-replication-requirements.html
 */

import { moreOf, SystemSteps } from '../../../support/model/procedure';

export const MYSQL_STEPS: SystemSteps = {
  copyTool: 'mysqldump or mariadb-dump',

  procedures: [
    {
      clause: /^run three members with Galera|^use Galera/,
      replacesBecause: 'an empty member could found the cluster; its tables need InnoDB and primary keys',
    },
  ],

  withoutOperator: [
    {
      clause: moreOf('members'),
      steps: ({ clause }) => ({
        prepare: ['configure new members to join the running ones, and never to bootstrap a cluster'],
        members: [`${clause}: add one at a time, and wait until it has copied the data`],
      }),
    },
  ],
};

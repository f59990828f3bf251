/*
 * Source: https://clickhouse.com/docs/sql-reference/statements/attach
 */

import { SystemSteps } from '../../../support/model/procedure';

export const CLICKHOUSE_STEPS: SystemSteps = {
  copyTool: 'BACKUP and RESTORE',

  procedures: [
    {
      clause: /^use replicated tables/,
      steps: () => ({
        prepare: [
          'connect the servers to a ClickHouse Keeper',
          'convert each MergeTree table on the server that has its data: DETACH TABLE, ATTACH TABLE ... AS REPLICATED, SYSTEM RESTORE REPLICA',
        ],
        copies: ['create the tables on the other replicas, and wait for SYSTEM SYNC REPLICA'],
        settings: ['set insert_quorum, with which inserts fail while replicas are missing'],
      }),
    },
  ],
};

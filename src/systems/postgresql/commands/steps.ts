/*
 * Sources: https://www.postgresql.org/docs/current/warm-standby.html#SYNCHRONOUS-REPLICATION
 * https://www.postgresql.org/docs/current/runtime-config-wal.html#GUC-FSYNC
 * https://github.com/patroni/patroni/blob/master/docs/yaml_configuration.rst
 */

import { SystemSteps } from '../../../support/model/procedure';

const ADD_FAILOVER = /^run three instances with automatic failover/;

export const POSTGRESQL_STEPS: SystemSteps = {
  copyTool: 'pg_dumpall',
  props: [{ clause: ADD_FAILOVER, code: 'operator: CloudNativePg.existing({ version })' }],

  procedures: [
    {
      clause: /^set fsync to on/,
      steps: ({ clause }) => ({
        settings: [clause, 'when the server runs with it, run sync in its pod, which flushes the earlier writes'],
      }),
    },
  ],

  withoutOperator: [
    {
      clause: ADD_FAILOVER,
      replacesBecause: 'more pods of this one have no failover: that needs an operator or Patroni',
    },
    {
      clause: /^make any one standby synchronous/,
      steps: ({ clause }) => ({
        copies: [
          'wait until pg_stat_replication shows each standby as streaming, because commits wait for a synchronous standby',
        ],
        settings: [clause],
      }),
    },
    {
      clause: /^set synchronous_mode/,
      steps: ({ clause }) => ({
        settings: [
          'run patronictl edit-config --set synchronous_mode=true, because Patroni reads bootstrap.dcs only for a new cluster',
          `${clause}'s manifests`,
        ],
      }),
    },
  ],
};

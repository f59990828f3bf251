import { MARIADB_OPERATOR } from './mariadb-operator';
import { MYSQL } from './model';
import { MYSQL_OPERATOR } from './operator';
import { compareVersions, minorOf } from '../../../core/props/version';
import { moreOf, SystemSteps } from '../../../support/model/procedure';
import { memoryRule } from '../../../support/settings/common';
import {
  allOf,
  isLonger,
  isOneOf,
  isRaised,
  isWithin,
  ON_IS_SAFER,
  reversed,
  safestLast,
} from '../../../support/settings/comparisons';
import {
  deletesEarlier,
  lowersDurability,
  needsReview,
  refusesToStart,
  SettingsTable,
} from '../../../support/settings/table';
import { SystemSupport } from '../../../support/system-support';
import { github } from '../../../support/versions/feature';
import { DowngradeOutcome } from '../../../support/versions/software';
import { firstAfter, Series, UpgradePath, upgradePathValidator } from '../../../support/versions/upgrade-path';

/** MySQL and MariaDB. A default is listed only if both have it. */
const MYSQL_SETTINGS: SettingsTable = {
  // also https://dev.mysql.com/doc/refman/8.4/en/innodb-parameters.html
  // also https://dev.mysql.com/doc/refman/8.4/en/replication-options-binary-log.html
  manual: 'https://dev.mysql.com/doc/refman/8.4/en/server-system-variables.html',
  program: /^(mysqld|mariadbd)(_safe)?$/,
  prefix: /^((mysqld?|mariadbd?|server|galera)\.(?!id$))?(loose\.)?/,
  folders: 'datadir data_dir',
  rules: [
    {
      names: 'lower_case_table_names=0',
      harm: refusesToStart(
        'MySQL 8 refuses data that was initialized with another value, and MariaDB misses tables with capital letters',
        'load a dump into a new server',
      ),
    },
    {
      names: 'innodb_page_size=16k',
      isHarmless: allOf(isRaised(), reversed(isRaised())),
      harm: refusesToStart('InnoDB refuses files with another page size', 'load a dump into a new server'),
    },
    {
      names: 'innodb_flush_log_at_trx_commit=1',
      isHarmless: safestLast('0', '2', '1'),
      harm: lowersDurability('a crash of the node loses the commits of about the last second'),
    },
    {
      names: 'innodb_doublewrite=on',
      isHarmless: ON_IS_SAFER,
      harm: lowersDurability('a crash of the node can leave pages that are only partly written'),
    },
    {
      names: 'innodb_force_recovery=0',
      isHarmless: isOneOf('0'),
      harm: needsReview(
        'InnoDB skips parts of its recovery, which can corrupt its files from level 4 on',
        'copy them first',
      ),
    },
    {
      names: 'sync_binlog',
      isHarmless: isOneOf('1'),
      harm: lowersDurability('a crash of the node loses commits from the binary log, which replicas then lack'),
    },
    {
      names: 'binlog_expire_logs_seconds expire_logs_days',
      isHarmless: isLonger('0'),
      harm: deletesEarlier('the server deletes binary logs that replicas and point-in-time recovery may need'),
    },
    { names: 'max_allowed_packet=16M', isHarmless: isRaised() },
    { names: 'max_connections', isHarmless: isWithin(10) },
    { names: 'TZ default_time_zone', harm: needsReview('NOW() writes other values into DATETIME columns') },
    memoryRule(`
      innodb_buffer_pool_size innodb_log_buffer_size key_buffer_size aria_pagecache_buffer_size query_cache_size
      tmp_table_size max_heap_table_size sort_buffer_size join_buffer_size read_buffer_size read_rnd_buffer_size`),
  ],
  harmless: `
    client.* mysqldump.* slow_query_log* enable_slow_query long_query_time log_slow_* log_queries_not_using_indexes
    log_error_verbosity log_warnings log_output log_timestamps general_log general_log_file
    min_examined_row_limit innodb_print_all_deadlocks innodb_monitor_* performance_schema* userstat
    wait_timeout interactive_timeout connect_timeout net_*_timeout *lock_wait_timeout max_execution_time
    max_statement_time max_user_connections max_connect_errors back_log thread_cache_size thread_pool_*
    table_open_cache* table_definition_cache open_files_limit innodb_open_files query_cache_* binlog_cache_size
    max_binlog_size innodb_buffer_pool_instances innodb_buffer_pool_dump_* innodb_buffer_pool_load_*
    innodb_io_capacity* innodb_*_threads innodb_thread_concurrency innodb_flush_neighbors innodb_adaptive_*
    innodb_stats_* innodb_lru_scan_depth innodb_max_dirty_pages_pct* innodb_redo_log_capacity innodb_log_file_size
    replica_parallel_workers slave_parallel_* wsrep_slave_threads optimizer_*`,
};

/**
 * Sources: https://dev.mysql.com/doc/refman/8.4/en/group-replication-adding-instances.html
 * https://dev.mysql.com/doc/refman/8.4/en/group-replication-requirements.html
 */
const MYSQL_STEPS: SystemSteps = {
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

const mariadbOperator = (version: string, tag = `v${version}`) => ({
  program: 'mariadb-operator',
  since: version,
  source: github(`mariadb-operator/mariadb-operator/tree/${tag}/api/v1alpha1`),
});

/**
 * https://dev.mysql.com/doc/refman/9.7/en/upgrade-paths.html: no step over a long-term series. Calendar versions such
 * as 26.7 follow 9.7.
 */
const MYSQL_LONG_TERM: Series[] = [
  [5, 6],
  [5, 7],
  [8, 0],
  [8, 4],
  [9, 7],
];
const MYSQL_UPGRADES: UpgradePath = {
  title: 'MySQL',
  newestMinors: { 5: 7, 8: 4, 9: 7 },
  furthestStep: (from) => firstAfter(from, MYSQL_LONG_TERM),
};

/**
 * https://mariadb.com/docs/server/server-management/install-and-upgrade-mariadb/: upgrades may skip versions,
 * downgrades are not supported.
 */
const MARIADB_UPGRADES: UpgradePath = { title: 'MariaDB', furthestStep: () => undefined };

/** MySQL 5 and the long-term series can go back, but 8.0 only to 8.0.35. Innovation releases can't. */
function mysqlOutcome(_: string, to: string): DowngradeOutcome {
  const series = minorOf(to);
  if (series === '8.0') return compareVersions(to, '8.0.35') < 0 ? 'refuses' : 'starts';
  return /^(5\.\d|8\.4|9\.7)$/.test(series) ? 'starts' : 'refuses';
}

function mariadbOutcome(from: string, to: string): DowngradeOutcome {
  return compareVersions(to, '10.1.21') < 0 && compareVersions(from, '10.1.21') >= 0 ? 'refuses' : 'starts';
}

export const MYSQL_SUPPORT: SystemSupport = {
  server: {
    model: MYSQL,
    settings: MYSQL_SETTINGS,
    steps: MYSQL_STEPS,
    features: {
      features: [
        {
          name: 'group_replication_group_name',
          since: '5.7.17',
          written: /group[-_]replication[-_]group[-_]name/,
          source: 'https://dev.mysql.com/doc/relnotes/mysql/5.7/en/news-5-7-17.html',
        },
        { name: 'replication.semiSyncEnabled', ...mariadbOperator('25.10', '25.10.0') },
        { name: 'affinity.antiAffinityEnabled', ...mariadbOperator('0.0.28') },
        { name: 'galera.recovery.enabled', ...mariadbOperator('0.0.16') },
        {
          name: 'pxc.autoRecovery',
          program: "Percona's operator",
          since: '1.7',
          source: github('percona/percona-xtradb-cluster-operator/blob/v1.7.0/pkg/apis/pxc/v1/pxc_types.go'),
        },
        {
          name: 'mysql.autoRecovery',
          program: "Percona's operator",
          since: '0.6',
          source: github('percona/percona-server-mysql-operator/tree/v0.6.0/api/v1alpha1'),
        },
      ],
      inAllVersions: `
      InnoDB mysql.clusterType affinity.antiAffinityTopologyKey replication.mode master.host force.safetobootstrap`,
    },
  },
  software: {
    mariadb: {
      upgrade: upgradePathValidator(MARIADB_UPGRADES),
      patchDowngrade: {
        outcome: mariadbOutcome,
        source: 'https://mariadb.com/kb/en/downgrading-between-major-versions-of-mariadb',
      },
      hasManagedStandby: true,
    },
    mysql: {
      upgrade: upgradePathValidator(MYSQL_UPGRADES),
      patchDowngrade: { outcome: mysqlOutcome, source: 'https://dev.mysql.com/doc/refman/8.0/en/downgrading.html' },
      hasManagedStandby: true,
    },
  },
  operators: [MYSQL_OPERATOR, MARIADB_OPERATOR],
  resources: {
    'k8s.mariadb.com/MariaDB': {
      settings: { engine: 'mysql', config: 'myCnf', process: 'env' },
      versions: [{ path: 'spec.image' }],
    },
    'mysql.oracle.com/InnoDBCluster': {
      settings: { engine: 'mysql', config: 'mycnf' },
      versions: [{ path: 'spec.version', system: 'mysql' }],
    },
  },
  withoutProfile: [{ names: ['mysql'], title: 'MySQL', operator: 'the operators of Oracle and Percona' }],
};

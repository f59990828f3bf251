import { compareVersions, minorOf } from '../../../core/props/version';
import { github, SystemFeatures } from '../../../support/versions/feature';
import { DowngradeOutcome, Software } from '../../../support/versions/software';
import { firstAfter, Series, UpgradePath, upgradePathValidator } from '../../../support/versions/upgrade-path';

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

export const MYSQL_FEATURES: SystemFeatures = {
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
};

export const MYSQL_SOFTWARE: Record<string, Software> = {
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
};

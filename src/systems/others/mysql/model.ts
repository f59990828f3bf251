import { fixedPrimaryCondition } from '../../../support/model/conditions/primary';
import { quorumCondition } from '../../../support/model/conditions/quorum';
import {
  bitnamiFamily,
  singleFolderFamily,
  officialFamily,
  settingPattern,
} from '../../../support/model/data-definition';
import {
  isNamedReplica,
  groupByPrimary,
  ServerContainer,
  mergedSettings,
  SystemDefinition,
} from '../../../support/model/definition';
import { decidingFields, ServingCondition, Pool } from '../../../support/model/system';

/** MySQL and MariaDB, also with Galera or Group Replication. */
export const MYSQL: SystemDefinition = {
  engine: 'mysql',
  title: 'MySQL',
  sources: [
    'https://dev.mysql.com/doc/refman/8.0/en/replication.html',
    'https://dev.mysql.com/doc/refman/8.4/en/group-replication-group-membership.html',
    'https://dev.mysql.com/doc/refman/9.5/en/group-replication-restarting-group.html',
    'https://dev.mysql.com/worklog/task/?id=9050',
    'https://github.com/percona/pxc-docs/blob/8.0/docs/crash-recovery.md',
  ],
  images: /^(mysql(-server)?|community-server|mariadb(-galera)?|percona(-server|-xtradb-cluster)?)$/,
  signs: {
    name: /mysql|mariadb/,
    ports: [3306],
    command: /(^|[\s/])(mysqld|mariadbd)(\s|$)/,
    variable: /^(MYSQL|MARIADB)_(ALLOW_EMPTY_(ROOT_)?PASSWORD|REPLICATION_MODE)$/,
  },
  data: {
    folders: [{ variables: ['MYSQL_DATA_DIR', 'MARIADB_DATA_DIR'], pattern: settingPattern('datadir') }],
    families: [
      { ...officialFamily(['library/mysql'], '/var/lib/mysql'), user: 999 },
      { ...officialFamily(['library/mariadb'], '/var/lib/mysql', 'mariadb'), user: 999 },
      singleFolderFamily("Oracle's image", ['mysql/mysql-server', 'mysql/community-server'], '/var/lib/mysql'),
      singleFolderFamily(
        "Percona's image",
        ['library/percona', 'percona/percona-server', 'percona/percona-xtradb-cluster'],
        '/var/lib/mysql',
      ),
      bitnamiFamily(['mysql'], '/bitnami/mysql/data'),
      bitnamiFamily(['mariadb', 'mariadb-galera'], '/bitnami/mariadb/data', 'mariadb'),
    ],
    firstStartVariables: /^(MYSQL|MARIADB)_(ROOT_PASSWORD|ROOT_HOST|PASSWORD|USER|DATABASE)(_FILE)?$/,
  },
  proxyImages: /^(proxysql\d?|maxscale|mysql-router|community-router|haproxy)$/,
  peerSettings: ['master.host'],

  roleOf(server) {
    if (findClusterType(server)) return 'member';
    const mode = server.settings.findVariable('replication.mode')?.value;
    if (mode) return /master|primary/.test(mode) ? 'primary' : 'replica';
    return isNamedReplica(server) ? 'replica' : 'instance';
  },

  design(servers) {
    const names = servers[0].image.includes('mariadb') ? MARIADB : { engine: 'mysql', title: 'MySQL' };
    const cluster = servers.map(findClusterType).find(Boolean);
    if (!cluster) {
      return {
        ...names,
        conditions: groupByPrimary(servers).map((pools) =>
          sourceReplicaCondition(pools, decidingFields(pools[0].settings.findVariable('replication.mode'))),
        ),
      };
    }
    const forced = mergedSettings(servers).findEnabled('force.safetobootstrap');
    const step = forced
      ? 'the first member is forced to bootstrap, so a person must check that it has the last writes'
      : 'a person must then choose the member that starts the cluster again';
    const manualRecovery = { step, change: 'move the data to a cluster that an operator runs and recovers' };
    if (cluster === 'group') {
      return {
        ...names,
        form: 'with Group Replication',
        conditions: [quorumCondition(servers, { shrinksOnShutdown: true, manualRecovery })],
      };
    }
    return {
      engine: `${names.engine}-galera`,
      title: `${names.title} Galera`,
      conditions: [quorumCondition(servers, { ...GALERA_QUORUM, manualRecovery })],
    };
  },
};

export const MARIADB = { engine: 'mariadb', title: 'MariaDB' };

/** Galera sends each write to all members before it commits. A member that shuts down leaves the cluster. */
export const GALERA_QUORUM = { writesToAll: true, shrinksOnShutdown: true };

export function sourceReplicaCondition(
  pools: readonly Pool[],
  fields: ServingCondition['fields'] = [],
): ServingCondition {
  return fixedPrimaryCondition(pools, { fields, change: 'run three members with Galera or Group Replication' });
}

const [GALERA_PORT, GROUP_PORT] = [4567, 33061];

function findClusterType({ image, ports, settings }: ServerContainer): 'galera' | 'group' | undefined {
  if (
    /galera|xtradb/.test(image) ||
    ports.includes(GALERA_PORT) ||
    settings.findMatch(/GALERA_CLUSTER_ADDRESS|wsrep[-_]cluster[-_]address/)
  ) {
    return 'galera';
  }
  return ports.includes(GROUP_PORT) || settings.findMatch(/group[-_]replication[-_]group[-_](name|seeds)/)
    ? 'group'
    : undefined;
}

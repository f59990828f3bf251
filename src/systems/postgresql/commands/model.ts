import { POSTGRESQL_LIVE } from './live';
import { failoverCondition, fixedPrimaryCondition } from '../../../support/model/conditions/primary';
import { statelessCondition } from '../../../support/model/conditions/stateless';
import { bitnamiFamily, singleFolderFamily, ImageLayout, OFFICIAL_IMAGE } from '../../../support/model/data-definition';
import { isNamedReplica, groupByPrimary, mergedSettings, SystemDefinition } from '../../../support/model/definition';
import { Settings } from '../../../support/model/read/settings';
import {
  SourcedValue,
  decidingFields,
  ServingCondition,
  Pool,
  totalReplicas,
  poolsWithRole,
} from '../../../support/model/system';
import { settingField } from '../../../support/model/words';

const OFFICIAL_USERS = { user: 999, alpineUser: 70 };

export const POSTGRESQL: SystemDefinition = {
  engine: 'postgresql',
  title: 'PostgreSQL',
  sources: [
    'https://github.com/postgres/postgres/blob/master/doc/src/sgml/high-availability.sgml',
    'https://github.com/patroni/patroni/blob/master/docs/replication_modes.rst',
    'https://repmgr.org/docs/current/repmgrd-automatic-failover.html',
  ],
  images:
    /^(postgres(ql)?(-repmgr|-\d+.*)?|postgis|pgvector|pgvecto-rs|timescaledb(-ha)?|spilo(-\d+)?|patroni|stolon)$/,
  signs: {
    name: /postgres/,
    ports: [5432],
    command: /(^|[\s/])(postgres -[Dc]|patroni\s)/,
    variable: /^(PGDATA|PATRONI_SCOPE)$/,
  },
  data: {
    folders: [
      {
        variables: ['POSTGRESQL_DATA_DIR', 'PATRONI_POSTGRESQL_DATA_DIR', 'PGDATA'],
        pattern: /(?:\bdata_directory ?= ?'?|\bpostgres -D ?)([^\s"';]+)/,
      },
    ],
    families: [
      { name: OFFICIAL_IMAGE, repositories: ['library/postgres'], layout: officialLayout, ...OFFICIAL_USERS },
      { name: 'the image of pgvector', repositories: ['pgvector/pgvector'], layout: officialLayout, ...OFFICIAL_USERS },
      { name: 'the image of PostGIS', repositories: ['postgis/postgis'], layout: officialLayout, ...OFFICIAL_USERS },
      { name: 'the image of TimescaleDB', repositories: ['timescale/timescaledb'], layout: officialLayout },
      singleFolderFamily('the HA image of TimescaleDB', ['timescale/timescaledb-ha']),
      singleFolderFamily("CloudNativePG's image", ['cloudnative-pg/postgresql']),
      bitnamiFamily(['postgresql', 'postgresql-repmgr'], '/bitnami/postgresql/data'),
    ],
    firstStartVariables:
      /^POSTGRES(QL)?_((POSTGRES_)?PASSWORD|USER(NAME)?|DB|DATABASE|INITDB_ARGS|INITDB_WALDIR|HOST_AUTH_METHOD)(_FILE)?$/,
    // postmaster.pid names a process, which a server in another pod can't see
    lacksFolderLock: true,
    mustOwnFolder: true,
    sortsByLibc: true,
  },
  proxyImages: /pgpool|pgbouncer|pgcat|odyssey|^haproxy$/,
  live: POSTGRESQL_LIVE,
  peerSettings: ['master.host', 'primary.host'],
  statelessRoles: ['witness', 'sentinel', 'proxy'],

  roleOf({ image, names, settings }) {
    if (image === 'stolon') return /sentinel|proxy/.exec(names)?.[0] ?? 'instance';
    if (settings.findVariable('node.type')?.value === 'witness') return 'witness';
    if (findFailoverManager(image, settings)) return 'instance';
    const mode = settings.findVariable('replication.mode')?.value;
    if (mode) return /master|primary/.test(mode) ? 'primary' : 'replica';
    return isNamedReplica({ names }) ? 'replica' : 'instance';
  },

  design(servers) {
    const instances = poolsWithRole(servers, 'instance', 'primary', 'replica');
    const settings = mergedSettings(instances);
    const manager = instances.map(({ image }) => findFailoverManager(image, settings)).find(Boolean);
    const proxies = poolsWithRole(servers, 'proxy').map((pool) => statelessCondition([pool]));
    if (manager === undefined) {
      const conditions = groupByPrimary(instances).map((pools) =>
        manualFailoverCondition(pools, pools[0].settings, withStandbyCommits(pools[0].settings, ADD_FAILOVER_ADVICE)),
      );
      return { conditions: [...conditions, ...proxies] };
    }
    const isSingle = totalReplicas(instances) < 2;
    if (manager === 'patroni') {
      return {
        form: isSingle ? undefined : 'with Patroni',
        conditions: [patroniCondition(instances, settings), ...proxies],
      };
    }
    const change = synchronousReplicationAdvice(instances, settings, SYNCHRONOUS_STANDBY_ADVICE);
    if (isSingle) return { conditions: [manualFailoverCondition(instances, settings, change), ...proxies] };
    const standbys = readSynchronousStandbys(settings);
    const synchronousReplicas = standbys?.value ?? 0;
    const safePromotion = { change: 'keep each instance in another zone' };
    const fields = settingField(instances, 'synchronous_standby_names', standbys);
    return {
      conditions: [
        failoverCondition(instances, {
          synchronousReplicas,
          requiredReplicas: synchronousReplicas,
          safePromotion,
          change,
          fields,
        }),
        ...proxies,
      ],
    };
  },
};

/**
 * Returns the data folder and the `VOLUME` of the official image. Version 18 moved both.
 * Source: the Dockerfiles of https://github.com/docker-library/postgres
 */
function officialLayout(major?: number): ImageLayout {
  if (major === undefined) return { folders: [] };
  if (major < 18) return { folders: ['/var/lib/postgresql/data'], volumes: ['/var/lib/postgresql/data'] };
  return { folders: [`/var/lib/postgresql/${major}/docker`], volumes: ['/var/lib/postgresql'] };
}

const ADD_FAILOVER_ADVICE = 'run three instances with automatic failover and a synchronous standby';
const SYNCHRONOUS_STANDBY_ADVICE =
  "make any one standby synchronous (synchronous_standby_names = 'ANY 1 (*)', or POSTGRESQL_NUM_SYNCHRONOUS_REPLICAS=1)";

/** With fewer instances, commits wait while the only synchronous standby is down. */
const MIN_INSTANCES = 3;

/** Returns a change that turns synchronous replication on, with the instances and the setting that it needs. */
export function synchronousReplicationAdvice(pools: readonly Pool[], settings: Settings, change: string): string {
  const scaling = totalReplicas(pools) < MIN_INSTANCES ? `run ${MIN_INSTANCES} instances; ` : '';
  return scaling + withStandbyCommits(settings, change);
}

/** Adds the setting without which commits don't wait for a synchronous standby. */
function withStandbyCommits(settings: Settings, change: string): string {
  return commitsLocally(settings) ? `${change}; set synchronous_commit to on` : change;
}

/**
 * Returns the condition for a single instance, or for a primary whose standbys only a person promotes. `change` adds a
 * failover.
 */
export function manualFailoverCondition(pools: readonly Pool[], settings: Settings, change: string): ServingCondition {
  const standbys = totalReplicas(pools) > 1 ? readSynchronousStandbys(settings) : undefined;
  const synchronousReplicas = standbys?.value ?? 0;
  const disabledSettings = ['synchronous_commit', 'fsync'].flatMap((name) => {
    const found = settings.get(name);
    return found && /^(off|false)$/.test(found.value) ? [{ name, field: found.field }] : [];
  });
  return fixedPrimaryCondition(pools, {
    synchronousReplicas,
    requiredReplicas: synchronousReplicas,
    unflushedLoss:
      disabledSettings.length > 0
        ? {
            reason: 'commits are acknowledged before they are on the disk',
            change: disabledSettings.map(({ name }) => `set ${name} to on`).join('; '),
            fields: disabledSettings.map(({ field }) => field),
          }
        : undefined,
    change,
    fields: decidingFields(standbys, settings.findVariable('replication.mode')),
  });
}

/**
 * Returns the condition for instances that Patroni manages. In synchronous mode it promotes only a synchronous standby.
 * Unless the mode is strict, a primary without standbys accepts writes.
 */
export function patroniCondition(pools: readonly Pool[], settings: Settings): ServingCondition {
  const change = synchronousReplicationAdvice(pools, settings, 'set synchronous_mode: true in Patroni');
  if (totalReplicas(pools) === 1) return manualFailoverCondition(pools, settings, change);
  const mode = settings.get('synchronous.mode');
  const [count, strict] = [
    settings.findNumber('synchronous.node.count'),
    settings.findEnabled('synchronous.mode.strict'),
  ];
  const synchronousReplicas =
    mode && /^(true|on|quorum)$/i.test(mode.value) && !commitsLocally(settings)
      ? Math.min(count?.value ?? 1, totalReplicas(pools) - 1)
      : 0;
  const fields = [...settingField(pools, 'synchronous_mode', mode), ...decidingFields(count, strict)];
  return failoverCondition(pools, {
    synchronousReplicas,
    requiredReplicas: strict ? Math.min(1, synchronousReplicas) : 0,
    change,
    fields,
  });
}

function findFailoverManager(image: string, settings: Settings): 'patroni' | 'other' | undefined {
  if (/spilo|patroni/.test(image) || settings.findMatch(/^PATRONI_|^SPILO_|(^|[\s/])patroni\s+\S+\.ya?ml/m)) {
    return 'patroni';
  }
  return /repmgr|stolon/.test(image) || settings.findMatch(/^REPMGR_|\brepmgrd\b/) ? 'other' : undefined;
}

export function commitsLocally(settings: Settings): boolean {
  return /^(off|local|false)$/.test(settings.get('synchronous.commit', 'synchronous.commit.mode')?.value ?? '');
}

function readSynchronousStandbys(settings: Settings): SourcedValue<number> | undefined {
  if (commitsLocally(settings)) return undefined;
  const names = settings.get('synchronous.standby.names');
  const listed = names?.value
    ? { ...names, value: Number(/^(?:ANY|FIRST)?\s*(\d+)\s*\(/i.exec(names.value)?.[1] ?? 1) }
    : undefined;
  return settings.findNumber('num.synchronous.replicas') ?? listed;
}

import { POSTGRESQL_LIVE } from './postgresql-live';
import { bitnamiFamily, imageFamily, ImageLayout, OFFICIAL_IMAGE } from '../data-definition';
import { isNamedReplica, groupByPrimary, mergedSettings, SystemDefinition } from '../definition';
import { failoverPart, fixedPrimaryPart } from '../parts/primary';
import { statelessPart } from '../parts/stateless';
import { Settings } from '../read/settings';
import { SourcedValue, decidingFields, Part, Pool, totalReplicas, poolsWithRole } from '../system';
import { settingField } from '../words';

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
      { name: OFFICIAL_IMAGE, repositories: ['library/postgres'], layout: officialLayout },
      { name: 'the image of pgvector', repositories: ['pgvector/pgvector'], layout: officialLayout },
      { name: 'the image of PostGIS', repositories: ['postgis/postgis'], layout: officialLayout },
      { name: 'the image of TimescaleDB', repositories: ['timescale/timescaledb'], layout: officialLayout },
      imageFamily('the HA image of TimescaleDB', ['timescale/timescaledb-ha']),
      imageFamily("CloudNativePG's image", ['cloudnative-pg/postgresql']),
      bitnamiFamily(['postgresql', 'postgresql-repmgr'], '/bitnami/postgresql/data'),
    ],
    firstStart:
      /^POSTGRES(QL)?_((POSTGRES_)?PASSWORD|USER(NAME)?|DB|DATABASE|INITDB_ARGS|INITDB_WALDIR|HOST_AUTH_METHOD)(_FILE)?$/,
    // postmaster.pid names a process, which a server in another pod can't see
    unlocked: true,
    sortsByLibrary: true,
  },
  proxies: /pgpool|pgbouncer|pgcat|odyssey|^haproxy$/,
  live: POSTGRESQL_LIVE,
  peers: ['master.host', 'primary.host'],
  stateless: ['witness', 'sentinel', 'proxy'],

  roleOf({ image, names, settings }) {
    if (image === 'stolon') return /sentinel|proxy/.exec(names)?.[0] ?? 'instance';
    if (settings.variable('node.type')?.value === 'witness') return 'witness';
    if (findFailoverManager(image, settings)) return 'instance';
    const mode = settings.variable('replication.mode')?.value;
    if (mode) return /master|primary/.test(mode) ? 'primary' : 'replica';
    return isNamedReplica({ names }) ? 'replica' : 'instance';
  },

  design(servers) {
    const instances = poolsWithRole(servers, 'instance', 'primary', 'replica');
    const settings = mergedSettings(instances);
    const manager = instances.map(({ image }) => findFailoverManager(image, settings)).find(Boolean);
    const proxies = poolsWithRole(servers, 'proxy').map((pool) => statelessPart([pool]));
    if (manager === undefined || totalReplicas(instances) < 2) {
      return {
        parts: [...groupByPrimary(instances).map((pools) => manualFailoverPart(pools, pools[0].settings)), ...proxies],
      };
    }
    if (manager === 'patroni') return { form: 'with Patroni', parts: [patroniPart(instances, settings), ...proxies] };
    const standbys = readSynchronousStandbys(settings);
    const synchronous = standbys?.value ?? 0;
    const checked = { change: 'keep each instance in another zone' };
    const fields = settingField(instances, 'synchronous_standby_names', standbys);
    return {
      parts: [
        failoverPart(instances, {
          synchronous,
          required: synchronous,
          checked,
          change: SYNCHRONOUS_STANDBY_ADVICE,
          fields,
        }),
        ...proxies,
      ],
    };
  },
};

/**
 * Source: the Dockerfiles of https://github.com/docker-library/postgres, where version 18 moved the folder and the
 * volume.
 */
function officialLayout(major?: number): ImageLayout {
  if (major === undefined) return { folders: [] };
  if (major < 18) return { folders: ['/var/lib/postgresql/data'], volumes: ['/var/lib/postgresql/data'] };
  return { folders: [`/var/lib/postgresql/${major}/docker`], volumes: ['/var/lib/postgresql'] };
}

const SYNCHRONOUS_STANDBY_ADVICE =
  'run three instances, and make any one standby synchronous (synchronous_standby_names, or POSTGRESQL_NUM_SYNCHRONOUS_REPLICAS=1)';

/** A single instance, or a primary whose standbys only a person promotes. */
export function manualFailoverPart(pools: readonly Pool[], settings: Settings): Part {
  const standbys = totalReplicas(pools) > 1 ? readSynchronousStandbys(settings) : undefined;
  const synchronous = standbys?.value ?? 0;
  const disabledSettings = ['synchronous_commit', 'fsync'].flatMap((name) => {
    const found = settings.get(name);
    return found && /^(off|false)$/.test(found.value) ? [{ change: `set ${name} to on`, fields: [found.field] }] : [];
  });
  return fixedPrimaryPart(pools, {
    synchronous,
    required: synchronous,
    unflushedLoss:
      disabledSettings.length > 0
        ? { reason: 'commits are acknowledged before they are on the disk', ...disabledSettings[0] }
        : undefined,
    change: 'run three instances with automatic failover and a synchronous standby',
    fields: decidingFields(standbys, settings.variable('replication.mode')),
  });
}

/**
 * Patroni in synchronous mode promotes only a synchronous standby. Unless the mode is strict, a primary without
 * standbys accepts writes.
 */
export function patroniPart(pools: readonly Pool[], settings: Settings): Part {
  if (totalReplicas(pools) === 1) return manualFailoverPart(pools, settings);
  const mode = settings.get('synchronous.mode');
  const [count, strict] = [settings.number('synchronous.node.count'), settings.enabled('synchronous.mode.strict')];
  const synchronous =
    mode && /^(true|on|quorum)$/i.test(mode.value) && !commitsLocally(settings)
      ? Math.min(count?.value ?? 1, totalReplicas(pools) - 1)
      : 0;
  const fields = [...settingField(pools, 'synchronous_mode', mode), ...decidingFields(count, strict)];
  return failoverPart(pools, {
    synchronous,
    required: strict ? Math.min(1, synchronous) : 0,
    change: 'set synchronous_mode: true in Patroni',
    fields,
  });
}

function findFailoverManager(image: string, settings: Settings): 'patroni' | 'other' | undefined {
  if (/spilo|patroni/.test(image) || settings.find(/^PATRONI_|^SPILO_|(^|[\s/])patroni\s+\S+\.ya?ml/m)) {
    return 'patroni';
  }
  return /repmgr|stolon/.test(image) || settings.find(/^REPMGR_|\brepmgrd\b/) ? 'other' : undefined;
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
  return settings.number('num.synchronous.replicas') ?? listed;
}

// The suite that compares the library's ranges of settings with those of the servers.
import { knownSettings } from '../../src/systems/postgresql/settings/known-settings';
import { TUNABLE_SETTINGS } from '../../src/systems/valkey/known-settings';
import { installRedis, REDIS_VERSION } from '../grant-histories/valkey';
import { DATABASE_VERSIONS, installDatabases } from '../harness/local-servers';
import { Suite } from '../harness/suite';
import { installPostgres, VERSIONS } from '../systems/postgresql/processes/provider';

export const SETTINGS_SUITES: readonly Suite[] = [
  {
    name: 'settings',
    file: 'settings/tests/settings.test.ts',
    about: 'synthesis refuses a number exactly if PostgreSQL, Valkey or Redis finds it out of range',
    worlds: [],
    // The proof depends on the tables, and not on any manifest.
    declared: () => [
      {
        apiVersion: 'v1',
        kind: 'ConfigMap',
        metadata: { name: 'ranges' },
        data: { tables: JSON.stringify([...knownSettings(17), ...knownSettings(18), ...TUNABLE_SETTINGS]) },
      },
    ],
    alone: true,
    programs: {
      install: () => Promise.all([installDatabases(), installRedis(), installPostgres(VERSIONS[1])]),
      versions: `${DATABASE_VERSIONS}, PostgreSQL ${VERSIONS[1]}, Redis ${REDIS_VERSION}`,
    },
    long: true,
  },
];

// The suite that runs migration tools and the Job of a `GeneratedSecret` as processes.
import { declare } from './declaration';
import { TOOL_VERSIONS, TOOLS } from './tools';
import { Suite } from '../../../harness/suite';
import { installPgBouncer } from '../obstacles/pgbouncer';
import { installPostgres, VERSIONS } from '../processes/provider';

export const POSTGRESQL_APPLICATION_SUITES: readonly Suite[] = [
  {
    name: 'postgresql-applications',
    file: 'systems/postgresql/tests/postgresql-applications.test.ts',
    about: 'stock migration tools pass beside the clients of a transaction pooler, and no lost key is replaced',
    worlds: [],
    declared: () => declare({ server: 5432, pooler: 6432 }, {}),
    alone: true,
    programs: {
      install: () =>
        Promise.all([installPostgres(VERSIONS[1]), installPgBouncer(), ...TOOLS.map((tool) => tool.install())]),
      versions: `PostgreSQL ${VERSIONS[1]}, ${TOOL_VERSIONS}`,
    },
    long: true, // because of its downloads
  },
];

// The suites of the commands that read a cluster.
import { ACCIDENT_TARGETS } from './accidents/targets';
import { declare } from './declaration';
import { declarePostgres, declareValkey } from './evidence/declaration';
import { KEEP_VOLUME_COMMANDS, LAPTOP_COMMANDS } from './healthy';
import { needsOfTarget } from '../gray-failures/suites';
import { ZONES } from '../harness/cluster/zones';
import { installDatabases } from '../harness/local-servers';
import { Suite } from '../harness/suite';
import { suiteFactory } from '../harness/suite-group';
import { BASH } from '../images/bash/recipe';
import { BACKUP_PLUGIN, CLOUDNATIVE_PG } from '../images/cloudnative-pg/recipe';
import { POSTGRESQL } from '../images/postgresql/recipe';
import { RCLONE } from '../images/rclone/recipe';
import { HAPROXY, VALKEY } from '../images/valkey/recipe';

const accidentSuite = suiteFactory({
  group: 'status-accidents',
  file: (system) => `status/accidents/tests/${system}.test.ts`,
  about: (subject) => `${subject}: status names the cause of ordinary accidents, and never contradicts a client`,
  powerOverNodes: true,
});

export const STATUS_SUITES: readonly Suite[] = [
  {
    name: 'status',
    file: 'status/tests/status.test.ts',
    about: 'preflight finds the mistakes of a first day that can be known before, and status names the cause of each',
    worlds: [],
    declared: () => [
      ...declare('shop', { zones: ZONES, hasBackups: true }),
      {
        apiVersion: 'v1',
        kind: 'ConfigMap',
        metadata: { name: 'documented' },
        data: { commands: [...LAPTOP_COMMANDS, KEEP_VOLUME_COMMANDS].join('') },
      },
    ],
    commands: ['preflight', 'status'],
    images: [VALKEY, HAPROXY, POSTGRESQL, RCLONE, BASH],
    downloads: [installDatabases],
    objectStore: true,
    powerOverNodes: true,
    nodes: true,
    long: true,
  },
  {
    name: 'status-evidence',
    file: 'status/tests/status-evidence.test.ts',
    about:
      'status names deleted objects, leftovers, kills for memory, lock waits and a synchronization that never ends',
    worlds: [],
    declared: () => [
      ...declarePostgres('built-in', 'with backups'),
      ...declarePostgres('operated', 'on its operator'),
      ...declareValkey('replicated', 'replicated'),
    ],
    commands: ['preflight', 'status'],
    images: [VALKEY, HAPROXY, POSTGRESQL, RCLONE, BASH, ...CLOUDNATIVE_PG, ...BACKUP_PLUGIN],
    nodes: true,
    long: true,
  },
  ...ACCIDENT_TARGETS.map((target) =>
    accidentSuite(target.name, target.system, { ...needsOfTarget(target), commands: ['preflight', 'status'] }),
  ),
];

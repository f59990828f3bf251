// The suite of the commands that read a cluster.
import { declare } from './declaration';
import { KEEP_VOLUME_COMMANDS, LAPTOP_COMMANDS } from './healthy';
import { ZONES } from '../harness/cluster/zones';
import { installDatabases } from '../harness/local-servers';
import { Suite } from '../harness/suite';
import { BASH } from '../images/bash/recipe';
import { POSTGRESQL } from '../images/postgresql/recipe';
import { RCLONE } from '../images/rclone/recipe';
import { HAPROXY, VALKEY } from '../images/valkey/recipe';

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
];

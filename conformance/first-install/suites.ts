// The suite about the mistakes of a first install.
import { declare } from './declaration';
import { STORAGE_COMMANDS, ZONE_COMMANDS } from './mistakes';
import { Suite } from '../harness/suite';
import { BASH } from '../images/bash/recipe';
import { POSTGRESQL } from '../images/postgresql/recipe';
import { HAPROXY, VALKEY } from '../images/valkey/recipe';

export const FIRST_INSTALL_SUITES: readonly Suite[] = [
  {
    name: 'first-install',
    file: 'first-install/tests/first-install.test.ts',
    about: 'the documented steps start Valkey and PostgreSQL after a first install with wrong zones or storage',
    worlds: [],
    declared: () => [
      ...declare('shop'),
      {
        apiVersion: 'v1',
        kind: 'ConfigMap',
        metadata: { name: 'documented' },
        data: { commands: ZONE_COMMANDS + STORAGE_COMMANDS },
      },
    ],
    images: [VALKEY, HAPROXY, POSTGRESQL, BASH],
    powerOverNodes: true,
    nodes: true,
    long: true,
  },
];

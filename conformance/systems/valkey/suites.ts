// The suites of Valkey.
import { CACHE, declare, PROBED, REDIS, SINGLE, SINGLE_STORE, STORE, TUNED } from './declaration';
import { sectionCommands, SECTIONS } from './documented';
import { bitnamiRelease, movingCommands, OLD_VALKEY } from './moving-in';
import { Suite } from '../../harness/suite';
import { BASH } from '../../images/bash/recipe';
import { HAPROXY, REDIS as REDIS_SERVER, VALKEY, VALKEY_9 } from '../../images/valkey/recipe';

const COMMON = { worlds: [], powerOverNodes: true, nodes: true, long: true };

export const VALKEY_SUITES: readonly Suite[] = [
  {
    ...COMMON,
    name: 'valkey',
    file: 'systems/valkey/tests/valkey.test.ts',
    about: 'Valkey keeps its data through restarts and changes, and loses no more than is documented in failures',
    declared: () => [
      ...[CACHE, STORE, TUNED, REDIS, SINGLE, SINGLE_STORE].flatMap(declare),
      ...bitnamiRelease(SINGLE.namespace, OLD_VALKEY),
      {
        apiVersion: 'v1',
        kind: 'ConfigMap',
        metadata: { name: 'documented' },
        data: { commands: Object.values(SECTIONS).map(sectionCommands).join(''), ...movingCommands() },
      },
    ],
    images: [VALKEY_9, VALKEY, REDIS_SERVER, HAPROXY, BASH],
  },
  {
    ...COMMON,
    name: 'valkey-probes',
    file: 'systems/valkey/tests/valkey-probes.test.ts',
    about: "Valkey's probes restart frozen processes, and leave busy ones alone",
    declared: () => declare(PROBED),
    images: [VALKEY_9, HAPROXY, BASH],
  },
  {
    ...COMMON,
    name: 'valkey-controls',
    file: 'systems/valkey/tests/valkey-controls.test.ts',
    about: 'negative controls: the experiments with Valkey fail if a precaution is removed',
    declared: () => [CACHE, STORE, TUNED].flatMap(declare),
    images: [VALKEY_9, HAPROXY, BASH],
  },
];

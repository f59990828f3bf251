// The suite of an engine that users write.
import { manifests, releasedInstallation } from './experiments';
import { declareStore } from './store';
import { Suite } from '../harness/suite';
import { BASH } from '../images/bash/recipe';
import { CURL, ETCD } from '../images/etcd/recipe';
import { VALKEY } from '../images/valkey/recipe';

export const OWN_ENGINE_SUITES: readonly Suite[] = [
  {
    name: 'own-engine',
    file: 'own-engine/tests/own-engine.test.ts',
    about:
      'etcd of examples/own-engine serves its client during a rolling restart and after the loss of a node, and another engine creates the users of its clients',
    worlds: [],
    declared: () => [...releasedInstallation(), ...manifests(), ...declareStore('web', 'reports')],
    images: [ETCD, CURL, VALKEY, BASH],
    powerOverNodes: true,
    nodes: true,
    long: true,
  },
];

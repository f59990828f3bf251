// The suite of an engine that users write.
import { manifests } from './experiments';
import { Suite } from '../harness/suite';
import { CURL, ETCD } from '../images/etcd/recipe';

export const OWN_ENGINE_SUITES: readonly Suite[] = [
  {
    name: 'own-engine',
    file: 'own-engine/tests/own-engine.test.ts',
    about: 'etcd of examples/own-engine serves its client during a rolling restart and after the loss of a node',
    worlds: [],
    declared: manifests,
    images: [ETCD, CURL],
    powerOverNodes: true,
    nodes: true,
    long: true,
  },
];

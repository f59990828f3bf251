import { declare } from './declaration';
import { SUPPLIED } from './release';
import { Suite } from '../../../harness/suite';

export const STRIMZI_SUITES: readonly Suite[] = [
  {
    name: 'strimzi-options',
    file: 'systems/kafka/tests/strimzi-options.test.ts',
    about: 'one broker on Strimzi gets further listeners; its topics and the cluster are removed. It needs --images',
    worlds: [],
    declared: () => [{}, { hasListeners: true }].flatMap(declare),
    supplied: SUPPLIED,
    commands: ['status'],
    absentSystems: ['cassandra', 'postgres', 'valkey'],
    kafka: true,
    nodes: true,
    powerOverNodes: true,
    long: true,
  },
];

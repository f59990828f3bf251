import { declare } from './declaration';
import { SUPPLIED } from './release';
import { declareReplicated } from './replicated-declaration';
import { Suite } from '../../../harness/suite';

const COMMON = {
  worlds: [],
  supplied: SUPPLIED,
  commands: ['status'],
  absentSystems: ['cassandra', 'postgres', 'valkey'],
  kafka: true,
  nodes: true,
  powerOverNodes: true,
  long: true,
};

export const STRIMZI_SUITES: readonly Suite[] = [
  {
    ...COMMON,
    name: 'strimzi-options',
    file: 'systems/kafka/tests/strimzi-options.test.ts',
    about: 'one broker on Strimzi gets further listeners; its topics and the cluster are removed. It needs --images',
    declared: () => [{}, { hasListeners: true }].flatMap(declare),
  },
  {
    ...COMMON,
    name: 'strimzi-retain',
    file: 'systems/kafka/tests/strimzi-retain.test.ts',
    about: 'a cluster on Strimzi keeps its records when kubectl deletes or prunes its resources. It needs --images',
    declared: () => declare({ hasDefaults: true }),
  },
  {
    ...COMMON,
    name: 'strimzi',
    file: 'systems/kafka/tests/strimzi.test.ts',
    about: 'Kafka on Strimzi keeps its guarantees during maintenance, failures and scaling. It needs --images',
    declared: () => [3, 4].flatMap(declareReplicated),
  },
];

// The suite of Kafka Streams.
import { CARELESS, declare, INSTALLED, REJOINED, ROLLED, SCALED } from './declaration';
import { Suite } from '../../harness/suite';
import { BASH } from '../../images/bash/recipe';
import { COUNTS } from '../../images/kafka-streams/recipe';

export const KAFKA_STREAMS_SUITES: readonly Suite[] = [
  {
    name: 'kafka-streams',
    file: 'systems/kafka-streams/tests/kafka-streams.test.ts',
    about:
      'a Kafka Streams program counts each record exactly once while it is restarted, killed and scaled, and fails without the precautions',
    worlds: [],
    declared: () => [INSTALLED, ROLLED, REJOINED, SCALED, CARELESS].flatMap(declare),
    images: [COUNTS, BASH],
    kafka: true,
    powerOverNodes: true,
    nodes: true,
    long: true,
  },
];

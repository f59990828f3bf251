// The suites of Kafka.
import { declare, SEED } from './grants/declaration';
import { history } from './grants/history';
import { KEDA_SUITE } from './keda/suite';
import {
  AGED,
  GROWING,
  GUARDED,
  HANGING,
  RENEWED,
  RESTRICTED_NETWORK,
  SINGLE,
  SIX,
  THIRTY,
  THREE,
  UNCLEAN,
  WATCHED,
} from './worlds';
import { Suite } from '../../harness/suite';
import { MUSL_LOOKUP } from '../../images/musl/recipe';

export const KAFKA_SUITES: readonly Suite[] = [
  {
    name: 'kafka-smoke',
    file: 'systems/kafka/tests/kafka-smoke.test.ts',
    about: 'Kafka is installed, its brokers restart one at a time, and one is killed',
    worlds: [THREE],
    nodes: true,
    coveredBy: 'kafka',
  },
  {
    name: 'kafka',
    file: 'systems/kafka/tests/kafka.test.ts',
    about: 'Kafka keeps its guarantees during maintenance and failures',
    worlds: [THREE, SIX, GUARDED],
    commands: ['status'],
    absentSystems: ['cassandra', 'postgres', 'valkey'],
    powerOverNodes: true,
    nodes: true,
    long: true,
  },
  {
    name: 'kafka-controls',
    file: 'systems/kafka/tests/kafka-controls.test.ts',
    about: 'Kafka manifests with intentional defects fail the same experiments, each with the expected error',
    worlds: [THREE, SINGLE, UNCLEAN],
    powerOverNodes: true,
    nodes: true,
    long: true,
  },
  {
    name: 'kafka-day-two',
    file: 'systems/kafka/tests/kafka-day-two.test.ts',
    about: 'Kafka gets more and fewer brokers without losing messages',
    worlds: [GROWING],
    powerOverNodes: true,
    nodes: true,
    long: true,
  },
  {
    name: 'kafka-upkeep',
    file: 'systems/kafka/tests/kafka-upkeep.test.ts',
    about: 'Kafka keeps running while its version, settings, certificates and disks change',
    worlds: [AGED, RENEWED],
    powerOverNodes: true,
    nodes: true,
    long: true,
  },
  {
    name: 'kafka-names',
    file: 'systems/kafka/tests/kafka-names.test.ts',
    about: 'an installed Kafka cluster gets full DNS names, which musl resolves with ndots 1, and egress rules',
    worlds: [THREE, RESTRICTED_NETWORK],
    images: [MUSL_LOOKUP],
    powerOverNodes: true,
    nodes: true,
    long: true,
  },
  {
    name: 'kafka-grants',
    file: 'systems/kafka/tests/kafka-grants.test.ts',
    about: 'exactly the declared logins and ACLs of Kafka work after each change, also while a Secret is broken',
    worlds: [],
    declared: () => history(SEED).flatMap(declare),
    commands: ['access'],
    absentSystems: ['cassandra', 'postgres', 'valkey'],
    kafka: true,
    nodes: true,
    long: true,
  },
  {
    name: 'kafka-watched',
    file: 'systems/kafka/tests/kafka-watched.test.ts',
    about:
      'no alert fires with the metrics of a healthy Kafka cluster, and the right alerts fire when brokers are missing',
    worlds: [WATCHED],
    powerOverNodes: true, // no registry has the exporter's image
    nodes: true,
    metrics: true,
    long: true,
  },
  {
    name: 'kafka-hangs',
    file: 'systems/kafka/tests/kafka-hangs.test.ts',
    about:
      'frozen members of Kafka are restarted and slow ones are not, and an alert names a leader that blocks its partitions',
    worlds: [HANGING],
    powerOverNodes: true,
    nodes: true,
    metrics: true,
    long: true,
  },
  {
    name: 'rules',
    file: 'systems/kafka/tests/rules.test.ts',
    about: 'the JMX exporter creates the metrics that the alerts need, and each alert fires only when it should',
    worlds: [WATCHED],
    alone: true,
    long: true, // because of its builds
  },
  {
    name: 'placement',
    file: 'systems/kafka/tests/placement.test.ts',
    about: 'dozens of brokers are placed on dozens of fake nodes, and stay in their zones',
    worlds: [THIRTY],
    powerOverNodes: true,
    fakeNodes: true,
  },
  KEDA_SUITE,
];

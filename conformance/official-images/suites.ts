// The suite with which the weekly workflow starts the official images of Cassandra and Kafka Connect.
import { declareCapture, declareCassandra } from './declaration';
import { Suite } from '../harness/suite';
import { BASH } from '../images/bash/recipe';
import { CASSANDRA } from '../images/cassandra/recipe';
import { POSTGRESQL } from '../images/postgresql/recipe';
import { DEBEZIUM } from '../systems/kafka/connect/plugin';

export const OFFICIAL_IMAGE_SUITES: readonly Suite[] = [
  {
    name: 'images-smoke',
    file: 'official-images/tests/images-smoke.test.ts',
    about: 'Cassandra and Kafka Connect start and serve a client, also on a cluster from --kubeconfig',
    worlds: [],
    declared: () => [...declareCassandra('cassandra'), ...declareCapture('capture', [DEBEZIUM])],
    images: [CASSANDRA, POSTGRESQL, BASH],
    downloads: [DEBEZIUM.download],
    kafka: true,
    nodes: true,
    long: true,
  },
];

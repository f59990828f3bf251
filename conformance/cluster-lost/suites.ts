// The suites about the loss of the Kubernetes cluster. Their experiments are in the folders of the systems.
import { Suite } from '../harness/suite';
import { suiteFactory } from '../harness/suite-group';
import { BASH } from '../images/bash/recipe';
import { CASSANDRA } from '../images/cassandra/recipe';
import { JAX } from '../images/jax/recipe';
import { COUNTS } from '../images/kafka-streams/recipe';
import { POSTGRESQL } from '../images/postgresql/recipe';
import { RCLONE } from '../images/rclone/recipe';
import { SPARK } from '../images/spark/recipe';
import { HAPROXY, VALKEY_9 } from '../images/valkey/recipe';
import * as cassandra from '../systems/cassandra/declaration';
import { declare as declareStream } from '../systems/flink/declaration';
import * as flink from '../systems/flink/worlds';
import { THREE } from '../systems/kafka/worlds';
import * as streams from '../systems/kafka-streams/declaration';
import { declare as declarePostgres } from '../systems/postgresql/declaration';
import { LOST, UPGRADED } from '../systems/postgresql/worlds';
import * as spark from '../systems/spark/declaration';
import * as training from '../systems/training/cluster-lost';
import { declare as declareTraining } from '../systems/training/declared';
import * as valkey from '../systems/valkey/declaration';

const suite = suiteFactory({
  group: 'cluster-lost',
  about: (subject) =>
    `all objects except the volumes and the store are deleted, and the same manifests are applied: ${subject} has its data, or names the next step`,
  powerOverNodes: true,
});

export const CLUSTER_LOST_SUITES: readonly Suite[] = [
  suite('kafka', 'Kafka', {
    worlds: [THREE],
    commands: ['status'],
    absentSystems: ['cassandra', 'postgres', 'valkey'],
  }),
  suite('flink', 'Flink', {
    declared: () => [flink.LOST, flink.LOST_WITH_BUCKET].flatMap(declareStream),
    jobs: ['counting:1'],
    objectStore: true,
  }),
  suite('kafka-streams', 'Kafka Streams', {
    declared: () => [streams.ROLLED, streams.SUSPENDED].flatMap(streams.declare),
    images: [COUNTS, BASH],
    kafka: true,
  }),
  suite('spark', 'a Spark stream', {
    declared: () => [spark.STREAM, spark.SUSPENDED_STREAM].flatMap(spark.declareStream),
    images: [SPARK],
    kafka: true,
    objectStore: true,
  }),
  suite('postgresql', 'PostgreSQL', {
    declared: () => [LOST, UPGRADED].flatMap(declarePostgres),
    images: [POSTGRESQL, RCLONE],
    objectStore: true,
  }),
  suite('training', 'a training job', {
    declared: () => [training.ON_CLAIM, training.IN_BUCKET].flatMap((each) => declareTraining(each)),
    images: [JAX, BASH, RCLONE],
    objectStore: true,
  }),
  suite('valkey', 'Valkey', {
    declared: () => valkey.declare(valkey.STORE),
    images: [VALKEY_9, HAPROXY, BASH],
    commands: ['status'],
    absentSystems: ['cassandra', 'kafka', 'postgres'],
  }),
  suite('cassandra', 'Cassandra', {
    declared: () => cassandra.declare(cassandra.DISKS),
    images: [CASSANDRA, BASH],
  }),
];

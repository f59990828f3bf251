// The suites that update installations of released versions. Most experiments are in the folders of the systems.
import { declare as declareCapture, declareRestored } from './capture/declaration';
import { releasedInstallation } from './capture/experiments';
import { Suite } from '../harness/suite';
import { BASH } from '../images/bash/recipe';
import { CASSANDRA } from '../images/cassandra/recipe';
import { POSTGRESQL } from '../images/postgresql/recipe';
import { RCLONE } from '../images/rclone/recipe';
import { HAPROXY, VALKEY } from '../images/valkey/recipe';
import { declare as declareCassandra } from '../systems/cassandra/declaration';
import { TAKEN_OVER as RING } from '../systems/cassandra/experiments/taking-over';
import { declare as declareStream } from '../systems/flink/declaration';
import { TAKEN_OVER as STREAM } from '../systems/flink/worlds';
import { DEBEZIUM } from '../systems/kafka/connect/plugin';
import { releasedChange, releasedCluster, TAKEN_OVER } from '../systems/kafka/released';
import { declare as declarePostgres } from '../systems/postgresql/declaration';
import { TAKEN_OVER as DATABASE } from '../systems/postgresql/worlds';
import { declare as declareValkey } from '../systems/valkey/declaration';
import { RELEASED_CACHE, RELEASED_STORE } from '../systems/valkey/taking-over';

export const TAKEN_OVER_SUITES: readonly Suite[] = [
  {
    name: 'taken-over',
    file: 'taken-over/tests/',
    about:
      'installations of released versions are updated with the current manifests, and keep their data and passwords',
    worlds: [TAKEN_OVER],
    declared: () => [
      ...releasedCluster(),
      ...releasedChange(),
      ...declarePostgres(DATABASE),
      ...[RELEASED_CACHE, RELEASED_STORE].flatMap(declareValkey),
      ...declareCassandra(RING),
      ...declareStream(STREAM),
    ],
    jobs: ['counting:1'],
    images: [POSTGRESQL, RCLONE, VALKEY, HAPROXY, CASSANDRA, BASH],
    objectStore: true,
    powerOverNodes: true,
    nodes: true,
    long: true,
  },
  {
    name: 'taken-over-capture',
    file: 'taken-over/capture/tests/2f5c2a9e.test.ts',
    about: 'one apply updates a released installation with a capture and backups, and its backups restore',
    worlds: [],
    declared: () => [...releasedInstallation(), ...declareCapture(), ...declareRestored('old')],
    kafka: true,
    images: [POSTGRESQL, RCLONE],
    downloads: [DEBEZIUM.download],
    objectStore: true,
    powerOverNodes: true,
    nodes: true,
    long: true,
  },
];

// The suites that update installations of released versions. Most experiments are in the folders of the systems.
import { declare as declareBaseline, NEXT_RELEASE, RELEASED, UPGRADED } from './baseline/declaration';
import { declare as declareCapture, declareRestored } from './capture/declaration';
import { releasedInstallation } from './capture/experiments';
import { declare as declareHeld, declareRebooted, HELD } from './held/declaration';
import { BASELINE, releasedObjects } from '../../test/released/releases';
import { Suite } from '../harness/suite';
import { suiteFactory } from '../harness/suite-group';
import { BASH } from '../images/bash/recipe';
import { CASSANDRA } from '../images/cassandra/recipe';
import { BACKUP_PLUGIN, CLOUDNATIVE_PG } from '../images/cloudnative-pg/recipe';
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

const suite = suiteFactory({
  group: 'taken-over',
  about: (subject) =>
    `${subject} from a released version of the library is updated with the current manifests, and keeps its data and credentials`,
  powerOverNodes: true,
});

export const TAKEN_OVER_SUITES: readonly Suite[] = [
  suite('kafka', 'Kafka', {
    worlds: [TAKEN_OVER],
    declared: () => [...releasedCluster(), ...releasedChange()],
  }),
  suite('postgresql', 'PostgreSQL', {
    declared: () => [...releasedObjects('622ad5b', 'postgresql'), ...declarePostgres(DATABASE)],
    images: [POSTGRESQL, RCLONE],
    objectStore: true,
  }),
  suite('flink', 'Flink', {
    declared: () => [
      ...['622ad5b', '7a4735d'].flatMap((commit) => releasedObjects(commit, 'counting')),
      ...declareStream(STREAM),
    ],
    jobs: ['counting:1'],
  }),
  suite('valkey', 'Valkey', {
    declared: () => [
      ...releasedObjects('622ad5b', 'valkey'),
      ...[RELEASED_CACHE, RELEASED_STORE].flatMap(declareValkey),
    ],
    images: [VALKEY, HAPROXY, BASH],
  }),
  suite('cassandra', 'Cassandra', {
    declared: () => [...releasedObjects('622ad5b', 'cassandra'), ...declareCassandra(RING)],
    images: [CASSANDRA, BASH],
  }),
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
  {
    name: 'taken-over-held',
    file: 'taken-over/held/tests/57dafa72.test.ts',
    about: 'released clusters get this version under a hold, restart no held pod, and are released one by one',
    worlds: [],
    declared: () => [...releasedObjects('57dafa72', 'held'), ...declareHeld(HELD)],
    kafka: true,
    images: [POSTGRESQL, ...CLOUDNATIVE_PG, ...BACKUP_PLUGIN, VALKEY, HAPROXY, BASH],
    commands: ['status'],
    objectStore: true,
    powerOverNodes: true,
    nodes: true,
    long: true,
  },
  {
    name: 'held-reboot',
    file: 'taken-over/held/tests/reboot.test.ts',
    about: 'held pods of Kafka and Valkey keep their settings when their node restarts',
    worlds: [],
    declared: () => declareRebooted(HELD),
    kafka: true,
    images: [VALKEY, HAPROXY, BASH],
    powerOverNodes: true,
    nodes: true,
    long: true,
  },
  {
    name: 'taken-over-baseline',
    file: 'taken-over/baseline/tests/260261f6.test.ts',
    about:
      'installations of 260261f6 get this version by the steps of the changelog while clients write, and lose nothing',
    worlds: [],
    declared: () => [
      ...['held', 'counting'].flatMap((name) => releasedObjects(BASELINE, name)),
      ...[UPGRADED, RELEASED].flatMap(declareBaseline),
      ...declareStream(NEXT_RELEASE),
    ],
    kafka: true,
    jobs: ['counting:1'],
    images: [POSTGRESQL, RCLONE, ...CLOUDNATIVE_PG, ...BACKUP_PLUGIN, VALKEY, HAPROXY, BASH],
    commands: ['check', 'status'],
    objectStore: true,
    powerOverNodes: true,
    nodes: true,
    long: true,
  },
];

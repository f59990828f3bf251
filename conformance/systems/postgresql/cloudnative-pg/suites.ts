// The suites with CloudNativePG.
import {
  ASYNCHRONOUS,
  COMPLETE,
  CROWDED,
  declare,
  declareRestored,
  DENIED,
  DISPOSABLE,
  ENLARGED,
  EXPOSED,
  HANGING,
  LOST,
  OVERSIZED,
  PLAIN,
  POOLED,
  PRICED,
  RECOVERED,
  RELEASED,
  RETAINED,
  RETAINED_SINGLE,
} from './declaration';
import { declarePair, declareSingle, EAST, WEST } from './sites/declaration';
import { declareFromSnapshot, declareWithSnapshots } from './snapshot-declaration';
import { csiPrograms, HOST_PATH_SOURCE } from '../../../harness/artifacts/csi';
import { Suite } from '../../../harness/suite';
import { AIRFLOW } from '../../../images/airflow/recipe';
import { BASH } from '../../../images/bash/recipe';
import { BACKUP_PLUGIN, CLOUDNATIVE_PG, OPERATED_18, PGBOUNCER } from '../../../images/cloudnative-pg/recipe';
import { POSTGRESQL } from '../../../images/postgresql/recipe';
import * as airflow from '../airflow/declaration';
import { PostgresPrimary } from 'cdk8s-data';

/** All suites have the same images, so that the nodes unpack them once. */
const COMMON = {
  worlds: [],
  images: [POSTGRESQL, ...CLOUDNATIVE_PG, OPERATED_18, PGBOUNCER, ...BACKUP_PLUGIN],
  objectStore: true,
  powerOverNodes: true,
  nodes: true,
  long: true,
};

export const CLOUDNATIVE_PG_SUITES: readonly Suite[] = [
  {
    ...COMMON,
    name: 'cloudnative-pg',
    file: 'systems/postgresql/tests/cloudnative-pg.test.ts',
    about:
      'PostgreSQL on CloudNativePG keeps all acknowledged commits during maintenance and failures, and is restored to a point in time',
    declared: () => [...[COMPLETE, ENLARGED].flatMap(declare), ...declareRestored(ENLARGED, '2026-01-01T00:00:00Z')],
    alerts: true,
  },
  {
    ...COMMON,
    name: 'cloudnative-pg-controls',
    file: 'systems/postgresql/tests/cloudnative-pg-controls.test.ts',
    about: 'clusters with the defaults of CloudNativePG fail the same experiments, each with the expected error',
    declared: () => [CROWDED, ASYNCHRONOUS].flatMap(declare),
  },
  {
    ...COMMON,
    name: 'cloudnative-pg-hangs',
    file: 'systems/postgresql/tests/cloudnative-pg-hangs.test.ts',
    about:
      'a frozen primary on CloudNativePG is killed; an alert names one that is Ready but blocks all commits, and its runbook replaces it',
    declared: () => declare(HANGING),
    alerts: true,
  },
  {
    ...COMMON,
    name: 'cloudnative-pg-denied',
    file: 'systems/postgresql/tests/cloudnative-pg-denied.test.ts',
    about: 'CloudNativePG, its cluster and its clients work in namespaces that deny all connections by default',
    declared: () => declare(DENIED),
  },
  {
    ...COMMON,
    name: 'cloudnative-pg-options',
    file: 'systems/postgresql/tests/cloudnative-pg-options.test.ts',
    about: "a running cluster on CloudNativePG gets a WAL volume, external access and the superuser's login",
    declared: () => [PLAIN, EXPOSED].flatMap(declare),
  },
  {
    ...COMMON,
    name: 'cloudnative-pg-pooler',
    file: 'systems/postgresql/tests/cloudnative-pg-pooler.test.ts',
    about: 'migrations bypass a transaction pooler, its pools fit the server, and it alerts, as does a failed backup',
    declared: () => [POOLED, OVERSIZED].flatMap(declare),
    alerts: true,
    prometheus: true,
  },
  {
    ...COMMON,
    name: 'cloudnative-pg-airflow',
    file: 'systems/postgresql/tests/cloudnative-pg-airflow.test.ts',
    about:
      'Apache Airflow migrates, is upgraded under load, survives a failover, and decrypts its values after a lost cluster',
    declared: () => [
      ...[airflow.FIRST, airflow.RESTORED].flatMap(airflow.declare),
      ...airflow.declareSessionKeys(true),
    ],
    images: [...COMMON.images, BASH, ...AIRFLOW],
    commands: ['status'],
  },
  {
    ...COMMON,
    name: 'cloudnative-pg-snapshots',
    file: 'systems/postgresql/tests/cloudnative-pg-snapshots.test.ts',
    about:
      'CloudNativePG takes volume snapshots with a CSI driver, old ones are deleted, and a restore replays the WAL',
    declared: () => [...declareWithSnapshots(), ...declareFromSnapshot('latest', { snapshot: 'shop-snapshots' })],
    supplied: { images: [], files: [HOST_PATH_SOURCE] },
    downloads: [async () => (await csiPrograms()).driver],
    sources: ['harness/artifacts/go/csi'],
    commands: ['preflight'],
    prometheus: true,
  },
  {
    ...COMMON,
    name: 'cloudnative-pg-cost',
    file: 'systems/postgresql/tests/cloudnative-pg-cost.test.ts',
    about: 'the command cost counts the requests of the pods and claims that CloudNativePG creates',
    declared: () => declare(PRICED),
    commands: ['cost'],
  },
  {
    ...COMMON,
    name: 'cloudnative-pg-lost',
    file: 'systems/postgresql/tests/cloudnative-pg-lost.test.ts',
    about:
      'a released cluster on CloudNativePG is taken over; after the loss of the Kubernetes cluster it has its data, or names the next step',
    declared: () => [RELEASED, LOST, RECOVERED].flatMap(declare),
  },
  {
    ...COMMON,
    name: 'cloudnative-pg-retain',
    file: 'systems/postgresql/tests/cloudnative-pg-retain.test.ts',
    about: 'a Cluster that kubectl deletes comes back with all commits, and opens neither empty nor from a standby',
    declared: () => [RETAINED, RETAINED_SINGLE, DISPOSABLE].flatMap(declare),
  },
  {
    ...COMMON,
    name: 'cloudnative-pg-sites',
    file: 'systems/postgresql/tests/cloudnative-pg-sites.test.ts',
    about:
      'PostgreSQL moves between two sites that share only their stores without losing a commit, fails over, and gets its lost site back',
    declared: () => [
      ...declareSingle(),
      ...[PostgresPrimary.at(EAST), PostgresPrimary.demoted(), PostgresPrimary.failover(WEST)].flatMap((primary) =>
        Object.values(declarePair({ primary })).flat(),
      ),
    ],
    prometheus: true,
  },
];

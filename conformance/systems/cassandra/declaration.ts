// The programs of the experiments: a ring and its clients.
import { App, Chart, Size } from 'cdk8s';
import { Cpu } from 'cdk8s-plus-27';
import { addClient, addOutsider, OUTSIDER, READER, WITNESS } from './client';
import { ZONES } from '../../harness/cluster/zones';
import { KubeObject } from '../../harness/kubernetes/api';
import { declareSized, MemberSize } from '../../harness/member-size';
import { EXPORTER_IMAGE } from '../../harness/watching/exporter';
import { FORMER_VERSION } from '../../images/cassandra/recipe';
import { CassandraCluster, CassandraVersion, DataStorage, Failure, Metrics, Platform } from 'cdk8s-data';

export const CLUSTER = 'users',
  KEYSPACE = 'profiles',
  OTHER_KEYSPACE = 'orders',
  TABLE = `${KEYSPACE}.witness`;

export const LOAD_TABLE = 'CREATE TABLE IF NOT EXISTS filled (id blob PRIMARY KEY, value blob)';

/** The image turns it off to start faster, which makes TLS several times slower. */
export const OPTIMIZING_COMPILER = '-XX:TieredStopAtLevel=4';

/** The container of a member, and the StatefulSet. */
export const MEMBER = 'node',
  MEMBERS = `${CLUSTER}-${MEMBER}`;

export interface CassandraDeclaration {
  readonly namespace: string;
  readonly replicas: number;
  /** The size in place of the small one of the experiments. */
  readonly size?: MemberSize;
  /** Whether the keyspace has `LOAD_TABLE`, and Java its optimizing compiler. */
  readonly loaded?: boolean;
  /**
   * Whether a member that joins waits 10 s instead of 30 s for each step to reach the others, and its script pauses for
   * a third of the time.
   */
  readonly shortDelays?: boolean;
  readonly metrics?: boolean;
  /** Whether the scheduler starts a repair as soon as it is due. */
  readonly promptRepairs?: boolean;
  /** Whether the reader may write too. */
  readonly readerWrites?: boolean;
  /** Whether the reader and its user are missing. */
  readonly withoutReader?: boolean;
  /** Whether a reader without a grant connects with the Secrets of `addUser()` and `caSecretName`. */
  readonly outsider?: boolean;
  /** Default: 5.0.9. */
  readonly version?: string;
  /** Whether the ring has one rack and one copy of each row, so that it can have any number of members. */
  readonly oneCopy?: boolean;
  readonly decommissioned?: number[];
  /** Whether the API server guards scale-ins. */
  readonly guarded?: boolean;
}

export const THREE: CassandraDeclaration = { namespace: 'cassandra', replicas: 3, metrics: true, promptRepairs: true };
export const DISKS: CassandraDeclaration = { namespace: 'cassandra-disks', replicas: 3, shortDelays: true };
export const GROWING: CassandraDeclaration = { ...DISKS, namespace: 'cassandra-growing' };
export const SHRINKING: CassandraDeclaration = {
  ...DISKS,
  namespace: 'cassandra-shrinking',
  replicas: 1,
  oneCopy: true,
  guarded: true,
};
export const UPGRADING: CassandraDeclaration = {
  ...DISKS,
  namespace: 'cassandra-upgrading',
  version: FORMER_VERSION,
  readerWrites: true,
  outsider: true,
};
export const HANGING: CassandraDeclaration = {
  ...DISKS,
  namespace: 'cassandra-hangs',
  metrics: true,
  withoutReader: true,
};
export const FAULTY: CassandraDeclaration = { ...DISKS, namespace: 'cassandra-faulty', promptRepairs: true };

/**
 * The scheduler of repairs checks every ten seconds instead of every five minutes whether one is due, and does not
 * pause between keyspaces.
 */
const PROMPT = {
  repair_check_interval: '10s',
  repair_task_min_duration: '0s',
  global_settings: { initial_scheduler_delay: '60s' },
};

const ONE_COPY = {
  replicationFactor: 1,
  singleRack: true,
  guarantees: { survives: Failure.NONE, servesDuringMaintenance: false },
};

/** Returns the synthesized manifests in the order of the file. */
export function declare(declaration: CassandraDeclaration): KubeObject[] {
  const { namespace, replicas, shortDelays, metrics, promptRepairs, version, oneCopy, decommissioned, guarded } =
    declaration;
  const { readerWrites, withoutReader, outsider, size, loaded } = declaration;
  const app = new App();
  Platform.onPrem({ zones: ZONES, kubernetesVersion: '1.34' }).applyTo(app);
  const chart = new Chart(app, 'cassandra', { namespace });
  const users = declareSized(
    CassandraCluster,
    { chart, id: CLUSTER, size },
    {
      version: version ? CassandraVersion.of(version) : CassandraVersion.V5_0_9,
      replicas,
      storage: DataStorage.persistent(Size.gibibytes(2)),
      resources: { cpu: { request: Cpu.millis(200) }, memory: { limit: Size.mebibytes(1152) } },
      ...(oneCopy ? ONE_COPY : { guarantees: { survives: Failure.ZONE } }),
      decommissioned,
      guards: guarded ? { scaleIn: true } : undefined,
      // Without the dynamic snitch, a member answers a read with the consistency ONE from its own data.
      config: { dynamic_snitch: false, ...(promptRepairs && { auto_repair: PROMPT }) },
      jvmOptions: [
        ...(shortDelays ? ['-Dcassandra.ring_delay_ms=10000', '-Dcassandra.broadcast_interval_ms=20000'] : []),
        ...(loaded ? [OPTIMIZING_COMPILER] : []),
      ],
      pods: shortDelays ? { environment: { PAUSE_SECONDS: '1' } } : undefined,
      metrics: metrics ? Metrics.jmxExporter({ image: EXPORTER_IMAGE, dashboard: true }) : undefined,
    },
  );
  // Without read repair, the experiments' own reads don't restore a missing row.
  const profiles = users.addKeyspace(KEYSPACE, {
    schema: [
      "CREATE TABLE IF NOT EXISTS witness (id text PRIMARY KEY) WITH read_repair = 'NONE'",
      ...(loaded ? [LOAD_TABLE] : []),
    ],
  });
  users.addKeyspace(OTHER_KEYSPACE);
  profiles.grantReadWrite(addClient(chart, WITNESS));
  if (!withoutReader) {
    profiles[readerWrites ? 'grantReadWrite' : 'grantRead'](addClient(chart, READER));
  }
  if (outsider) {
    const user = users.addUser(OUTSIDER);
    profiles.allowRead(user);
    users.admit(addOutsider(chart, users, user));
  }
  return chart.toJson();
}

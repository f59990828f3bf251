// The program of test/fixtures/released/57dafa72/clusters/held.k8s.yaml.gz, and its changes under a hold.
import { ApiObject, App, Chart, Size, Testing } from 'cdk8s';
import { Cpu } from 'cdk8s-plus-27';
import { CLOUDNATIVE_PG_VERSION } from '../../harness/artifacts';
import { ZONES } from '../../harness/cluster/zones';
import { KubeObject } from '../../harness/kubernetes/api';
import { storeIn } from '../../harness/object-store';
import { POSTGRESQL_IMAGE } from '../../images/postgresql/recipe';
import { VALKEY_IMAGE } from '../../images/valkey/recipe';
import { FAST_JAVA, SINGLE, small, STORAGE } from '../../systems/kafka/connect/workloads';
import { IMAGE as KAFKA_IMAGE, VERSION as KAFKA_VERSION } from '../../systems/kafka/declaration';
import { OPERATOR_NAMESPACE } from '../../systems/postgresql/cloudnative-pg/declaration';
import { YEARLY } from '../../systems/postgresql/worlds';
import {
  CloudNativePg,
  KafkaCluster,
  Platform,
  PostgresCluster,
  PostgresVersion,
  Risk,
  Rule,
  ValkeyCluster,
  ValkeyVersion,
} from 'cdk8s-data';

export const NAMESPACE = 'held';

/** Kafka, Valkey with replicas, a single PostgreSQL, and PostgreSQL on CloudNativePG. */
export const CLUSTERS = ['events', 'sessions', 'db', 'accounts'] as const;
export type ClusterName = (typeof CLUSTERS)[number];

/** A setting of each cluster that only a restart changes. */
export const SETTINGS: Record<ClusterName, string> = {
  events: 'queued.max.requests',
  sessions: 'slowlog-max-len',
  db: 'max_files_per_process',
  accounts: 'max_files_per_process',
};

export interface Program {
  /** The value of each cluster's setting. */
  readonly values: Readonly<Record<ClusterName, string>>;
  /** The topic, key or database that the clients may write besides `orders`. */
  readonly granted: string;
  /** The clusters that opt out of the platform's hold. Undefined if it has none. */
  readonly releasedClusters?: readonly ClusterName[];
  /** Whether Kafka has three brokers instead of one, and the single PostgreSQL has backups. */
  readonly isLarge?: boolean;
}

export const INSTALLED: Program = {
  values: { events: '400', sessions: '400', db: '400', accounts: '400' },
  granted: 'archive',
};

export const HELD: Program = {
  values: { events: '401', sessions: '401', db: '401', accounts: '401' },
  granted: 'invoices',
  releasedClusters: [],
};

/** The eviction has given each single server its change, so these get another one. */
export const HELD_AGAIN: Program = { ...HELD, values: { ...HELD.values, events: '402', db: '402' } };

export function declare(program: Program): KubeObject[] {
  return Testing.synth(declareShop(program).chart);
}

/** The clusters that read their settings from a ConfigMap. */
export const REBOOTED = ['events', 'sessions'] as const;

/** Returns their objects under a hold, without clients and without the Jobs that create topics and users. */
export function declareRebooted(program: Program): KubeObject[] {
  return declare({ ...program, granted: INSTALLED.granted, releasedClusters: [] }).filter(
    ({ kind, metadata: { name } }) =>
      REBOOTED.some((cluster) => name.includes(cluster)) &&
      kind !== 'Deployment' &&
      !(kind === 'Job' && name.startsWith('events')),
  );
}

/** Returns the chart, and the constructs to which further clients can be added. */
export function declareShop({ values, granted, releasedClusters, isLarge }: Program) {
  const app = new App();
  const hold = releasedClusters && { holdRestarts: true };
  Platform.onPrem({ zones: ZONES, kubernetesVersion: '1.34', ...hold }).applyTo(app);
  const chart = new Chart(app, 'shop', { namespace: NAMESPACE });
  const propsOf = (name: ClusterName) => ({
    replicas: 3,
    storage: STORAGE,
    resources: { cpu: { request: Cpu.millis(50) }, memory: { limit: Size.mebibytes(256) } },
    config: { [SETTINGS[name]]: values[name] },
    ...(releasedClusters?.includes(name) && { holdRestarts: false }),
  });
  const resourceNames = [...new Set(['orders', 'archive', granted])];

  const events = new KafkaCluster(chart, 'events', {
    ...propsOf('events'),
    ...(isLarge ? { acceptedRisks: [Risk.accept(Rule.QUORUM_DEDICATED, 'the test machine has two cores')] } : SINGLE),
    version: KAFKA_VERSION,
    combined: true,
    resources: small(768),
    pods: { environment: { KAFKA_OPTS: FAST_JAVA } },
  });
  const producer = client(chart, 'events', KAFKA_IMAGE);
  for (const name of resourceNames) {
    const topic = events.addTopic(name, { partitions: 1 });
    if (name === 'orders') topic.grantConsume(producer, { group: 'reader' });
    if (name === 'orders' || name === granted) topic.grantProduce(producer);
  }

  const sessions = new ValkeyCluster(chart, 'sessions', { ...propsOf('sessions'), version: ValkeyVersion.V8 });
  const sessionsUser = sessions.grantReadWrite(client(chart, 'sessions', VALKEY_IMAGE), { keys: 'orders' });
  sessionsUser.allowReadWrite(granted);

  const version = PostgresVersion.V17;
  const backup = { store: storeIn(NAMESPACE), schedule: YEARLY };
  const db = new PostgresCluster(chart, 'db', { ...propsOf('db'), ...SINGLE, version, ...(isLarge && { backup }) });
  const accounts = new PostgresCluster(chart, 'accounts', {
    ...propsOf('accounts'),
    replicas: 2,
    guarantees: { keepsAcknowledgedWrites: false },
    // A new standby waits for a checkpoint, which is otherwise spread over minutes.
    config: {
      ...propsOf('accounts').config,
      checkpoint_completion_target: '0',
      // The step of CHANGELOG.md, because a hold can't defer the lower default.
      ...(releasedClusters?.includes('accounts') === false && { max_connections: '100' }),
    },
    version,
    operator: CloudNativePg.existing({
      version: CLOUDNATIVE_PG_VERSION,
      namespaceName: OPERATOR_NAMESPACE,
      watches: [NAMESPACE],
    }),
    backup,
  });
  for (const cluster of [db, accounts]) {
    const databases = new Map(resourceNames.map((name) => [name, cluster.addDatabase(name)]));
    const user = databases.get('orders')!.grantReadWrite(client(chart, cluster.clusterName, POSTGRESQL_IMAGE));
    databases.get(granted)!.allowReadWrite(user);
  }
  return { chart, events, sessionsUser, db, accounts };
}

/** Adds the client of a cluster, which only waits. */
function client(chart: Chart, cluster: string, image: string): ApiObject {
  const name = `${cluster}-client`;
  const labels = { app: name };
  const container = {
    name: 'client',
    image,
    imagePullPolicy: 'IfNotPresent',
    command: ['sleep', 'infinity'],
    securityContext: { allowPrivilegeEscalation: false, capabilities: { drop: ['ALL'] } },
  };
  return new ApiObject(chart, name, {
    apiVersion: 'apps/v1',
    kind: 'Deployment',
    metadata: { name },
    spec: {
      selector: { matchLabels: labels },
      template: {
        metadata: { labels },
        spec: {
          terminationGracePeriodSeconds: 1,
          securityContext: { runAsNonRoot: true, runAsUser: 1000, seccompProfile: { type: 'RuntimeDefault' } },
          containers: [container],
        },
      },
    },
  });
}

// A namespace with one cluster of each system, and the workloads that tests give grants to.
import { ApiObject, App, Chart, Size, Testing } from 'cdk8s';
import { Construct } from 'constructs';
import {
  CassandraCluster,
  CassandraVersion,
  DataStorage,
  Failure,
  KafkaCluster,
  KafkaVersion,
  Platform,
  PostgresCluster,
  PostgresClusterProps,
  PostgresVersion,
  ValkeyCluster,
  ValkeyClusterProps,
  ValkeyVersion,
} from '../../../src';

const storage = DataStorage.persistent(Size.gibibytes(10));

export function shop(defaults = {}): Chart {
  const app = new App();
  Platform.eks({ region: 'eu-central-1', kubernetesVersion: '1.34', storageClass: 'gp3', ...defaults }).applyTo(app);
  return new Chart(app, 'shop', { namespace: 'shop' });
}

export function postgres(chart: Chart, props: Partial<PostgresClusterProps> = {}, id = 'db'): PostgresCluster {
  const guarantees = { survives: Failure.NONE, servesDuringMaintenance: false };
  return new PostgresCluster(chart, id, { version: PostgresVersion.V17, replicas: 1, storage, guarantees, ...props });
}

export function valkey(chart: Chart, props: Partial<ValkeyClusterProps> = {}): ValkeyCluster {
  return new ValkeyCluster(chart, 'cache', { version: ValkeyVersion.V8, replicas: 1, ...props });
}

export function cassandra(chart: Chart): CassandraCluster {
  return new CassandraCluster(chart, 'users', { version: CassandraVersion.V5_0_9, replicas: 3, storage });
}

export function kafka(chart: Chart, props = {}): KafkaCluster {
  return new KafkaCluster(chart, 'events', { version: KafkaVersion.V4_3_1, replicas: 3, storage, ...props });
}

/** A Deployment as a chart writes it. */
export function deploymentManifest(name: string, podSpec: object = {}) {
  return {
    apiVersion: 'apps/v1',
    kind: 'Deployment',
    metadata: { name },
    spec: {
      selector: { matchLabels: { app: name } },
      template: {
        metadata: { labels: { 'app': name, 'helm.sh/chart': 'wiki-1.2.3' } },
        spec: { containers: [{ name: 'web', image: 'wiki:1' }], ...podSpec },
      },
    },
  };
}

export function deployment(scope: Construct, name = 'wiki', podSpec: object = {}): ApiObject {
  return new ApiObject(scope, name, deploymentManifest(name, podSpec));
}

/** Returns the first object of a kind whose name begins with a text. */
export function find(chart: Chart, kind: string, name = ''): any {
  return Testing.synth(chart).find((object) => object.kind === kind && object.metadata.name.startsWith(name));
}

/** Returns the variables of a container by name: texts, and `<Secret>/<key>`. */
export function variables({ env = [] }: any): Record<string, string> {
  return Object.fromEntries(
    env.map(({ name, value, valueFrom }: any) => {
      const reference = valueFrom?.secretKeyRef;
      return [name, reference ? `${reference.name}/${reference.key}` : value];
    }),
  );
}

export function mountPaths({ volumeMounts = [] }: any): string[] {
  return volumeMounts.map(({ mountPath }: any) => mountPath);
}

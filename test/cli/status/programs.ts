import { Duration, Size } from 'cdk8s';
import { Deployment, Secret } from 'cdk8s-plus-27';
import {
  CassandraCluster,
  CassandraVersion,
  CloudNativePg,
  DataStorage,
  Failure,
  KafkaCluster,
  KafkaVersion,
  ObjectStore,
  PodSecurity,
  PostgresCluster,
  PostgresVersion,
  ValkeyCluster,
  ValkeyVersion,
} from '../../../src';
import { run } from '../../../src/cli/status/cli';
import { KubeObject } from '../../../src/core/manifests/kube-object';
import { Fields } from '../../../src/core/manifests/value';
import { FakeCluster } from '../cluster/fake-cluster';
import { condition, installed, manifestsOf, readyPod, withSecrets } from '../cluster/installed';

const storage = DataStorage.persistent(Size.gibibytes(20));
const store = ObjectStore.s3({ bucket: 'backups' });
const zoned = { replicas: 3, storage, guarantees: { survives: Failure.ZONE } };

export const KAFKA = manifestsOf((chart) => {
  const events = new KafkaCluster(chart, 'events', { version: KafkaVersion.V4_3_1, ...zoned });
  events.addTopic('orders', { partitions: 3 });
  events.revoke('User:report');
});

export const POSTGRES = manifestsOf((chart) => {
  const db = PostgresCluster.development(chart, 'db', {
    version: PostgresVersion.V17,
    backup: { store, drill: {} },
    guarantees: { recoveryPoint: Duration.hours(8) },
  });
  const web = new Deployment(chart, 'web', { metadata: { name: 'web' }, replicas: 2, containers: [{ image: 'shop' }] });
  PodSecurity.restrict(web);
  const passwordSecret = Secret.fromSecretName(chart, 'password', 'web-password');
  db.addDatabase('orders').grantReadWrite(web, { user: db.addUser('web', { passwordSecret }) });
});

export const VALKEY = manifestsOf(
  (chart) => new ValkeyCluster(chart, 'sessions', { version: ValkeyVersion.V8, ...zoned }),
);

export const CASSANDRA = manifestsOf(
  (chart) => new CassandraCluster(chart, 'users', { version: CassandraVersion.V5_0_9, ...zoned }),
);

export const CLOUDNATIVE_PG = manifestsOf((chart) => {
  const operator = CloudNativePg.existing({ version: '1.30.2' });
  new PostgresCluster(chart, 'db', { version: PostgresVersion.V17, ...zoned, operator, backup: { store } });
});

export function clusterWith(...programs: (readonly KubeObject[])[]): FakeCluster {
  const cluster = new FakeCluster(withSecrets(installed(programs.flat())));
  const resource = cluster.find('Cluster', 'db');
  if (resource) {
    resource.status.currentPrimary = 'db-1';
    const template = { spec: { containers: [{ name: 'postgres' }] } };
    cluster.objects.push(...[0, 1, 2].map((i) => readyPod(`db-${i + 1}`, template, i, resource)));
  }
  return cluster;
}

export async function statusOf(cluster: FakeCluster, ...words: string[]): Promise<string> {
  const { out, err } = await cluster.run(run, ...words);
  return out + err;
}

export async function entryOf(cluster: FakeCluster, name: string, ...words: string[]): Promise<Fields> {
  return JSON.parse(await statusOf(cluster, name, '--json', ...words)).entries[0];
}

/** Gives the first container of a pod another state. */
export function setContainer(pod: Fields, state: Fields, more: Fields = {}): void {
  const containerStatuses = [{ name: pod.spec.containers[0].name, ready: false, state, ...more }];
  pod.status = { phase: 'Running', ...condition('Ready', 'False'), containerStatuses };
}

export function crash(pod: Fields, reason: string = 'Error'): void {
  setContainer(
    pod,
    { waiting: { reason: 'CrashLoopBackOff' } },
    { lastState: { terminated: { exitCode: 1, reason } } },
  );
}

export function unschedule(pod: Fields, message: string): void {
  delete pod.spec.nodeName;
  pod.status = { phase: 'Pending', ...condition('PodScheduled', 'False', { message }) };
}

// Derives the objects of a healthy cluster from manifests, with those that controllers and operators add.
import { findSystems } from '../../../src/cli/model/read/find';
import { groupKindOf, KubeObject } from '../../../src/core/manifests/kube-object';
import { readReferences } from '../../../src/core/manifests/references';
import { asMaps, Fields } from '../../../src/core/manifests/value';
import { Inventory } from '../../../src/support/model/read/inventory';
import { FakeCluster, hoursAgo } from '../cluster/fake-cluster';
import { condition, installed, readyPod, stored, withSecrets } from '../cluster/installed';

const CONFLUENT_READY = { phase: 'RUNNING', ...condition('platform.confluent.io/cluster-ready') };

const STATUS_BY_KIND: Readonly<Record<string, Fields>> = {
  'flink.apache.org/FlinkDeployment': { lifecycleState: 'STABLE' },
  'jobset.x-k8s.io/JobSet': condition('Completed'),
  'k8ssandra.io/K8ssandraCluster': { error: 'None', ...condition('CassandraInitialized') },
  'kafka.strimzi.io/Kafka': condition('Ready'),
  'kafka.strimzi.io/KafkaTopic': condition('Ready'),
  'kafka.strimzi.io/KafkaUser': condition('Ready'),
  'kubeflow.org/PyTorchJob': condition('Succeeded'),
  'kubeflow.org/TFJob': condition('Succeeded'),
  'platform.confluent.io/Kafka': CONFLUENT_READY,
  'platform.confluent.io/KafkaTopic': condition('platform.confluent.io/app-ready'),
  'platform.confluent.io/KRaftController': CONFLUENT_READY,
  'postgresql.cnpg.io/Database': { applied: true },
  'postgresql.cnpg.io/Pooler': { phase: 'active' },
  'sparkoperator.k8s.io/ScheduledSparkApplication': { scheduleState: 'Scheduled' },
  'sparkoperator.k8s.io/SparkApplication': { applicationState: { state: 'RUNNING' } },
  'trainer.kubeflow.org/TrainJob': condition('Complete'),
};

/** The suffixes of the Services that an operator creates for a resource. */
const SERVICES_BY_KIND: Readonly<Record<string, readonly string[]>> = {
  'kafka.strimzi.io/Kafka': ['-kafka-bootstrap'],
  'platform.confluent.io/Kafka': [''],
  'postgresql.cnpg.io/Cluster': ['-rw', '-ro', '-r'],
  'postgresql.cnpg.io/Pooler': [''],
};

function operatorObjects(objects: readonly KubeObject[]): KubeObject[] {
  const pools = findSystems(new Inventory(objects)).systems.flatMap((system) => system.pools);
  const pods = pools
    .filter(({ demand }) => demand)
    .flatMap(({ name, replicas, labels, source }, pool) => {
      const template = { metadata: { labels }, spec: { containers: [{ name: 'server' }] } };
      // each pool of k8ssandra is a rack
      return Array.from({ length: replicas }, (_, i) =>
        readyPod(`${name}-${i}`, template, source.kind === 'K8ssandraCluster' ? pool : i, source),
      );
    });
  const services = objects.flatMap((owner) =>
    (SERVICES_BY_KIND[groupKindOf(owner)] ?? []).map((suffix) =>
      stored('v1/Service', owner.metadata.name + suffix, {}, owner),
    ),
  );
  const logins = objects
    .filter(({ kind }) => kind === 'KafkaUser')
    .map((user) => stored('v1/Secret', user.metadata.name, {}, user));
  return [...pods, ...services, ...logins];
}

/** Returns the objects of one namespace. Its Jobs are complete, except those that run Flink's JobManagers. */
export function healthyExport(manifests: readonly KubeObject[], namespace: string): KubeObject[] {
  const declared = manifests.filter(({ metadata }) => metadata.namespace === namespace);
  const objects = installed(declared).map((object): KubeObject => {
    const isJobManager = object.kind === 'Job' && object.metadata.labels?.['app.kubernetes.io/component'] === 'leader';
    const status = isJobManager ? { startTime: hoursAgo(1) } : (STATUS_BY_KIND[groupKindOf(object)] ?? object.status);
    return { ...object, status };
  });
  const claims = declared
    .flatMap(({ spec }) => readReferences(spec))
    .filter(
      ({ kind, name }) => kind === 'PersistentVolumeClaim' && !objects.some(({ metadata }) => metadata.name === name),
    )
    .map(({ name }) => name);
  const ownClaims = [...new Set(claims)].map((name) => stored('v1/PersistentVolumeClaim', name));
  const all = [...objects, ...ownClaims, ...operatorObjects(objects)];
  for (const { metadata } of all) metadata.namespace &&= namespace;
  return withSecrets(all);
}

/** Returns a cluster without some objects and those that they own. It still serves their kinds. */
export function clusterWithout(objects: readonly KubeObject[], ...removed: KubeObject[]): FakeCluster {
  const uids = removed.map(({ metadata }) => metadata.uid);
  const isOwned = ({ kind, metadata }: KubeObject) =>
    asMaps(metadata.ownerReferences).some(({ uid }) => uids.includes(uid)) ||
    (kind === 'Pod' &&
      removed.some((one) => one.kind === 'Deployment' && metadata.name.startsWith(`${one.metadata.name}-5d8f`)));
  const cluster = new FakeCluster(objects.filter((object) => !removed.includes(object) && !isOwned(object)));
  cluster.served = removed;
  return cluster;
}

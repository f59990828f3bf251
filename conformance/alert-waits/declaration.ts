// A consumer group, and systems with large volumes and rare checkpoints.
import { App, Chart, Duration, Size, Testing } from 'cdk8s';
import { Pods } from 'cdk8s-plus-27';
import { KubeObject } from '../harness/kubernetes/api';
import { FLINK } from '../stream-alerts/declaration';
import {
  CassandraCluster,
  CassandraVersion,
  Checkpoints,
  CloudNativePg,
  DataStorage,
  KafkaCluster,
  KafkaVersion,
  Metrics,
  ObjectStore,
  Platform,
  PostgresCluster,
  PostgresVersion,
  PyTorch,
  StreamProcessor,
  TrainingJob,
} from 'cdk8s-data';

const metrics = Metrics.ofSystem();
const LARGE = { replicas: 3, storage: DataStorage.persistent(Size.tebibytes(4)), metrics };

function newChart(): Chart {
  const app = new App();
  Platform.onPrem({ zones: ['a', 'b', 'c'], kubernetesVersion: '1.34' }).applyTo(app);
  return new Chart(app, 'shop', { namespace: 'shop' });
}

/** The group `billing` reads `orders`, and `ledger`, which has transactions. */
export function declareConsumers(): KubeObject[] {
  const chart = newChart();
  const kafka = new KafkaCluster(chart, 'events', { ...LARGE, version: KafkaVersion.V4_3_1 });
  const billing = Pods.select(chart, 'billing', { labels: { app: 'billing' } });
  for (const name of ['orders', 'ledger']) {
    kafka.addTopic(name, { partitions: 2 }).grantConsume(billing, { group: 'billing' });
  }
  kafka.addUser('shop').allowProduce('ledger', 'shop-');
  return Testing.synth(chart);
}

export function declareLarge(): KubeObject[] {
  const chart = newChart();
  const store = ObjectStore.s3({ bucket: 'shop' });
  new CassandraCluster(chart, 'users', { ...LARGE, version: CassandraVersion.V5_0_9 });
  new PostgresCluster(chart, 'db', {
    ...LARGE,
    version: PostgresVersion.V17,
    operator: CloudNativePg.existing({ version: '1.30.2', watches: ['shop'] }),
    backup: { store },
    guarantees: { recoveryPoint: Duration.hours(24) },
  });
  new StreamProcessor(chart, 'totals', { ...FLINK, parallelism: 2, checkpointEvery: Duration.minutes(30) });
  new TrainingJob(chart, 'model', {
    run: 'r1',
    framework: PyTorch.distributed({ nodes: 1 }),
    image: 'registry.example.com/model:1',
    command: ['torchrun', 'train.py'],
    resources: { memory: { limit: Size.gibibytes(32) } },
    checkpoints: Checkpoints.store(store, { every: Duration.hours(2), takes: Duration.seconds(20) }),
    metrics,
  });
  return Testing.synth(chart);
}

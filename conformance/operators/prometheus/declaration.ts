// The declarations of the suite `prometheus-operator`. They use only the public API of the library.
import { App, Chart, Duration, Size } from 'cdk8s';
import { Cpu } from 'cdk8s-plus-27';
import { MONITORED_SYSTEMS } from '../../../test/workloads/properties/monitored-systems';
import { ARCHIVE, declare as declareDrills, DUMPS, VALKEY } from '../../backups/declaration';
import { ZONES } from '../../harness/cluster/zones';
import { KubeObject } from '../../harness/kubernetes/api';
import { forPrometheusOperator } from '../../harness/watching/scraped';
import { declare as declareCapture, WITH_CONTROL } from '../../systems/kafka/connect/failover/declaration';
import { declarePair, EAST } from '../../systems/postgresql/cloudnative-pg/sites/declaration';
import {
  Accelerator,
  DataStorage,
  Failure,
  K8ssandraOperator,
  Kueue,
  Metrics,
  ObjectStore,
  Platform,
  PostgresCluster,
  PostgresPrimary,
  PostgresVersion,
  PyTorch,
  Scrape,
  ValkeyCluster,
  ValkeyVersion,
} from 'cdk8s-data';

/** The namespaces of the operator and of Prometheus, of the running servers, and of the rules of all systems. */
export const COLLECTOR = 'prometheus',
  SERVERS = 'prometheus-servers',
  ALL_SYSTEMS = 'prometheus-all-systems';
/** Prometheus selects PodMonitors and rules by this label, as in kube-prometheus-stack. */
export const RELEASE_LABEL = { release: 'kube-prometheus-stack' };

const metrics = Metrics.ofSystem();

/** Returns one server of PostgreSQL and one of Valkey. */
export function declareServers(collectorNamespace = COLLECTOR): KubeObject[] {
  const app = new App();
  Platform.onPrem({ zones: ZONES, kubernetesVersion: '1.34' }).applyTo(app);
  const chart = new Chart(app, 'servers', { namespace: SERVERS });
  const scrape = Scrape.podMonitor({ labels: RELEASE_LABEL, every: Duration.seconds(10) });
  const single = {
    replicas: 1,
    storage: DataStorage.persistent(Size.gibibytes(1)),
    resources: { cpu: { request: Cpu.millis(100) }, memory: { limit: Size.mebibytes(256) } },
    guarantees: { survives: Failure.NONE, servesDuringMaintenance: false },
    metrics: Metrics.ofSystem({ scrape, collectorNamespace }),
  };
  new PostgresCluster(chart, 'db', { ...single, version: PostgresVersion.V17 });
  new ValkeyCluster(chart, 'sessions', { ...single, version: ValkeyVersion.V8 });
  return chart.toJson();
}

/** Returns the PodMonitors and rules of all systems without their pods. They get one namespace and distinct names. */
export function declareAllSystems(): KubeObject[] {
  return [...MONITORED_SYSTEMS.flatMap(({ synthesize }) => synthesize({ metrics })), ...declareOptions()]
    .filter(forPrometheusOperator)
    .map((object, index) => ({
      ...object,
      metadata: { name: `${object.metadata.name}-${index}`, namespace: ALL_SYSTEMS, labels: RELEASE_LABEL },
    }));
}

/** Returns systems with the options that add alerts. */
function declareOptions(): KubeObject[] {
  const store = ObjectStore.s3({ bucket: 'shop', region: 'eu-central-1' });
  const k8ssandra = K8ssandraOperator.existing({ version: '1.32.5', watches: ['shop'] });
  const nightly = { schedule: '0 2 * * *', deadline: Duration.hours(4) };
  const queue = Kueue.existing({ version: '0.19.2' }).queue('research');
  return [
    ...[VALKEY, DUMPS, ARCHIVE].flatMap((backups) => declareDrills({ ...backups, metrics: true })),
    ...declareCapture(WITH_CONTROL),
    ...Object.values(declarePair({ primary: PostgresPrimary.at(EAST) })).flat(),
    ...declareSystem('Cassandra', { backup: { store }, operator: k8ssandra }),
    ...declareSystem('Flink', { maxLag: Duration.minutes(5) }),
    ...declareSystem('Kafka Streams', { suspended: true }),
    ...declareSystem('a batch job of Spark', { ...nightly, run: undefined }),
    ...declareSystem('training', { ...nightly, accelerators: Accelerator.nvidia({ perWorker: 1 }) }),
    ...declareSystem('training', { framework: PyTorch.distributed({ nodes: 2 }), queue }),
  ];
}

function declareSystem(name: string, props: object): KubeObject[] {
  const { synthesize } = MONITORED_SYSTEMS.find(({ system }) => system === name)!;
  return synthesize({ metrics, ...props });
}

// Small brokers, workers and clients. Suites without a database use them too, so this file imports no other system.
import { ApiObject, Chart, Duration, Size } from 'cdk8s';
import { Cpu, Deployment, ImagePullPolicy, Volume } from 'cdk8s-plus-27';
import { ServedPlugin } from './plugin';
import { RESTRICTED } from '../../../harness/kubernetes/client-patches';
import { IMAGE, VERSION } from '../declaration';
import { DataStorage, Failure, KafkaCluster, KafkaClusterProps, KafkaConnect, KafkaConnectProps } from 'cdk8s-data';

export const STORAGE = DataStorage.persistent(Size.gibibytes(2));
export const SINGLE = { replicas: 1, guarantees: { survives: Failure.NONE, servesDuringMaintenance: false } };
/** Short-lived processes on a busy machine gain nothing from the second compiler. */
export const FAST_JAVA = '-XX:TieredStopAtLevel=1';
const FAST_START = { environment: { KAFKA_OPTS: FAST_JAVA } };

export function small(mebibytes: number) {
  return { cpu: { request: Cpu.millis(100) }, memory: { limit: Size.mebibytes(mebibytes) } };
}

/** Adds brokers that are also the controllers. */
export function addKafka(
  chart: Chart,
  name: string,
  size: Pick<KafkaClusterProps, 'replicas' | 'guarantees' | 'acceptedRisks'>,
): KafkaCluster {
  const config = {
    'offsets.topic.num.partitions': '2',
    'transaction.state.log.num.partitions': '2',
    'group.initial.rebalance.delay.ms': '0',
  };
  return new KafkaCluster(chart, name, {
    version: VERSION,
    combined: true,
    storage: STORAGE,
    resources: small(768),
    pods: FAST_START,
    config,
    ...size,
  });
}

export function addWorkers(
  chart: Chart,
  kafka: KafkaCluster,
  served: ServedPlugin[],
  more: Partial<KafkaConnectProps> = {},
): KafkaConnect {
  const plugins = served.map(({ url, sha256 }) => ({ url, sha256 }));
  return new KafkaConnect(chart, 'connect', {
    kafka,
    replicas: 2,
    resources: small(768),
    plugins,
    config: { 'plugin.discovery': 'service_load' },
    pods: FAST_START,
    ...more,
  });
}

/** Adds a workload with Kafka's tools, which only waits. */
export function addTools(chart: Chart, name: string): Deployment {
  const tools = new Deployment(chart, name, {
    replicas: 1,
    metadata: { name },
    terminationGracePeriod: Duration.seconds(1),
  });
  tools.addContainer({
    name,
    image: IMAGE,
    imagePullPolicy: ImagePullPolicy.IF_NOT_PRESENT,
    command: ['sleep', 'infinity'],
    resources: small(768),
    securityContext: { user: 1000, group: 1000, ensureNonRoot: true },
    volumeMounts: [{ path: '/tmp', volume: Volume.fromEmptyDir(tools, 'tmp', 'tmp') }],
  });
  ApiObject.of(tools).addJsonPatch(...RESTRICTED);
  return tools;
}

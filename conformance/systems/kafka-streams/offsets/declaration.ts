// The counting program on a Kafka cluster that the program does not declare.
import { App, Chart, Duration, Testing } from 'cdk8s';
import { KubeObject } from '../../../harness/kubernetes/api';
import { COUNTS_IMAGE, STREAMS_VERSION } from '../../../images/kafka-streams/recipe';
import {
  Delivery,
  Failure,
  KafkaStreamsApplication,
  KafkaStreamsVersion,
  Platform,
  Sink,
  Source,
  StreamProcessor,
} from 'cdk8s-data';

export const APPLICATION_ID = 'shop.counts';

export interface Counting {
  readonly delivery: Delivery;
  /** Whether its first commit is so late that an experiment can kill it before. */
  readonly commitsLate?: boolean;
}

export function declareCounting(bootstrapServers: string, { delivery, commitsLate }: Counting): KubeObject[] {
  const app = new App();
  Platform.onPrem({ kubernetesVersion: '1.34' }).applyTo(app);
  const chart = new Chart(app, 'offsets', { namespace: 'shop' });
  const isTransactional = delivery === Delivery.EXACTLY_ONCE;
  new StreamProcessor(chart, 'counts', {
    application: KafkaStreamsApplication.image({
      version: KafkaStreamsVersion.of(STREAMS_VERSION),
      image: COUNTS_IMAGE,
      applicationId: APPLICATION_ID,
      sessionTimeout: Duration.seconds(30),
      config: {
        'bootstrap.servers': bootstrapServers,
        'commit.interval.ms': commitsLate ? '600000' : '500',
        // Otherwise timing decides whether the repartition topic still has the orders, which a remedy must skip too.
        'repartition.purge.interval.ms': String(Number.MAX_SAFE_INTEGER),
        ...(isTransactional && { 'producer.transaction.timeout.ms': '900000' }),
      },
    }),
    parallelism: 1,
    reads: [Source.external('orders')],
    writes: [isTransactional ? Sink.transactional(Sink.external('totals')) : Sink.external('totals')],
    guarantees: { survives: Failure.NONE, delivery },
  });
  return Testing.synth(chart);
}

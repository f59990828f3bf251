// The witness: an application that writes and reads as documented. The messages that were acknowledged to it must not
// be lost.
import { ApiObject, Chart, JsonPatch, Size } from 'cdk8s';
import { Cpu, Deployment, ImagePullPolicy } from 'cdk8s-plus-27';
import { KafkaCluster, KafkaTopic } from 'cdk8s-data';

interface Witness {
  readonly image: string;
  readonly writesTo: KafkaTopic;
  readonly reads: KafkaTopic;
  /** Further options of the writer, starting with a space. */
  readonly options?: string;
  /** The file with its private key. Default: that of cert-manager. */
  readonly keyFile?: string;
  /** Additional parts of its Deployment. */
  readonly patches?: readonly JsonPatch[];
}

export function addWitness(
  chart: Chart,
  events: KafkaCluster,
  { image, writesTo, reads, options = '', keyFile = 'tls.key', patches = [] }: Witness,
): Deployment {
  const witness = new Deployment(chart, 'witness', { replicas: 1, metadata: { name: 'witness' } });
  const files = `/etc/kafka/${events.node.id}`;
  for (const [name, command] of [
    // Without retries, so that every rejected message is seen. Each start uses another prefix, so that values are
    // unique.
    [
      'writer',
      `until [ -s ${files}/user/${keyFile} ]; do sleep 1; done
exec /opt/kafka/bin/kafka-verifiable-producer.sh --bootstrap-server ${events.bootstrapServers()} --topic ${writesTo.topicName} --throughput 20${options} \
--value-prefix $(date +%s) --producer.config ${files}/config/client.properties`,
    ],
    ['reader', 'sleep infinity & trap "exit 0" TERM; wait'],
  ]) {
    witness.addContainer({
      name,
      image,
      imagePullPolicy: ImagePullPolicy.IF_NOT_PRESENT,
      command: ['bash', '-c', command],
      envVariables: {
        KAFKA_HEAP_OPTS: { value: '-Xmx96m' },
        // Java tools need half the CPU time with the class archive of the image and without the optimizing compiler
        // (C2).
        KAFKA_JVM_PERFORMANCE_OPTS: {
          value: '-XX:+UseSerialGC -XX:TieredStopAtLevel=1 -XX:SharedArchiveFile=/opt/kafka/kafka.jsa',
        },
        LOG_DIR: { value: '/tmp' },
      },
      resources: {
        cpu: { request: Cpu.millis(50) },
        memory: { request: Size.mebibytes(256), limit: Size.gibibytes(1) },
      }, // two tools at once
      securityContext: { user: 1000, group: 1000, ensureNonRoot: true, readOnlyRootFilesystem: false },
    });
  }
  writesTo.grantProduce(witness);
  reads.grantConsume(witness, { group: 'witness' });
  // Settings of the pod security level `restricted` that cdk8s-plus can't express.
  ApiObject.of(witness).addJsonPatch(
    JsonPatch.add('/spec/template/spec/securityContext/seccompProfile', { type: 'RuntimeDefault' }),
    ...patches,
    ...[0, 1].map((i) =>
      JsonPatch.add(`/spec/template/spec/containers/${i}/securityContext/capabilities`, { drop: ['ALL'] }),
    ),
  );
  return witness;
}

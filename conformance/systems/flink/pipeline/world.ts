// A Kafka cluster and a stream processor between two topics, on which the experiments run. A test client (the witness)
// writes to the first topic and reads the second.
import { CLUSTER, declare, PipelineDeclaration, PROCESSOR, TOTALS } from './declaration';
import { runName } from '../../../../src/systems/flink/identity';
import { LocalCluster } from '../../../harness/cluster/cluster';
import { Broken } from '../../../harness/guarantees/broken';
import { KubeObject } from '../../../harness/kubernetes/api';
import { namespaceOf, removeAtOnce } from '../../../harness/kubernetes/namespace';
import { isReady } from '../../../harness/kubernetes/status';
import { consume } from '../../kafka/reader';
import { Writer } from '../../kafka/writer';
import { miscounted } from '../counted';
import { PATIENCE_SECONDS, Processor } from '../processor';

/** The longest time to wait for the next message, in milliseconds. There is no failure while the topic is read. */
const IDLE_MS = 60_000;
const SECONDS = 200;

export class PipelineWorld extends Processor {
  public readonly writer: Writer;
  /** The applied objects. */
  public readonly objects: KubeObject[];

  public constructor(cluster: LocalCluster, declaration: PipelineDeclaration) {
    super(cluster, PROCESSOR, declaration.namespace);
    this.objects = declare(declaration);
    this.writer = new Writer(cluster.api, declaration.namespace);
  }

  protected get run(): string | undefined {
    return runName({ release: '1' });
  }

  /** Applies all objects at once, like a GitOps tool. */
  public async apply(): Promise<void> {
    await this.api.apply(namespaceOf(this.namespace));
    await this.api.applyAll(this.objects);
    this.writer.follow();
  }

  public async remove(): Promise<void> {
    this.writer.close();
    await removeAtOnce(this.api, this.namespace, this.objects, PATIENCE_SECONDS);
  }

  public async broker(ordinal: number): Promise<KubeObject> {
    const pod = await this.api.get('v1', 'Pod', `${CLUSTER}-broker-${ordinal}`, this.namespace);
    if (!pod) {
      throw new Error(`there is no pod ${CLUSTER}-broker-${ordinal}`);
    }
    return { ...pod, apiVersion: 'v1', kind: 'Pod' };
  }

  public async brokersReady(): Promise<void> {
    await this.api.until(
      'three brokers Ready',
      {
        apiVersion: 'v1',
        kind: 'Pod',
        namespace: this.namespace,
        labels: `app.kubernetes.io/instance=${CLUSTER},app.kubernetes.io/component=broker`,
      },
      (pods) => pods.filter(isReady).length === 3,
      PATIENCE_SECONDS,
    );
  }

  /**
   * Checks that each order that was acknowledged before this call is counted once, and that the counts of each key have
   * no gap up to the last of these orders.
   */
  public async exactlyOnce(): Promise<{ readonly records: number }> {
    const orders = new Set(this.writer.acknowledged.map(({ value }) => value));
    await this.goesOn(); // orders that the job has read are committed with the next checkpoint or the one after it
    const lines = (await this.read()).map((line) => {
      const [value, key, count] = line.split(' ');
      return { value, key, count: Number(count) };
    });
    // Later counts may be incomplete, because the counts of a key are in several partitions, which end at different
    // orders.
    const last = new Map<string, number>();
    for (const { value, key, count } of lines) {
      if (orders.has(value)) {
        last.set(key, Math.max(count, last.get(key) ?? 0));
      }
    }
    const values = new Set<string>(),
      byKey = new Map<string, number[]>();
    let twice = 0;
    for (const { value, key, count } of lines) {
      if (values.has(value)) {
        twice++;
      }
      values.add(value);
      if (count <= (last.get(key) ?? 0)) {
        byKey.set(key, [...(byKey.get(key) ?? []), count]);
      }
    }
    const lost = [...orders].filter((value) => !values.has(value)).length,
      wrong = miscounted(byKey);
    if (orders.size === 0) {
      throw new Broken('no order was acknowledged');
    }
    if (twice + lost + wrong > 0) {
      throw new Broken(
        `counted: got ${twice} orders twice, ${lost} lost and ${wrong} wrong counts among ${orders.size}, expected none`,
      );
    }
    return { records: orders.size };
  }

  /** Reads all committed records from the beginning, up to the current end of each partition. */
  private async read(): Promise<string[]> {
    const pods = await this.api.list({ apiVersion: 'v1', kind: 'Pod', namespace: this.namespace });
    const witness = pods.find((p) => p.metadata.name.startsWith('witness-') && isReady(p))!.metadata.name;
    const client = `--bootstrap-server ${CLUSTER}.${this.namespace}.svc:9092 --topic ${TOTALS} --command-config /etc/kafka/${CLUSTER}/config/client.properties`;
    const told = await this.api.exec(
      this.namespace,
      witness,
      'reader',
      ['bash', '-c', `/opt/kafka/bin/kafka-get-offsets.sh ${client}`],
      SECONDS,
    );
    const ahead = new Map(
      [...told.out.matchAll(/^[^:]+:(\d+):(\d+)$/gm)].map(([, partition, end]) => [partition, Number(end)]),
    );
    if (ahead.size === 0) {
      throw new Error(`the end of the log could not be read: ${told.err.slice(-400)}`);
    }
    const lines: string[] = [];
    const options = ' --command-property isolation.level=read_committed';
    const consumer = { namespace: this.namespace, pod: witness, client, patience: IDLE_MS, seconds: SECONDS, options };
    const said = await consume(this.api, consumer, (partition, offset, value) => {
      lines.push(value);
      if (Number(offset) >= ahead.get(partition)!) {
        ahead.delete(partition);
      }
      return ahead.size === 0;
    });
    if (ahead.size > 0) {
      throw new Broken(
        `the reader did not reach the end of these partitions: ${JSON.stringify([...ahead])}: ${said.slice(-400)}`,
      );
    }
    return lines;
  }
}

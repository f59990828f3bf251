// A stream processor that runs applications/blocks.py between two Kafka topics. A test client (the witness) writes to
// the first and reads the second.
import * as fs from 'fs';
import * as path from 'path';
import { CLUSTER, declareStream, PROCESSOR, SINK, StreamDeclaration } from './declaration';
import { labelSpotNodes, scheduleOn, SPOT, STABLE } from './nodes';
import { PATIENCE_SECONDS, SparkWorld } from './world';
import { LocalCluster } from '../../harness/cluster/cluster';
import { expected } from '../../harness/guarantees/broken';
import { KubeObject } from '../../harness/kubernetes/api';
import { isReady } from '../../harness/kubernetes/status';
import { consume } from '../kafka/reader';
import { Writer } from '../kafka/writer';

/** The number of offsets in a block of the program. */
const BLOCK = 100;

/** A micro-batch that a driver has committed. */
export interface Commit {
  /** The start time of the driver, which identifies it. */
  readonly started: number;
  readonly batch: number;
  /** The next offset of each partition. */
  readonly ends: Record<string, number>;
}

/** A record of the sink: the state of a block after a micro-batch. */
interface Result {
  readonly partition: number;
  readonly block: number;
  readonly count: number;
  readonly last: number;
  readonly sum: number;
  readonly started: number;
}

export class StreamWorld extends SparkWorld {
  public readonly writer: Writer;
  protected readonly instance = PROCESSOR;

  public constructor(cluster: LocalCluster, namespace: string) {
    super(cluster, namespace);
    this.writer = new Writer(cluster.api, namespace);
  }

  /** Starts Kafka and the witness on the node of the store, and then Spark on the other nodes. */
  public async install(declaration: StreamDeclaration): Promise<void> {
    await this.create();
    await labelSpotNodes(this.api, false);
    await scheduleOn(this.api, [STABLE]);
    await this.api.applyAll(
      declareStream(declaration).filter(({ metadata }) => metadata.labels?.['app.kubernetes.io/name'] !== 'spark'),
    );
    this.writer.follow();
    await this.writer.goesOn(PATIENCE_SECONDS);
    await scheduleOn(this.api, SPOT);
    await this.apply(declaration);
  }

  public async apply(declaration: StreamDeclaration): Promise<void> {
    this.objects = declareStream(declaration);
    await this.api.applyAll(this.objects);
  }

  public async remove(): Promise<void> {
    this.writer.close();
    await super.remove();
  }

  public async deleteCheckpoint(): Promise<void> {
    await new Promise((go) => setTimeout(go, 2000)); // the store completes the requests that it has received
    for (const entry of fs.readdirSync(this.bucket)) {
      fs.rmSync(path.join(this.bucket, entry), { recursive: true });
    }
  }

  /**
   * Waits until a micro-batch has written state and is not committed yet. A driver that is killed then leaves work that
   * the next one must repeat.
   */
  public async midBatch(): Promise<void> {
    const newest = (pattern: RegExp) =>
      Math.max(
        ...(fs.readdirSync(this.bucket, { recursive: true }) as string[]).map((file) =>
          Number(pattern.exec(file)?.[1] ?? -1),
        ),
      );
    // Micro-batch n writes version n + 1 of the state.
    await this.cluster.until(
      'a micro-batch has written state',
      async () => newest(/state\/0\/\d+\/(\d+)\.(delta|changelog|zip)$/) > newest(/commits\/(\d+)$/) + 1,
      PATIENCE_SECONDS,
    );
  }

  /** Waits until a driver has committed all records that were acknowledged before this call. */
  public async caughtUp(): Promise<Commit> {
    await this.writer.goesOn(PATIENCE_SECONDS);
    const acknowledged = [...this.writer.acknowledged];
    return this.until('the processor has committed the acknowledged records', async () => {
      const [driver] = await this.running('driver');
      const commit = driver && (await this.events<Commit>(driver, 'committed')).at(-1);
      return commit && acknowledged.every(({ partition, offset }) => offset < commit.ends[partition]) && commit;
    });
  }

  public async driver(): Promise<KubeObject> {
    return this.until('a driver runs', async () => (await this.running('driver'))[0]);
  }

  /**
   * Checks the sink up to the commit `now`. Each result must count each offset of its block once, and no block may lack
   * its last result. A driver that started after the commit `before` must not process the records of that commit again.
   * Results may be repeated.
   */
  public async countedOnce(
    now: Commit,
    before: Commit = now,
  ): Promise<{ readonly records: number; readonly repeatedResults: number }> {
    const results = await this.read();
    const wrong = results.filter(
      ({ block, count, last, sum }) =>
        count !== last - block * BLOCK + 1 || sum !== (count * (block * BLOCK + last)) / 2,
    );
    expected(wrong.length === 0, `${wrong.length} results are miscounted, such as ${JSON.stringify(wrong[0])}`);
    const again = results.filter(
      ({ partition, last, started }) => started > before.started && last < before.ends[partition],
    );
    expected(
      again.length === 0,
      `the new driver did not continue from the checkpoint: it wrote ${again.length} results for committed records`,
    );
    const written = new Set(results.map(({ partition, last }) => `${partition} ${last}`));
    for (const [partition, end] of Object.entries(now.ends)) {
      for (let first = 0; first < end; first += BLOCK) {
        expected(
          written.has(`${partition} ${Math.min(first + BLOCK, end) - 1}`),
          `the last result for offset ${first} of partition ${partition} is missing`,
        );
      }
    }
    return { records: Object.values(now.ends).reduce((a, b) => a + b), repeatedResults: results.length - written.size };
  }

  /** Reads the sink, which has one partition, up to its current end. */
  private async read(): Promise<Result[]> {
    const pods = await this.api.list({ apiVersion: 'v1', kind: 'Pod', namespace: this.namespace });
    const pod = pods.find((each) => each.metadata.name.startsWith('witness-') && isReady(each))!.metadata.name;
    const client = `--bootstrap-server ${CLUSTER}.${this.namespace}.svc:9092 --topic ${SINK} --command-config /etc/kafka/${CLUSTER}/config/client.properties`;
    const offsets = await this.api.exec(
      this.namespace,
      pod,
      'reader',
      ['bash', '-c', `/opt/kafka/bin/kafka-get-offsets.sh ${client}`],
      PATIENCE_SECONDS,
    );
    const end = Number(/^[^:]+:0:(\d+)$/m.exec(offsets.out)?.[1]);
    const results: Result[] = [];
    const reader = { namespace: this.namespace, pod, client, patience: 60_000, seconds: PATIENCE_SECONDS };
    const output = await consume(this.api, reader, (_partition, _offset, value) => {
      const [partition, block, count, last, sum, started] = value.split(' ').map(Number);
      return results.push({ partition, block, count, last, sum, started }) >= end;
    });
    if (!(results.length >= end)) {
      throw new Error(`read ${results.length} of ${end} results: ${offsets.err.slice(-400)} ${output.slice(-400)}`);
    }
    return results;
  }
}

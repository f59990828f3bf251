// The processor between Kafka and PostgreSQL. One client writes orders, and another one reads the tables.
import { COUNTRIES, declare, NAMESPACE, PROCESSOR, PRODUCER, READER, SqlDeclaration } from './declaration';
import { runName } from '../../../../src/systems/flink/identity';
import { LocalCluster } from '../../../harness/cluster/cluster';
import { expected } from '../../../harness/guarantees/broken';
import { KubeObject } from '../../../harness/kubernetes/api';
import { namespaceOf } from '../../../harness/kubernetes/namespace';
import { isReady } from '../../../harness/kubernetes/status';
import { FAST_JAVA } from '../../kafka/connect/workloads';
import { PSQL } from '../../postgresql/witness';
import { PATIENCE_SECONDS, Processor } from '../processor';

const BROKER = `--bootstrap-server events.${NAMESPACE}.svc:9092`;
const PRODUCE = `KAFKA_OPTS=${FAST_JAVA} LOG_DIR=/tmp /opt/kafka/bin/kafka-console-producer.sh ${BROKER} --command-config /etc/kafka/events/config/client.properties`;
const STOP_FILE = '/tmp/stop';
const MAX_ORDERS = 36_000;

export class SqlWorld extends Processor {
  private release = '1';
  /** The number of orders in the topic, once the running producer has stopped. */
  private written = Promise.resolve(0);

  public constructor(cluster: LocalCluster) {
    super(cluster, PROCESSOR, NAMESPACE);
  }

  protected get run(): string | undefined {
    return runName({ release: this.release });
  }

  /** Applies all objects at once, without pruning. */
  public async apply(declaration: SqlDeclaration): Promise<void> {
    this.release = declaration.release;
    await this.api.applyAll([namespaceOf(NAMESPACE), ...declare(declaration)]);
  }

  /** Writes about twenty orders each second until `exactlyOnce()`, and returns when the totals have changed. */
  public async startOrders(): Promise<void> {
    const before = await this.totals();
    this.written = this.inClient(
      PRODUCER,
      `rm -f ${STOP_FILE}
      for ((id = ${await this.written} + 1; id <= ${MAX_ORDERS}; id++)); do
        printf '{"id":%d,"customer":"c%d","amount":%d}\\n' $id $((id % ${COUNTRIES.length})) $id
        echo $id >/tmp/last
        [ ! -e ${STOP_FILE} ] || break
        ((id % 10)) || sleep 0.5
      done | ${PRODUCE} --topic orders >&2 && cat /tmp/last`,
    ).then(Number);
    this.written.catch(() => {}); // exactlyOnce() reports it
    await this.until('the totals change', async () => ((await this.totals()) === before ? undefined : true));
  }

  /** Stops the producer, and compares the table with the orders, after two checkpoints have flushed the sink. */
  public async exactlyOnce(): Promise<{ readonly records: number }> {
    await this.inClient(PRODUCER, `touch ${STOP_FILE}`);
    const records = await this.written;
    await this.goesOn();
    const [found, wanted] = [await this.totals(), totalsOf(records)];
    expected(found === wanted, `the totals of ${records} orders: got ${found}, expected ${wanted}`);
    return { records };
  }

  /** Writes a click for each minute. They have one key, so they go to one partition. */
  public async writeClicks(minutes: number[]): Promise<void> {
    const lines = minutes.map((minute) => `'a\t{"millis":${minute * 60_000}}'`).join(' ');
    await this.inClient(
      PRODUCER,
      `printf '%s\\n' ${lines} | ${PRODUCE} --topic clicks --reader-property parse.key=true`,
    );
  }

  /** Deletes all clicks, as the retention does, with the broker's own login. */
  public async deleteClicks(): Promise<void> {
    const partitions = [0, 1, 2, 3].map((partition) => ({ topic: 'clicks', partition, offset: -1 }));
    const script = `. /run/member/files/kafka-member.sh; echo "$0" > /run/member/clicks.json
      kafka_tool 90 kafka-delete-records.sh --bootstrap-server "$(own_name):$BROKER_PORT" \\
        --command-config "$(admin_configuration 90)" --offset-json-file /run/member/clicks.json`;
    const command = ['bash', '-c', script, JSON.stringify({ version: 1, partitions })];
    const output = await this.api.output(NAMESPACE, 'events-broker-0', 'broker', command, PATIENCE_SECONDS);
    expected(output.match(/low_watermark/g)?.length === partitions.length, `the clicks were not deleted: ${output}`);
  }

  /** Returns the rows of a query, separated by spaces. */
  public async query(sql: string): Promise<string> {
    return (await this.inClient(READER, `${PSQL} -XAtc '${sql}'`)).trim().replace(/\n/g, ' ');
  }

  private totals(): Promise<string> {
    return this.query('SELECT * FROM totals ORDER BY country');
  }

  private async inClient(name: string, script: string): Promise<string> {
    const isClient = (pod: KubeObject) => pod.metadata.name.startsWith(`${name}-`) && isReady(pod);
    const pods = { apiVersion: 'v1', kind: 'Pod', namespace: NAMESPACE };
    const { metadata, spec } = await this.until(`${name} is Ready`, async () =>
      (await this.api.list(pods)).find(isClient),
    );
    return this.api.output(NAMESPACE, metadata.name, spec.containers[0].name, ['bash', '-c', script], PATIENCE_SECONDS);
  }
}

/** Returns the rows of `totals` for the orders from 1 to `last`. The amount of an order is its ID. */
function totalsOf(last: number): string {
  const ids = Array.from({ length: last }, (_, index) => index + 1);
  const rows = [...new Set(COUNTRIES)].sort().map((country) => {
    const own = ids.filter((id) => COUNTRIES[id % COUNTRIES.length] === country);
    return `${country}|${own.length}|${own.reduce((sum, id) => sum + id, 0)}`;
  });
  return rows.join(' ');
}

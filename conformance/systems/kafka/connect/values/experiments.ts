// The experiments that compare captured values with their tables.
import { compareChanges, compareRows, PLACEHOLDER } from './compare';
import { declare, SINK_SECRET } from './declaration';
import { History, Row } from './history';
import { CapturedRecord, readRecords } from './records';
import { expected } from '../../../../harness/guarantees/broken';
import { Figures } from '../../../../harness/record';
import { EVENTS, READER } from '../declaration';
import { ConnectWorld, WORKERS } from '../world';

const CAPTURES = 4;
/** Together they are larger than the worker's heap of 384 MiB. */
const WIDE = { rows: 5000, bytes: 100_000 };
const SLOW_SECONDS = 360;

function countValues(rows: Row[]): number {
  return rows.flatMap(Object.keys).length;
}

function expectNone(differences: string[]): void {
  expected(differences.length === 0, `${differences.length} differences:\n${differences.slice(0, 20).join('\n')}`);
}

export class CapturedValues {
  private readonly samples = new History('samples', 20261228);
  private readonly whole = new History('whole', 7919);
  /** Rows with negative ids mark the end of a topic. */
  private marker = 0;

  public constructor(private readonly world: ConnectWorld) {}

  /** Fills the tables, waits for the initial snapshots, and changes the tables. */
  public async install(): Promise<Figures> {
    const { world, samples, whole } = this;
    const objects = declare({ sinks: false });
    await world.prepare(objects);
    await world.query([
      ...samples.beforeCapture(),
      ...whole.beforeCapture(),
      `INSERT INTO wide SELECT n, repeat('x', ${WIDE.bytes}) FROM generate_series(1, ${WIDE.rows}) AS n`,
      'INSERT INTO orders VALUES (1, NULL, NULL, NULL, NULL)',
      'INSERT INTO orders VALUES (2, 1.5), (3, 2.5), (4, 3.5)',
    ]);
    await world.apply(objects);
    const streaming = "SELECT count(*) FROM pg_stat_replication WHERE state = 'streaming'";
    await world.until(
      'all snapshots have ended',
      async () => Number(await world.query([streaming])) === CAPTURES,
      SLOW_SECONDS,
    );
    for (const history of [samples, whole]) {
      await world.query(history.duringCapture());
    }
    return {};
  }

  public async everyChange(): Promise<Figures> {
    const { changes } = this.samples;
    expectNone(compareChanges(await this.read('plain', this.samples), changes));
    return { records: changes.length, values: countValues(changes.map(({ row }) => row)) };
  }

  public async compacted(): Promise<Figures> {
    const { rows } = this.whole;
    expectNone(compareRows(await this.readCompacted('compacted', this.whole), rows));
    return { rows: rows.size, values: countValues([...rows.values()]) };
  }

  /** With the converter's default and `wholeRows: false`, the comparison must find both kinds of wrong values. */
  public async control(): Promise<Figures> {
    const differences = compareRows(await this.readCompacted('control', this.samples), this.samples.rows);
    for (const fault of ['consent: got true, expected null', `body: got '${PLACEHOLDER}'`]) {
      expected(
        differences.some((difference) => difference.includes(fault)),
        `no row has ${fault}`,
      );
    }
    return { wrongValues: differences.length };
  }

  public async wideRows(): Promise<Figures> {
    const { world } = this;
    const [reader] = await world.pods(READER);
    const onlyKeys = ['print.key=true', 'print.value=false'].flatMap((option) => ['--formatter-property', option]);
    const consumer = world.consumer(
      EVENTS,
      'orders.public.wide',
      'orders',
      '--max-messages',
      `${WIDE.rows}`,
      ...onlyKeys,
    );
    const keys = await world.api.output(world.namespace, reader.metadata.name, READER, consumer);
    const rows = new Set(keys.match(/"id":\d+/g)).size;
    expected(rows === WIDE.rows, `the topic has ${rows} of ${WIDE.rows} wide rows`);
    const [worker] = await world.pods(WORKERS);
    expected(worker.status.containerStatuses[0].restartCount === 0, 'the worker has restarted');
    return { rows, megabytes: (rows * WIDE.bytes) / 1e6 };
  }

  /** Adds both sinks. The worker must be replaced and run one of them, and the Job must name the other's Secret. */
  public async missingSecret(): Promise<Figures> {
    const { world } = this;
    const { api, namespace } = world;
    const objects = declare({ sinks: true });
    const replaced = await world.pods(WORKERS);
    await world.prepare(objects);
    await api.applyAll(objects);
    await world.pods(WORKERS, 1, replaced);
    await world.until('the other sink runs', async () => (await world.task('copy'))?.state === 'RUNNING', SLOW_SECONDS);
    expected(!(await world.rest('/connectors')).includes('broken'), 'a sink was created without its Secret');
    const job = objects.find(({ kind, metadata }) => kind === 'Job' && metadata.name.startsWith('connect-sync'))!;
    const labels = `batch.kubernetes.io/job-name=${job.metadata.name}`;
    const [pod] = await api.list({ apiVersion: 'v1', kind: 'Pod', namespace, labels });
    const log = await api.logs(namespace, pod.metadata.name);
    expected(log.includes(`${SINK_SECRET} does not exist`), `the Job does not name the Secret: ${log}`);
    return {};
  }

  public async sink(): Promise<Figures> {
    const { world } = this;
    await world.query(['UPDATE orders SET consent = NULL WHERE id = 2', 'DELETE FROM orders WHERE id = 3']);
    const rows = (table: string) => world.query([`SELECT row::text FROM ${table} AS row ORDER BY id`]);
    const original = await rows('orders');
    await world.until(
      'the table of the sink equals the original',
      async () => (await rows('orders_public_orders')) === original,
    );
    return { rows: original.split('\n').length };
  }

  private readCompacted(capture: string, history: History): Promise<CapturedRecord[]> {
    return this.read(capture, history, (records) => new Set(records.map(({ id }) => id)).size === records.length);
  }

  /** Reads a topic until it has a marker and `isFinal` holds. Each marker also closes a segment for the compaction. */
  private async read(
    capture: string,
    { table }: History,
    isFinal = (_: CapturedRecord[]) => true,
  ): Promise<CapturedRecord[]> {
    let records: CapturedRecord[] = [];
    await this.world.until(`the topic of ${capture} is complete`, async () => {
      await this.world.query([`INSERT INTO ${table} (id) VALUES (${--this.marker})`]);
      const all = await readRecords(this.world, capture, table);
      records = all.filter(({ id }) => id > 0);
      return records.length < all.length && isFinal(records);
    });
    return records;
  }
}

// The experiments that compare a table with the copies that a sink and a consumer make of it.
import { setTimeout as sleep } from 'timers/promises';
import {
  BROKERS,
  CONTROL,
  declare,
  NAMESPACE,
  ORDERS,
  RECOUNTED,
  SNAPSHOT_TOKEN,
  TOTALS,
  totalsQuery,
  WAREHOUSE,
} from './declaration';
import { LARGE_ID, LAST_UNTOUCHED_ID, Transactions } from './transactions';
import { runName } from '../../../../../src/systems/flink/identity';
import { expected } from '../../../../harness/guarantees/broken';
import { KubeObject } from '../../../../harness/kubernetes/api';
import { Figures } from '../../../../harness/record';
import { POSTGRESQL_18_BIN } from '../../../../images/postgresql-18/recipe';
import { ObservedJob } from '../../../flink/processor';
import { DATABASE, EVENTS, READER } from '../declaration';
import { PLACEHOLDER } from '../values/compare';
import { ConnectWorld, WORKER, WORKERS } from '../world';

type Row = Record<string, unknown>;
type Table = Map<unknown, Row>;

const PIPELINES = [ORDERS, CONTROL];
const SLOW_SECONDS = 360;
/** The defaults of Kafka's Java client, which replace those of the grant. */
const CONTROL_CONSUMER = ['auto.offset.reset=latest', 'isolation.level=read_uncommitted'].flatMap((setting) => [
  '--command-property',
  setting,
]);

function findDifferences(source: Table, copy: Table): string[] {
  const surplus = [...copy.keys()].filter((id) => !source.has(id)).map((id) => `row ${id} is surplus`);
  const wrong = [...source].flatMap(([id, row]) => {
    const copied = copy.get(id);
    if (!copied) return [`row ${id} is missing`];
    const names = Object.keys(row).filter((name) => copied[name] !== row[name]);
    return names.map((name) => `row ${id} has the ${name} ${String(copied[name]).slice(0, 40)}`);
  });
  return [...surplus, ...wrong];
}

/** A composite value arrives as the bytes of its text. */
function withCornerAsText(row: Row, decode: (bytes: string) => Buffer): Row {
  return typeof row.corner === 'string' ? { ...row, corner: decode(row.corner).toString() } : row;
}

/** The table that a consumer rebuilds from the lines of Kafka's console consumer. */
class Rebuilt {
  public readonly table: Table = new Map();
  /** The number of changes of the large row that have arrived again, or out of order. */
  public repeated = 0;
  /** The number of rows that snapshots have sent. */
  public snapshotRows = 0;

  public take(line: string): void {
    if (!line.startsWith('{')) return;
    const { op, before, after } = JSON.parse(line).payload;
    if (op === 'r') this.snapshotRows++;
    if (op === 't') {
      this.table.clear();
    } else if (op === 'd') {
      this.table.delete(before.id);
    } else {
      const isRepeated =
        op === 'u' && after.id === LARGE_ID && after.amount <= Number(this.table.get(LARGE_ID)?.amount);
      if (isRepeated) this.repeated++;
      this.table.set(
        after.id,
        withCornerAsText(after, (bytes) => Buffer.from(bytes, 'base64')),
      );
    }
  }
}

class TotalsJob extends ObservedJob {
  protected get run(): string | undefined {
    return runName({ release: '1' });
  }
}

/** The pods of Flink start later, so that they don't slow down the other experiments. */
function startsFlink({ kind, metadata }: KubeObject): boolean {
  return /Job|Deployment/.test(kind) && metadata.labels?.['app.kubernetes.io/name'] === 'flink';
}

export class Pipelines {
  private readonly transactions = new Transactions();
  private readonly rebuilt: Record<string, Rebuilt> = { [ORDERS]: new Rebuilt(), [CONTROL]: new Rebuilt() };
  private isClosed = false;
  private repeatedRows = 0;

  private readonly flink: ObservedJob;

  public constructor(private readonly world: ConnectWorld) {
    this.flink = new TotalsJob(world.cluster, TOTALS, NAMESPACE);
  }

  /** The consumers start after the initial snapshots have reached the sinks. */
  public async install(): Promise<Figures> {
    const { world } = this;
    const objects = declare().filter((object) => !startsFlink(object));
    await world.prepare(objects);
    await this.write(this.transactions.fill());
    await world.apply(objects);
    for (const name of PIPELINES) {
      const isCopied = async () => (await this.sinkTable(name)).size === (await this.sourceTable(name)).size;
      await world.until(`the sink of ${name} has the snapshot`, isCopied, SLOW_SECONDS);
    }
    await this.startConsumer(ORDERS, []);
    await this.startConsumer(CONTROL, CONTROL_CONSUMER);
    await world.until('both consumers get changes', async () => {
      await this.write([this.transactions.next()]);
      return PIPELINES.every((name) => this.rebuilt[name].table.has(LARGE_ID));
    });
    return this.expectEqualCopies();
  }

  public killWorkers(): Promise<Figures> {
    const { world } = this;
    const slotReader = () =>
      this.query(DATABASE, [`SELECT active_pid FROM pg_replication_slots WHERE slot_name LIKE '%_${ORDERS}'`]);
    const killWorkerOf = async (connector: string) => {
      const { worker_id: address } = (await world.task(connector))!;
      const workers = await world.pods(WORKERS, 2);
      await this.kill(workers.find(({ status }) => address.startsWith(`${status.podIP}:`))!.metadata.name, WORKER);
    };
    return this.writeDuring(async () => {
      const before = await slotReader();
      await killWorkerOf(ORDERS);
      await world.until(
        'another task reads the slot',
        async () => !['', before].includes(await slotReader()),
        SLOW_SECONDS,
      );
      await killWorkerOf(`${ORDERS}-sink`);
    });
  }

  /** Kills each broker in turn, and so also the leader of each partition. */
  public killBrokers(): Promise<Figures> {
    return this.writeDuring(async () => {
      for (const { metadata } of await this.world.pods(`${EVENTS}-broker`, BROKERS)) {
        await this.kill(metadata.name, 'broker');
      }
    });
  }

  /** The same transactions and the same comparison must find what the defaults of the systems lose. */
  public async control(): Promise<Figures> {
    const source = await this.sourceTable(CONTROL);
    const last = Math.max(...([...source.keys()] as number[]));
    const rebuilt = this.rebuilt[CONTROL].table;
    const hasAll = async () => rebuilt.has(last) && (await this.sinkTable(CONTROL)).has(last);
    await this.world.until('the copies of the control have its last row', hasAll, SLOW_SECONDS);
    const [ofSink, ofConsumer] = [await this.sinkTable(CONTROL), rebuilt].map((copy) => findDifferences(source, copy));
    const lost = [`row ${LARGE_ID} has the body ${PLACEHOLDER}`, `row ${LARGE_ID} has the corner undefined`];
    for (const fault of lost) expected(ofSink.includes(fault), `the sink lacks the fault "${fault}": ${ofSink}`);
    for (const fault of [...lost, `row ${LAST_UNTOUCHED_ID} is missing`]) {
      expected(ofConsumer.includes(fault), `the consumer lacks the fault "${fault}": ${ofConsumer}`);
    }
    return { wrongValues: ofSink.length + ofConsumer.length };
  }

  /** Flink counts all changes so far, then a second snapshot, and then further changes while its worker is killed. */
  public async flinkTotals(): Promise<Figures> {
    const { world, flink } = this;
    await world.api.applyAll(declare().filter(startsFlink));
    for (const table of [TOTALS, RECOUNTED]) await this.expectTotals(table);
    await this.snapshotAgain();
    await flink.until('a checkpoint', () => flink.lastCheckpoint(), SLOW_SECONDS);
    const figures = await this.writeDuring(async () => {
      const [worker] = await flink.members('worker');
      await this.kill(worker.metadata.name, 'worker');
      await flink.until(
        'the job restores its checkpoint',
        async () => (await flink.beganWith()) === 'checkpoint' || undefined,
      );
    });
    await this.expectTotals(TOTALS);
    return figures;
  }

  /** With Flink's default, each row of the second snapshot is counted again. */
  public async flinkControl(): Promise<Figures> {
    const sum = async (table: string) => Number(await this.query(WAREHOUSE, [`SELECT sum(orders) FROM ${table}`]));
    const rows = (await this.sourceTable(ORDERS)).size;
    const isTwice = async () => (await sum(RECOUNTED)) === rows + this.repeatedRows;
    expected(this.repeatedRows > 0, 'no snapshot was repeated');
    await this.world.until(`the control has counted ${this.repeatedRows} rows twice`, isTwice);
    return { rows, wrongValues: this.repeatedRows };
  }

  public async truncate(): Promise<Figures> {
    await this.write(['TRUNCATE :table']);
    const figures = await this.expectEqualCopies();
    await this.world.run('db-captures');
    return figures;
  }

  public close(): void {
    this.isClosed = true;
  }

  /** No row changes meanwhile, because rows that are deleted between both slots get no record. */
  private async snapshotAgain(): Promise<void> {
    const { world } = this;
    const before = this.rebuilt[ORDERS].snapshotRows;
    this.repeatedRows = (await this.sourceTable(ORDERS)).size;
    await world.change(declare(SNAPSHOT_TOKEN).filter((object) => !startsFlink(object)));
    await world.until(
      'all rows are sent again',
      async () => {
        // It fails if it starts before the setup Job has created its publication.
        if ((await world.task(`${ORDERS}-${SNAPSHOT_TOKEN}`))?.state === 'FAILED') await world.run('connect-restart');
        return this.rebuilt[ORDERS].snapshotRows === before + this.repeatedRows;
      },
      SLOW_SECONDS,
    );
  }

  private async expectTotals(table: string): Promise<void> {
    const source = await this.query(DATABASE, [`${totalsQuery(ORDERS)} ORDER BY 1`]);
    const isEqual = async () => (await this.query(WAREHOUSE, [`SELECT * FROM ${table} ORDER BY 1`])) === source;
    await this.world.until(`the table ${table} has the totals ${source}`, isEqual, SLOW_SECONDS);
  }

  private async writeDuring(event: () => Promise<void>): Promise<Figures> {
    let isOver = false;
    const writer = async () => {
      while (!isOver) {
        await this.write(Array.from({ length: 3 }, () => this.transactions.next()));
        await sleep(2000);
      }
    };
    await Promise.all([writer(), event().finally(() => (isOver = true))]);
    return this.expectEqualCopies();
  }

  /** Inserts a last row, and compares both copies with the table when they have that row. */
  private async expectEqualCopies(): Promise<Figures> {
    await this.write([this.transactions.insert()]);
    const source = await this.sourceTable(ORDERS);
    const last = Math.max(...([...source.keys()] as number[]));
    const rebuilt = this.rebuilt[ORDERS];
    const hasAll = async () => rebuilt.table.has(last) && (await this.sinkTable(ORDERS)).has(last);
    await this.world.until('both copies have the last row', hasAll, SLOW_SECONDS);
    const differences = [
      ...findDifferences(source, await this.sinkTable(ORDERS)).map((each) => `sink: ${each}`),
      ...findDifferences(source, rebuilt.table).map((each) => `consumer: ${each}`),
    ];
    expected(differences.length === 0, differences.join('\n'));
    expected(rebuilt.repeated === 0, `the consumer has got ${rebuilt.repeated} changes twice`);
    return { rows: source.size };
  }

  /** Kills a container, and waits until its successor is Ready. */
  private async kill(podName: string, container: string): Promise<void> {
    const { world } = this;
    const [pod] = await world.pods(podName);
    const restarts = ({ status }: typeof pod) =>
      status.containerStatuses.find(({ name }: Row) => name === container).restartCount;
    world.cluster.killContainer(pod, container);
    const isBack = async () => restarts((await world.pods(podName))[0]) > restarts(pod);
    await world.until(`${podName} has restarted`, isBack, SLOW_SECONDS);
  }

  /** Starts Kafka's console consumer with the files of its grant. */
  private async startConsumer(name: string, options: string[]): Promise<void> {
    const { world } = this;
    const [reader] = await world.pods(READER);
    const command = world.tool(
      'console-consumer',
      EVENTS,
      '--topic',
      `${name}.public.${name}`,
      '--group',
      name,
      ...options,
    );
    void world.api
      .execLines(world.namespace, reader.metadata.name, READER, command, (line) => {
        this.rebuilt[name].take(line);
        return this.isClosed;
      })
      .then((errors) => this.isClosed || process.stdout.write(`    the consumer of ${name} has ended: ${errors}\n`));
  }

  private sourceTable(name: string): Promise<Table> {
    return this.read(DATABASE, `(SELECT id, amount, consent, note, body, corner::text, twice FROM ${name})`);
  }

  private async sinkTable(name: string): Promise<Table> {
    const table = await this.read(WAREHOUSE, `${name}_public_${name}`);
    const decode = (bytes: string) => Buffer.from(bytes.slice('\\x'.length), 'hex');
    return new Map([...table].map(([id, row]) => [id, withCornerAsText(row, decode)]));
  }

  private async read(database: string, relation: string): Promise<Table> {
    const rows: Row[] = JSON.parse(
      await this.query(database, [`SELECT coalesce(json_agg(each), '[]') FROM ${relation} AS each`]),
    );
    return new Map(rows.map((row) => [row.id, row]));
  }

  /** Runs the statements on the table and on that of the control. */
  private async write(statements: string[]): Promise<void> {
    const ofTable = (table: string) => statements.map((sql) => sql.replaceAll(':table', table));
    await this.query(DATABASE, PIPELINES.flatMap(ofTable));
  }

  private query(database: string, statements: string[]): Promise<string> {
    return this.world.query(statements, 'db', [`${POSTGRESQL_18_BIN}/psql`, '-d', database]);
  }
}

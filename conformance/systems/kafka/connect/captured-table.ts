// The table `orders`, with a writer that inserts, updates and deletes its rows, and a reader of its topic.
import { CAPTURE, EVENTS, READER, WRITER } from './declaration';
import { Replay } from './replay';
import { ConnectWorld } from './world';
import { expected } from '../../../harness/guarantees/broken';
import { Figures } from '../../../harness/record';
import { CLIENT_CONTAINER } from '../../postgresql/witness';

const ANY_ORDER = '(SELECT id FROM orders ORDER BY random() LIMIT 1)';
const CHANGES = `INSERT INTO orders (amount) VALUES (1.5), (2.5); UPDATE orders SET amount = amount + 1 WHERE id = ${ANY_ORDER};
  DELETE FROM orders WHERE id = ${ANY_ORDER}; UPDATE notes SET note = now()::text`;
/** The writer changes rows while this file exists in its pod. */
const WRITING = '/tmp/writing';
/** After an error it connects again, because the primary may have changed. */
const WRITE = `
touch ${WRITING}
while [ -e ${WRITING} ]; do
  while [ -e ${WRITING} ] && echo "$0;"; do sleep 0.2; done | PGCONNECT_TIMEOUT=3 $PSQL -q --set=ON_ERROR_STOP=1
done`;
const LONGEST_WRITE_SECONDS = 900;

export class CapturedTable {
  public readonly replay = new Replay();
  /** The name of the capture's connector, which `snapshotAgain` changes. */
  public connector = CAPTURE;

  /** `query` runs a statement on the primary as the superuser. */
  public constructor(
    private readonly world: ConnectWorld,
    public readonly query: (sql: string) => Promise<string>,
  ) {}

  public get slotName(): string {
    return `cdk8s_data_connect_${this.connector.replace('-', '_')}`;
  }

  /** Returns a column of the capture's slot on the primary. */
  public slot(column: string): Promise<string> {
    return this.query(`SELECT ${column} FROM pg_replication_slots WHERE slot_name = '${this.slotName}'`);
  }

  /** Returns the number of rows. Each round of the writer adds one. */
  public async count(): Promise<number> {
    return Number(await this.query('SELECT count(*) FROM orders'));
  }

  public async rows(): Promise<Map<number, string>> {
    const rows = (await this.query('SELECT id, amount FROM orders')).split('\n').map((row) => row.split('|'));
    return new Map(rows.map(([id, amount]) => [Number(id), amount]));
  }

  /** Starts to read the topic of a capture from its beginning, until the replay is closed. */
  public async read(capture = CAPTURE, replay = this.replay): Promise<Replay> {
    const { api, namespace } = this.world;
    const [
      {
        metadata: { name },
      },
    ] = await this.world.pods(READER);
    const consumer = this.world.consumer(
      EVENTS,
      `${capture}.public.orders`,
      capture,
      '--formatter-property',
      'print.offset=true',
    );
    void api
      .execLines(namespace, name, READER, consumer, (line) => {
        replay.take(line);
        return replay.closed;
      })
      .then((errors) => replay.closed || process.stdout.write(`    the reader of ${capture} has ended: ${errors}\n`));
    return replay;
  }

  /** Changes rows before, during and after an event. Returns the errors of the writer. */
  public async writeDuring(event: () => Promise<unknown>): Promise<string> {
    const { api, namespace } = this.world;
    const [
      {
        metadata: { name },
      },
    ] = await this.world.pods(WRITER);
    const writer = api.exec(namespace, name, CLIENT_CONTAINER, ['bash', '-c', WRITE, CHANGES], LONGEST_WRITE_SECONDS);
    try {
      await this.written();
      await event();
      await this.written();
    } finally {
      await api.exec(namespace, name, CLIENT_CONTAINER, ['rm', WRITING]);
    }
    return (await writer).err;
  }

  /** Changes rows around an event, and checks that the topic then gives exactly the table, with each change once. */
  public async exactAfter(event: () => Promise<Figures | void>): Promise<Figures> {
    const { replay } = this,
      { changes, twice } = replay;
    let figures: Figures | void = undefined;
    replay.measurePauses();
    const errors = await this.writeDuring(async () => (figures = await event()));
    expected(!/replica identity/.test(errors), `the capture made the writer fail: ${errors}`);
    const table = await this.rows();
    await this.world.until('the topic gives the table', async () => replay.differences(table) === 0);
    expected(replay.twice === twice, `the topic has ${replay.twice - twice} changes twice`);
    return { rows: table.size, changes: replay.changes - changes, ...replay.pauses, ...(figures ?? {}) };
  }

  private async written(): Promise<void> {
    let before: number | undefined;
    await this.world.until('the writer has changed rows', async () => {
      const count = await this.count();
      before ??= count;
      return count >= before + 8;
    });
  }
}

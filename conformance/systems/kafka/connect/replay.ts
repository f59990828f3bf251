// Builds a table from the records of its topic, as a reader of a capture does.
import { secondsSince } from '../../../harness/record';

/** The rows of the table, and what the topic contains. */
export class Replay {
  /** The columns of each order. */
  public readonly rows = new Map<number, Record<string, unknown>>();
  /** The number of records from snapshots. */
  public snapshotRows = 0;
  public changes = 0;
  /** The changes that the topic has more than once. */
  public twice = 0;
  /**
   * The longest times between two records, and between two commits in the database, since `measurePauses()`. In
   * seconds.
   */
  public pauses = { streamPause: 0, writePause: 0 };
  public closed = false;
  private readonly seen = new Set<string>();
  private offset = -1;
  private arrived = Date.now();
  private committed?: number;

  /**
   * Takes a line of the console consumer, with the offset in the topic's only partition. It ignores tombstones, and
   * records that the consumer reads again.
   */
  public take(line: string): void {
    const [, offset, value] = /^Offset:(\d+)\t(\{.*)/.exec(line) ?? [];
    if (value === undefined || Number(offset) <= this.offset) {
      return;
    }
    this.offset = Number(offset);
    const { op, before, after, source } = JSON.parse(value);
    this.time(source.ts_ms);
    const { id } = after ?? before;
    const change = `${source.lsn} ${op} ${id}`;
    if (this.seen.has(change)) {
      this.twice++;
    }
    this.seen.add(change);
    this.changes++;
    if (op === 'r') {
      this.snapshotRows++;
    }
    if (op === 'd') {
      this.rows.delete(id);
    } else {
      this.rows.set(id, after);
    }
  }

  public measurePauses(): void {
    this.pauses = { streamPause: 0, writePause: 0 };
    this.arrived = Date.now();
    this.committed = undefined;
  }

  /** Returns the number of rows that are missing, extra or different. */
  public differences(table: Map<number, string>): number {
    return [...new Set([...table.keys(), ...this.rows.keys()])].filter(
      (id) => table.get(id) !== this.rows.get(id)?.amount,
    ).length;
  }

  private time(committed: number): void {
    this.pauses = {
      streamPause: Math.max(this.pauses.streamPause, secondsSince(this.arrived)),
      writePause: Math.max(this.pauses.writePause, (committed - (this.committed ?? committed)) / 1000),
    };
    this.arrived = Date.now();
    this.committed = committed;
  }
}

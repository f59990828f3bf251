// The output of the witness: each acknowledged row and each error, with its time. It judges a database by them.
import { Broken } from './guarantees/broken';

export class Ledger {
  /** `at` is in milliseconds since 1970. */
  public readonly acknowledged: { readonly id: string; readonly at: number }[] = [];
  public readonly errors: { readonly message: string; readonly at: number }[] = [];

  /** Adds a line of a witness, such as PostgreSQL's witness.sh. */
  public take(line: string): void {
    const [, microseconds, id, message] =
      /^(\d+) (?:acknowledged (\S+)|(.*(?:ERROR|FATAL|error):.*))$/.exec(line) ?? [];
    const at = Math.floor(Number(microseconds) / 1000);
    if (id) {
      this.acknowledged.push({ id, at });
    }
    if (message) {
      this.errors.push({ message, at });
    }
  }

  /** Returns the longest time without an acknowledged row between two moments, in seconds. */
  public longestGap(since: number, until = Date.now()): number {
    const times = [
      since,
      ...this.acknowledged
        .map(({ at }) => at)
        .filter((at) => at >= since && at <= until)
        .sort((a, b) => a - b),
      until,
    ];
    return times.slice(1).reduce((longest, time, i) => Math.max(longest, time - times[i]), 0) / 1000;
  }

  /** Throws a Broken error if a row that was acknowledged before that moment is not among the stored ones. */
  public keptIn(stored: readonly string[], before: number): { acknowledged: number; lost: number } {
    const known = new Set(stored),
      due = this.acknowledged.filter(({ at }) => at < before),
      lost = due.filter(({ id }) => !known.has(id));
    if (due.length === 0) {
      throw new Error('no row was acknowledged, so the experiment proves nothing');
    }
    if (lost.length > 0) {
      throw new Broken(`${lost.length} of ${due.length} acknowledged rows are lost, such as ${lost[0].id}`);
    }
    return { acknowledged: due.length, lost: lost.length };
  }
}

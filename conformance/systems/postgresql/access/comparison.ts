// Compares the access after an operation with that before it.
import { Backend, Destination } from './backend';
import { Access, DENIED, findDifferences, probe } from './probe';
import { Program } from './programs';
import { runRepairs } from './repairs';
import { Logins, ORIGINALS, seed } from './seed';
import { expected } from '../../../harness/guarantees/broken';
import { Figures } from '../../../harness/record';

/** Results that show that the seed and the probe work. Without them, two broken probes would be equal. */
const SEEDED: [user: string, statement: string, result: string][] = [
  ['web', 'SELECT count(note) FROM public.invoices', '7'],
  ['clerk', "UPDATE public.invoices SET note = 'changed'", '5 row(s)'],
  ['report', 'SELECT count(note) FROM public.invoices', '3'],
  ['tenant', 'SELECT count(note) FROM public.invoices', '1'],
  ['report', 'SELECT count(note) FROM public.people', '1'],
  ['report', 'SELECT count(ssn) FROM public.people', DENIED],
  ['report', 'SELECT count(note) FROM vault.keys', DENIED],
  ['report', 'SELECT count(note) FROM public.later', DENIED],
  ['report', 'SELECT public.purge()', DENIED],
  ['clerk', 'SELECT public.purge_for_clerk()', '1'],
  ['clerk', 'SELECT length(lo_get(704))', '7'],
  ['clerk', 'SHOW statement_timeout', '66s'],
  ['bi', 'ALTER TABLE mart.figures RENAME note TO remark', 'done'],
  ['bi', 'SELECT count(ssn) FROM mart.everyone', DENIED],
  ['bi', 'SELECT mart.wipe()', DENIED],
];

/** Applies a program, seeds its database, and returns the access of its users. */
export async function install(backend: Backend, program: Program, fill = seed): Promise<Access> {
  await backend.apply(program);
  await fill(backend);
  const access = await probe(backend);
  const errors = Object.entries(access).flatMap(([user, results]) =>
    Object.entries(results)
      .filter(([, result]) => result.startsWith('error'))
      .map(([sql, result]) => `${sql}: ${result} (${user})`),
  );
  const surprises = SEEDED.filter(([user, sql, result]) => access[user][sql] !== result).map(
    ([user, sql, result]) => `${sql}: got ${access[user][sql]}, expected ${result} (${user})`,
  );
  expected(errors.length + surprises.length === 0, ['the seed is broken:', ...errors, ...surprises].join('\n'));
  return access;
}

const indent = (lines: string[]) => lines.map((line) => `  ${line}`);

/** Collects the differences of the steps of an operation, so that one failure reports all of them. */
export class Comparison {
  private readonly problems: string[] = [];
  private compared = 0;
  private repairs = 0;

  public constructor(private readonly before: Access) {}

  /** Permits no difference. Each of `logins` is probed and compared. */
  public async expectSame(step: string, backend: Backend, ...logins: Logins[]): Promise<void> {
    this.report(`${step}:`, await this.findDifferences(backend, logins));
  }

  /** Permits the differences that the statements in the log repair. */
  public async expectSameAfterRepairs(step: string, { backend, log }: Destination, ...logins: Logins[]): Promise<void> {
    const differences = await this.findDifferences(backend, logins);
    if (differences.length === 0) return;
    const { done, failed } = await runRepairs({ backend, log }, this.before, logins.at(-1) ?? ORIGINALS);
    this.repairs += done;
    const remaining = done === 0 ? differences : await this.findDifferences(backend, logins);
    this.report(`${step}, and after ${done} repair(s) from the log:`, remaining);
    if (remaining.length > 0) this.report('this advice was not followed, because it fails in a transaction:', failed);
  }

  public report(heading: string, lines: string[]): void {
    if (lines.length > 0) this.problems.push(heading, ...indent(lines));
  }

  /** Throws if a step had a difference. */
  public finish(): Figures {
    expected(this.problems.length === 0, ['the access has changed', ...this.problems].join('\n'));
    return { values: this.compared, repairs: this.repairs };
  }

  private async findDifferences(backend: Backend, allLogins: Logins[]): Promise<string[]> {
    const differences: string[] = [];
    for (const logins of allLogins.length > 0 ? allLogins : [ORIGINALS]) {
      const after = await probe(backend, logins);
      this.compared += Object.values(after).flatMap(Object.keys).length;
      differences.push(...findDifferences(this.before, after, logins));
    }
    return differences;
  }
}

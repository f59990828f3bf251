// The file in which the processes of a run collect their results, until run.ts writes them to
// docs/reference/proof.json.
import * as fs from 'fs';
import { Load } from './load';

export interface Experiment {
  readonly figures: Record<string, number>;
  readonly seconds: number;
}

/** The conditions under which a suite ran. */
export interface Conditions {
  readonly load: Load;
  /** Whether NetworkPolicies were enforced. It is false for a suite without nodes. */
  readonly policies: boolean;
}

/** A passed experiment, or the end of a suite in which all tests passed. */
type Entry = { readonly suite: string } & (
  | ({ readonly experiment: string } & Experiment)
  | { readonly passed: Conditions }
);

export interface PassedSuite extends Conditions {
  readonly suite: string;
  readonly experiments: Record<string, Experiment>;
}

export function addToJournal(entry: Entry, file = process.env.CONFORMANCE_FIGURES): void {
  if (file) {
    fs.appendFileSync(file, JSON.stringify(entry) + '\n');
  }
}

/**
 * Returns the suites that have passed and measured something. The experiments of a failed or interrupted suite are
 * omitted.
 */
export function passedSuites(file: string): PassedSuite[] {
  const entries: Entry[] = fs.existsSync(file)
    ? fs
        .readFileSync(file, 'utf8')
        .split('\n')
        .filter(Boolean)
        .map((line) => JSON.parse(line))
    : [];
  const experimentsOf = (suite: string) =>
    Object.fromEntries(
      entries.flatMap((entry) =>
        entry.suite === suite && 'experiment' in entry
          ? [[entry.experiment, { figures: entry.figures, seconds: entry.seconds }]]
          : [],
      ),
    );
  return entries
    .flatMap((entry) =>
      'passed' in entry ? [{ suite: entry.suite, ...entry.passed, experiments: experimentsOf(entry.suite) }] : [],
    )
    .filter(({ experiments }) => Object.keys(experiments).length > 0);
}

// Prints the measurements of each experiment, and adds them to the journal of the run.
import { addToJournal } from './journal';
import { FigureName } from './labels';

/** The measurements of an experiment, by name. labels.ts has the names. */
export type Figures = { readonly [name in FigureName]?: number };

/** Makes a figure without a label a type error, also if its type is inferred. */
type Labelled<T> = {
  readonly [name in keyof T]: name extends FigureName ? T[name] : 'add a label to conformance/harness/labels.ts';
};

/** Runs an experiment, and records its measurements. */
export type Recorder = <T extends object>(experiment: string, run: () => Promise<T & Labelled<T>>) => Promise<void>;

export function secondsSince(began: number): number {
  return (Date.now() - began) / 1000;
}

/** Measures the duration of a function. */
export async function seconds(run: () => Promise<unknown>): Promise<number> {
  const began = Date.now();
  await run();
  return secondsSince(began);
}

/** `chained`: the experiments use the same cluster, so none runs after a failed one. */
export function recorder(suite: string, chained: boolean): Recorder {
  let failed: string | undefined;
  return async (experiment, run) => {
    if (failed && chained) {
      throw new Error(`skipped: ${failed} failed and left the cluster in an unknown state`);
    }
    failed = experiment;
    const began = Date.now();
    const figures = Object.fromEntries(
      Object.entries((await run()) as Record<string, number>).map(([k, v]) => [k, Math.round(v * 10) / 10]),
    );
    failed = undefined;
    const took = Math.round(secondsSince(began));
    process.stdout.write(
      `  ${suite}/${experiment}: ${Object.entries(figures)
        .map(([k, v]) => `${k} ${v}`)
        .join(', ')} (${took} s)\n`,
    );
    addToJournal({ suite, experiment, figures, seconds: took });
  };
}

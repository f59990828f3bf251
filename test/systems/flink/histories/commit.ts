import { Size } from 'cdk8s';
import { Savepoint, SharedVolume } from '../../../../src';
import { compareManifests } from '../../../../src/cli/check/compare';
import { decideVerdict } from '../../../../src/cli/check/verdict';
import { synth } from '../../../workloads/stream/declare';

/** The call in `restoreFrom`: `['named', 'r8', 'r9']`. Without `release`, its last argument is the name of the run. */
export type Call = ['named' | 'at' | 'none' | 'startOfRelease', ...string[]];

/** The program in git. */
export interface Commit {
  /**
   * The tag. The pods of one that begins with `missing` never start, and the job of one that begins with `failing`
   * never runs.
   */
  readonly image: string;
  readonly release?: string;
  readonly restoreFrom?: Call;
  readonly upgrade?: string;
  readonly suspended?: boolean;
}

export function runOf({ restoreFrom }: Commit): string {
  return restoreFrom?.[restoreFrom.length - 1] ?? 'r1';
}

const synthesized = new WeakMap<Commit, any[]>();

export function manifestsOf(commit: Commit): any[] {
  const { image, release, restoreFrom, upgrade, suspended } = commit;
  if (!synthesized.has(commit)) {
    synthesized.set(
      commit,
      synth(
        {
          state: SharedVolume.create(Size.gibibytes(1)),
          release,
          restoreFrom: restoreFrom && Savepoint[restoreFrom[0]](restoreFrom[1], restoreFrom[2]),
          upgrade: upgrade === undefined ? undefined : Savepoint.to(upgrade),
          suspended,
        },
        { image: `registry.example.com/fraud:${image}` },
      ).objects,
    );
  }
  return synthesized.get(commit)!;
}

/** Runs `check`, and returns its texts. Those about the processor come before those about its objects. */
export function check(was: Commit, is: Commit): { stops: boolean; needsOnlyConsent: boolean; says: string } {
  const found = compareManifests(manifestsOf(was), manifestsOf(is));
  const { exitCode, findings } = decideVerdict(found, []);
  const texts = (ofProcessor: boolean) =>
    findings
      .filter(({ object }) => (object.kind === 'StreamProcessor') === ofProcessor)
      .map(({ remedy }) => remedy ?? '');
  return {
    stops: exitCode !== 0,
    needsOnlyConsent: decideVerdict(found, ['change/stream-state']).exitCode === 0,
    says: [...texts(true), ...texts(false)].join('\n'),
  };
}

/** Returns the first value for `restoreFrom` that a text advises, as a reader would copy it. */
export function advised(text: string, newName: string): Call | undefined {
  const [, method, words] = /[Ww]rite restoreFrom: Savepoint\.(\w+)\(([^)]*)\)/.exec(text) ?? [];
  if (method === undefined) return undefined;
  return [
    method as Call[0],
    ...words.split(', ').map((word) => word.slice(1, -1).replace(/^(<new name>|\.\.\.)$/, newName)),
  ];
}

import { Fate, ReleaseHistory } from './release-history';
import { fc } from '../../../seeded';

/** Set the variables HISTORIES and SEED to try more or other histories. */
const HISTORIES = Number(process.env.HISTORIES ?? 15);

/** Plays a history to its end. An error gets the story that led to it. */
function playReleases(prunes: boolean, steps: (history: ReleaseHistory) => void): void {
  const history = new ReleaseHistory(prunes);
  try {
    steps(history);
    history.finish();
  } catch (error) {
    throw new Error(`${(error as Error).message}, after:\n${history.story.join('\n')}`, { cause: error });
  } finally {
    history.remove();
  }
}

function chosen(all: string[], choice: number): string {
  return all[choice % all.length];
}

const fates = fc.constantFrom<Fate>('good', 'good', 'short', 'failing', 'missing');

function stepsOf<Name extends string>(steps: Record<Name, unknown>, length: number) {
  const step = fc.tuple(fc.constantFrom(...(Object.keys(steps) as Name[])), fates, fc.nat(9));
  return fc.array(step, { minLength: length, maxLength: length });
}

test.each<Fate>(['short', 'failing', 'missing'])('a %s first release needs only the next number', (fate) => {
  playReleases(false, (history) => history.release(fate));
});

test.each<Fate>(['short', 'failing', 'missing'])('a %s rollback applies until a checkpoint follows it', (fate) => {
  playReleases(false, (history) => {
    history.release('good');
    history.release('good');
    history.rollBack(0, fate);
    history.release('good');
    history.loseCluster();
  });
});

const RELEASE_STEPS = {
  release: (history: ReleaseHistory, fate: Fate) => history.release(fate),
  skipRelease: (history: ReleaseHistory) => history.skipRelease(),
  rollBack: (history: ReleaseHistory, fate: Fate, choice: number) => history.rollBack(choice % 3, fate),
  startFromPath: (history: ReleaseHistory, fate: Fate, choice: number) =>
    history.startFromPath((paths) => chosen(paths, choice), fate),
  startWithoutState: (history: ReleaseHistory, fate: Fate) => history.startWithoutState(fate),
  removeRestoreFrom: (history: ReleaseHistory, fate: Fate) => history.removeRestoreFrom(fate),
  editInPlace: (history: ReleaseHistory) => history.editInPlace(),
  updateImage: (history: ReleaseHistory) => history.updateImage(),
  revert: (history: ReleaseHistory) => history.revert(),
  stopWithSavepoint: (history: ReleaseHistory) => history.stopWithSavepoint(),
  toggleSuspended: (history: ReleaseHistory) => history.toggleSuspended(),
  loseCluster: (history: ReleaseHistory) => history.loseCluster(),
};

test(
  'each random history ends in a running job with the promised state',
  async () => {
    await fc.assert(
      fc.property(fc.boolean(), fates, stepsOf(RELEASE_STEPS, 7), (prunes, first, steps) => {
        playReleases(prunes, (history) => {
          history.release(first);
          for (const [name, fate, choice] of steps) RELEASE_STEPS[name](history, fate, choice);
        });
      }),
      { numRuns: HISTORIES, endOnFailure: true },
    );
  },
  60_000 * HISTORIES,
);

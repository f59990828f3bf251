import { Fate, History } from './history';
import { fc } from '../../../seeded';

/** Set the variables HISTORIES and SEED to try more or other histories. */
const HISTORIES = Number(process.env.HISTORIES ?? 15);

/** Plays a history to its end. An error gets the story that led to it. */
function play(steps: (history: History) => void): string {
  const history = new History();
  try {
    steps(history);
    history.finish();
    return history.story.join('\n');
  } catch (error) {
    throw new Error(`${(error as Error).message}, after:\n${history.story.join('\n')}`, { cause: error });
  } finally {
    history.remove();
  }
}

/** The runs r1 and r2 have checkpoints. */
function releasedOnce(history: History): void {
  history.begin('good');
  history.release('good');
}

test('a first run that fails is fixed by a release, without further advice', () => {
  expect(play((history) => history.begin('failing'))).not.toMatch(/check stops|the worker logs/);
});

test('a first run with a wrong image is fixed by the advice', () => {
  expect(
    play((history) => {
      history.begin('missing');
      history.editInPlace();
    }),
  ).toContain('Savepoint.none');
});

test('a second rollback goes back to the start of the first one, without further advice', () => {
  expect(
    play((history) => {
      releasedOnce(history);
      history.rollBack('r2', 'good');
      history.rollBack('r3', 'good');
    }),
  ).not.toMatch(/check stops|the worker logs/);
});

test.each<Fate>(['short', 'failing', 'missing'])(
  'a release after a %s rollback starts from the state of the rollback',
  (fate) => {
    expect(
      play((history) => {
        releasedOnce(history);
        history.rollBack('r2', fate);
        history.loseCluster();
      }),
    ).not.toMatch(/check stops|the worker logs/);
  },
);

test('a rollback does not take the checkpoint from which its source continued after the loss of the Kubernetes cluster', () => {
  expect(
    play((history) => {
      releasedOnce(history);
      history.loseCluster();
      history.rollBack('r2', 'good');
    }),
  ).toContain('run r2 started from');
});

test('check stops the revert to a run from a path, which would continue from its own checkpoint', () => {
  expect(
    play((history) => {
      releasedOnce(history);
      history.startFromPath(([path]) => path, 'good');
      history.rollBack('r3', 'missing');
      history.revert();
    }),
  ).toContain('check stops');
});

/** `choice` selects one of the earlier runs or paths. */
const STEPS = {
  release: (history: History, fate: Fate) => history.release(fate),
  rollBack: (history: History, fate: Fate) => history.runs.slice(-1).forEach((run) => history.rollBack(run, fate)),
  rollBackFurther: (history: History, fate: Fate, choice: number) =>
    history.runs.length > 0 && history.rollBack(chosen(history.runs, choice), fate),
  startFromPath: (history: History, fate: Fate, choice: number) =>
    history.startFromPath((paths) => chosen(paths, choice), fate),
  startWithoutState: (history: History, fate: Fate) => history.startWithoutState(fate),
  editInPlace: (history: History) => history.editInPlace(),
  revert: (history: History) => history.revert(),
  stopWithSavepoint: (history: History) => history.stopWithSavepoint(),
  toggleSuspended: (history: History) => history.toggleSuspended(),
  loseCluster: (history: History) => history.loseCluster(),
};

function chosen(all: string[], choice: number): string {
  return all[choice % all.length];
}

test(
  'each random history ends in a running job with the promised state',
  () => {
    const fates = fc.constantFrom<Fate>('good', 'good', 'short', 'failing', 'missing');
    const step = fc.tuple(fc.constantFrom(...(Object.keys(STEPS) as (keyof typeof STEPS)[])), fates, fc.nat(9));
    fc.assert(
      fc.property(fates, fc.array(step, { minLength: 8, maxLength: 8 }), (first, steps) => {
        play((history) => {
          history.begin(first);
          for (const [name, fate, choice] of steps) STEPS[name](history, fate, choice);
        });
      }),
      { numRuns: HISTORIES, endOnFailure: true },
    );
  },
  60_000 * HISTORIES,
);

import { decide as run, decisions, inEmptyFolder } from './command';
import { findContradiction, GivenAnswers, withDefaultAnswers } from '../../../src/cli/decide/answers';
import { decide } from '../../../src/cli/decide/decision';
import { formatAnswer, QuestionName, questionsOf, SKILLS } from '../../../src/cli/decide/questions';
import { SYSTEM_PROFILES } from '../../../src/cli/decide/systems';
import { DECISION_RISKS } from '../../../src/core/guarantees/decision-risks';
import { Failure } from '../../../src/core/plan';
import { DataRole, OnCall } from '../../../src/core/props/decision';
import { SystemProfile } from '../../../src/support/decide/profile';
import { CHECKED_ON } from '../../../src/support/decide/projects';
import { fc } from '../../seeded';

inEmptyFolder();

const RUNS = 1500;
const DURATIONS = [Infinity, 7 * 86400, 86400, 4 * 3600, 1800, 300, 60, 0];

/** The values of each guarantee, from the weakest to the strongest. */
const GUARANTEES = {
  data: [DataRole.CACHE, DataRole.REBUILDABLE, DataRole.RECORD],
  survives: [Failure.NONE, Failure.NODE, Failure.ZONE],
  keepsAcknowledgedWrites: [false, true],
  servesDuringMaintenance: [false, true],
  recoveryPoint: DURATIONS,
  recoveryTime: DURATIONS,
};

/** A system with any subset of its answers. */
const cases = fc.constantFrom(...SYSTEM_PROFILES).chain((system) =>
  fc
    .record({
      data: fc.constantFrom(...GUARANTEES.data),
      onCall: fc.constantFrom(...Object.values(OnCall)),
      knows: fc
        .subarray([...SKILLS])
        .map((lacking) => SKILLS.filter((skill) => !lacking.slice(0, 3).includes(skill)).sort()),
      mayInstallOperators: fc.boolean(),
      mayBeManaged: fc.boolean(),
      grows: fc.boolean(),
      survives: fc.constantFrom(...GUARANTEES.survives),
      keepsAcknowledgedWrites: fc.boolean(),
      servesDuringMaintenance: fc.boolean(),
      recoveryPoint: fc.constantFrom(...DURATIONS),
      recoveryTime: fc.constantFrom(...DURATIONS),
      replicas: fc.integer({ min: 1, max: 6 }),
      zones: fc.integer({ min: 1, max: 4 }),
      needs: fc.subarray(Object.keys(system.features ?? {}).sort()).map((all) => all.slice(0, 2)),
      accept: fc.subarray([...DECISION_RISKS, 'gang/all-or-nothing', 'recovery/provided'].sort()),
    })
    .chain((all) =>
      fc.subarray(questionsOf(system)).map((names) => ({
        system,
        given: Object.fromEntries(names.map((name) => [name, all[name]])) as GivenAnswers,
      })),
    ),
);

const isYes = (system: SystemProfile, given: GivenAnswers) =>
  decide({ system, given }, CHECKED_ON).chosen !== undefined;

test('a stronger guarantee never turns NO into YES', async () => {
  let turnedToNo = 0;
  await fc.assert(
    fc.property(cases, ({ system, given }) => {
      for (const [name, values] of Object.entries(GUARANTEES).filter(([one]) =>
        questionsOf(system).includes(one as QuestionName),
      )) {
        const ladder = values.map((value) => isYes(system, { ...given, [name]: value }));
        if (ladder.some((yes, i) => yes && ladder[i - 1] === false)) {
          throw new Error(`${system.id}: ${name} gives ${ladder}`);
        }
        if (ladder[0] && !ladder.at(-1)) turnedToNo++;
      }
    }),
    { numRuns: RUNS },
  );
  expect(turnedToNo).toBeGreaterThan(RUNS / 10);
});

test('a further skill never turns YES into NO', async () => {
  let turnedToYes = 0;
  await fc.assert(
    fc.property(cases, ({ system, given }) => {
      const { knows } = withDefaultAnswers(system, given);
      const before = isYes(system, given);
      for (const skill of SKILLS.filter((one) => !knows.includes(one))) {
        const after = isYes(system, { ...given, knows: [...knows, skill] });
        if (before && !after) throw new Error(`${system.id}: ${skill} turns YES into NO`);
        if (!before && after) turnedToYes++;
      }
    }),
    { numRuns: RUNS },
  );
  expect(turnedToYes).toBeGreaterThan(RUNS / 50);
});

test('permitted operators, a team on call and an accepted risk never turn YES into NO', async () => {
  await fc.assert(
    fc.property(cases, fc.constantFrom(...DECISION_RISKS, 'gang/all-or-nothing'), ({ system, given }, risk) => {
      const changes: GivenAnswers[] = [
        { mayInstallOperators: true },
        { onCall: OnCall.ALWAYS },
        { accept: [...(given.accept ?? []), risk] },
      ];
      return !isYes(system, given) || changes.every((change) => isYes(system, { ...given, ...change }));
    }),
    { numRuns: RUNS },
  );
});

test('each printed flip, passed to --set, gives the verdict that it announced, and each record that was just written holds', async () => {
  let flipped = 0;
  await fc.assert(
    fc.property(
      cases.filter(({ given }) => findContradiction(given) === undefined),
      ({ system, given }) => {
        const answers = withDefaultAnswers(system, given);
        const words = (names: string[]) =>
          (names as QuestionName[]).flatMap((name) => ['--set', `${name}=${formatAnswer(name, answers[name])}`]);
        const [{ flips }] = decisions(system.id, ...words(Object.keys(given)));
        for (const { set, verdict } of flips) {
          const others = words(Object.keys(given).filter((name) => !set.startsWith(`${name}=`)));
          expect(decisions(system.id, ...others, '--set', set)[0].verdict).toBe(verdict);
          flipped++;
        }
        const record = ['--name', `case-${flipped}-${Object.keys(given).join('-').slice(0, 60)}-${system.id}`];
        expect(run(system.id, ...record, ...words(Object.keys(given)), '--write').exitCode).toBe(0);
        expect(run(system.id, ...record, '--check')).toMatchObject({ exitCode: 0, err: '' });
      },
    ),
    { numRuns: 60 },
  );
  expect(flipped).toBeGreaterThan(40);
});

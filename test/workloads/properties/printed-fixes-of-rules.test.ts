// Makes mistakes in programs of all constructs, and carries out each alternative that the errors of rules print.
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { Changes, PrintedError, Program, synthesize, withChanges } from './rule-fixes/program';
import { carryOut } from './rule-fixes/readings';
import { Subject, SUBJECTS } from './rule-fixes/seeds';
import { RULES } from '../../../src/core/guarantees/rules';
import { fc } from '../../seeded';

/** The programs with several mistakes, for each subject. Raise it with the variable MIXES to search for longer. */
const MIXES = Number(process.env.MIXES ?? 1);
/** No program here has as many errors. */
const MAX_STEPS = 20;

/** The errors whose alternatives were carried out. */
const followed: PrintedError[] = [];

/** Whether an error after a fix is the fixed one in other words, and none of the rule's other errors. */
function isUnfixed({ rule, problem }: PrintedError, fixed: PrintedError, others: PrintedError[]): boolean {
  // The timeouts of transactions can only be compared with checkpoints that exist.
  if (/needs checkpoints/.test(fixed.problem) && /its transactions time out/.test(problem)) return false;
  // The value that a setting must have depends on other settings.
  const subjectOf = (text: string) => (rule === 'guarantees/contradiction' ? text.split(', but ')[0] : text);
  return others.every((other) => subjectOf(other.problem) !== subjectOf(problem));
}

/** Returns the programs after an alternative. @throws with the reason, if the alternative does not help */
function follow(program: Program, error: PrintedError, alternative: string): Program[] {
  const fail = (reason: string): never => {
    throw new Error(
      `${error.rule}: ${error.problem}\n  -> ${alternative}\n  ${reason}\n  in ${JSON.stringify(program)}`,
    );
  };
  // If the props and a patch violate a rule in the same way, each is an error with its own fix.
  const isSameRule = ({ id, rule, isOfPatch }: PrintedError) =>
    id === error.id && rule === error.rule && isOfPatch === error.isOfPatch;
  const others = synthesize(program).errors.filter((other) => isSameRule(other) && other !== error);
  if (error.alternatives[0].startsWith('acceptedRisks: ')) fail('is the only alternative');
  let changedPrograms: Program[];
  try {
    changedPrograms = carryOut(program, error, alternative);
  } catch (cause: any) {
    return fail(cause.message);
  }
  for (const changed of changedPrograms) {
    const { errors, refusal } = synthesize(changed);
    if (refusal) fail(`is refused: ${refusal}`);
    const left = errors.find((each) => isSameRule(each) && isUnfixed(each, error, others));
    if (left) fail(`leaves: ${left.problem}`);
  }
  followed.push({ ...error, alternatives: [alternative] });
  return changedPrograms;
}

/** Follows the first alternative of the first error, until the program synthesizes. A cycle never ends. */
function followToEnd(program: Program, steps = 0): void {
  const [error] = synthesize(program).errors;
  if (!error) return;
  if (steps === MAX_STEPS) {
    throw new Error(`the advice does not end: ${error.problem}\n  in ${JSON.stringify(program)}`);
  }
  followToEnd(follow(program, error, error.alternatives[0])[0], steps + 1);
}

/** Returns the reasons why alternatives in the errors of a program fail. */
function findFailures(program: Program): string[] {
  return synthesize(program).errors.flatMap((error) =>
    error.alternatives.flatMap((alternative) => {
      try {
        for (const changed of follow(program, error, alternative)) followToEnd(changed);
        return [];
      } catch (failure: any) {
        return [failure.message];
      }
    }),
  );
}

/** Returns the programs with one mistake and with seeded mixes of mistakes, in which only rules find errors. */
async function programsWithErrors({ program, mistakes }: Subject): Promise<Program[]> {
  const hasErrors = (changed: Program) => synthesize(changed).errors.length > 0 && !synthesize(changed).refusal;
  const withMistakes = (chosen: Changes[]) => chosen.reduce(withChanges, program);
  const effective = mistakes.filter((mistake) => hasErrors(withMistakes([mistake])));
  const mixes = await fc.sample(fc.array(fc.constantFrom(...effective), { minLength: 2, maxLength: 3 }), {
    numRuns: MIXES,
  });
  return [...effective.map((mistake) => [mistake]), ...mixes].map(withMistakes).filter(hasErrors);
}

/** Returns the wordings that the source marks with the tag `fix`, with a wildcard for each value. */
function wordingsInSource(): RegExp[] {
  const folder = join(__dirname, '../../../src');
  return readdirSync(folder, { recursive: true, encoding: 'utf8' })
    .filter((file) => file.endsWith('.ts'))
    .flatMap((file) => [...readFileSync(join(folder, file), 'utf8').matchAll(/(?<![`\w])fix`(.*?)`/g)])
    .map(([, text]) =>
      text
        .replace(/^write /, '')
        .split(/\$\{.*?\}/)
        .map((part) => part.replace(/[^\w\s]/g, '\\$&')),
    )
    .map((parts) => new RegExp(`(^|, (and )?)(write )?${parts.join('.+')}($|, )`));
}

beforeEach(() => jest.spyOn(process.stderr, 'write').mockReturnValue(true));
afterEach(() => jest.restoreAllMocks());

test.each(SUBJECTS.map((subject) => [subject.name, subject] as const))(
  'each alternative in an error of %s removes the error, and leads to a program that synthesizes',
  async (_, subject) => {
    expect(synthesize(subject.program)).toEqual({ errors: [] });

    expect((await programsWithErrors(subject)).flatMap(findFailures)).toEqual([]);
  },
);

describe('the programs above', () => {
  beforeAll(async () => {
    // If the tests above have run, this finds their outcomes in the cache.
    for (const subject of SUBJECTS) (await programsWithErrors(subject)).forEach(findFailures);
  });

  test('violate each rule', () => {
    expect(RULES.map(({ id }) => id).filter((id) => !followed.some(({ rule }) => rule === id))).toEqual([]);
  });

  test('print each wording that the source has', () => {
    const printed = [...new Set(followed.flatMap(({ alternatives }) => alternatives))];
    const wordings = wordingsInSource();

    expect(wordings.length).toBeGreaterThan(RULES.length);
    expect(wordings.filter((wording) => !printed.some((text) => wording.test(text)))).toEqual([]);
  });
});

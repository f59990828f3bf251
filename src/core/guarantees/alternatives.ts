import { CommonRequest, Declaration, Edit, withGuarantees } from './declaration';
import { guaranteeEdits, objectiveEdits, zonesEdits } from './edits';
import { allOf, Fix, fix, fixesOfHint } from './fix';
import { withoutWarnings } from './message';
import { RULES } from './rules';
import { RuleDefinition, RuleViolation } from './rules/rule-definition';
import { findErrors } from './violations';
import { WorkloadPlan } from '../plan';

/* Chooses the alternatives that the error of a rule offers. */

/** A longer list of changes is no small fix. */
const MAX_EDITS_TOGETHER = 3;

/** An error of a rule, and the plan that has it. */
export interface RuleError {
  readonly rule: RuleDefinition;
  readonly violation: RuleViolation;
  readonly plan: WorkloadPlan;
}

/** Edits that remove an error. */
interface Solution {
  readonly fix: Fix;
  /** Whether a rule that holds is violated afterwards. */
  readonly breaksOtherRule: boolean;
  /** The errors of all rules afterwards. */
  readonly errorCount: number;
}

/** Returns the alternatives for an error that the props cause: first those that keep the guarantees. */
export function alternativesInProps(error: RuleError, declaration: Declaration): Fix[] {
  const { rule, violation, plan } = error;
  const hint = plan.changes?.[rule.id];
  const edits = [...(declaration.props ?? []), zonesEdits(declaration.request), ...objectiveEdits(declaration)]
    .filter(({ rules }) => rules.some(({ id }) => id === rule.id))
    .map((prop) => prop.edits);
  const alternatives = [
    ...(hint === undefined ? (violation.inProps ?? []) : fixesOfHint(hint)),
    ...findBestEdits(error, declaration, edits),
    ...(violation.inPlatform ?? []),
    ...findWeakerGuarantees(error, declaration),
  ];
  // The hint of an engine may name a weaker guarantee itself.
  return alternatives.filter((alternative) => alternative === hint || !hint?.includes(alternative));
}

/** Returns the alternatives for an error that a patch causes. Props don't help, because the patch overrides them. */
export function alternativesInPatch(error: RuleError, declaration: Declaration): Fix[] {
  const { violation, plan } = error;
  const patched = {
    ...declaration,
    plan: (request: any) => withGuarantees(plan, declaration.plan(request).guarantees),
  };
  return [
    ...(violation.inPatch ?? []),
    fix`remove the patch`,
    ...(violation.inPlatform ?? []),
    ...findWeakerGuarantees(error, patched),
  ];
}

/**
 * Returns the edits that remove the error, and leave the fewest others: `replicas: 3` and not 2, if another rule needs
 * three. Edits that break another rule are the last choice.
 *
 * @param lists the edits of each prop
 */
function findBestEdits<Request extends CommonRequest>(
  error: RuleError,
  declaration: Declaration<Request>,
  lists: Edit<Request>[][],
): Fix[] {
  let lastChoice: Fix[] = [];
  for (let size = 1; size <= MAX_EDITS_TOGETHER; size++) {
    const solutions = subsets(lists, size).flatMap((chosen) => {
      const found = combinations(chosen).flatMap((edits) => tryEdits(error, declaration, edits) ?? []);
      return bestOf(found).slice(0, 1);
    });
    const best = bestOf(solutions).slice(0, size === 1 ? undefined : 1);
    if (best.some(({ breaksOtherRule }) => !breaksOtherRule)) return best.map((solution) => solution.fix);
    if (lastChoice.length === 0) lastChoice = best.map((solution) => solution.fix);
  }
  return lastChoice;
}

function bestOf(solutions: Solution[]): Solution[] {
  const harmless = solutions.filter(({ breaksOtherRule }) => !breaksOtherRule);
  const candidates = harmless.length > 0 ? harmless : solutions;
  const fewest = Math.min(...candidates.map(({ errorCount }) => errorCount));
  return candidates.filter(({ errorCount }) => errorCount === fewest);
}

/**
 * Returns the strongest value of each guarantee with which the error is gone. If no guarantee helps alone, it returns
 * the first combination that does.
 */
function findWeakerGuarantees(error: RuleError, declaration: Declaration): Fix[] {
  const lists = guaranteeEdits(declaration);
  const findFirst = (candidates: Edit<CommonRequest>[][]): Fix[] => {
    for (const edits of candidates) {
      const solution = tryEdits(error, declaration, edits);
      if (solution) return [solution.fix];
    }
    return [];
  };
  const alone = lists.flatMap((list) => findFirst(combinations([list])));
  return alone.length > 0 ? alone : findFirst(subsets(lists, 2).flatMap(combinations));
}

/** Plans the workload with edits. They are a solution if only the rule's other errors remain, unchanged. */
function tryEdits<Request extends CommonRequest>(
  { rule, violation, plan }: RuleError,
  declaration: Declaration<Request>,
  edits: Edit<Request>[],
): Solution | undefined {
  const others = findErrors(rule, plan).filter(({ problem }) => problem !== violation.problem);
  const isOther = ({ problem }: RuleViolation) => others.some((other) => other.problem === problem);
  const edited = unlessRefused(() => {
    const request = edits.reduce((current, edit) => edit.apply(current), declaration.request);
    const editedPlan = declaration.plan(request);
    if (!findErrors(rule, editedPlan).every(isOther)) return undefined;
    declaration.check?.(editedPlan);
    return { request, plan: editedPlan };
  });
  if (!edited) return undefined;

  const errors = RULES.map((each) => findErrors(each, edited.plan).length);
  const breaksOtherRule = RULES.some((each, index) => errors[index] > 0 && findErrors(each, plan).length === 0);
  return {
    fix: allOf(...edits.map((edit) => (typeof edit.fix === 'function' ? edit.fix(edited.request) : edit.fix))),
    breaksOtherRule,
    errorCount: errors.reduce((sum, count) => sum + count),
  };
}

/** Runs a trial without its warnings. Returns undefined if the construct refuses it. */
function unlessRefused<Result>(trial: () => Result): Result | undefined {
  try {
    return withoutWarnings(trial);
  } catch {
    // A user's engine refuses with errors of any kind.
    return undefined;
  }
}

/** Returns all ways to choose a number of items, each in their order. */
function subsets<Item>(items: Item[], size: number): Item[][] {
  if (size === 0) return [[]];
  return items.flatMap((item, index) => subsets(items.slice(index + 1), size - 1).map((rest) => [item, ...rest]));
}

/** Returns all ways to choose one item of each list. */
function combinations<Item>([first, ...others]: Item[][]): Item[][] {
  if (first === undefined) return [[]];
  return first.flatMap((item) => combinations(others).map((rest) => [item, ...rest]));
}

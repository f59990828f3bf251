import { Decision, Fallback } from './decision';
import { MechanismAssessment } from './judge';
import { joinWithConjunction } from './questions';
import { describeOperation } from './words';
import { DecisionRisk, itemsIf } from '../../support/decide/profile';

/** A way to run the system, with the reasons for or against it. */
interface Option {
  readonly title: string;
  readonly chosen: boolean;
  /** Whether it is chosen, possible or ruled out. */
  readonly standing: string;
  readonly reasons: readonly Omit<DecisionRisk, 'id'>[];
}

const NOT_JUDGED = 'this library does not judge it';

/** The chosen option if the answer is NO. `nowhere` has none. */
const FALLBACK_OPTIONS: Readonly<Record<Fallback, { readonly title: string; readonly text: string } | undefined>> = {
  'managed-service': {
    title: 'a managed service',
    text: `${NOT_JUDGED}: ask the provider whether its service closes the gaps below`,
  },
  'other-system': {
    title: 'another system, or a managed service',
    text: 'a gap below comes from the system itself, so most managed services have it too',
  },
  'virtual-machines': {
    title: 'virtual machines',
    text: `${NOT_JUDGED}: the team does all the work, and must close the gaps below`,
  },
  'elsewhere': {
    title: 'the place where your other applications run',
    text: 'it is part of an application, so no provider manages it',
  },
  'nowhere': undefined,
};

/** Returns the decision as advice in one sentence. */
export function describeAdvice({ chosen, fallback }: Decision): string {
  if (chosen === undefined) {
    return fallback === 'nowhere'
      ? 'Close the gaps first: at least one comes from the team, the site or the system, and not from Kubernetes.'
      : 'Do not run it on Kubernetes: each way that this library offers has a gap.';
  }
  const operators = chosen.mechanism.projects.map(({ title }) => title);
  if (operators.length === 0) return 'Run it on Kubernetes. It needs no operator.';
  return `Run it on Kubernetes, with the ${operators.length === 1 ? 'operator' : 'operators'} ${joinWithConjunction(operators, 'and')}.`;
}

/** Returns the line with which a program uses the system outside of Kubernetes, if that is the answer. */
export function existingSystemSnippet({ system, fallback }: Decision): string | undefined {
  return fallback === undefined || fallback === 'nowhere' ? undefined : system.existingSnippet;
}

/**
 * Returns the chosen option, then the gaps that all ways on Kubernetes have, the other possible ways, and those that
 * are ruled out.
 */
export function rankedOptions(decision: Decision): Option[] {
  const { candidates, chosen, gaps, fallback } = decision;
  const fallbackOption = fallback && FALLBACK_OPTIONS[fallback];
  const rank = (candidate: MechanismAssessment) => {
    if (candidate === chosen) return 0;
    return candidate.gaps.length === 0 ? 1 : 2;
  };
  return [
    ...(fallbackOption
      ? [{ title: fallbackOption.title, chosen: true, standing: 'chosen', reasons: [{ text: fallbackOption.text }] }]
      : []),
    ...itemsIf(gaps.length > 0, {
      title: 'every way on Kubernetes',
      chosen: false,
      standing: 'ruled out',
      reasons: gaps,
    }),
    ...[...candidates].sort((a, b) => rank(a) - rank(b)).map((candidate) => candidateOption(candidate, chosen)),
  ];
}

function candidateOption(candidate: MechanismAssessment, chosen?: MechanismAssessment): Option {
  const {
    mechanism: { title },
    hasNeededFeatures,
    gaps,
    automatedServiceOperations,
  } = candidate;
  const option = (standing: string, reasons: Option['reasons']): Option => ({
    title,
    chosen: candidate === chosen,
    standing,
    reasons,
  });
  if (gaps.length > 0) {
    return option(hasNeededFeatures ? 'ruled out, although it has the needed features' : 'ruled out', gaps);
  }
  if (chosen === undefined) return option('ruled out', [{ text: 'it has no gap apart from those above' }]);
  if (candidate !== chosen) return option('possible', [{ text: describeDrawback(candidate, chosen) }]);
  const text =
    automatedServiceOperations.length === 0
      ? 'it has no open gap'
      : `no person is needed for ${joinWithConjunction(automatedServiceOperations.map(describeOperation), 'and')}`;
  return option('chosen', [{ text }]);
}

/** Returns why a way without gaps was not chosen. */
function describeDrawback(candidate: MechanismAssessment, chosen: MechanismAssessment): string {
  if (candidate.manualGrowthCount > chosen.manualGrowthCount) return 'growth takes more work by hand';
  const moreOperators = candidate.mechanism.projects.length - chosen.mechanism.projects.length;
  if (moreOperators > 0) return 'the team would have more operators to run';
  return moreOperators < 0 ? `the program already declares ${chosen.mechanism.title}` : 'it has no advantage here';
}

import { Cost } from './cost';
import { decide, Decision } from './decision';
import { Flip, findFlips } from './flips';
import { formatAnswer, QuestionName, questionsOf } from './questions';
import { DecisionSubject } from './subjects';
import { describeAnswer } from './words';

/** Where an answer comes from. */
export type AnswerOrigin = 'assumed' | 'declared' | 'recorded' | 'set';

/** An answer as `--set` takes it, and as a sentence. */
interface FormattedAnswer {
  readonly name: QuestionName;
  readonly value: string;
  readonly words: string;
  readonly origin: AnswerOrigin;
}

/** A decision with everything that the text, the JSON and the record show. */
export interface DecisionReport {
  readonly subject: DecisionSubject;
  readonly decision: Decision;
  readonly flips: readonly Flip[];
  readonly answers: readonly FormattedAnswer[];
  readonly cost?: Cost;
}

export function decisionReport(subject: DecisionSubject, today: string): DecisionReport {
  const { system, given, declaration, overriddenQuestions } = subject;
  const decision = decide(subject, today);
  const originOf = (name: QuestionName): AnswerOrigin => {
    if (given[name] === undefined) return 'assumed';
    if (overriddenQuestions.includes(name)) return 'set';
    return declaration ? 'declared' : 'recorded';
  };
  const answers = questionsOf(system).map((name) => {
    const answer = decision.answers[name];
    return {
      name,
      value: formatAnswer(name, answer),
      words: describeAnswer(system, name, answer),
      origin: originOf(name),
    };
  });
  return { subject, decision, flips: findFlips(subject, decision, today), answers };
}

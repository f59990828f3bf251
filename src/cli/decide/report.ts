import { Cost } from './cost';
import { decide, Decision } from './decision';
import { Flip, flipsOf } from './flips';
import { printed, QuestionName, questionsOf } from './questions';
import { Subject } from './subjects';
import { statement } from './words';

/** Where an answer comes from. */
export type Origin = 'assumed' | 'declared' | 'recorded' | 'set';

/** An answer as `--set` takes it, and as a sentence. */
interface ShownAnswer {
  readonly name: QuestionName;
  readonly value: string;
  readonly words: string;
  readonly origin: Origin;
}

/** A decision with everything that the text, the JSON and the record show. */
export interface Report {
  readonly subject: Subject;
  readonly decision: Decision;
  readonly flips: readonly Flip[];
  readonly answers: readonly ShownAnswer[];
  readonly cost?: Cost;
}

export function reportOf(subject: Subject, today: string): Report {
  const { system, given, declaration, set } = subject;
  const decision = decide(subject, today);
  const originOf = (name: QuestionName): Origin => {
    if (given[name] === undefined) return 'assumed';
    if (set.includes(name)) return 'set';
    return declaration ? 'declared' : 'recorded';
  };
  const answers = questionsOf(system).map((name) => {
    const answer = decision.answers[name];
    return { name, value: printed(name, answer), words: statement(system, name, answer), origin: originOf(name) };
  });
  return { subject, decision, flips: flipsOf(subject, decision, today), answers };
}

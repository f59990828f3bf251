import { App, Chart } from 'cdk8s';
import type { IConstruct } from 'constructs';
import { createMistake, findMistake, raise } from './message';
import { findDeclaringCall } from './user-calls';
import { trackWarnings } from './warning-log';

/** The error of cdk8s for failed validations has this line, and an entry `  [path] text` for each. */
const VALIDATION_FAILED = 'Validation failed with the following errors:';
const OUR_ENTRY = /^\[.*?\] (.*\n {2}(?:fix|or): [^]*)$/;

let hasWrappedSynthesis = false;

/**
 * Adds a check that runs at synthesis. It returns its errors or refuses; in both cases the other checks still run, so
 * that one synthesis reports all problems.
 */
export function addValidation(scope: IConstruct, check: () => string[] | void): void {
  if (!hasWrappedSynthesis) wrapSynthesis();
  scope.node.addValidation({
    validate: () => {
      trackWarnings(scope);
      try {
        return check() ?? [];
      } catch (error) {
        return findMistake(error)?.messages ?? raise(error);
      }
    },
  });
}

/** The methods are wrapped in the prototypes, because jsii skips those of an instance. */
function wrapSynthesis(): void {
  hasWrappedSynthesis = true;
  const methods: [any, string][] = [
    [App.prototype, 'synth'],
    [App.prototype, 'synthYaml'],
    [Chart.prototype, 'toJson'],
  ];
  for (const [prototype, name] of methods) {
    const method = prototype[name];
    prototype[name] = function (this: IConstruct) {
      return withDeclaringLines(this, () => method.call(this));
    };
  }
}

/** Runs a synthesis. If it fails with errors of this library, each gets the line of its declaration. */
export function withDeclaringLines<Result>({ node: { root } }: IConstruct, synthesize: () => Result): Result {
  try {
    return synthesize();
  } catch (error) {
    const [header, ...entries] = String((error as Error)?.message).split(/\n {2}(?=\[)/);
    const ours = header === VALIDATION_FAILED ? entries.flatMap((entry) => OUR_ENTRY.exec(entry)?.[1] ?? []) : [];
    const others = entries.filter((entry) => !OUR_ENTRY.test(entry));
    const appendix = others.length > 0 ? [header, ...others].join('\n  ') : undefined;
    const mistake = findMistake(error) ?? { messages: ours, appendix };
    if (mistake.messages.length === 0) raise(error);
    return raise(createMistake(mistake, (message) => findDeclaringCall(root, message)));
  }
}

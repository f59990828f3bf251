import { Code, isLiteral } from './code';
import { chartOf, neededProps, wholeDeclaration } from './declaration';
import { FIRST_GUESSES } from './first-guesses';
import { Invocation, Library, propsParameter } from './library';
import { corrected, withValue } from './unknown-names';
import { WrongValue, wrongValues } from './wrong-values';
import { complaintOf, message, Problem } from '../guarantees/message';
import { chartNamespace, missingNamespace } from '../props/construct';

/** A call with which a program declares something. */
export interface Call extends Invocation {
  /** The path of the construct. Without a construct it is the name of the call: `DataStorage.persistent`. */
  readonly path: string;
  /** The method of a construct that is called. */
  readonly method?: string;
  /** Whether a subclass calls the constructor of its base class. It may pass additional props. */
  readonly bySubclass?: boolean;
}

/**
 * Returns one error with all mistakes of a call, so that a program needs no run for each. `misnamed` are its misspelled props, and `thrown` is the error
 * of the call, which is returned if there is nothing to add.
 */
export function allMistakes(library: Library, call: Call, misnamed: Problem[], thrown?: unknown): unknown {
  const wrong = wrongArguments(library, call);
  const missing = wrong.filter(({ isMissing }) => isMissing);
  const mistyped = wrong.filter(({ isMissing }) => !isMissing);
  const isDeclaration = call.method === undefined && Object.hasOwn(FIRST_GUESSES, call.type);
  const chart = isDeclaration ? chartOf(call.args[0]) : undefined;
  const namespace = chart && chartNamespace(chart) === undefined ? [missingNamespace(call.path, chart)] : [];
  const hinted = withHintedValue(library, call, thrown);
  const count = misnamed.length + wrong.length + namespace.length;
  const needsMore =
    isDeclaration && (FIRST_GUESSES[call.type].usedBy !== undefined || neededProps(library, hinted).length > 0);
  if (count === 0 && !(needsMore && hinted !== call)) return thrown;

  const isSingle = count === 1 && missing.length + namespace.length === 0 && !needsMore;
  const declaration = isSingle || !isDeclaration ? undefined : wholeDeclaration(library, hinted);
  const reported = complaintOf(thrown)?.what;
  const isReported = ({ what }: { what: string }) => `.${what}`.endsWith(`.${reported}`);
  // The call's own message knows more than the types, unless they give a hint with the user's value.
  const ownIsBetter = mistyped.some((value) => isReported(value) && !value.keepsValue);
  const isListed = !ownIsBetter && [...wrong, ...namespace].some(isReported);
  const isOwnListed = thrown !== undefined && !isListed && !(thrown instanceof TypeError && wrong.length > 0);
  const inCall = (value: WrongValue) => ({ ...value, path: call.path, what: inMethod(call, value.what) });
  const lines = [
    ...misnamed.map(message),
    ...(declaration === undefined ? missing.map(inCall) : missingTogether(call, missing)).map(message),
    ...mistyped
      .filter((value) => !(ownIsBetter && isReported(value)))
      .map(inCall)
      .map(message),
    ...(isOwnListed ? [(thrown as Error).message] : []),
    ...namespace.map(message),
  ];
  return new Error(withDeclaration(lines.join('\n'), declaration));
}

/** Appends a program to a message. */
export function withDeclaration(text: string, declaration?: string): string {
  return declaration === undefined
    ? text
    : `${text}\n\nA whole declaration, with your values and examples for the rest:\n\n${declaration}\n`;
}

/** Returns a prop for messages, with the method that takes it. */
export function inMethod({ method }: Call, what: string): string {
  return method === undefined ? what : `${method}: ${what}`;
}

function missingTogether({ path }: Call, missing: WrongValue[]): Problem[] {
  if (missing.length === 0) return [];
  const what = missing.map((value) => value.what).join(', ');
  return [
    missing.length === 1
      ? { path, what, problem: 'this required prop is missing', change: 'add it' }
      : { path, what, problem: 'these required props are missing', change: 'add them' },
  ];
}

/** Also looks into the calls that made an application, because an application is checked when its construct plans it. */
function wrongArguments(library: Library, call: Invocation): WrongValue[] {
  const props = propsParameter(library.shapes, call.shape);
  const args = [...call.args];
  const given = props && (args[props.position] ?? (FIRST_GUESSES[call.type] && {}));
  if (!props || !isLiteral(given)) return wrongValues(library, call);
  args[props.position] = corrected(library.shapes, call.type, props.struct, given);
  const nested = Object.entries(args[props.position] as object).flatMap(([prop, value]) => {
    const origin = library.origins.get(value);
    if (origin === undefined || !FIRST_GUESSES[origin.type]) return [];
    return wrongArguments(library, origin).map((wrong) => ({ ...wrong, what: `${prop}.${wrong.what}` }));
  });
  return [...wrongValues(library, { ...call, args }), ...nested];
}

/** Returns the call with the text that its own error suggests for a prop, such as the address of a jar for its path. */
function withHintedValue(library: Library, call: Call, thrown: unknown): Call {
  const { what, change = '' } = complaintOf(thrown) ?? {};
  const [, prop, code] = /write (\w+): ('[^']*'|\d+|\['.*'\])$/.exec(change) ?? [];
  const props = propsParameter(library.shapes, call.shape);
  const given = props && call.args[props.position];
  if (prop === undefined || prop !== what || !isLiteral(given) || !(prop in given)) return call;
  const args = [...call.args];
  args[props!.position] = withValue(given, [prop], /^\d/.test(code) ? Number(code) : new Code(code));
  return { ...call, args };
}

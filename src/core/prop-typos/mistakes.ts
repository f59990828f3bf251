import { Code, isObjectLiteral } from './code';
import { findChartOfScope, neededProps, suggestDeclaration } from './declaration';
import { DECLARATION_EXAMPLES } from './declaration-examples';
import { Invocation, Library, findPropsParameter } from './library';
import { correctPropNames, withValueAtPath } from './unknown-names';
import { WrongValue, validateArgumentTypes } from './wrong-values';
import { findErrorParts, formatMessage, Problem } from '../guarantees/message';
import { chartNamespace, missingNamespaceError } from '../props/construct';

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
 * Returns one error with all mistakes of a call, so that a program needs no run for each. `misnamed` are its misspelled
 * props, and `thrown` is the error of the call, which is returned if there is nothing to add.
 */
export function errorWithAllMistakes(library: Library, call: Call, misnamed: Problem[], thrown?: unknown): unknown {
  const wrong = validateArguments(library, call);
  const missing = wrong.filter(({ isMissing }) => isMissing);
  const mistyped = wrong.filter(({ isMissing }) => !isMissing);
  const isDeclaration = call.method === undefined && Object.hasOwn(DECLARATION_EXAMPLES, call.type);
  const chart = isDeclaration ? findChartOfScope(call.args[0]) : undefined;
  const namespace = chart && chartNamespace(chart) === undefined ? [missingNamespaceError(call.path, chart)] : [];
  const hinted = withHintedValue(library, call, thrown);
  const count = misnamed.length + wrong.length + namespace.length;
  const needsMore =
    isDeclaration &&
    (DECLARATION_EXAMPLES[call.type].passedTo !== undefined || neededProps(library, hinted).length > 0);
  if (count === 0 && !(needsMore && hinted !== call)) return thrown;

  const isSingle = count === 1 && missing.length + namespace.length === 0 && !needsMore;
  const declaration = isSingle || !isDeclaration ? undefined : suggestDeclaration(library, hinted);
  const reported = findErrorParts(thrown)?.what;
  const isReported = ({ what }: { what: string }) => `.${what}`.endsWith(`.${reported}`);
  // The call's own error is more specific than the type check, unless that gives a hint with the user's value.
  const prefersThrownError = mistyped.some((value) => isReported(value) && !value.keepsValue);
  const isListed = !prefersThrownError && [...wrong, ...namespace].some(isReported);
  const includesThrownError = thrown !== undefined && !isListed && !(thrown instanceof TypeError && wrong.length > 0);
  const withCallPath = (value: WrongValue) => ({ ...value, path: call.path, what: prefixWithMethod(call, value.what) });
  const lines = [
    ...misnamed.map(formatMessage),
    ...(declaration === undefined ? missing.map(withCallPath) : summarizeMissingProps(call, missing)).map(
      formatMessage,
    ),
    ...mistyped
      .filter((value) => !(prefersThrownError && isReported(value)))
      .map(withCallPath)
      .map(formatMessage),
    ...(includesThrownError ? [(thrown as Error).message] : []),
    ...namespace.map(formatMessage),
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
export function prefixWithMethod({ method }: Call, what: string): string {
  return method === undefined ? what : `${method}: ${what}`;
}

function summarizeMissingProps({ path }: Call, missing: WrongValue[]): Problem[] {
  if (missing.length === 0) return [];
  const what = missing.map((value) => value.what).join(', ');
  return [
    missing.length === 1
      ? { path, what, problem: 'this required prop is missing', change: 'add it' }
      : { path, what, problem: 'these required props are missing', change: 'add them' },
  ];
}

/**
 * Returns the mistyped and missing values of a call. Also looks into the calls that made an application, because an
 * application is checked when its construct plans it.
 */
function validateArguments(library: Library, call: Invocation): WrongValue[] {
  const props = findPropsParameter(library.shapes, call.shape);
  const args = [...call.args];
  const given = props && (args[props.position] ?? (DECLARATION_EXAMPLES[call.type] && {}));
  if (!props || !isObjectLiteral(given)) return validateArgumentTypes(library, call);
  args[props.position] = correctPropNames(library.shapes, call.type, props.struct, given);
  const nested = Object.entries(args[props.position] as object).flatMap(([prop, value]) => {
    const origin = library.origins.get(value);
    if (origin === undefined || !DECLARATION_EXAMPLES[origin.type]) return [];
    return validateArguments(library, origin).map((wrong) => ({ ...wrong, what: `${prop}.${wrong.what}` }));
  });
  return [...validateArgumentTypes(library, { ...call, args }), ...nested];
}

/** Returns the call with the text that its own error suggests for a prop, such as the address of a jar for its path. */
function withHintedValue(library: Library, call: Call, thrown: unknown): Call {
  const { what, change = '' } = findErrorParts(thrown) ?? {};
  const [, prop, code] = /write (\w+): ('[^']*'|\d+|\['.*'\])$/.exec(change) ?? [];
  const props = findPropsParameter(library.shapes, call.shape);
  const given = props && call.args[props.position];
  if (prop === undefined || prop !== what || !isObjectLiteral(given) || !(prop in given)) return call;
  const args = [...call.args];
  args[props!.position] = withValueAtPath(given, [prop], /^\d/.test(code) ? Number(code) : new Code(code));
  return { ...call, args };
}

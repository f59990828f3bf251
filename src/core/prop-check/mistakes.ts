import { Construct } from 'constructs';
import { coerceToCode, formatAbbreviated, isObjectLiteral } from './code';
import { findChartOfScope, neededProps, suggestDeclaration } from './declaration';
import { DECLARATION_EXAMPLES } from './declaration-examples';
import { findFurtherMistakes, withFix } from './further-mistakes';
import { Call, Library, findPropsParameter, withArgument } from './library';
import { correctPropNames, findUnknownNames, UnknownName } from './unknown-names';
import { WrongValue, validateArgumentTypes } from './wrong-values';
import { createMistake, findMistake, formatMessage, Problem, refuse, refuseAll } from '../guarantees/message';
import { chartNamespace, missingNamespaceError } from '../props/construct';
import { formatPropCode } from '../props/values';

type Fix = Pick<Problem, 'problem' | 'change'>;

/**
 * Checks the names and types in the arguments of a call.
 * @throws one error with all mistakes, so that a program needs no run for each
 */
export function checkCall(library: Library, given: Call): void {
  const call = withDefaultProps(library, given);
  checkScope(call);
  const misnamed = [...validateNames(library, call), ...validateArgumentCount(call)];
  const wrong = validateArgumentTypes(library, call);
  if (misnamed.length + wrong.length === 0) return;

  const missing = validateArgumentTypes(library, withCorrectedNames(library, call)).filter(
    ({ isMissing }) => isMissing,
  );
  const mistyped = wrong.filter(({ isMissing }) => !isMissing);
  const namespace = validateNamespace(call);
  const isSingle = misnamed.length + mistyped.length === 1 && missing.length + namespace.length === 0;
  const needsDeclaration = isDeclaration(call) && (!isSingle || needsMoreProps(library, call));
  const withCallPath = (value: WrongValue) => ({ ...value, path: call.path, what: prefixWithMethod(call, value.what) });
  const problems = [
    ...misnamed,
    ...(needsDeclaration ? summarizeMissingProps(call, missing) : missing.map(withCallPath)),
    ...mistyped.map(withCallPath),
  ];
  refuseAll(
    [...problems.map(formatMessage), ...namespace],
    needsDeclaration ? suggestDeclaration(library, call) : undefined,
  );
}

/**
 * Returns the error of a call with its other mistakes, and with a whole declaration if its fix alone would lead to
 * another error.
 * @param repeat makes a call again with other arguments.
 */
export function withOtherMistakes(
  library: Library,
  call: Call,
  thrown: unknown,
  repeat: (call: Call) => void,
): unknown {
  const mistake = findMistake(thrown);
  if (!mistake) return thrown;
  const namespace = validateNamespace(call);
  const fixed = isDeclaration(call) ? withFix(library, call, mistake) : undefined;
  const needsDeclaration = namespace.length > 0 || (fixed !== undefined && needsMoreProps(library, fixed));
  const messages = [...mistake.messages, ...findFurtherMistakes(library, call, mistake, repeat), ...namespace];
  if (!needsDeclaration && messages.length === mistake.messages.length) return thrown;
  return createMistake({
    messages,
    appendix: needsDeclaration ? suggestDeclaration(library, fixed ?? call) : undefined,
  });
}

/** Refuses an ID that its scope has already. The error of `constructs` would show the frames of this library. */
function checkScope({ path, shape, args: [scope, id] }: Call): void {
  const hasId = Object.keys(shape.takes ?? {})[1] === 'id' && typeof id === 'string' && path.endsWith(id);
  if (hasId && Construct.isConstruct(scope) && scope.node?.tryFindChild(id)) {
    refuse({
      path,
      what: 'id',
      problem: `its scope has a construct '${id}' already`,
      change: 'give one of them another ID',
    });
  }
}

/** Whether an error can end with a whole declaration for this call. */
function isDeclaration({ method, type }: Call): boolean {
  return method === undefined && Object.hasOwn(DECLARATION_EXAMPLES, type);
}

function needsMoreProps(library: Library, call: Call): boolean {
  return DECLARATION_EXAMPLES[call.type].passedTo !== undefined || neededProps(library, call).length > 0;
}

function validateNamespace(call: Call): string[] {
  const chart = isDeclaration(call) ? findChartOfScope(call.args[0]) : undefined;
  return chart && chartNamespace(chart) === undefined ? [formatMessage(missingNamespaceError(call.path, chart))] : [];
}

function validateNames(library: Library, call: Call): Problem[] {
  return Object.values(call.shape.takes ?? {}).flatMap((struct, position) => {
    if (!Object.hasOwn(library.shapes.structs, struct)) return [];
    return findUnknownNames(library.shapes, call.type, struct, call.args[position]).flatMap((unknown) => {
      const fix = describeUnknownName(library, unknown, call);
      return fix === undefined ? [] : [{ path: call.path, what: prefixWithMethod(call, unknown.at.join('.')), ...fix }];
    });
  });
}

/** Refuses arguments that nothing reads, except the index and the list that `list.map(KafkaVersion.of)` passes. */
function validateArgumentCount(call: Call): Problem[] {
  const { shape, args, path, callee } = call;
  const parameters = Object.keys(shape.takes ?? {});
  const position = args.findIndex((arg, index) => index >= parameters.length && arg !== undefined);
  const isCallback = args.length === 3 && typeof args[1] === 'number' && Array.isArray(args[2]);
  if (position < 0 || shape.isVariadic || isCallback) return [];
  const problem = `${callee}(${parameters.join(', ')}) has no such parameter`;
  return [{ path, what: prefixWithMethod(call, `argument ${position + 1}`), problem, change: 'remove it' }];
}

/** Returns undefined for a prop of a subclass, unless it looks like a misspelled prop of the library. */
function describeUnknownName(library: Library, unknown: UnknownName, { bySubclass }: Call): Fix | undefined {
  const { at, intendedPath } = unknown;
  if (bySubclass && at.length === 1) {
    if (intendedPath?.length !== 1) return undefined;
    const { problem, change } = describeMisnamedProp(library, unknown, intendedPath);
    return { problem, change: `${change}, or don't pass it to super() if it is a prop of the subclass` };
  }
  return intendedPath === undefined
    ? describeForeignProp(library, unknown)
    : describeMisnamedProp(library, unknown, intendedPath);
}

function describeMisnamedProp(
  library: Library,
  { at, value, intendedType }: UnknownName,
  intendedPath: readonly string[],
): Fix {
  const converted = typeof value === 'object' ? undefined : coerceToCode(library, intendedType!, value);
  const code = converted ?? formatAbbreviated(value);
  const level = intendedPath.slice(0, -1).join('.');
  if (level === at.slice(0, -1).join('.')) {
    return { problem: 'there is no such prop', change: `write ${intendedPath.at(-1)}: ${code}` };
  }
  return {
    problem: `this prop belongs ${level === '' ? `beside ${at[0]}` : `in ${level}`}`,
    change: `write ${formatPropCode(intendedPath.join('.'), code)}`,
  };
}

function describeForeignProp(library: Library, { struct, suggest }: UnknownName): Fix {
  const { codes, isRecognized, nearest } = suggest(library);
  const problem = `${struct} has no such prop`;
  if (codes.length === 0) return { problem: `${problem}, and the nearest name is ${nearest}`, change: 'remove it' };
  return { problem, change: `write ${codes.slice(0, 2).join(' or ')}${isRecognized ? ' instead' : ', or remove it'}` };
}

/** Returns a prop for messages, with the method that takes it. */
function prefixWithMethod({ method }: Call, what: string): string {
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

/** Returns a declaration without props as one with empty props, so that the error names the required ones. */
function withDefaultProps({ shapes }: Library, call: Call): Call {
  const props = isDeclaration(call) ? findPropsParameter(shapes, call.shape) : undefined;
  return props && call.args[props.position] === undefined ? withArgument(call, props.position, {}) : call;
}

/** Returns the call with the values of misnamed props in the right ones, so that these don't count as missing. */
function withCorrectedNames({ shapes }: Library, call: Call): Call {
  const props = findPropsParameter(shapes, call.shape);
  const given = props && call.args[props.position];
  if (!props || !isObjectLiteral(given)) return call;
  return withArgument(call, props.position, correctPropNames(shapes, call.type, props.struct, given));
}

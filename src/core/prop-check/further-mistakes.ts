import { App, Chart, Duration, Size } from 'cdk8s';
import { Construct } from 'constructs';
import { isObjectLiteral } from './code';
import { Call, findPropsParameter, Library, withArgument } from './library';
import { isGiven } from './nested-props';
import { withValueAtPath } from './unknown-names';
import { findMistake, formatMessage, Mistake, withoutWarnings } from '../guarantees/message';
import { trackWarnings } from '../guarantees/warning-log';
import { chartNamespace } from '../props/construct';

/** A fix that begins with a plain value for a prop. */
const VALUE_FIX =
  /(?:^|, and )write (?:\w+: \{ )*(\w+): (?:'([^']*)'|([\d.]+)|\['([^\]]*)'\]|(Duration|Size)\.(\w+)\((\d+)\))/;

/**
 * Returns the errors for the other wrong props of a constructor or a factory. These stop at the first one, so the call
 * is repeated in another app with each fix carried out, for as long as that is a plain value or a removal.
 */
export function findFurtherMistakes(library: Library, call: Call, first: Mistake, run: (call: Call) => void): string[] {
  const seen = new Set([first.parts?.what]);
  const messages: string[] = [];
  let fixed = withFix(library, call, first);
  while (fixed) {
    const mistake = tryInOtherApp(library, fixed, run);
    const parts = mistake?.parts;
    if (!parts || seen.has(parts.what) || !isGiven(propsOf(library, call), pathOf(parts.what))) break;
    seen.add(parts.what);
    messages.push(formatMessage({ ...parts, path: first.parts!.path }));
    fixed = withFix(library, fixed, mistake);
  }
  return messages;
}

/** Returns the call with the first fix of its error carried out, or undefined if a person must do that. */
export function withFix(library: Library, call: Call, { parts }: Mistake): Call | undefined {
  const props = propsOf(library, call);
  if (!parts || !isObjectLiteral(props) || !isGiven(props, pathOf(parts.what))) return undefined;
  const path = pathOf(parts.what);
  const [, prop, text, number, list, type, unit, amount] = VALUE_FIX.exec(parts.change) ?? [];
  const isRemoval = /^remove it($|, or | to )/.test(parts.change);
  if (!isRemoval && prop !== path.at(-1)) return undefined;
  const quantity = type && ({ Duration, Size } as any)[type][unit](Number(amount));
  const value = text ?? (number ? Number(number) : (list?.split("', '") ?? quantity));
  const { position } = findPropsParameter(library.shapes, call.shape)!;
  return withArgument(call, position, withValueAtPath(props, path, value));
}

function propsOf({ shapes }: Library, { shape, args }: Call): unknown {
  return args[findPropsParameter(shapes, shape)?.position ?? -1];
}

/** Splits `memory.limit` or `config['a.b']`. */
function pathOf(what: string): string[] {
  return [...what.matchAll(/\['(.*?)'\]|[^.[]+/g)].map(([name, key]) => key ?? name);
}

function tryInOtherApp(library: Library, call: Call, run: (call: Call) => void): Mistake | undefined {
  const [scope] = call.args;
  try {
    if (Construct.isConstruct(scope)) {
      const chart = Chart.of(scope);
      const copy = new Chart(new App(), chart.node.id, { namespace: chartNamespace(chart) });
      library.exported('Platform')._appliedTo(scope)?.applyTo(copy);
      trackWarnings(copy);
      call = withArgument(call, 0, copy);
    }
    withoutWarnings(() => run(call));
    return undefined;
  } catch (error) {
    return findMistake(error);
  } finally {
    if (Construct.isConstruct(scope)) trackWarnings(scope);
  }
}

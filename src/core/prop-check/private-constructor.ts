import { Construct } from 'constructs';
import { callsReturning, isObjectLiteral } from './code';
import { enclosingConstructCall, suggestDeclaration } from './declaration';
import { DECLARATION_EXAMPLES } from './declaration-examples';
import { Call, Library, findPropsParameter } from './library';
import { formatMessage, refuseAll } from '../guarantees/message';

/** Throws for a call of a private constructor, which only programs without type checks can make. */
export function refusePrivateConstructor(library: Library, call: Call): void {
  const { path, type, args } = call;
  const usedBy = DECLARATION_EXAMPLES[type]?.passedTo;
  const problem = Construct.isConstruct(args[0])
    ? `${type} is not a construct and its constructor is private`
    : 'this constructor is private';
  const factories = Object.keys(library.shapes.types[type].statics).map((factory) => `${type}.${factory}(...)`);
  const alternatives = (factories.length > 0 ? factories : callsReturning(library, type)).join(' or ');
  const change = usedBy
    ? `write new ${usedBy.construct}() with ${usedBy.prop}: ${alternatives}`
    : `use ${alternatives || 'the method that returns it'}`;
  const text = formatMessage({ path, what: `new ${type}`, problem, change });
  refuseAll([text], usedBy && suggestFactoryDeclaration(library, call));
}

/** Divides the user's props between the factory that has most of them and the construct that takes its result. */
function suggestFactoryDeclaration(library: Library, { type, args }: Call): string | undefined {
  const { shapes } = library;
  const [scope, id, givenProps] = Construct.isConstruct(args[0]) ? args : [undefined, undefined, args[0]];
  const props = isObjectLiteral(givenProps) ? Object.entries(givenProps) : [];
  const choices = Object.entries(shapes.types[type].statics).map(([factory, shape]) => {
    const options = shapes.structs[findPropsParameter(shapes, shape)!.struct];
    return { factory, shape, own: props.filter(([prop]) => Object.hasOwn(options, prop)) };
  });
  const { factory, shape, own } = choices.reduce((best, each) => (each.own.length > best.own.length ? each : best));
  const others = Object.fromEntries(props.filter((entry) => !own.includes(entry)));
  const factoryCall = { type, callee: `${type}.${factory}`, shape, args: [Object.fromEntries(own)] };
  return suggestDeclaration(library, enclosingConstructCall(library, factoryCall, [scope, id, others]));
}

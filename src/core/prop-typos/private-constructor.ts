import { Construct } from 'constructs';
import { isObjectLiteral } from './code';
import { enclosingConstructCall, suggestDeclaration } from './declaration';
import { DECLARATION_EXAMPLES } from './declaration-examples';
import { Library, findPropsParameter } from './library';
import { Call, withDeclaration } from './mistakes';
import { formatMessage } from '../guarantees/message';

/** Returns the message for a call of a private constructor, which only programs without type checks can make. */
export function privateConstructorMessage(library: Library, call: Call): string {
  const { path, type, args } = call;
  const usedBy = DECLARATION_EXAMPLES[type]?.passedTo;
  const problem = Construct.isConstruct(args[0])
    ? `${type} is not a construct and its constructor is private, so this call creates no Kubernetes objects`
    : 'this constructor is private, and a later release may change it';
  const alternatives = constructorAlternatives(library, type).join(' or ');
  const change = usedBy
    ? `write new ${usedBy.construct}() with ${usedBy.prop}: ${alternatives}`
    : `use ${alternatives}`;
  const text = formatMessage({ path, what: `new ${type}`, problem, change });
  return withDeclaration(text, usedBy && suggestFactoryDeclaration(library, call));
}

function constructorAlternatives({ shapes, exported }: Library, type: string): string[] {
  const factories = Object.keys(shapes.types[type].statics).map((factory) => `${type}.${factory}()`);
  if (factories.length > 0) return factories;
  // The classes that implement an interface have its methods too.
  const classes = Object.entries(shapes.types).filter(([owner]) => exported(owner) !== undefined);
  const methods = classes.flatMap(([owner, shape]) =>
    Object.keys(shape.methods)
      .filter((method) => shape.methods[method].gives === type)
      .map((method) => `${method}() of a ${owner}`),
  );
  const adding = methods.filter((method) => method.startsWith('add'));
  if (methods.length > 0) return adding.length > 0 ? adding : methods;
  const [constant] = Object.keys(exported(type));
  return [constant === undefined ? 'the method that returns it' : `a constant such as ${type}.${constant}`];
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

/*
 * Records the calls with which a program declares its constructs. The check of props passes each call through here.
 */

import { Construct } from 'constructs';
import { DeclaredCall, programOf } from './program';
import { Arguments, constructCode, KnownValue, writeArguments } from './prop-code';
import { FACTORY, formatPropValue, Props } from '../../manifests/program-record';
import { Author, hasCurrentAuthor, runAsAuthor } from '../../manifests/write/authors';
import { Call, Library } from '../library';

/** The methods that change the manifests. The others read a value, or make one for a prop. */
const DECLARING_METHOD = /^(add|admit|allow|connect|create|grant|revoke|share)/;

/** The result of a call. A construct, or a part of one such as a topic, has the call that its methods continue. */
interface Result extends KnownValue {
  readonly call?: DeclaredCall;
}

const results = new WeakMap<object, Result>();

/** Runs a call, and records it unless the library itself makes it. `receiver`: the object of a method. */
export function recordCall<T>(library: Library, call: Call, receiver: object | undefined, run: () => T): T {
  if (hasCurrentAuthor()) return run();
  const author = {};
  const returned = runAsAuthor(author, run);
  const args = writeArguments(library, results, call);
  const result = receiver
    ? results.has(receiver) && recordMethod(author, call, args, results.get(receiver)!)
    : recordConstructor(author, call, args, returned);
  if (result && typeof returned === 'object' && returned !== null && !results.has(returned)) {
    results.set(returned, result);
  }
  return returned;
}

function callCode({ callee }: Call, { positional }: Arguments): string {
  return `${callee}(${positional.join(', ')})`;
}

/** Records a constructor or a static factory. */
function recordConstructor(author: Author, call: Call, args: Arguments, owner: unknown): Result {
  const { options, uses } = args;
  if (!Construct.isConstruct(owner)) return { value: { [FACTORY]: callCode(call, args), ...options }, uses };
  const props = call.callee.startsWith('new ') ? options : { [FACTORY]: `${call.callee}()`, ...options };
  const declared = { construct: `${call.type} ${owner.node.path}`, owner, props, uses };
  programOf(owner.node.root).addConstruct(author, declared);
  return { value: constructCode(owner), uses: [owner], call: declared };
}

function recordMethod(author: Author, call: Call, args: Arguments, receiver: Result): Result | undefined {
  const { options, uses } = args;
  const [code, isDeclaring] = [callCode(call, args), DECLARING_METHOD.test(call.callee)];
  const value = { [FACTORY]: `${formatPropValue(receiver.value)}.${code}`, ...(!isDeclaring && options) };
  if (receiver.call) {
    const declared = { ...receiver.call, methods: [...(receiver.call.methods ?? []), code], props: options, uses };
    if (isDeclaring) programOf(declared.owner.node.root).addMethod(author, declared);
    return { value, uses: receiver.uses, call: declared };
  }
  // A platform or a store is no construct, so its calls are listed for the construct that gets it.
  const [owner] = call.args;
  if (!Construct.isConstruct(owner)) return { value, uses: [...receiver.uses, ...uses] };
  const program = programOf(owner.node.root);
  const construct = owner.node.scope ? `${call.type} for ${owner.node.path}` : call.type;
  if (call.callee === 'applyTo') program.addPlatform({ construct, owner, props: receiver.value as Props, uses: [] });
  if (isDeclaring) {
    program.addMethod(author, {
      construct,
      owner,
      methods: [code],
      props: { store: receiver.value, ...options },
      uses,
    });
  }
  return undefined;
}

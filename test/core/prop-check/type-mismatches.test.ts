import * as cdk8s from 'cdk8s';
import * as plus from 'cdk8s-plus-27';
import * as fc from 'fast-check';
import { shapes, untyped as d } from './untyped';
import { CallShape } from '../../../src/core/prop-check/shapes';

const { Chart, Duration, Size, Testing } = cdk8s;
const chart = new Chart(Testing.app(), 'shop', { namespace: 'shop' });
const classes: Record<string, any> = { ...plus, ...cdk8s, ...d };

/** Values of each kind, with the test for the declared types that take them. */
const KINDS: Record<string, [values: fc.Arbitrary<unknown>, fits: (type: string) => boolean]> = {
  text: [fc.constantFrom('', 'false', '3', '8Gi', 'kiwi'), (type) => type === 'string'],
  number: [fc.constantFrom(0, 1, 2.5), (type) => type === 'number'],
  boolean: [fc.boolean(), (type) => type === 'boolean'],
  nothing: [fc.constantFrom(null, NaN), () => false],
  function: [fc.constantFrom(Size.gibibytes, d.DataStorage.ephemeral), () => false],
  texts: [fc.constant(['kiwi']), (type) => ['string[]', 'any[]'].includes(type)],
  numbers: [fc.constant([1]), (type) => ['number[]', 'any[]'].includes(type)],
  emptyList: [fc.constant([]), (type) => type.endsWith('[]')],
  emptyObject: [fc.constant({}), (type) => type.endsWith('{}') || type in shapes.structs],
  textMap: [fc.constant({ kiwi: 'a' }), (type) => type === 'string{}' || type === 'any{}'],
  numberMap: [fc.constant({ kiwi: 1 }), (type) => type === 'number{}' || type === 'any{}'],
  collection: [fc.constantFrom(new Map([['a', 'b']]), new Set(['a']), new Date(0)), () => false],
  size: [fc.constant(Size.gibibytes(1)), (type) => type === 'Size'],
  duration: [fc.constant(Duration.hours(1)), (type) => type === 'Duration'],
  version: [fc.constant(d.KafkaVersion.V4_3_1), (type) => type === 'KafkaVersion'],
  construct: [fc.constant(chart), (type) => ['Chart', 'Construct', 'IConstruct'].includes(type)],
};

/** Returns a value of a type. It only has to pass the check of types, because another mistake stops each call. */
function valueOf(type: string): unknown {
  if (type.endsWith('[]')) return [];
  if (type.endsWith('{}') || type === 'any') return {};
  if (type in shapes.enums) return Object.values(shapes.enums[type])[0];
  if (type in shapes.structs) {
    return Object.fromEntries(shapes.required[type].map((prop) => [prop, valueOf(shapes.structs[type][prop])]));
  }
  if (['Chart', 'Construct', 'IConstruct'].includes(type)) return chart;
  if (type in shapes.members) return Object.fromEntries(shapes.members[type].map((member) => [member, undefined]));
  return (
    { string: 'a', number: 1, boolean: true, Size: Size.gibibytes(1) }[type] ?? Object.create(classes[type].prototype)
  );
}

interface Target {
  /** The name of the parameter or prop. */
  readonly name: string;
  readonly type: string;
  /** Makes a call with this value, and valid ones for the rest. */
  readonly call: (value: unknown) => unknown;
}

/** Returns the constructors, static methods and methods of all exported classes. */
function exportedCalls(): [CallShape, (...args: unknown[]) => unknown][] {
  return Object.entries(shapes.types)
    .filter(([name]) => name in d && name !== 'UntypedCall')
    .flatMap(([name, { constructs, statics, methods }]) => {
      const type = classes[name];
      const callsOf = (owner: any, calls: Record<string, CallShape>) =>
        Object.entries(calls).map(([method, shape]) => [shape, (...args: unknown[]) => owner[method].apply({}, args)]);
      return [
        ...(constructs ? [[constructs, (...args: unknown[]) => new type(...args)]] : []),
        ...callsOf(type, statics),
        ...callsOf(type.prototype, methods),
      ] as ReturnType<typeof exportedCalls>;
    });
}

function inCollection(type: string, value: unknown): unknown {
  if (type.endsWith('{}')) return { key: value };
  return type.endsWith('[]') ? [value] : value;
}

/** Returns each parameter, and each prop of each struct that a call takes at any depth. */
function allTargets(): { targets: Target[]; structs: Set<string> } {
  const targets: Target[] = exportedCalls().flatMap(([{ takes = {} }, call]) =>
    Object.entries(takes).map(([name, type], position) => ({
      name,
      type,
      call: (value: unknown) =>
        call(...Object.values(takes).map((each, i) => (i === position ? value : valueOf(each)))),
    })),
  );
  const structs = new Set<string>();
  for (const { type, call } of targets) {
    const struct = type.replace(/\[]|{}/, '');
    if (!(struct in shapes.structs) || structs.has(struct)) continue;
    structs.add(struct);
    for (const [name, propType] of Object.entries(shapes.structs[struct])) {
      const withProp = (value: unknown) => ({ ...(valueOf(struct) as object), [name]: value });
      targets.push({
        name,
        type: propType,
        call: (value) => call(inCollection(type, withProp(value))),
      });
    }
  }
  return { targets, structs };
}

function errorOf(call: () => unknown): string {
  try {
    call();
    return 'accepted';
  } catch (error) {
    return (error as Error).message;
  }
}

const { targets, structs } = allTargets();

test.each(Object.entries(KINDS))(
  'each prop and parameter of another type refuses a value of the kind %s',
  async (_, kind) => {
    const [arbitrary, fits] = kind;
    const mistyped = targets.filter(({ type }) => type !== 'any' && !fits(type));
    const values = await fc.sample(arbitrary, { seed: 1, numRuns: mistyped.length });
    const missed = mistyped.flatMap(({ name, type, call }, index) => {
      const [error] = errorOf(() => call(values[index])).split('\n\n');
      // An object with other keys is refused by their names.
      const isRefused = new RegExp(`\\b${name}(\\[.*\\]|\\.kiwi)?: got |\\bkiwi: .*no such prop`).test(error);
      return isRefused ? [] : [`${name} (${type}): ${error}`];
    });
    expect(missed).toEqual([]);
    expect(mistyped.length).toBeGreaterThan(1000);
  },
);

test('the calls reach each struct, except those that only methods of interfaces take or return', () => {
  const ofInterfaces = Object.entries(shapes.types)
    .filter(([name]) => !(name in d))
    .flatMap(([, { methods }]) => Object.values(methods).flatMap(({ takes = {} }) => Object.values(takes)));
  const inner = ofInterfaces.flatMap((type) => Object.values(shapes.structs[type] ?? {}));
  const ofEngines = ['EngineSpec', 'EngineStatefulSet', 'EngineContainer', 'EnginePort'];
  const known = new Set([...structs, ...ofEngines, ...ofInterfaces, ...inner.map((type) => type.replace('[]', ''))]);
  expect(Object.keys(shapes.structs).filter((struct) => !known.has(struct))).toEqual([]);
});

test('the text false is no boolean, and the fix keeps its meaning', () => {
  expect(() => d.PostgresExternalAccess.loadBalancer({ host: 'db.example.com', internet: 'false' })).toThrow(
    "internet: got 'false', expected a boolean\n  fix: internet: false",
  );
});

test('a value of a map is named by its key, and the other values are not printed', () => {
  const environment = { TOKEN: 'hunter2', THREADS: 4, UNSET: undefined };
  const error = errorOf(() => d.Platform.onPrem({ pods: { environment } }));
  expect(error).toContain(
    "pods.environment['THREADS']: got 4, expected a string\n  fix: pods: { environment: { 'THREADS': '4' } }",
  );
  expect(error).toContain("pods.environment['UNSET']: got nothing");
  expect(error).not.toContain('hunter2');
});

test("an operator of another kind of workload is refused, although it has the interface's members", () => {
  const operator = Object.create(d.CloudNativePg.prototype);
  for (const member of shapes.members.ITrainingController) Object.defineProperty(operator, member, { value: '' });
  expect(() => new d.TrainingJob(chart, 'tune', { run: 'r1', image: 'a.io/tune:1', operator })).toThrow(
    'operator: got an instance of CloudNativePg, expected a value of type ITrainingController',
  );
});

test('a class of another copy of cdk8s is accepted, also under a name that a bundler has shortened', () => {
  class N {
    public toKibibytes = () => 1024 * 1024;
  }
  Object.assign(N, { [Symbol.for('jsii.rtti')]: { fqn: 'cdk8s.Size' } });
  expect(d.DataStorage.persistent(new N())).toBeInstanceOf(d.DataStorage);
});

test("a program's class is not the library's class of that name", () => {
  class DataStorage {}
  expect(() => d.ValkeyCluster.development(chart, 'own', { storage: new DataStorage() })).toThrow('storage: got ');
});

test('a password in place of its Secret, or of any other object, is not printed', () => {
  const objects = targets.filter(({ type }) => /^ISecret$|\{\}$/.test(type) || /Login|Scram/.test(type));
  const errors = [
    ...objects.flatMap(({ call }) => ['hunter2', ['hunter2']].map((value) => errorOf(() => call(value)))),
    errorOf(() => d.Platform.onPrem({ pods: { environment: { DB_PASSWORD: 424242 } } })),
    ...['password', 'passwordSecret', 'secrt'].map((name) =>
      errorOf(() => d.PostgresCluster.development(chart, 'own', { [name]: 'hunter2' })),
    ),
  ];
  expect(errors.filter((error) => /hunter2|424242|accepted$/.test(error))).toEqual([]);
  expect(objects.length).toBeGreaterThan(30);
});

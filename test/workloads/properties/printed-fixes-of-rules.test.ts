// Declares clusters that can't keep their guarantees, and follows each alternative that the error offers. Run
// `npm run compile` first.
import { App, Chart, Size } from 'cdk8s';
import { compiled, library, thrownBy } from './printed-code';

const { CassandraVersion, DataStorage, Failure, KafkaVersion, Platform, ValkeyVersion } = library;

const persistent = DataStorage.persistent(Size.gibibytes(10));
const ZONES = ['a', 'b', 'c'];
/** Each error names one change, and the number of replicas may change before and after that of the zones. */
const MOST_STEPS = 5;

interface Declaration {
  readonly zones: string[];
  readonly props: any;
}

const withProps = (declared: Declaration, props: object) => ({ ...declared, props: { ...declared.props, ...props } });
const evaluated = (code: string) => compiled(code)!(undefined as any);

/** The forms of alternatives, and what a reader does with each. */
const READINGS: [RegExp, (declared: Declaration, text: string) => Declaration][] = [
  [
    /^(?:write replicas:|set replicas to|run) (\d+)/i,
    (declared, replicas) => withProps(declared, { replicas: Number(replicas) }),
  ],
  [
    /^(?:lower the guarantees? to|set) (\w+: .*)/i,
    (declared, code) => withProps(declared, { guarantees: { ...declared.props.guarantees, ...evaluated(code) } }),
  ],
  [/^accept the risk: (.*)/, (declared, code) => withProps(declared, evaluated(code.replace('why', 'only a test')))],
  [/^use DataStorage\.persistent/i, (declared) => withProps(declared, { storage: persistent })],
  [
    /^(?:add a third zone|declare at least 3 zones|write Platform\.onPrem)/i,
    (declared) => ({ ...declared, zones: ZONES }),
  ],
];

/** Returns the errors of rules, each as its problem and its alternatives. */
function brokenRules(construct: string, { zones, props }: Declaration): { problem: string; alternatives: string[] }[] {
  const error = thrownBy(() => {
    const app = new App();
    Platform.onPrem({ zones, kubernetesVersion: '1.34' }).applyTo(app);
    const cluster = new (library as any)[construct](new Chart(app, 'shop', { namespace: 'shop' }), 'work', props);
    throw new Error(cluster.node.validate().join('\n'));
  })!;
  return [...error.matchAll(/^(?!shop\/)([a-z]+\/[a-z-]+: .*?)\. ([A-Z].*)$/gm)].map(([, problem, fix]) => ({
    problem,
    alternatives: fix.split(/[,;] or /),
  }));
}

function followed(declared: Declaration, alternative: string): Declaration {
  const reading = READINGS.find(([form]) => form.test(alternative));
  if (!reading) throw new Error(`no reading of: ${alternative}`);
  const [pattern, follow] = reading;
  return follow(declared, pattern.exec(alternative)![1]);
}

function declarations(version: unknown): Declaration[] {
  const storages = [persistent, DataStorage.ephemeral(Size.gibibytes(10))];
  return [1, 2, 3, 4].flatMap((replicas) =>
    [0, 2, 3].flatMap((zones) =>
      [Failure.NODE, Failure.ZONE].flatMap((survives) =>
        storages.map((storage) => ({
          zones: ZONES.slice(0, zones),
          props: { version, replicas, storage, guarantees: { survives } },
        })),
      ),
    ),
  );
}

beforeEach(() => jest.spyOn(process.stderr, 'write').mockReturnValue(true));
afterEach(() => jest.restoreAllMocks());

describe.each([
  ['KafkaCluster', KafkaVersion.V4_3_1],
  ['ValkeyCluster', ValkeyVersion.V8],
  ['CassandraCluster', CassandraVersion.V5_0_9],
])('an error about the guarantees of a %s', (construct, version) => {
  test('is not repeated after any of its alternatives', () => {
    const results = declarations(version).flatMap((declared) =>
      brokenRules(construct, declared).flatMap(({ problem, alternatives }) =>
        alternatives.map((alternative) => {
          const left = brokenRules(construct, followed(declared, alternative));
          return {
            problem,
            alternative,
            repeated: left.some((rule) => rule.problem === problem && rule.alternatives.includes(alternative)),
          };
        }),
      ),
    );

    expect(results.length).toBeGreaterThan(20);
    expect(results.filter(({ repeated }) => repeated)).toEqual([]);
  });

  test('leads step by step to a cluster that keeps them, and not in a circle', () => {
    for (let declared of declarations(version)) {
      for (let step = 0; step < MOST_STEPS; step++) {
        const [first] = brokenRules(construct, declared);
        if (first) declared = followed(declared, first.alternatives[0]);
      }
      expect(brokenRules(construct, declared)).toEqual([]);
    }
  });
});

// Gives each prop of each construct a wrong value, and pastes the code from the error into the program. Run
// `npm run compile` first.
import * as cdk8s from 'cdk8s';
import { compiled, library, structs, thrownBy, WRONG_VALUES } from './printed-code';

const { App, Chart, Duration, Size } = cdk8s;
const {
  CassandraVersion,
  Checkpoints,
  DataStorage,
  Failure,
  FlinkApplication,
  FlinkVersion,
  KafkaVersion,
  ObjectStore,
  Platform,
  PostgresVersion,
  PyTorch,
  SparkApplication,
  SparkVersion,
  ValkeyVersion,
} = library;

const image = 'registry.example.com/work:1';
const storage = DataStorage.persistent(Size.gibibytes(100));
const store = ObjectStore.s3({ bucket: 'shop', region: 'eu-central-1' });
const memory = (gibibytes: number) => ({ memory: { limit: Size.gibibytes(gibibytes) } });

const VALID_PROPS: Record<string, any> = {
  KafkaCluster: { version: KafkaVersion.V4_3_1, replicas: 3, storage },
  PostgresCluster: {
    version: PostgresVersion.V17,
    replicas: 1,
    storage,
    guarantees: { survives: Failure.NONE, servesDuringMaintenance: false },
  },
  ValkeyCluster: { version: ValkeyVersion.V8, replicas: 3, resources: memory(16) },
  CassandraCluster: { version: CassandraVersion.V5_0_9, replicas: 3, storage },
  StreamProcessor: {
    application: FlinkApplication.jar({
      version: FlinkVersion.of('1.20.3'),
      image,
      jar: 'local:///opt/flink/usrlib/work.jar',
      entryClass: 'shop.Work',
    }),
    parallelism: 2,
    state: store,
    release: '1',
  },
  BatchJob: {
    application: SparkApplication.python({ version: SparkVersion.V4_3_0, image, file: 'local:///app/work.py' }),
    executors: 2,
    run: 'r1',
  },
  TrainingJob: {
    run: 'r1',
    framework: PyTorch.distributed({ nodes: 1 }),
    image,
    command: ['torchrun', 'train.py'],
    resources: memory(32),
    checkpoints: Checkpoints.store(store, { every: Duration.minutes(10), takes: Duration.seconds(20) }),
  },
};

/**
 * Fixes that are valid code, but ask for something that the system can't do, or only with another prop. The next error
 * explains that.
 */
const NOT_SUPPORTED: Record<string, string[]> = {
  PostgresCluster: ['replicas: 3'],
  StreamProcessor: ['maxLag: Duration.minutes(10)'],
  ValkeyCluster: [
    'failoverAfter: Duration.minutes(10)',
    "initializeAgain: 'lost-2026-12'",
    "initializeAgain: 'two-words'",
  ],
  BatchJob: ['concurrentRuns: true or false', "queue: Volcano.existing({ version: '1.15.1' }).queue('reports')"],
};

beforeEach(() => jest.spyOn(process.stderr, 'write').mockReturnValue(true));
afterEach(() => jest.restoreAllMocks());

/** Returns the error of a declaration, or undefined if it is accepted. */
function errorOf(construct: string, props: (chart: cdk8s.Chart) => object): string | undefined {
  const app = new App();
  Platform.eks({ region: 'eu-central-1', kubernetesVersion: '1.34', storageClass: 'gp3' }).applyTo(app);
  const chart = new Chart(app, 'shop', { namespace: 'shop' });
  return thrownBy(() => new (library as any)[construct](chart, 'work', props(chart)));
}

/** Returns the props of a construct, and the props in those that are structs. */
function placesOf(construct: string): { prop: string; inner?: string }[] {
  return Object.entries(structs[`${construct}Props`]).flatMap(([prop, type]) => [
    { prop },
    ...Object.keys(structs[type] ?? {}).map((inner) => ({ prop, inner })),
  ]);
}

/** Replaces the wrong value. A fix names either the whole path of a prop, or only its last part. */
function pasted(valid: any, prop: string, inner: string | undefined, fix: any): object {
  if (inner === undefined) return { ...valid, ...fix };
  return { ...valid, [prop]: { ...valid[prop], ...(fix[prop] ?? fix) } };
}

describe.each(Object.keys(VALID_PROPS))('%s', (construct) => {
  const valid = VALID_PROPS[construct];

  test('accepts the code that its errors print', () => {
    expect(errorOf(construct, () => valid)).toBeUndefined();
    const results = placesOf(construct).flatMap(({ prop, inner }) =>
      WRONG_VALUES.flatMap((wrong) => {
        const error = errorOf(construct, () => pasted(valid, prop, inner, { [inner ?? prop]: wrong }));
        const fix = /fix: (.*)$/.exec(error ?? '')?.[1] ?? '';
        const evaluate = compiled(fix);
        // A fix that only gives the wrong value another type can't make it right. One that names another prop is an
        // addition, not a replacement.
        if (evaluate === undefined || fix.includes(String(wrong)) || !fix.includes(`${inner ?? prop}: `)) return [];
        return [{ fix, error: errorOf(construct, (chart) => pasted(valid, prop, inner, evaluate(chart))) }];
      }),
    );

    expect(results.length).toBeGreaterThan(15);
    const refused = results.filter(({ error }) => error !== undefined);
    expect(refused.filter(({ fix }) => !NOT_SUPPORTED[construct]?.includes(fix))).toEqual([]);
  });
});

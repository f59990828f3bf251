import { Chart, Size, Testing } from 'cdk8s';
import { parse } from 'yaml';
import { CONTROLLERS, declare, gang, templatesOf } from './training/declare';
import {
  DataStorage,
  Failure,
  FlinkApplication,
  FlinkOperator,
  FlinkVersion,
  IStreamApplication,
  KafkaStreamsApplication,
  KafkaStreamsVersion,
  PodOptions,
  PyTorch,
  Risk,
  StreamProcessor,
  ValkeyCluster,
  ValkeyVersion,
} from '../../src';
import { Container, started } from '../render/builtin/pods/kubelet';
import { expectAcceptableError } from '../risks';
import { synth } from '../systems/kafka-streams/declare';
import { driverOf, find, OPERATOR, python, report, sessions, shop } from '../systems/spark/declare';

const PODS: PodOptions = {
  environment: { ADDRESS: 'https://$(SERVER)/$$(SERVER)', AUTHORIZATION: 'Bearer $(TOKEN)', SERVER: 'example.com' },
  secretVariables: [{ name: 'TOKEN', secretName: 'login', key: 'token' }],
};
const VARIABLES = { ADDRESS: 'https://example.com/$(SERVER)', AUTHORIZATION: 'Bearer <TOKEN>' };
const WORDS = ['--to=$(ADDRESS)', '$$(SERVER)', 'x=$(date); kill $$'];
const EXPANDED = ['--to=https://example.com/$(SERVER)', '$(SERVER)', 'x=$(date); kill $$'];

const FLINK = { version: FlinkVersion.of('2.2.0'), image: 'registry.example.com/fraud:1' };
const flinkJar = (args: string[]) => FlinkApplication.jar({ ...FLINK, jar: 'local:///app/a.jar', arguments: args });
const flinkOperator = (standalone: boolean) =>
  FlinkOperator.existing({ version: '1.15.0', watches: ['shop'], standalone });

/** Returns the JobManager's container. With the operator, it has the arguments that reach the program. */
function jobManager(application: IStreamApplication, standalone?: boolean, acceptedRisks?: Risk[]): Container {
  const operator = standalone === undefined ? undefined : flinkOperator(standalone);
  const props = {
    application,
    parallelism: 1,
    guarantees: { survives: Failure.NONE },
    pods: PODS,
    operator,
    acceptedRisks,
  };
  const processor = new StreamProcessor(shop(), 'fraud', props);
  if (!operator) return find(processor, 'Deployment', 'fraud-leader').spec.template.spec.containers[0];
  const { job, jobManager: leader } = find(processor, 'FlinkDeployment').spec;
  // In native mode the arguments are in Flink's configuration.
  const args = standalone ? job.args : job.args.map((word: string) => word.replaceAll('$', '$$$$'));
  return { ...leader.podTemplate.spec.containers[0], args };
}

function sparkOnOperator(args: string[], pods = PODS): Container {
  const { spec } = find(
    report({ application: python({ arguments: args }), pods, operator: OPERATOR }),
    'SparkApplication',
  );
  return { env: spec.driver.template.spec.containers[0].env, args: spec.arguments };
}

const TORCH = { ...gang(2), framework: PyTorch.distributed({ nodes: 2 }), pods: PODS };
const trainer = (change: Parameters<typeof declare>[0]) =>
  templatesOf(declare({ ...TORCH, ...change }))[0].spec.containers[0];

test.each<[string, () => Container]>([
  ...CONTROLLERS.map(([kind, operator]): [string, () => Container] => [
    `the command of a training as a ${kind}`,
    () => trainer({ operator, command: ['torchrun', 'train.py', WORDS[0]], args: WORDS.slice(1) }),
  ]),
  ["a training's entry point", () => trainer({ command: undefined, args: WORDS })],
  ['a batch job of Spark', () => driverOf(report({ application: python({ arguments: WORDS }), pods: PODS })).container],
  ['a stream of Spark', () => driverOf(sessions({ application: python({ arguments: WORDS }), pods: PODS })).container],
  ["Spark's operator", () => sparkOnOperator(WORDS)],
  ['Flink', () => jobManager(flinkJar(WORDS))],
  ["Flink's operator", () => jobManager(flinkJar(WORDS), false)],
  ["Flink's standalone operator", () => jobManager(flinkJar(WORDS), true)],
  [
    'Kafka Streams',
    () => {
      const command = ['java', ...WORDS];
      const application = KafkaStreamsApplication.image({ version: KafkaStreamsVersion.V4_3_1, image: 'a:1', command });
      return synth({ props: { application, pods: PODS } }).container;
    },
  ],
])('references work in %s', (_, container) => {
  const { words, variables } = started(container());
  expect(words.slice(-WORDS.length)).toEqual(EXPANDED);
  expect(variables).toMatchObject(VARIABLES);
});

test("references work in the variables of a cluster's servers and tasks", () => {
  const storage = DataStorage.persistent(Size.gibibytes(3));
  const cluster = new ValkeyCluster(shop(), 'cache', { version: ValkeyVersion.V9, replicas: 1, storage, pods: PODS });
  const owners = Testing.synth(Chart.of(cluster)).filter(({ kind }) => ['StatefulSet', 'Job'].includes(kind));
  expect(new Set(owners.map(({ kind }) => kind)).size).toBe(2);
  for (const { spec } of owners) expect(started(spec.template.spec.containers[0]).variables).toMatchObject(VARIABLES);
});

test("Spark's driver passes the references to its executors, and not the Secret's value", () => {
  const { EXECUTOR_POD } = started(driverOf(report({ pods: PODS })).container).variables;
  expect(started(parse(EXECUTOR_POD).spec.containers[0]).variables).toMatchObject(VARIABLES);
  expect(EXECUTOR_POD).not.toContain('<TOKEN>');
});

test("a variable can refer to the run's name on Spark's operator", () => {
  expect(started(sparkOnOperator([], { environment: { A: '$(RUN_ID)' } })).variables.A).toBe('<RUN_ID>');
});

test.each([undefined, false, true])('statements of Flink SQL stay text, with standalone: %s', (standalone) => {
  const statements =
    "CREATE TABLE t (a STRING) WITH ('connector' = 'print'); INSERT INTO t VALUES ('$(SERVER) $$(SERVER) $$');";
  expect(started(jobManager(FlinkApplication.sql({ ...FLINK, statements }), standalone)).words.at(-1)).toBe(statements);
});

test.each(['$(TOKEN)', '$(AUTHORIZATION)'])('Spark and Flink show their arguments, so %s is refused', (word) => {
  const application = python({ arguments: [word] });
  expectAcceptableError(
    (acceptedRisks) => driverOf(report({ application, pods: PODS, acceptedRisks })),
    /refer to TOKEN, which is from a Secret, and would be readable in Spark's web UI/,
  );
  expectAcceptableError((risks) => jobManager(flinkJar([word]), undefined, risks), /the JobManager's log/);
  expect(() => expectAcceptableError((risks) => jobManager(flinkJar([word]), false, risks), /TOKEN/)).toThrow(
    'TOKEN gets its value in the pod',
  );
});

test('a variable that refers to itself is refused, and the escaped form is text', () => {
  const job = (PATH: string) => report({ pods: { environment: { PATH } } });
  expect(() => job('/app:$(PATH)')).toThrow(/pods.environment.PATH: it refers to itself(.|\n )*\$\$\(PATH\)/);
  expect(started(driverOf(job('/app:$$(PATH)')).container).variables.PATH).toBe('/app:$(PATH)');
});

test.each([{}, { schedule: '0 3 * * *', operator: OPERATOR }])(
  'the scheduled time is refused where nothing sets it',
  (props) => {
    expect(() => report({ ...props, application: python({ arguments: ['$(SCHEDULED_TIME)'] }) })).toThrow(
      'the program would get the text $(SCHEDULED_TIME)',
    );
  },
);

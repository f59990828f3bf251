import { Duration } from 'cdk8s';
import { IConstruct } from 'constructs';
import {
  BatchJobProps,
  FlinkApplication,
  FlinkOperator,
  FlinkVersion,
  Kueue,
  SparkOperator,
  Volcano,
} from '../../../../src';
import { PlannedWorkload } from '../../../../src/render/planned-workload';
import { driverOf, find, manifestsOf, OPERATOR as operator, python, report, sessions } from '../declare';

const FLUX_APPLY = 'kustomize.toolkit.fluxcd.io/ssa';
const volcano = Volcano.existing({ version: '1.15.1' }).queue('reports');
const kueue = Kueue.existing({ version: '0.19.2', frameworks: ['sparkoperator.k8s.io/sparkapplication'] }).queue(
  'reports',
);
const specOf = (props: Partial<BatchJobProps> = {}) =>
  find(report({ operator, ...props }), 'SparkApplication', 'report-r3').spec;

test('both ways have the same ServiceAccounts, permissions and network policies', () => {
  const around = (props = {}) => manifestsOf(report(props)).filter(({ kind }) => /Account|Role|Policy/.test(kind));
  expect(around({ operator })).toEqual(around());
});

test('both ways have the same executors', () => {
  const props = { application: python({ spot: true }), pods: { environment: { MODE: 'fast' } } };
  const { metadata, spec } = driverOf(report(props)).executor;
  expect(specOf(props).executor.template).toEqual({
    metadata,
    spec: { ...spec, containers: [{ ...spec.containers[0], name: 'spark-kubernetes-executor' }] },
  });
});

test('the driver deletes the executors of earlier drivers, which the SparkApplication also owns, and then uses the entry point', () => {
  const [{ command, env }] = specOf().driver.template.spec.containers;
  expect(command[2]).toMatch(/--method=DELETE[^]*\n\/opt\/entrypoint.sh "\$@" &\n/);
  expect(env.map(({ name }: { name: string }) => name)).toEqual([
    'EARLIER_EXECUTORS',
    'HOME',
    'WATCHED_FILES',
    'RUN_ID',
  ]);
  expect(env[0].value).toBe(driverOf(report()).variables.EARLIER_EXECUTORS);
});

test('the driver deletes no executors that are kept for their logs', () => {
  const application = python({ config: { 'spark.kubernetes.executor.deleteOnTermination': 'false' } });
  expect(specOf({ application }).driver.template.spec.containers[0].command[2]).not.toContain('DELETE');
});

test('sparkConf has neither the fields of the resource nor keys that the webhook denies', () => {
  const spec = specOf();
  expect(spec.executor).toMatchObject({
    instances: 2,
    cores: 1,
    memory: '2925m',
    memoryOverhead: '1171m',
    serviceAccount: 'report-executor',
  });
  expect(
    Object.keys(spec.sparkConf).filter((key) => /memory|cores|instances|master|image|authenticate\./.test(key)),
  ).toEqual([]);
});

test('a run is retried as often as declared, and a stream always', () => {
  expect(specOf({ attempts: 2 }).restartPolicy).toMatchObject({
    type: 'OnFailure',
    onFailureRetries: 2,
    onSubmissionFailureRetries: 2,
  });
  expect(specOf({ attempts: 0 }).restartPolicy).toEqual({ type: 'Never' });
  expect(find(sessions({ operator }), 'SparkApplication', 'sessions').spec.restartPolicy.type).toBe('Always');
});

test('a suspended schedule does not suspend the runs that it creates later', () => {
  const { spec } = find(
    report({ operator, schedule: '0 4 * * *', suspended: true }),
    'ScheduledSparkApplication',
    'report',
  );
  expect([spec.suspend, spec.template.suspend, spec.concurrencyPolicy, spec.timeZone]).toEqual([
    true,
    undefined,
    'Forbid',
    'Etc/UTC',
  ]);
});

test('Volcano reserves the driver and the least number of executors', () => {
  const withVolcano = SparkOperator.existing({ version: '2.5.2', watches: ['shop'], volcano: true });
  expect(specOf({ operator: withVolcano, queue: volcano, executors: 3, maxExecutors: 9 })).toMatchObject({
    batchScheduler: 'volcano',
    batchSchedulerOptions: { queue: 'reports', resources: { cpu: '4', memory: '14Gi' } },
  });
});

test('Kueue finds the application by its label, and its nodes outside of the template', () => {
  const { metadata, spec } = find(
    report({ operator, queue: kueue, application: python({ spot: true }) }),
    'SparkApplication',
  );
  expect(metadata.labels['kueue.x-k8s.io/queue-name']).toBe('reports');
  expect([spec.driver.nodeSelector, spec.executor.nodeSelector]).toEqual([
    undefined,
    { 'eks.amazonaws.com/capacityType': 'SPOT' },
  ]);
});

describe("Kueue adds a flavor's tolerations to those of an application", () => {
  const frameworks = ['sparkoperator.k8s.io/sparkapplication'];
  const flavors = [{ nodeLabels: { pool: 'batch' }, tolerations: [{ key: 'pool' }] }];
  const declared = Kueue.existing({ version: '0.19.2', frameworks }).queue('reports', { flavors });
  const pods = { tolerations: [{ key: 'team' }] };

  test('so it has both if the flavor is declared', () => {
    const { metadata, spec } = find(report({ operator, queue: declared, pods }), 'SparkApplication');
    const both = [
      { key: 'team', operator: 'Exists' },
      { key: 'pool', operator: 'Exists' },
    ];
    expect([spec.driver.tolerations, spec.executor.tolerations]).toEqual([both, both]);
    expect(metadata.annotations?.[FLUX_APPLY]).toBeUndefined();
  });

  test('so Flux only creates it if the flavor is unknown, but still updates a schedule', () => {
    const annotationsOf = (kind: string, props = {}) =>
      find(report({ operator, queue: kueue, pods, ...props }), kind).metadata.annotations;
    expect(annotationsOf('SparkApplication')[FLUX_APPLY]).toBe('IfNotPresent');
    expect(
      annotationsOf('ScheduledSparkApplication', { run: undefined, schedule: '0 4 * * *' })?.[FLUX_APPLY],
    ).toBeUndefined();
  });
});

test('jobs and streams have the same operations on both ways', () => {
  const names = (construct: IConstruct) =>
    PlannedWorkload.findFor(construct)!.mechanism.operations.map(({ name }) => name);
  expect([names(report({ operator })), names(sessions({ operator }))]).toEqual([names(report()), names(sessions())]);
});

test.each<[string, Partial<BatchJobProps>, string]>([
  [
    'a deadline',
    { deadline: Duration.hours(1) },
    'deadline: it is not supported with spark-operator, because a SparkApplication has no limit for the time of a run\n  fix: remove operator',
  ],
  [
    'a recovery point',
    { guarantees: { recoveryPoint: Duration.hours(1) } },
    'fix: remove operator\n  or:  remove guarantees.recoveryPoint',
  ],
  ['Volcano on an operator without it', { queue: volcano }, 'fix: volcano: true where the SparkOperator is declared'],
  [
    'a Kueue without the integration',
    { queue: Kueue.existing({ version: '0.19.2' }).queue('reports') },
    "'sparkoperator.k8s.io/sparkapplication'] where kueue is declared",
  ],
  [
    'Kueue with dynamic allocation',
    { queue: kueue, maxExecutors: 4 },
    'fix: remove maxExecutors\n  or:  use a queue of Volcano',
  ],
  ['a suspended run in Kueue', { queue: kueue, suspended: true }, 'kueue decides when work in its queues starts'],
  [
    'a name that leaves no room for the time of a run',
    { schedule: '0 4 * * *', jobName: 'r'.repeat(44) },
    'to 43 characters or fewer',
  ],
  ['a namespace that the operator does not watch', { operator: SparkOperator.existing({ version: '2.5.2' }) }, 'shop'],
])('%s is refused', (_, props, says) => {
  expect(() => report({ operator, ...props })).toThrow(says);
});

test('each operator refuses the other system', () => {
  const application = FlinkApplication.jar({
    version: FlinkVersion.V2_3_0,
    image: 'registry.example.com/fraud:1',
    jar: 'local:///opt/fraud.jar',
  });
  expect(() => sessions({ operator, application })).toThrow('got spark-operator for flink');
  expect(() => sessions({ operator: FlinkOperator.existing({ version: '1.15.0', watches: ['shop'] }) })).toThrow(
    'got flink-operator for spark',
  );
});

import { Duration, Size } from 'cdk8s';
import { Cpu } from 'cdk8s-plus-27';
import { stringify } from 'yaml';
import { deployment, processor, rendered, WITHOUT_STATE } from './declare';
import { FlinkApplication, FlinkVersion, Metrics, Savepoint, SharedVolume, StreamProcessor } from '../../../../../src';
import { ComponentPlan, WorkloadPlan } from '../../../../../src/core/plan';
import { PlannedWorkload } from '../../../../../src/render/planned-workload';
import {
  flinkDeployment,
  FlinkOperatorConfig,
} from '../../../../../src/systems/flink/operator/render/flink-deployment';

const main = (part: any) => part.podTemplate.spec.containers[0];

test('the FlinkDeployment without its pod templates matches the snapshot', () => {
  const spec = deployment();
  for (const part of [spec.jobManager, spec.taskManager]) delete part.podTemplate;
  expect(stringify(spec)).toMatchSnapshot();
});

test('the pod templates match the snapshot', () => {
  const { jobManager, taskManager } = deployment();
  expect(stringify({ jobManager: jobManager.podTemplate.spec, taskManager: main(taskManager) })).toMatchSnapshot();
});

test('a FlinkDeployment comes with ServiceAccounts, permissions, network policies and disruption budgets', () => {
  expect(rendered().map(({ kind, metadata: { name } }) => `${kind} ${name}`)).toEqual([
    'ServiceAccount fraud-leader',
    'Role fraud-leader',
    'RoleBinding fraud-leader',
    'NetworkPolicy fraud-leader',
    'ServiceAccount fraud-worker',
    'Role fraud-worker',
    'RoleBinding fraud-worker',
    'NetworkPolicy fraud-worker',
    'NetworkPolicy fraud-leader-operator',
    'ConfigMap fraud-guard',
    'FlinkDeployment fraud',
    'PodDisruptionBudget fraud-leader',
    'PodDisruptionBudget fraud-worker',
    'ConfigMap fraud-flink-access-record',
  ]);
});

test('the operator may connect to the JobManager from its own namespace only', () => {
  const policy = rendered({}, {}, { namespaceName: 'operators' }).find(
    ({ metadata: { name } }) => name === 'fraud-leader-operator',
  );
  expect(policy.spec.ingress).toEqual([
    {
      from: [
        {
          namespaceSelector: { matchLabels: { 'kubernetes.io/metadata.name': 'operators' } },
          podSelector: { matchLabels: { 'app.kubernetes.io/name': 'flink-kubernetes-operator' } },
        },
      ],
      ports: [{ port: 8081, protocol: 'TCP' }],
    },
  ]);
});

test('the JobManager may create pods only if it creates the workers', () => {
  const resources = (standalone: boolean) =>
    rendered({}, { version: FlinkVersion.of('1.20.1') }, { standalone })
      .find(({ kind, metadata: { name } }) => kind === 'Role' && name === 'fraud-leader')
      .rules.flatMap((rule: any) => rule.resources);
  expect(resources(false)).toEqual(['pods', 'configmaps', 'deployments', 'deployments/finalizers']);
  expect(resources(true)).toEqual(['configmaps']);
});

test('the operator may connect from any namespace if its namespace is not declared', () => {
  const policy = rendered().find(({ metadata: { name } }) => name === 'fraud-leader-operator');
  expect(policy.spec.ingress[0].from[0]).toEqual({
    namespaceSelector: {},
    podSelector: { matchLabels: { 'app.kubernetes.io/name': 'flink-kubernetes-operator' } },
  });
});

test('a processor with state is changed with a savepoint, and its last checkpoint stays when it is deleted', () => {
  const { job, flinkConfiguration } = deployment();
  expect(job.upgradeMode).toBe('savepoint');
  expect(flinkConfiguration['execution.checkpointing.externalized-checkpoint-retention']).toBe(
    'RETAIN_ON_CANCELLATION',
  );
});

test('a processor with a failed job can be deleted, because no savepoint is required first', () => {
  expect(deployment().flinkConfiguration).not.toHaveProperty(['kubernetes.operator.job.savepoint-on-deletion']);
});

test("settings of the operator become settings of its processors, and Flink's own settings are refused", () => {
  const settings = {
    'kubernetes.operator.periodic.savepoint.interval': '6 h',
    'kubernetes.operator.job.savepoint-on-deletion': 'true',
  };
  expect(deployment({}, {}, { settings }).flinkConfiguration).toMatchObject(settings);
  expect(() => deployment({}, {}, { settings: { 'state.backend.type': 'hashmap' } })).toThrow(
    "FlinkOperator.existing: settings['state.backend.type']: got 'hashmap', expected a non-empty text for a setting below kubernetes.operator\n  fix: move settings of Flink to config of the StreamProcessor",
  );
});

test('a CPU limit becomes the factor with which Flink calculates it from the request', () => {
  const cpu = { request: Cpu.millis(500), limit: Cpu.units(2) };
  const { flinkConfiguration } = deployment({}, { workerResources: { memory: { limit: Size.gibibytes(8) }, cpu } });
  expect(flinkConfiguration['kubernetes.taskmanager.cpu.limit-factor']).toBe('4');
  expect(flinkConfiguration).not.toHaveProperty(['kubernetes.jobmanager.cpu.limit-factor']);
});

test('the disk of workers is requested from their nodes', () => {
  const { taskManager } = deployment({}, { workerResources: { ephemeralStorage: { limit: Size.gibibytes(50) } } });
  expect(taskManager.resource.ephemeralStorage).toBe('50Gi');
});

test('in standalone mode an unused mount prevents the operator from hiding the jar in the image', () => {
  const paths = (part: any) =>
    main(part)
      .volumeMounts.map(({ mountPath }: any) => mountPath)
      .filter((path: string) => path.startsWith('/opt/flink/usrlib'));
  expect(paths(deployment({}, { version: FlinkVersion.of('1.20.1') }, { standalone: true }).jobManager)).toEqual([
    '/opt/flink/usrlib-unused',
  ]);
  expect(paths(deployment().jobManager)).toEqual([]);
});

test('a processor without state starts without state and has one leader', () => {
  const { job, jobManager } = deployment(WITHOUT_STATE);
  expect([job.upgradeMode, jobManager.replicas]).toEqual(['stateless', 1]);
});

test('in standalone mode the operator creates the declared number of workers', () => {
  const { mode, taskManager, flinkConfiguration } = deployment(
    {},
    { version: FlinkVersion.of('1.20.1') },
    { standalone: true },
  );
  expect([mode, taskManager.replicas, flinkConfiguration['kubernetes.taskmanager.service-account']]).toEqual([
    'standalone',
    3,
    undefined,
  ]);
  expect(deployment().taskManager.replicas).toBeUndefined();
});

test("a Python program uses the jar with Flink's Python driver", () => {
  const application = FlinkApplication.python({
    version: FlinkVersion.of('2.2.1'),
    image: 'registry.example.com/fraud:8',
    script: '/opt/flink/usrlib/fraud.py',
  });
  expect(deployment({ application }).job).toMatchObject({
    jarURI: 'local:///opt/flink/opt/flink-python-2.2.1.jar',
    entryClass: 'org.apache.flink.client.python.PythonDriver',
    args: ['-pyclientexec', 'python3', '-pyexec', 'python3', '-py', '/opt/flink/usrlib/fraud.py'],
  });
});

test('the very first run may start from a savepoint of another job', () => {
  expect(
    deployment({ restoreFrom: Savepoint.at('s3://shop-flink/old/savepoint-1', 'r1') }).job.initialSavepointPath,
  ).toBe('s3://shop-flink/old/savepoint-1');
});

test('a volume for state is mounted by leaders and workers', () => {
  const objects = rendered({ state: SharedVolume.create(Size.gibibytes(100), { storageClass: 'efs' }) });
  expect(objects[0].kind).toBe('PersistentVolumeClaim');
  const { jobManager, taskManager } = objects.find(({ kind }) => kind === 'FlinkDeployment').spec;
  for (const part of [jobManager, taskManager]) {
    expect(main(part).volumeMounts).toContainEqual({ name: 'state', mountPath: '/var/lib/flink/state' });
  }
});

test('pods mount no ConfigMap that only exists with built-in objects', () => {
  const objects = rendered();
  const { jobManager, taskManager } = objects.find(({ kind }) => kind === 'FlinkDeployment').spec;
  const mounted = [jobManager, taskManager]
    .flatMap(({ podTemplate }) => podTemplate.spec.volumes)
    .flatMap(({ configMap }) => configMap?.name ?? []);
  expect(mounted).toEqual(['fraud-guard']);
});

test('pods have no environment variables for the scripts of built-in objects', () => {
  const { jobManager, taskManager } = deployment(
    { pods: { environment: { LEVEL: 'high' } } },
    { ignoreUnclaimedState: true },
  );
  for (const part of [jobManager, taskManager]) {
    expect(main(part).env.map(({ name }: any) => name)).toEqual([
      'DELIVERY_GUARANTEE',
      'ENABLE_BUILT_IN_PLUGINS',
      'LEVEL',
    ]);
  }
});

test('Prometheus collects the metrics from the port that Flink exports them on', () => {
  const objects = rendered({ metrics: Metrics.ofSystem() });
  expect(objects.map(({ kind }) => kind)).toEqual(expect.arrayContaining(['PodMonitor', 'PrometheusRule']));
  const { taskManager, flinkConfiguration } = objects.find(({ kind }) => kind === 'FlinkDeployment').spec;
  expect(main(taskManager).ports).toEqual([{ name: 'metrics', containerPort: 9249, protocol: 'TCP' }]);
  expect(flinkConfiguration['metrics.reporter.prom.port']).toBe('9249');
});

test('autoscaling becomes settings of the autoscaler', () => {
  const { flinkConfiguration } = deployment(
    {},
    {},
    {
      autoscaling: {
        targetUtilization: 0.6,
        minParallelism: 2,
        maxParallelism: 24,
        stabilization: Duration.minutes(2),
        window: Duration.minutes(10),
      },
    },
  );
  expect(Object.entries(flinkConfiguration).filter(([key]) => key.startsWith('job.autoscaler.'))).toEqual([
    ['job.autoscaler.enabled', 'true'],
    ['job.autoscaler.metrics.window', '600 s'],
    ['job.autoscaler.stabilization.interval', '120 s'],
    ['job.autoscaler.utilization.target', '0.6'],
    ['job.autoscaler.vertex.max-parallelism', '24'],
    ['job.autoscaler.vertex.min-parallelism', '2'],
  ]);
});

describe('the disruption budget', () => {
  const pdbs = (...all: Parameters<typeof rendered>) =>
    rendered(...all)
      .filter(({ kind }) => kind === 'PodDisruptionBudget')
      .map(({ metadata: { name }, spec: { minAvailable, maxUnavailable } }) => [name, minAvailable, maxUnavailable]);

  test('has minAvailable for workers that the JobManager creates, because its Deployment owns them', () => {
    expect(pdbs()).toEqual([
      ['fraud-leader', 1, undefined],
      ['fraud-worker', 2, undefined],
    ]);
  });

  test('has maxUnavailable for workers in standalone mode, because they have a separate Deployment', () => {
    expect(pdbs({}, { version: FlinkVersion.of('1.20.1') }, { standalone: true })).toEqual([
      ['fraud-leader', 1, undefined],
      ['fraud-worker', undefined, 1],
    ]);
  });

  test('is omitted for autoscaled workers that the JobManager creates, because it would block drains when there are fewer workers', () => {
    expect(pdbs({}, {}, { autoscaling: {} })).toEqual([['fraud-leader', 1, undefined]]);
    expect(pdbs({}, { version: FlinkVersion.of('1.20.1') }, { standalone: true, autoscaling: {} })).toContainEqual([
      'fraud-worker',
      undefined,
      1,
    ]);
  });

  test('always allows one eviction, because the JobManager also creates the declared spare workers', () => {
    expect(deployment({}, { workers: 5 }).flinkConfiguration).toMatchObject({
      'slotmanager.redundant-taskmanager-num': '2',
    });
    expect(pdbs({}, { workers: 5 })).toContainEqual(['fraud-worker', 4, undefined]);
    expect(deployment().flinkConfiguration).not.toHaveProperty(['slotmanager.redundant-taskmanager-num']);
  });
});

test('autoscaling removes the alert about missing workers, because their number is not fixed', () => {
  const alerts = (operator = {}) =>
    rendered({ metrics: Metrics.ofSystem() }, {}, operator)
      .find(({ kind }) => kind === 'PrometheusRule')
      .spec.groups[0].rules.map(({ alert }: any) => alert);
  expect(alerts()).toContain('FlinkWorkersMissing');
  expect(alerts({ autoscaling: {} })).toEqual(alerts().filter((name: string) => name !== 'FlinkWorkersMissing'));
});

test('temporary files go to a volume of the pod', () => {
  const { jobManager, taskManager, flinkConfiguration } = deployment();
  for (const part of [jobManager, taskManager]) {
    expect(main(part).volumeMounts.map(({ mountPath }: any) => mountPath)).toContain(flinkConfiguration['io.tmp.dirs']);
  }
});

test('the operations report autoscaling as automatic only if it is on', () => {
  const how = (autoscaling?: object) =>
    PlannedWorkload.findFor(
      processor({}, {}, { autoscaling }).node.findChild('fraud') as StreamProcessor,
    )!.mechanism.operations.find(({ name }) => name === 'autoscaling')!.automation;
  expect([how(), how({})]).toEqual(['none', 'automatic']);
});

describe('the processor is refused', () => {
  test.each([
    [
      'with a version of Flink that the CRD does not allow',
      {},
      { version: FlinkVersion.V2_3_0 },
      {},
      'version: got flink 2.3.0, expected a version that flink-operator 1.15.0 supports: 1.15, 1.16, 1.17, 1.18, 1.19, 1.20, 2.0, 2.1, 2.2\n  fix: use Flink 2.2 or another version of the operator\n  or:  remove operator',
    ],
    [
      'with state and Flink 2 in standalone mode',
      {},
      {},
      { standalone: true },
      'operator: the JobManager of Flink 2.2.1 exits at startup with standalone: true and a state store, because flink-operator 1.15.0 passes --host, which Flink 2.0 removed (FLINK-40047)',
    ],
    [
      'with a name that is too long',
      { ...WITHOUT_STATE, processorName: `a${'b'.repeat(45)}` },
      {},
      {},
      `name: got 'a${'b'.repeat(45)}' with 46 characters, expected at most 45 lower-case letters, digits and hyphens`,
    ],
    [
      'with the name of a savepoint',
      { restoreFrom: Savepoint.named('r8', 'back') },
      {},
      {},
      'restoreFrom: Savepoint.named is not supported with flink-operator 1.15.0, which stops the job and restores its state at each change',
    ],
    [
      'with a savepoint for its next upgrade',
      { upgrade: Savepoint.to('r8') },
      {},
      {},
      'upgrade: it is not supported with flink-operator 1.15.0, which stops the job and restores its state at each change\n  fix: remove upgrade',
    ],
    [
      'with persistent volumes for its workers',
      {},
      { localRecovery: { size: Size.gibibytes(10) } },
      {},
      'localRecovery: got the volume work, expected none with the operator, because its TaskManagers have no persistent volumes',
    ],
    [
      'in a namespace that the operator does not watch',
      {},
      {},
      { watches: ['shop'] },
      'operator: got FlinkOperator in flink-operator, which watches shop, expected an operator that watches streams',
    ],
    [
      'with a target utilization above 1',
      {},
      {},
      { autoscaling: { targetUtilization: 1.5 } },
      'FlinkOperator.existing: autoscaling.targetUtilization: got 1.5, expected a number above 0, up to 1',
    ],
    [
      'with a minimum parallelism above the maximum',
      {},
      {},
      { autoscaling: { minParallelism: 4, maxParallelism: 2 } },
      'FlinkOperator.existing: autoscaling.minParallelism: got 4 with maxParallelism: 2, expected 2 or less',
    ],
    [
      'with a window of 0 seconds',
      {},
      {},
      { autoscaling: { window: Duration.seconds(0) } },
      'FlinkOperator.existing: autoscaling.window: got 0',
    ],
    [
      'with a setting of the autoscaler outside its limits',
      {},
      { config: { 'job.autoscaler.enabled': 'true', 'job.autoscaler.utilization.max': '0.5' } },
      {},
      "config['job.autoscaler.utilization.max']: got '0.5', expected a number of 0.7 to 1",
    ],
    [
      'with a setting of the autoscaler that is not a number',
      {},
      { config: { 'job.autoscaler.enabled': 'true', 'job.autoscaler.scale-up.max-factor': 'much' } },
      {},
      "config['job.autoscaler.scale-up.max-factor']: got 'much', expected a number of 0 or more",
    ],
    [
      'with a setting below another setting with a value',
      {},
      { config: { 's3.custom': 'a', 's3.custom.part': 'b' } },
      {},
      "config['s3.custom.part']: got 'b', expected no setting below 's3.custom', which has a value",
    ],
  ] as const)('%s', (_, props, job, operator, message) => {
    expect(() => rendered(props as any, job, operator as any)).toThrow(message);
  });

  test('unless Flink 1 reads the settings, because there they are not nested', () => {
    const config = { 's3.endpoint': 'a', 's3.endpoint.region': 'b' };
    expect(deployment({}, { version: FlinkVersion.of('1.20.3'), config }).flinkConfiguration).toMatchObject(config);
  });

  test('unless the autoscaler is off, because then its limits do not matter', () => {
    expect(() => rendered({}, { config: { 'job.autoscaler.utilization.max': '0.5' } })).not.toThrow();
  });
});

/** These plans can't be declared with the constructs of this library. */
describe("a plan that the operator's validator would reject is refused", () => {
  const WAY: FlinkOperatorConfig = {
    version: '1.15.0',
    operatorNamespace: 'flink-operator',
    standalone: false,
    settings: {},
  };
  const planned = (props = {}) => (processor(props).node.findChild('fraud') as StreamProcessor)._plan;
  const changed = (plan: WorkloadPlan, leader: (component: ComponentPlan) => Partial<ComponentPlan>): WorkloadPlan => {
    const [first, ...others] = plan.components;
    return { ...plan, components: [{ ...first, ...leader(first) }, ...others] };
  };
  const withSettings = (settings: Record<string, string>, without: string[] = [], props = {}): WorkloadPlan => {
    const plan = planned(props);
    const kept = (own: object) =>
      Object.fromEntries(Object.entries({ ...own, ...settings }).filter(([key]) => !without.includes(key)));
    return {
      ...plan,
      components: plan.components.map((component) => ({ ...component, settings: kept(component.settings!) })),
    };
  };
  const NO_DIRECTORY = ['execution.checkpointing.savepoint-dir'];

  test.each([
    [
      'with another cluster ID',
      withSettings({ 'kubernetes.cluster-id': 'other' }),
      "config['kubernetes.cluster-id']: got 'other', expected no value, because the operator derives it",
    ],
    [
      'with another ID for high availability',
      withSettings({ 'high-availability.cluster-id': 'other' }),
      "config['high-availability.cluster-id']: got 'other', expected no value",
    ],
    [
      'with another namespace',
      withSettings({ 'kubernetes.namespace': 'other' }),
      "config['kubernetes.namespace']: got 'other', expected no value",
    ],
    [
      'with rollbacks but without high availability',
      withSettings(
        { 'kubernetes.operator.deployment.rollback.enabled': 'true' },
        ['high-availability.type'],
        WITHOUT_STATE,
      ),
      "config['kubernetes.operator.deployment.rollback.enabled']: got 'true', expected a processor with state, because rollbacks need",
    ],
    [
      'with health checks but without recovery',
      withSettings({
        'kubernetes.operator.cluster.health-check.enabled': 'true',
        'kubernetes.operator.jm-deployment-recovery.enabled': 'false',
      }),
      "config['kubernetes.operator.cluster.health-check.enabled']: got 'true', expected kubernetes.operator.jm-deployment-recovery.enabled",
    ],
    [
      'with state but without checkpoints',
      withSettings({}, ['execution.checkpointing.dir']),
      'state: got no directory for checkpoints, expected execution.checkpointing.dir',
    ],
    [
      'with periodic savepoints but without a directory',
      withSettings({ 'kubernetes.operator.periodic.savepoint.interval': '1 h' }, [], WITHOUT_STATE),
      "config['kubernetes.operator.periodic.savepoint.interval']: got '1 h', expected a directory for savepoints",
    ],
    [
      'with a maximum age of checkpoints but without savepoints',
      withSettings(
        { 'kubernetes.operator.job.upgrade.last-state.max.allowed.checkpoint.age': '1 h' },
        [],
        WITHOUT_STATE,
      ),
      'last-state.max.allowed.checkpoint.age',
    ],
    [
      'with a standby but without high availability',
      changed(planned(WITHOUT_STATE), () => ({ replicas: 2 })),
      'leaders: got 2 without high availability, expected 1, or a processor with state',
    ],
    [
      'with a parallelism of 0',
      withSettings({ 'parallelism.default': '0' }),
      'parallelism: got 0, expected a whole number of 1 or more',
    ],
    [
      'with two images',
      changed(planned(), () => ({ image: 'other' })),
      'image: got other and registry.example.com/fraud:8, expected the same image for JobManagers and TaskManagers',
    ],
    ['for another system', { ...planned(), system: 'spark' }, 'operator: got flink-operator for spark, expected flink'],
    [
      'with an option that only built-in objects support',
      { ...planned(), builtinOptions: ['logging'] },
      'logging: it is not supported with the operator',
    ],
  ])('%s', (_, plan, message) => {
    expect(() => flinkDeployment('streams/fraud', plan, WAY)).toThrow(message);
  });

  test('with savepoints on deletion but without a directory; without that setting, a changed job continues from its last checkpoint', () => {
    const plan = withSettings({}, NO_DIRECTORY);
    const way = { ...WAY, settings: { 'kubernetes.operator.job.savepoint-on-deletion': 'true' } };
    expect(() => flinkDeployment('streams/fraud', plan, way)).toThrow(
      "config['kubernetes.operator.job.savepoint-on-deletion']: got 'true', expected a directory for savepoints",
    );
    expect(
      flinkDeployment('streams/fraud', plan, WAY).find(({ kind }) => kind === 'FlinkDeployment')!.spec.job.upgradeMode,
    ).toBe('last-state');
  });
});

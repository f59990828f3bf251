import { ApiObject, Duration, JsonPatch } from 'cdk8s';
import { ACCELERATOR, rendered, training, written } from './declare';
import {
  Accelerator,
  JobSetController,
  KubeflowTrainer,
  Kueue,
  Platform,
  TrainingJob,
  TrainingOperator,
  Volcano,
} from '../../../../src';
import { WorkloadPlan } from '../../../../src/core/plan';
import { tfJob } from '../../../../src/systems/training/controllers/training-operator/render/tf-job';

const operator = TrainingOperator.existing({ version: '1.9.4' });
const jobSets = JobSetController.existing({ version: '0.12.0' });
const trainer = KubeflowTrainer.existing({ version: '2.3.0' });
const volcano = Volcano.existing({ version: '1.15.1' });

describe('a training job matches the snapshot', () => {
  test('as a TFJob with a chief, parameter servers and an evaluator', () => {
    expect(
      written(
        rendered('servers', operator, { deadline: Duration.hours(24), accelerators: ACCELERATOR, suspended: true }),
        'TFJob',
      ),
    ).toMatchSnapshot();
  });

  test('as a PyTorchJob', () => {
    expect(written(rendered('nodes', operator), 'PyTorchJob')).toMatchSnapshot();
  });

  test('as a TrainJob with its runtime', () => {
    expect(
      written(
        rendered('nodes', trainer, { fatalExitCodes: [126], deadline: Duration.hours(24) }),
        'TrainingRuntime',
        'TrainJob',
      ),
    ).toMatchSnapshot();
  });

  test('as a JobSet with a chief, parameter servers and an evaluator', () => {
    expect(
      written(rendered('servers', jobSets, { fatalExitCodes: [3], deadline: Duration.hours(24) }), 'JobSet'),
    ).toMatchSnapshot();
  });

  test('as a Volcano Job', () => {
    expect(written(rendered('servers', volcano, { fatalExitCodes: [3] }), 'Job')).toMatchSnapshot();
  });
});

const spec = (objects: any[], kind: string) => objects.find((object) => object.kind === kind).spec;
const container = (template: any) => template.spec.containers[0];

test('each controller gets a ServiceAccount and a network policy beside its custom resource', () => {
  for (const controller of [operator, jobSets, volcano]) {
    expect(rendered('workers', controller).map(({ kind }) => kind)).toEqual([
      'ServiceAccount',
      'NetworkPolicy',
      expect.anything(),
      'ConfigMap',
    ]);
  }
});

test('only the workers of a TFJob run on nodes with accelerators, and can require a model', () => {
  const props = {
    accelerators: Accelerator.nvidia({ perWorker: 1, model: 'nvidia-l4' }),
    platform: Platform.gke({ region: 'us-central1' }),
    pods: { tolerations: [{ key: 'team' }] },
  };
  const { Chief, Evaluator, PS, Worker } = spec(rendered('servers', operator, props), 'TFJob').tfReplicaSpecs;
  expect(Worker.template.spec).toMatchObject({
    nodeSelector: { 'cloud.google.com/gke-accelerator': 'nvidia-l4' },
    tolerations: [{ key: 'nvidia.com/gpu' }, { key: 'team' }],
  });
  for (const role of [Chief, Evaluator, PS]) {
    expect(role.template.spec.tolerations).toEqual([{ key: 'team', operator: 'Exists' }]);
    expect(role.template.spec.nodeSelector).toBeUndefined();
  }
});

test('variables that the training-operator sets itself are omitted in a TFJob and a PyTorchJob', () => {
  const tf = container(spec(rendered('workers', operator), 'TFJob').tfReplicaSpecs.Worker.template);
  expect([tf.name, tf.command, tf.ports, tf.env.map(({ name }: any) => name).includes('TF_CONFIG')]).toEqual([
    'tensorflow',
    ['sh', '-c', expect.any(String), 'run', 'python', 'train.py'],
    [{ name: 'tfjob-port', containerPort: 2222, protocol: 'TCP' }],
    false,
  ]);
  const { Master, Worker } = spec(rendered('nodes', operator), 'PyTorchJob').pytorchReplicaSpecs;
  expect([
    Master.replicas,
    Worker.replicas,
    container(Master.template).name,
    container(Master.template).ports[0].name,
  ]).toEqual([1, 2, 'pytorch', 'pytorchjob-port']);
  expect(container(Worker.template).env.filter(({ name }: any) => /^(PET_|MASTER_|RANK)/.test(name))).toEqual([
    { name: 'PET_RDZV_CONF', value: 'timeout=1800' },
  ]);
});

test('a TFJob or a PyTorchJob that has ended keeps no running pod', () => {
  for (const [what, kind] of [
    ['workers', 'TFJob'],
    ['nodes', 'PyTorchJob'],
  ] as const) {
    expect(spec(rendered(what, operator), kind).runPolicy.cleanPodPolicy).toBe('Running');
  }
});

test('TF_CONFIG contains the host names that JobSet or Volcano assign', () => {
  const jobSet = container(spec(rendered('workers', jobSets), 'JobSet').replicatedJobs[0].template.spec.template);
  expect(jobSet.env.find(({ name }: any) => name === 'TF_CONFIG').value).toBe(
    '{"cluster":{"worker":["mnist-r7-worker-0-0.mnist-r7:2222","mnist-r7-worker-0-1.mnist-r7:2222","mnist-r7-worker-0-2.mnist-r7:2222"]},"task":{"index":$(JOB_COMPLETION_INDEX),"type":"worker"}}',
  );
  const job = container(spec(rendered('workers', volcano), 'Job').tasks[0].template);
  expect(job.env[0]).toEqual({
    name: 'JOB_COMPLETION_INDEX',
    valueFrom: { fieldRef: { apiVersion: 'v1', fieldPath: "metadata.annotations['volcano.sh/task-index']" } },
  });
  expect(job.env.find(({ name }: any) => name === 'TF_CONFIG').value).toContain('"mnist-r7-worker-2.mnist-r7:2222"');
});

test('a node with one process gets MASTER_ADDR in a TrainJob, so that it also works without torchrun', () => {
  const runtime = spec(rendered('elastic', undefined), 'Job');
  expect(runtime).toBeDefined();
  const env = container(
    spec(rendered('single', trainer), 'TrainingRuntime').template.spec.replicatedJobs[0].template.spec.template,
  ).env;
  expect(env.find(({ name }: any) => name === 'MASTER_ADDR').value).toBe('mnist-r7-node-0-0.mnist-r7');
  expect(env.filter(({ name }: any) => name.startsWith('PET_'))).toEqual([
    { name: 'PET_RDZV_CONF', value: 'timeout=1800' },
  ]);
});

test('an elastic PyTorchJob has no Master', () => {
  const { elasticPolicy, pytorchReplicaSpecs } = spec(rendered('elastic', operator), 'PyTorchJob');
  expect(elasticPolicy).toEqual({
    maxReplicas: 4,
    maxRestarts: 10,
    minReplicas: 2,
    rdzvBackend: 'c10d',
    rdzvId: 'mnist-r7',
  });
  expect(Object.keys(pytorchReplicaSpecs)).toEqual(['Worker']);
});

test('only the workers get accelerators if each role has its own template', () => {
  const { tfReplicaSpecs } = spec(rendered('servers', operator, { accelerators: ACCELERATOR }), 'TFJob');
  expect(
    Object.entries<any>(tfReplicaSpecs)
      .filter(([, { template }]) => container(template).resources.limits['nvidia.com/gpu'])
      .map(([name]) => name),
  ).toEqual(['Worker']);
});

test('attempts becomes a limit that is one higher for the training-operator and Volcano, which fail a job when the limit is reached', () => {
  expect(spec(rendered('workers', operator, { attempts: 2 }), 'TFJob').runPolicy.backoffLimit).toBe(7);
  expect(spec(rendered('workers', operator, { attempts: 0 }), 'TFJob').runPolicy.backoffLimit).toBe(0);
  expect(spec(rendered('workers', jobSets, { attempts: 2 }), 'JobSet').failurePolicy.maxRestarts).toBe(2);
  expect(spec(rendered('workers', volcano, { attempts: 2 }), 'Job').maxRetry).toBe(3);
});

test('a Volcano Job without restarts ends after the first failure, although Volcano reads a limit of 0 as 3', () => {
  const { maxRetry, policies } = spec(rendered('workers', volcano, { attempts: 0 }), 'Job');
  expect([maxRetry, policies]).toEqual([1, [{ action: 'TerminateJob', events: ['PodFailed', 'PodEvicted'] }]]);
});

test('gang scheduling by Volcano, directly or for the training-operator, fulfills the rule gang/all-or-nothing', () => {
  expect(() => rendered('workers', volcano, { acceptedRisks: [] })).not.toThrow();
  const helped = TrainingOperator.existing({ version: '1.9.4', volcano: true });
  expect(spec(rendered('workers', helped, { acceptedRisks: [] }), 'TFJob').runPolicy.schedulingPolicy).toEqual({
    minAvailable: 3,
  });
  expect(() => rendered('workers', operator, { acceptedRisks: [] })).toThrow('gang/all-or-nothing');
});

test('a changed TrainJob refers to a runtime with another name, so that the API server rejects it', () => {
  const name = (image: string) => spec(rendered('nodes', trainer, { image }), 'TrainJob').runtimeRef.name;
  expect(name('registry.example.com/mnist:7')).toBe(name('registry.example.com/mnist:7'));
  expect(name('registry.example.com/mnist:7')).not.toBe(name('registry.example.com/mnist:8'));
});

describe('queues', () => {
  test('a LocalQueue of Kueue becomes a label of the JobSet', () => {
    const queue = Kueue.existing({ version: '0.19.2' }).queue('research', { priorityClass: 'high' });
    const [jobSet] = rendered('workers', jobSets, { queue, acceptedRisks: [] }).filter(({ kind }) => kind === 'JobSet');
    expect(jobSet.metadata.labels).toMatchObject({
      'kueue.x-k8s.io/queue-name': 'research',
      'kueue.x-k8s.io/priority-class': 'high',
    });
  });

  test('a kind of work that Kueue does not suspend is refused, unless it is enabled in frameworks', () => {
    expect(() =>
      rendered('workers', operator, { queue: Kueue.existing({ version: '0.19.2' }).queue('research') }),
    ).toThrow(
      'training/mnist: queue: got kubeflow.org/tfjob in research, a queue of kueue, expected a kind that kueue can suspend: batch/job, jobset.x-k8s.io/jobset, trainer.kubeflow.org/trainjob\n  ' +
        "fix: frameworks: ['batch/job', 'jobset.x-k8s.io/jobset', 'trainer.kubeflow.org/trainjob', 'kubeflow.org/tfjob'] where kueue is declared\n  or:  remove the queue",
    );
    for (const kueue of [
      Kueue.existing({ version: '0.18.6' }),
      Kueue.existing({ version: '0.19.2', frameworks: ['kubeflow.org/tfjob'] }),
    ]) {
      expect(() => rendered('workers', operator, { queue: kueue.queue('research'), acceptedRisks: [] })).not.toThrow();
    }
  });

  test('a queue of Volcano is set in a Volcano Job and in a TFJob with gang scheduling, and refused otherwise', () => {
    expect(
      spec(rendered('workers', volcano, { queue: volcano.queue('research'), acceptedRisks: [] }), 'Job').queue,
    ).toBe('research');
    const helped = TrainingOperator.existing({ version: '1.9.4', volcano: true });
    expect(
      spec(rendered('workers', helped, { queue: volcano.queue('research'), acceptedRisks: [] }), 'TFJob').runPolicy
        .schedulingPolicy.queue,
    ).toBe('research');
    expect(() => rendered('workers', operator, { queue: volcano.queue('research') })).toThrow(
      'training/mnist: queue: got research, a queue of volcano, for a training-operator without volcano: true, expected a training-operator that creates PodGroups, because it runs with --gang-scheduler-name=volcano',
    );
    expect(() => rendered('workers', undefined, { queue: volcano.queue('research') })).toThrow(
      'got batch/job in research, a queue of volcano, expected a kind that volcano can suspend: batch.volcano.sh/job',
    );
  });

  test('a queue that does not manage the namespace is refused, and so is an invalid name', () => {
    expect(() =>
      rendered('workers', jobSets, { queue: Kueue.existing({ version: '0.19.2', watches: ['adverts'] }).queue('a') }),
    ).toThrow(
      'training/mnist: operator: got Kueue in kueue-system, which watches adverts, expected an operator that watches research',
    );
    expect(() => Kueue.existing({ version: '0.19.2' }).queue('No')).toThrow(
      "Kueue.queue: name: got 'No', expected at most 63 lower-case letters",
    );
    expect(() => volcano.queue('')).toThrow("Volcano.queue: name: got ''");
  });
});

describe('an option that the controller does not support is refused, and the error names controllers that support it', () => {
  test.each([
    [
      'servers',
      trainer,
      {},
      'operator: got TrainJob for tensorflow, expected a controller that supports tensorflow: no controller, TrainingOperator (TFJob), JobSetController (JobSet), Volcano (Volcano Job)',
    ],
    [
      'workers',
      operator,
      { fatalExitCodes: [3] },
      'fatalExitCodes: got 3 for a TFJob, expected a controller that supports fatal exit codes: no controller, JobSetController (JobSet), Volcano (Volcano Job); a TFJob can only make all codes below 128 fatal',
    ],
    [
      'elastic',
      jobSets,
      {},
      'elastic: got 2 to 4 pods for a JobSet, expected a controller that supports elastic bounds: no controller, TrainingOperator (PyTorchJob); a JobSet restarts all pods when one is lost',
    ],
    ['elastic', trainer, {}, 'elastic: got 2 to 4 pods for a TrainJob'],
    ['elastic', volcano, {}, 'elastic: got 2 to 4 pods for a Volcano Job'],
    [
      'workers',
      volcano,
      { deadline: Duration.hours(1) },
      'deadline: got 3600 seconds for a Volcano Job, expected a controller that supports a deadline: no controller, TrainingOperator (TFJob), JobSetController (JobSet)',
    ],
    [
      'workers',
      volcano,
      { suspended: true },
      'suspended: got true for a Volcano Job, expected a controller that supports suspension',
    ],
    [
      'elastic',
      operator,
      { fatalExitCodes: [126] },
      'fatalExitCodes: got 126 for a PyTorchJob, expected a controller that supports fatal exit codes: no controller; a PyTorchJob',
    ],
  ] as const)('%s', (framework, controller, props, message) => {
    expect(() => rendered(framework, controller, props as any)).toThrow(`training/mnist: ${message}`);
  });

  test('for several options, the error names only controllers that support all of them', () => {
    expect(() =>
      rendered('elastic', volcano, {
        fatalExitCodes: [126],
        queue: undefined,
        suspended: true,
        deadline: Duration.hours(1),
      }),
    ).toThrow('expected a controller that supports elastic bounds: no controller;');
  });
});

describe('a plan that does not come from a TrainingJob is refused', () => {
  const planned = (): WorkloadPlan => (training('workers', operator).node.findChild('mnist') as TrainingJob)._plan;

  test('if it is not a training job', () => {
    const [{ ranks: _, ...component }] = planned().components;
    expect(() =>
      tfJob('research/mnist', { ...planned(), components: [component] }, 'training-operator 1.9.4', false),
    ).toThrow(
      'research/mnist: operator: got training-operator 1.9.4 for tensorflow, expected a training job\n  fix: remove operator',
    );
  });

  test('if a TFJob does not support one of its roles', () => {
    const [component] = planned().components;
    const ranks = { ...component.ranks!, roles: [{ name: 'looker', replicas: 3 }] };
    expect(() =>
      tfJob(
        'research/mnist',
        { ...planned(), components: [{ ...component, ranks }] },
        'training-operator 1.9.4',
        false,
      ),
    ).toThrow(
      'research/mnist: framework: got the role looker for a TFJob, expected one of chief, evaluator, ps, worker\n  fix: remove operator',
    );
  });
});

test('a controller that does not watch the namespace or does not support the Kubernetes version is refused', () => {
  const platform = Platform.onPrem({ kubernetesVersion: '1.31' });
  expect(() => rendered('workers', jobSets, { platform })).toThrow(
    'training/mnist: kubernetesVersion: got 1.31, expected 1.32 or later, which JobSetController 0.12.0 requires',
  );
  expect(() => rendered('workers', TrainingOperator.existing({ version: '1.9.4', watches: 'adverts' }))).toThrow(
    'training/mnist: operator: got TrainingOperator in kubeflow, which watches adverts, expected an operator that watches research',
  );
});

test.each([
  ['servers', operator, 'evaluator-0'],
  ['workers', jobSets, 'worker-0-2-abcde'],
  ['workers', volcano, 'worker-2'],
  ['nodes', trainer, 'node-0-2-abcde'],
  ['nodes', operator, 'worker-2'],
])('a job name that is too long with the suffix of the controller is refused: %s', (framework, controller, rest) => {
  const jobName = 'a'.repeat(57);
  expect(() => rendered(framework, controller, { jobName })).toThrow(
    `training/mnist: name: got the pod ${jobName}-r7-${rest} with ${61 + rest.length} characters, expected at most 63`,
  );
});

test('a patch of the custom resource is reported as a contradiction of the guarantees', () => {
  const chart = training('workers', operator);
  const [job] = chart.node
    .findAll()
    .filter((node): node is ApiObject => ApiObject.isApiObject(node) && node.kind === 'TFJob');
  job.addJsonPatch(JsonPatch.replace('/spec/runPolicy/backoffLimit', 1));
  expect(
    chart.node
      .findAll()
      .flatMap((node) => node.node.validate())
      .join(),
  ).toMatch(/TFJob mnist-r7: spec\.\S+ is patched, so the rules can't check the guarantees/);
});

import { App, Chart, Duration, JsonPatch, Size, Testing } from 'cdk8s';
import { Cpu } from 'cdk8s-plus-27';
import {
  Accelerator,
  Checkpoints,
  ClaimAccess,
  ITrainingController,
  IWorkQueue,
  Kueue,
  ObjectStore,
  Platform,
  PyTorch,
  Risk,
  Rule,
  SharedVolume,
  TensorFlow,
  TrainingJob,
  TrainingJobProps,
} from '../../../src';
import { QueuePlan, WorkloadPlan } from '../../../src/core/plan';
import { BUILTIN_RENDERER } from '../../../src/render/builtin/builtin-renderer';
import { PlannedWorkload } from '../../../src/render/planned-workload';
import { structuralFindings } from '../../render/builtin/structure';

const TIMES = { every: Duration.minutes(10), takes: Duration.seconds(40) };
const quick = Checkpoints.claim('kept', { every: Duration.minutes(10), takes: Duration.seconds(20) });
const ALONE = Risk.accept(Rule.GANG_ALL_OR_NOTHING, 'nothing else runs in this cluster');
const PROPS: TrainingJobProps = {
  run: 'r7',
  framework: TensorFlow.multiWorker({ workers: 3 }),
  image: 'registry.example.com/mnist:7',
  command: ['python', 'train.py'],
  resources: { cpu: { request: Cpu.units(8) }, memory: { limit: Size.gibibytes(64) } },
  checkpoints: Checkpoints.claim('kept', TIMES),
  platform: Platform.aks({ region: 'eastus', kubernetesVersion: '1.34' }),
  acceptedRisks: [ALONE],
};
const S3 = { bucket: 'models', region: 'eu-central-1' };

function synth(change: Partial<TrainingJobProps> = {}, id = 'mnist'): any[] {
  const chart = new Chart(new App(), 'training', { namespace: 'research' });
  new TrainingJob(chart, id, { ...PROPS, ...change });
  return Testing.synth(chart);
}

const job = (change: Partial<TrainingJobProps> = {}) => synth(change).find(({ kind }) => kind === 'Job');
const pod = (change: Partial<TrainingJobProps> = {}) => job(change).spec.template.spec;
const variables = (change: Partial<TrainingJobProps> = {}): Record<string, string> =>
  Object.fromEntries(
    pod(change).containers[0].env.map(({ name, value, valueFrom }: any) => [
      name,
      value ?? valueFrom.secretKeyRef?.name,
    ]),
  );

/** A queue of an operator that the library does not support itself. */
class Line implements IWorkQueue {
  public attached = 0;
  constructor(private readonly change: Partial<QueuePlan> = {}) {}

  public _queue(): QueuePlan {
    return {
      name: 'research',
      controller: 'line',
      startsTogether: true,
      kinds: ['batch/job'],
      labels: { line: 'research' },
      ...this.change,
    };
  }

  public _attach(): void {
    this.attached++;
  }
}

beforeEach(() => jest.spyOn(process.stderr, 'write').mockReturnValue(true));
afterEach(() => jest.restoreAllMocks());

describe('a run', () => {
  test('is a separate job, with a separate folder for its checkpoints on the same claim', () => {
    const checkpoints = Checkpoints.create(Size.gibibytes(10), { ...TIMES, storageClass: 'files' });
    const names = (run: string) => synth({ run, checkpoints }).map(({ kind, metadata }) => `${kind} ${metadata.name}`);
    expect(names('r7')).toEqual([
      'PersistentVolumeClaim mnist-checkpoints',
      'ServiceAccount mnist-task',
      'Service mnist-r7-task',
      'NetworkPolicy mnist-r7-task',
      'Job mnist-r7-task',
      'ConfigMap mnist-r7-tensorflow-access-record',
    ]);
    expect(names('r8')).toContain('PersistentVolumeClaim mnist-checkpoints');
    expect(names('r8')).toContain('Job mnist-r8-task');
    expect(variables({ run: 'r8' })).toMatchObject({ TRAINING_RUN: 'r8', CHECKPOINT_DIR: '/checkpoints/mnist/r8' });
  });

  describe('beside another run of the same job', () => {
    const together = (first: Partial<TrainingJobProps>, second: Partial<TrainingJobProps>) => {
      const app = new App();
      for (const [id, change] of Object.entries({ a: first, b: second })) {
        new TrainingJob(new Chart(app, id, { namespace: 'research' }), 'mnist', { ...PROPS, ...change });
      }
      app.node.validate();
      return app;
    };
    const problems = (app: App) => app.node.findAll().flatMap((construct) => construct.node.validate());
    const created = (gibibytes = 10) =>
      Checkpoints.create(Size.gibibytes(gibibytes), { ...TIMES, storageClass: 'files' });
    const store = (role: string) =>
      Checkpoints.store(ObjectStore.s3({ ...S3, roleArn: `arn:aws:iam::111122223333:role/${role}` }), TIMES);

    test('shares the ServiceAccount and the claim', () => {
      const app = together({ checkpoints: created() }, { run: 'r8', checkpoints: created() });
      expect(problems(app)).toEqual([]);
      const [first, second] = app.charts.map((chart) =>
        Testing.synth(chart).map(({ kind, metadata }) => `${kind} ${metadata.name}`),
      );
      expect(first.filter((name) => /^(Serv.*Account|Persis)/.test(name))).toEqual([
        'PersistentVolumeClaim mnist-checkpoints',
        'ServiceAccount mnist-task',
      ]);
      expect(second).toEqual([
        'Service mnist-r8-task',
        'NetworkPolicy mnist-r8-task',
        'Job mnist-r8-task',
        'ConfigMap mnist-r8-tensorflow-access-record',
      ]);
      expect(Testing.synth(app.charts[1])[2].spec.template.spec.serviceAccountName).toBe('mnist-task');
    });

    test('shares only objects that do not contain the run, so that the next run does not change them', () => {
      const shared = (run: string) =>
        synth({ run, checkpoints: created() }).filter(({ kind }) =>
          ['ServiceAccount', 'PersistentVolumeClaim'].includes(kind),
        );
      expect(shared('r8')).toEqual(shared('r7'));
    });

    test('is refused with the same name', () => {
      expect(problems(together({}, {}))).toEqual([
        "b/mnist: name: got jobName 'mnist' and run 'r7' in research, which a/mnist already has, expected a unique name, because the names of all objects begin with it\n  fix: give one of them another run\n  or:  another jobName",
      ]);
    });

    test('is refused if it creates the claim with other properties', () => {
      expect(problems(together({ checkpoints: created() }, { run: 'r8', checkpoints: created(20) }))).toEqual([
        "b/mnist: PVC mnist-checkpoints: got different properties than in a/mnist, expected the same size and class, or a PVC that is created only once\n  fix: use the same values here\n  or:  Checkpoints.claim('mnist-checkpoints', { ... })",
      ]);
    });

    test('is refused if its stores need another cloud identity', () => {
      const eks = { platform: Platform.eks({ region: 'us-east-1', storageClass: 'gp3' }) };
      expect(
        problems(together({ ...eks, checkpoints: store('a') }, { ...eks, run: 'r8', checkpoints: store('b') })),
      ).toEqual([
        'b/mnist: ServiceAccount mnist-task: got a different cloud identity than in a/mnist, expected the same identity, because the pods of both use the same ServiceAccount\n  fix: use the same cloud identity for the stores of both\n  or:  give one of them another jobName',
      ]);
    });

    test('is refused if the names of their objects are equal by chance', () => {
      expect(problems(together({ jobName: 'a-b', run: 'c' }, { jobName: 'a', run: 'b-c' }))).toContain(
        'b/mnist: name: got Job research/a-b-c-task, which already exists as a/mnist/Job-a-b-c-task, expected unique names for objects of the same kind in a namespace\n  fix: give one of them another run\n  or:  another jobName',
      );
    });
  });

  test('is not deleted automatically when it has finished, because a GitOps tool would create it again', () => {
    expect(job().spec).not.toHaveProperty('ttlSecondsAfterFinished');
  });

  test('has consistent objects, and only existing claims are missing', () => {
    expect(
      structuralFindings(synth({ data: [{ name: 'images', store: SharedVolume.existing('images') }] }), {
        external: ['kept', 'images'],
        kubernetesMinor: 34,
      }),
    ).toEqual([]);
  });

  test('has an annotation that marks it after a patch', () => {
    const chart = new Chart(new App(), 'training', { namespace: 'research' });
    const training = new TrainingJob(chart, 'mnist', PROPS);
    training.object('Job', 'mnist-r7-task').addJsonPatch(JsonPatch.add('/metadata/annotations/team', 'search'));
    expect(Testing.synth(chart).find(({ kind }) => kind === 'Job').metadata.annotations).toMatchObject({
      'team': 'search',
      'cdk8s-data/patched': 'true',
    });
    expect(training.jobName).toBe('mnist-r7');
    expect(PlannedWorkload.findFor(training)!.mechanism.name).toBe('built-in objects');
  });
});

describe('failures', () => {
  test('the limit for failed pods is the number of attempts times the number of pods, because one failure stops all pods', () => {
    expect(job({ attempts: 5 }).spec.backoffLimit).toBe(15);
    expect(job({ attempts: 0 }).spec.backoffLimit).toBe(0);
  });

  test('evicted and stopped pods count as failures only if they filled the disk, and fatal exit codes end the job', () => {
    expect(job({ fatalExitCodes: [9] }).spec.podFailurePolicy.rules).toEqual([
      { action: 'Count', onExitCodes: { containerName: 'task', operator: 'In', values: [122] } },
      { action: 'Ignore', onPodConditions: [{ status: 'True', type: 'DisruptionTarget' }] },
      { action: 'Ignore', onExitCodes: { containerName: 'task', operator: 'In', values: [143] } },
      { action: 'FailJob', onExitCodes: { containerName: 'task', operator: 'In', values: [9, 126] } },
    ]);
  });

  test('interruptions of spot nodes have a budget in addition to attempts', () => {
    const limit = (change: Partial<TrainingJobProps>) =>
      job({ checkpoints: quick, ...change }).spec.backoffLimit / job().spec.completions;
    expect([
      limit({}),
      limit({ spot: true }),
      limit({ spot: true, interruptions: 5 }),
      limit({ spot: true, attempts: 0 }),
    ]).toEqual([3, 23, 8, 0]);
  });

  test('pods wait for each other until the start deadline', () => {
    expect(variables({})).toMatchObject({ RUN_START_SECONDS: '3600', RUN_PODS: String(job().spec.completions) });
    expect(variables({ startDeadline: Duration.minutes(20) }).RUN_START_SECONDS).toBe('1200');
  });

  test('/tmp is bounded, and caches can outlive the pods', () => {
    const { volumes, containers } = pod({
      cache: SharedVolume.existing('models'),
      temporaryStorage: Size.gibibytes(9),
    });
    expect(volumes).toEqual(
      expect.arrayContaining([
        { name: 'tmp', emptyDir: { sizeLimit: '9Gi' } },
        { name: 'cache', persistentVolumeClaim: { claimName: 'models' } },
      ]),
    );
    expect(containers[0].volumeMounts).toContainEqual({ name: 'cache', mountPath: '/cache' });
    expect(variables({ cache: SharedVolume.existing('models') }).XDG_CACHE_HOME).toBe('/cache');
  });

  test('Karpenter leaves nodes alone, but can drain those that are reclaimed', () => {
    const annotations = (change: Partial<TrainingJobProps>) =>
      job({ checkpoints: quick, ...change }).spec.template.metadata.annotations;
    expect(annotations({})).toMatchObject({ 'karpenter.sh/do-not-disrupt': 'true' });
    expect(annotations({ spot: true })?.['karpenter.sh/do-not-disrupt']).toBeUndefined();
  });

  test('the grace period is 30 s longer than a checkpoint takes', () => {
    expect(pod().terminationGracePeriodSeconds).toBe(70);
  });

  test('a last checkpoint that takes longer than a node drain waits is refused', () => {
    const checkpoints = Checkpoints.claim('kept', { every: Duration.minutes(30), takes: Duration.minutes(15) });
    expect(() => synth({ checkpoints })).toThrow(
      'the task pods have a grace period of 930 s (900 s for their last checkpoint), but a node drain on aks waits only 600 s [shutdown/drain-limit]',
    );
    expect(() =>
      synth({ checkpoints, platform: Platform.aks({ region: 'eastus', drainLimit: Duration.minutes(20) }) }),
    ).not.toThrow();
  });

  test('a job can have a deadline and can be suspended', () => {
    expect(job({ deadline: Duration.hours(1), suspended: true }).spec).toMatchObject({
      activeDeadlineSeconds: 3600,
      suspend: true,
    });
  });
});

describe('checkpoints', () => {
  test('can only be omitted if the risk is accepted', () => {
    expect(() => synth({ checkpoints: undefined })).toThrow(
      'the pods make no checkpoints, so the loss of one pod discards all work [checkpoint/durable]',
    );
    expect(() =>
      synth({
        checkpoints: undefined,
        acceptedRisks: [ALONE, Risk.accept(Rule.CHECKPOINT_DURABLE, 'a run takes ten minutes')],
      }),
    ).not.toThrow();
  });

  test('are in an object store that the pods access with a cloud identity', () => {
    const platform = Platform.eks({ region: 'eu-central-1', storageClass: 'gp3' });
    const objects = synth({
      platform,
      checkpoints: Checkpoints.store(
        ObjectStore.s3({ ...S3, path: 'teams', roleArn: 'arn:aws:iam::111122223333:role/training' }),
        TIMES,
      ),
    });
    expect(objects.find(({ kind }) => kind === 'ServiceAccount').metadata.annotations).toEqual({
      'eks.amazonaws.com/role-arn': 'arn:aws:iam::111122223333:role/training',
    });
    expect(objects.find(({ kind }) => kind === 'Job').spec.template.spec.containers[0].env).toEqual(
      expect.arrayContaining([
        { name: 'CHECKPOINT_DIR', value: 's3://models/teams/mnist/r7' },
        { name: 'AWS_REGION', value: 'eu-central-1' },
        { name: 'AWS_DEFAULT_REGION', value: 'eu-central-1' },
      ]),
    );
  });

  test.each<[string, any, Record<string, string>]>([
    [
      'Azure Data Lake Storage',
      ObjectStore.abfs({ account: 'shop', container: 'models', clientId: '12345678-90ab-cdef-1234-567890abcdef' }),
      {
        CHECKPOINT_DIR: 'abfss://models@shop.dfs.core.windows.net/mnist/r7',
        AZURE_STORAGE_ACCOUNT_NAME: 'shop',
      },
    ],
    ['Google Cloud Storage', ObjectStore.gcs({ bucket: 'models' }), { CHECKPOINT_DIR: 'gs://models/mnist/r7' }],
    [
      'an S3-compatible store',
      ObjectStore.s3Compatible({ bucket: 'models', endpoint: 'https://minio:9000', secretName: 'keys' }),
      {
        CHECKPOINT_DIR: 's3://models/mnist/r7',
        AWS_ENDPOINT_URL: 'https://minio:9000',
        AWS_ACCESS_KEY_ID: 'keys',
        AWS_SECRET_ACCESS_KEY: 'keys',
      },
    ],
  ])('can be in %s', (_, store, expected) => {
    expect(variables({ checkpoints: Checkpoints.store(store, TIMES) })).toMatchObject({
      ...expected,
      CHECKPOINT_EVERY_SECONDS: '600',
    });
  });

  test('of several pods are refused on a volume that only one node can mount', () => {
    const checkpoints = Checkpoints.store(
      SharedVolume.create(Size.gibibytes(1), { access: ClaimAccess.ONE_NODE }),
      TIMES,
    );
    expect(() => synth({ checkpoints })).toThrow(
      'only one node can mount the PVC mnist-checkpoints (ClaimAccess.ONE_NODE), but 3 pods share it [storage/shared]\n  fix: use a PVC with ClaimAccess.MANY_NODES',
    );
  });
});

describe('data', () => {
  test('is mounted read-only from a claim, and for an object store a variable contains the address', () => {
    const data = [
      { name: 'images', store: SharedVolume.existing('images') },
      { name: 'click-log', store: ObjectStore.gcs({ bucket: 'clicks', path: '2026' }) },
    ];
    expect(variables({ data })).toMatchObject({ DATA_IMAGES: '/data/images', DATA_CLICK_LOG: 'gs://clicks/2026' });
    expect(pod({ data }).containers[0].volumeMounts).toContainEqual({
      name: 'data-images',
      mountPath: '/data/images',
      readOnly: true,
    });
  });

  test('is also read-only in the volume source, so that the kubelet does not change the group of the files', () => {
    const data = [
      { name: 'images', store: SharedVolume.existing('images') },
      { name: 'before', store: SharedVolume.existing('kept') },
    ];
    const claims = pod({ data })
      .volumes.map(({ persistentVolumeClaim }: any) => persistentVolumeClaim)
      .filter(Boolean);
    expect(claims).toEqual([{ claimName: 'kept' }, { claimName: 'images', readOnly: true }]);
  });
});

describe('pods', () => {
  test('with accelerators have equal requests and limits, and tolerate the taints of their nodes', () => {
    const {
      containers: [{ resources }],
      tolerations,
    } = pod({ accelerators: Accelerator.nvidia({ perWorker: 2 }) });
    expect(resources.limits['nvidia.com/gpu']).toBe('2');
    expect(resources.requests['nvidia.com/gpu']).toBe('2');
    expect(tolerations).toContainEqual({ key: 'sku', operator: 'Equal', value: 'gpu', effect: 'NoSchedule' });
  });

  test('select a model and a topology by the labels of the platform', () => {
    const platform = Platform.gke({ region: 'us-central1' });
    const framework = TensorFlow.multiWorker({ workers: 2 });
    expect(
      pod({
        platform,
        framework,
        accelerators: Accelerator.tpu({ perWorker: 4, model: 'tpu-v6e-slice', topology: '2x4' }),
      }).nodeSelector,
    ).toEqual({
      'cloud.google.com/gke-tpu-accelerator': 'tpu-v6e-slice',
      'cloud.google.com/gke-tpu-topology': '2x4',
    });
    expect(
      pod({ platform, accelerators: Accelerator.nvidia({ perWorker: 1, model: 'nvidia-l4' }) }).nodeSelector,
    ).toEqual({ 'cloud.google.com/gke-accelerator': 'nvidia-l4' });
  });

  test('can have any number if each has a separate slice', () => {
    const accelerators = Accelerator.tpu({ perWorker: 4, model: 'tpu-v6e-slice', topology: '2x2' });
    expect(job({ platform: Platform.gke({ region: 'us-central1' }), accelerators }).spec.completions).toBe(3);
  });

  test('get the variables of the user', () => {
    expect(
      variables({
        pods: {
          environment: { EPOCHS: '30' },
          secretVariables: [{ name: 'TOKEN', secretName: 'registry', key: 'token' }],
        },
      }),
    ).toMatchObject({ EPOCHS: '30', TOKEN: 'registry' });
  });

  test('have the home folder /tmp, unless the user sets another one', () => {
    expect(variables()).toMatchObject({ HOME: '/tmp', USER: 'trainer' });
    expect(
      variables({
        pods: {
          environment: { HOME: '/dev/shm' },
          secretVariables: [{ name: 'USER', secretName: 'who', key: 'name' }],
        },
      }),
    ).toMatchObject({ HOME: '/dev/shm', USER: 'who' });
    expect(variables({ pods: { environment: { HOME: '/data' } } }).HOME).toBe('/data');
  });

  test('with accelerators have no tolerations on an unknown platform', () => {
    expect(pod({ platform: undefined, accelerators: Accelerator.amd({ perWorker: 1 }) })).not.toHaveProperty(
      'tolerations',
    );
  });

  test('run on interruptible nodes only with checkpoints that complete in time', () => {
    expect(pod({ spot: true, checkpoints: quick })).toMatchObject({
      nodeSelector: { 'kubernetes.azure.com/priority': 'spot' },
      tolerations: [
        { key: 'kubernetes.azure.com/scalesetpriority', operator: 'Equal', value: 'spot', effect: 'NoSchedule' },
      ],
    });
    expect(() => synth({ spot: true, checkpoints: undefined })).toThrow(
      'the task pods run on interruptible nodes, but store no checkpoint in an object store or on a shared volume [checkpoint/interruptible]',
    );
    expect(() => synth({ spot: true })).toThrow(
      'the task pods need 40 s for their last checkpoint, but aks removes the node after 30 s, so up to 600 s of work are lost each time [checkpoint/interruptible]',
    );
  });

  test('on spot nodes need faster checkpoints only if checkpoints are declared', () => {
    expect(() => synth({ spot: true, checkpoints: undefined })).toThrow(
      /on a shared volume \[checkpoint\/interruptible\]\n {2}fix: checkpoints: .*\n {2}or: {2}spot: false\n {2}or: {2}acceptedRisks: /,
    );
    expect(() => synth({ spot: true })).toThrow(
      'lost each time [checkpoint/interruptible]\n  fix: make checkpoints faster, and write takes: Duration.seconds(30)\n  or:  spot: false\n  or:  accept',
    );
  });

  test('prefer the node selector and the tolerations of the user', () => {
    const pods = {
      nodeSelector: { 'kubernetes.azure.com/priority': 'regular', 'team': 'a' },
      tolerations: [{ key: 'team' }],
    };
    expect(pod({ spot: true, checkpoints: quick, pods })).toMatchObject({
      nodeSelector: pods.nodeSelector,
      tolerations: [{}, { key: 'team', operator: 'Exists' }],
    });
  });

  test('have shared memory with the declared limit, or with that of the pod', () => {
    expect(pod().volumes).toContainEqual({ name: 'shm', emptyDir: { medium: 'Memory' } });
    expect(pod({ sharedMemory: Size.gibibytes(8) }).volumes).toContainEqual({
      name: 'shm',
      emptyDir: { medium: 'Memory', sizeLimit: '8Gi' },
    });
  });
});

describe('gangs', () => {
  test('without a queue need an accepted risk, because half of the pods could wait for the other half', () => {
    expect(() => synth({ acceptedRisks: [] })).toThrow(
      'the 3 pods can only work together, but no queue or scheduler starts all of them or none [gang/all-or-nothing]',
    );
    expect(() => synth({ acceptedRisks: [] })).toThrow(
      "\n  fix: queue: Kueue.existing({ version: '0.19.2' }).queue('research')\n  or:  acceptedRisks: ",
    );
  });

  test('do not include single pods or elastic nodes', () => {
    expect(() => synth({ acceptedRisks: [], framework: TensorFlow.multiWorker({ workers: 1 }) })).not.toThrow();
    expect(() =>
      synth({
        acceptedRisks: [],
        framework: PyTorch.distributed({ nodes: 3, elastic: { minNodes: 1 } }),
        command: ['torchrun', 'train.py'],
      }),
    ).not.toThrow();
  });

  test('need no accepted risk in a queue that starts all pods together', () => {
    const queue = new Line();
    expect(job({ acceptedRisks: [], queue }).metadata.labels.line).toBe('research');
    expect(queue.attached).toBe(1);
    expect(() => synth({ acceptedRisks: [], queue: new Line({ startsTogether: false }) })).toThrow(
      'gang/all-or-nothing',
    );
  });

  test('need no accepted risk with a controller that starts all pods together, which renders the same plan', () => {
    const plans: WorkloadPlan[] = [];
    const operator: ITrainingController = {
      operatorName: 'gangs',
      version: '1.0.0',
      namespaceName: 'gangs',
      _checkUsable: () => {},
      _renderer: () => ({
        name: 'Gangs 1.0.0',
        startsTogether: true,
        issuesCertificates: false,
        render: (scope, plan) => {
          plans.push(plan);
          return BUILTIN_RENDERER.render(scope, plan);
        },
      }),
    };
    expect(() => synth({ acceptedRisks: [], operator })).not.toThrow();
    const chart = new Chart(new App(), 'training', { namespace: 'research' });
    const { _plan: plan } = new TrainingJob(chart, 'mnist', { ...PROPS, operator: undefined });
    const common = ({ groups, acceptedRisks, components: [{ job: finish, ...component }], ...rest }: WorkloadPlan) => ({
      ...rest,
      component,
    });
    expect(common(plans[0])).toEqual(common(plan));
    // the default fatal exit codes apply only without a controller, because not all controllers support exit codes
    expect(plans[0].components[0].job).toEqual({ ...plan.components[0].job, fatalExitCodes: [] });
    expect(plans[0].groups[0].gangScheduler).toBe('Gangs 1.0.0');
  });

  test('accept connections on all ports from their own pods, and none from others', () => {
    const policy = synth().find(({ kind }) => kind === 'NetworkPolicy').spec;
    expect(policy.ingress).toEqual([{ from: [{ podSelector: policy.podSelector }] }]);
  });

  test('are refused in a queue that can not suspend Jobs', () => {
    expect(() => synth({ queue: new Line({ kinds: ['kubeflow.org/mpijob'] }) })).toThrow(
      'training/mnist: queue: got batch/job in research, a queue of line, expected a kind that line can suspend: kubeflow.org/mpijob',
    );
  });
});

describe('a training job is refused with', () => {
  const on = (platform: Platform, accelerators: Accelerator) => ({ platform, accelerators });
  const eks = Platform.eks({ region: 'us-east-1', storageClass: 'gp3' });
  const gke = Platform.gke({ region: 'us-central1' });

  test.each<[string, Partial<TrainingJobProps>, string]>([
    ['no run', { run: '' }, "training/mnist: run: got '', expected lower-case letters, digits and hyphens"],
    ['a run that is not valid at the end of a name', { run: 'R_7' }, "run: got 'R_7'"],
    [
      'a name that is too long with run, role and index',
      { run: `r${'7'.repeat(50)}` },
      'name of the last pod of the Job: got "mnist-r777',
    ],
    [
      'a name that is too long together with its run',
      { jobName: 'a'.repeat(63) },
      `fix: shorten "${'a'.repeat(63)}" to 53 characters or fewer beside its run "r7", such as "${'a'.repeat(53)}"`,
    ],
    ['no command', { command: [] }, 'command: got [], expected a list of strings with the program and its arguments'],
    ['an invalid image', { image: 'mnist:7 ' }, "image: got the image 'mnist:7 '"],
    ['no memory', { resources: {} }, 'resources.memory: got nothing, expected the memory of a worker'],
    ['a negative number of attempts', { attempts: -1 }, 'attempts: got -1, expected a whole number of 0 or more'],
    [
      'a deadline of less than a second',
      { deadline: Duration.millis(500) },
      'deadline: got 0.5 s, expected whole seconds, 1 or more\n  fix: deadline: Duration.seconds(1)',
    ],
    ['the user root', { user: 0 }, 'user: got 0, expected a whole number of 1 or more'],
    [
      'TPUs on another platform than GKE',
      on(eks, Accelerator.tpu({ perWorker: 4, model: 'x', topology: '2x2' })),
      'accelerators: got google.com/tpu on eks, expected a device that this platform has: nvidia.com/gpu, aws.amazon.com/neuron',
    ],
    [
      'Trainium on premises',
      on(Platform.onPrem(), Accelerator.neuron({ perWorker: 1 })),
      'accelerators: got aws.amazon.com/neuron on on-prem',
    ],
    [
      'a model on a platform without a label for it',
      on(eks, Accelerator.nvidia({ perWorker: 1, model: 'l4' })),
      "accelerators.model: got 'l4' of nvidia.com/gpu on eks, expected none",
    ],
    [
      'a model that is no valid value of a label',
      on(Platform.onPrem(), Accelerator.nvidia({ perWorker: 1, model: 'A 100' })),
      "Accelerator.nvidia: model: got 'A 100', expected a value of the node label nvidia.com/gpu.product",
    ],
    [
      'spot on a platform without known spot nodes',
      { platform: Platform.onPrem(), spot: true },
      'spot: got true on on-prem',
    ],
    [
      'data on a new claim, which is empty',
      { data: [{ name: 'images', store: SharedVolume.create(Size.gibibytes(1)) }] },
      'data.images.store: got a new PVC, expected an existing PVC',
    ],
    [
      'data with an invalid name',
      { data: [{ name: 'My Images', store: SharedVolume.existing('x') }] },
      "data.name: got 'My Images'",
    ],
    [
      'an identity of another cloud',
      {
        checkpoints: Checkpoints.store(
          ObjectStore.s3({ ...S3, roleArn: 'arn:aws:iam::111122223333:role/training' }),
          TIMES,
        ),
      },
      'identity of the stores: got eks.amazonaws.com/role-arn on aks, expected an identity that aks supports (azure.workload.identity/client-id), because the pods would otherwise have no access to the stores\n  fix: use a store in the cloud of aks\n  or:  a store with access keys',
    ],
    [
      'a new claim of a class for one node',
      { checkpoints: Checkpoints.create(Size.gibibytes(1), TIMES) },
      "the PVC mnist-checkpoints would stay pending, because the storage class managed-csi-premium (the default on aks) does not support ReadWriteMany [storage/shared]\n  fix: storageClass: 'azurefile-csi' or 'azurefile-csi-premium', which every cluster with the Azure Files driver has\n  or:  acceptedRisks: [Risk.accept(Rule.STORAGE_SHARED, 'why')]",
    ],
    [
      'more shared memory than memory',
      { sharedMemory: Size.gibibytes(65) },
      'sharedMemory: got 65 GiB of a worker with 64 GiB, expected at most the memory of a worker',
    ],
    [
      'workers that do not fill a slice',
      on(gke, Accelerator.tpu({ perWorker: 4, model: 'x', topology: '4x4' })),
      'accelerators.topology: got 4x4, a slice for 4 workers, in a job with 3, expected 4 workers, because a slice does not start',
    ],
    [
      'suspended and a queue, which would start it',
      { suspended: true, queue: Kueue.existing({ version: '0.19.2' }).queue('research') },
      'suspended: got true in research, a queue of kueue, expected only one of them, because kueue decides when work starts, and would start this job as soon as there is capacity\n  fix: remove suspended, and hold the job back with stopPolicy: Hold in the LocalQueue research',
    ],
    [
      'the same data twice',
      {
        data: [
          { name: 'a', store: SharedVolume.existing('x') },
          { name: 'a', store: SharedVolume.existing('x') },
        ],
      },
      'data: two entries have the name a',
    ],
    [
      'a variable that the job sets',
      { pods: { environment: { CHECKPOINT_DIR: '/tmp' } } },
      'environment variable CHECKPOINT_DIR of task: got "/tmp", expected "/checkpoints/mnist/r7", which the system needs',
    ],
    [
      'a variable that the framework sets',
      { pods: { environment: { TF_CONFIG: '{}' } } },
      'environment variable TF_CONFIG of task: the library already sets this variable in each pod\n  fix: remove TF_CONFIG from environment',
    ],
    [
      'stores in different regions',
      {
        checkpoints: Checkpoints.store(ObjectStore.s3(S3), TIMES),
        data: [{ name: 'a', store: ObjectStore.s3({ ...S3, region: 'us-east-1' }) }],
      },
      "AWS_REGION of the stores: got 'eu-central-1' and 'us-east-1', expected equal values, because the same pods access all stores",
    ],
  ])('%s', (_, change, text) => {
    expect(() => synth(change)).toThrow(text);
  });

  test.each<[string, () => unknown, string]>([
    [
      'no devices',
      () => Accelerator.nvidia({ perWorker: 0 }),
      'Accelerator.nvidia: perWorker: got 0, expected a whole number of 1 or more',
    ],
    [
      'an invalid topology',
      () => Accelerator.tpu({ perWorker: 4, model: 'x', topology: '16' }),
      "Accelerator.tpu: topology: got '16', expected two or three numbers with x between them\n  fix: topology: '2x4'",
    ],
    [
      'more chips in a machine than in the slice',
      () => Accelerator.tpu({ perWorker: 8, model: 'x', topology: '2x2' }),
      'Accelerator.tpu: perWorker: got 8 of the 4 chips of 2x2, expected the number of chips in each machine, which must divide the number in the slice\n  fix: perWorker: 4\n  or:  another topology',
    ],
    [
      'checkpoints that take longer than the time between them',
      () => Checkpoints.claim('kept', { every: Duration.seconds(10), takes: Duration.seconds(20) }),
      'Checkpoints.claim: takes: got 20 s for a checkpoint every 10 s',
    ],
    [
      'less than a second between checkpoints',
      () => Checkpoints.claim('kept', { every: Duration.millis(1), takes: Duration.millis(1) }),
      'Checkpoints.claim: every: got 0.001 seconds, expected 1 second or more',
    ],
    [
      'an invalid name of a claim',
      () => Checkpoints.claim('My Claim', TIMES),
      "SharedVolume.existing: claimName: got 'My Claim'",
    ],
  ])('%s', (_, declare, text) => {
    expect(declare).toThrow(text);
  });

  test('a chart without a namespace', () => {
    expect(() => new TrainingJob(new Chart(new App(), 'training'), 'mnist', PROPS)).toThrow(
      'training/mnist: namespace: got none',
    );
  });
});

import { App, Chart, Duration, Size, Testing } from 'cdk8s';
import {
  Accelerator,
  Checkpoints,
  ITrainingFramework,
  Platform,
  PyTorch,
  Risk,
  Rule,
  TrainingJob,
  TrainingJobProps,
} from '../../../src';
import { expectAcceptableError } from '../../risks';

const RISKS = [
  Risk.accept(Rule.GANG_ALL_OR_NOTHING, 'a test of ten'),
  Risk.accept(Rule.CHECKPOINT_DURABLE, 'a test of ten'),
];

function job(
  framework: ITrainingFramework,
  accelerators?: Accelerator,
  kubernetesVersion = '1.34',
  change: Partial<TrainingJobProps> = {},
): any {
  const chart = new Chart(new App(), 'training', { namespace: 'research' });
  new TrainingJob(chart, 'words', {
    run: 'r1',
    framework,
    image: 'words:1',
    command: ['torchrun', 'train.py'],
    resources: { memory: { limit: Size.gibibytes(1) } },
    accelerators,
    platform: Platform.onPrem({ kubernetesVersion }),
    acceptedRisks: RISKS,
    ...change,
  });
  return Testing.synth(chart).find(({ kind }) => kind === 'Job');
}

const variables = (made: any): Record<string, string> =>
  Object.fromEntries(
    made.spec.template.spec.containers[0].env
      .filter(({ name, value }: any) => value && !name.startsWith('RUN_'))
      .map(({ name, value }: any) => [name, value]),
  );

beforeEach(() => jest.spyOn(process.stderr, 'write').mockReturnValue(true));
afterEach(() => jest.restoreAllMocks());

test('variables for torchrun contain the number of nodes, the rank of the node and the address of the first node', () => {
  expect(variables(job(PyTorch.distributed({ nodes: 3, processesPerNode: 2 })))).toEqual({
    PET_NNODES: '3',
    PET_NPROC_PER_NODE: '2',
    PET_NODE_RANK: '$(JOB_COMPLETION_INDEX)',
    PET_MASTER_ADDR: 'words-r1-node-0.words-r1-node',
    PET_MASTER_PORT: '29500',
    PET_RDZV_CONF: 'timeout=1800',
    TRAINING_RUN: 'r1',
    HOME: '/tmp',
    PYTHONUNBUFFERED: '1',
    USER: 'trainer',
  });
});

test('each node has one process for each device, and one process without devices', () => {
  expect(
    variables(job(PyTorch.distributed({ nodes: 1 }), Accelerator.nvidia({ perWorker: 8 }))).PET_NPROC_PER_NODE,
  ).toBe('8');
  expect(variables(job(PyTorch.distributed({ nodes: 1 }))).PET_NPROC_PER_NODE).toBe('1');
});

test('Trainium can have more processes than devices, because each device has several cores', () => {
  const platform = Platform.eks({ region: 'us-west-2', storageClass: 'gp3' });
  const made = job(
    PyTorch.distributed({ nodes: 1, processesPerNode: 32 }),
    Accelerator.neuron({ perWorker: 16 }),
    undefined,
    { platform },
  );
  expect(variables(made).PET_NPROC_PER_NODE).toBe('32');
});

test('a command with one process per node needs no torchrun', () => {
  expect(variables(job(PyTorch.distributed({ nodes: 3 })))).toMatchObject({
    MASTER_ADDR: 'words-r1-node-0.words-r1-node',
    MASTER_PORT: '29500',
    RANK: '$(JOB_COMPLETION_INDEX)',
    WORLD_SIZE: '3',
    LOCAL_RANK: '0',
  });
});

test('with one process per node, Lightning gets a copy of the variable in which torchrun expects the rank of the node', () => {
  const copied = (processesPerNode: number) =>
    job(PyTorch.distributed({ nodes: 3, processesPerNode })).spec.template.spec.containers[0].env.find(
      ({ name }: any) => name === 'RUN_COPIES',
    )?.value;
  expect(copied(1)).toBe('NODE_RANK=PET_NODE_RANK');
  expect(copied(2)).toBeUndefined();
});

test("DeepSpeed's launcher is refused on several nodes, because it starts a separate training on each", () => {
  const command = ['deepspeed', '--num_gpus', '2', '--module', 'train', '--lr=1'];
  job(PyTorch.distributed({ nodes: 1 }), undefined, '1.34', { command });
  expect(process.stderr.write).not.toHaveBeenCalledWith(expect.stringContaining('separate training'));
  expect(() => job(PyTorch.distributed({ nodes: 2 }), undefined, '1.34', { command })).toThrow(
    "fix: command: ['torchrun', '-m', 'train', '--lr=1']",
  );
});

test("DeepSpeed's launcher is refused with checkpoints, because it does not pass SIGTERM on", () => {
  const command = ['deepspeed', 'train.py'],
    checkpoints = Checkpoints.claim('words', { every: Duration.minutes(10), takes: Duration.seconds(5) });
  job(PyTorch.distributed({ nodes: 1 }), undefined, '1.34', { command });
  expect(process.stderr.write).not.toHaveBeenCalledWith(expect.stringContaining('SIGTERM'));
  expectAcceptableError(
    (acceptedRisks) =>
      job(PyTorch.distributed({ nodes: 1 }), undefined, '1.34', { command, checkpoints, acceptedRisks }),
    /no last checkpoint is written/,
  );
});

test('accelerate launch gives a warning on several nodes, unless a shell passes the number of the node', () => {
  const nodes = PyTorch.distributed({ nodes: 2, processesPerNode: 2 });
  job(nodes, undefined, '1.34', {
    command: ['sh', '-c', 'exec accelerate launch --machine_rank $PET_NODE_RANK train.py'],
  });
  job(PyTorch.distributed({ nodes: 1, processesPerNode: 2 }), undefined, '1.34', {
    command: ['accelerate', 'launch', 'train.py'],
  });
  expect(process.stderr.write).not.toHaveBeenCalledWith(expect.stringContaining('--machine_rank'));
  job(nodes, undefined, '1.34', { command: ['accelerate', 'launch', 'train.py'] });
  expect(process.stderr.write).toHaveBeenCalledWith(expect.stringContaining('the same --machine_rank on all 2 nodes'));
});

describe('a launcher in a script on several nodes', () => {
  const declare = (script: string) =>
    job(PyTorch.distributed({ nodes: 2, processesPerNode: 2 }), undefined, '1.34', { command: ['bash', '-c', script] });

  test.each([
    [
      'cd /app && exec deepspeed --num_gpus 2 train.py --name "a b"',
      'fix: replace deepspeed and its own options with torchrun, as in "torchrun train.py ..."',
    ],
    ['mpirun -np 4 python train.py', 'the MPI launcher runs on each of the 2 nodes'],
  ])('is refused if it does not get the number of the node: %s', (script, text) => {
    expect(() => declare(script)).toThrow(text);
  });

  test('gives a warning if only its configuration can have the number of the node', () => {
    declare('accelerate launch --config_file fsdp.yaml train.py');
    expect(process.stderr.write).toHaveBeenCalledWith(
      expect.stringContaining('the same --machine_rank on all 2 nodes'),
    );
  });

  test.each([
    'exec deepspeed --no_ssh --hostfile hosts --node_rank $PET_NODE_RANK train.py',
    'pip install deepspeed accelerate && exec torchrun train.py --deepspeed zero.json',
    'accelerate env; exec torchrun train.py',
  ])('gives no warning if the nodes train together: %s', (script) => {
    declare(script);
    expect(process.stderr.write).not.toHaveBeenCalled();
  });
});

describe('a last checkpoint that takes longer than 30 seconds', () => {
  const made = (torchVersion?: string, command = ['torchrun', 'train.py']) =>
    job(PyTorch.distributed({ nodes: 2, torchVersion }), undefined, '1.34', {
      command,
      acceptedRisks: RISKS.slice(0, 1),
      checkpoints: Checkpoints.claim('words', { every: Duration.minutes(10), takes: Duration.seconds(40) }),
      platform: Platform.onPrem({ kubernetesVersion: '1.34', spotLabels: { spot: 'true' } }),
      spot: true,
    });

  test('torchrun waits for it, from PyTorch 2.12 on', () => {
    expect(variables(made('2.12')).TORCH_ELASTIC_SHUTDOWN_TIMEOUT).toBe('55');
    expect(process.stderr.write).not.toHaveBeenCalled();
  });

  test('is refused on interruptible nodes with an older version, and a warning if the version is not known', () => {
    expect(() => made('2.11.1')).toThrow(
      'the node pods need 40 s for their last checkpoint, but the launcher kills their processes after 30 s, so up to 600 s of work are lost each time [checkpoint/interruptible]',
    );
    expect(variables(made()).TORCH_ELASTIC_SHUTDOWN_TIMEOUT).toBe('55');
    expect(process.stderr.write).toHaveBeenCalledWith(
      expect.stringContaining('torchrun of PyTorch before 2.12 kills its processes after 30 s'),
    );
  });

  describe.each([
    [['sh', '-c', 'exec torchrun train.py']],
    [
      [
        'sh',
        '-c',
        'exec accelerate launch --num_processes $((PET_NNODES * PET_NPROC_PER_NODE)) --machine_rank $PET_NODE_RANK train.py',
      ],
    ],
    [
      [
        '/bin/bash',
        '-euo',
        'pipefail',
        '-c',
        'python prepare.py&&OPTIONS="-a -b" exec python3 -u -m torch.distributed.run train.py 2>&1',
      ],
    ],
    [['bash', '-lc', "# don't buffer\ncd /app\nexec env A=1 \\\n  /opt/bin/torchrun train.py # it's the last"]],
    [['uv', 'run', 'torchrun', 'train.py']],
    [['accelerate', 'launch', 'train.py']],
    [['python', '-m', 'accelerate.commands.launch', 'train.py']],
  ])('with the command %j', (command) => {
    const LOST = 'torchrun of PyTorch before 2.12 kills its processes after 30 s, so a last checkpoint of 40 s is lost';

    test('is refused with an older version', () => {
      expect(() => made('2.11', command)).toThrow(`${LOST}\n  fix: use PyTorch 2.12 or later`);
    });

    test('gives a warning if the version is not known', () => {
      made(undefined, command);
      expect(process.stderr.write).toHaveBeenCalledWith(
        expect.stringContaining(`${LOST} [training/last-checkpoint-lost]\n  fix: torchVersion: '2.12'`),
      );
    });

    test('is awaited from PyTorch 2.12 on', () => {
      expect(variables(made('2.12', command)).TORCH_ELASTIC_SHUTDOWN_TIMEOUT).toBe('55');
      expect(process.stderr.write).not.toHaveBeenCalled();
    });
  });

  test.each([
    [['sh', '-c', 'echo "no launcher; torchrun is not needed" && exec python train.py # or; torchrun train.py']],
    [['sh', 'start.sh', 'torchrun']],
    [['sh', '-c']],
    [['env']],
  ])('gives no warning without a launcher: %j', (command) => {
    made('2.11', command);
    expect(process.stderr.write).not.toHaveBeenCalled();
  });
});

describe('elastic nodes', () => {
  const elastic = PyTorch.distributed({ nodes: 6, elastic: { minNodes: 2, maxRestarts: 7 } });

  test('get the address of the first node, and the lowest and highest number of nodes', () => {
    const made = job(elastic);
    expect(variables(made)).toEqual({
      PET_NNODES: '2:6',
      PET_MAX_RESTARTS: '7',
      PET_NPROC_PER_NODE: '1',
      PET_RDZV_BACKEND: 'c10d',
      PET_RDZV_ENDPOINT: 'words-r1-node-0.words-r1-node:29400',
      PET_RDZV_ID: 'words-r1',
      PET_RDZV_CONF: 'join_timeout=1800',
      TORCH_DISABLE_SHARE_RDZV_TCP_STORE: '1',
      TRAINING_RUN: 'r1',
      HOME: '/tmp',
      PYTHONUNBUFFERED: '1',
      USER: 'trainer',
    });
    expect(made.spec).toMatchObject({ completions: 6, successPolicy: { rules: [{ succeededIndexes: '0' }] } });
  });

  test('are done when the first node is done, which needs Kubernetes 1.31', () => {
    expect(() => job(elastic, undefined, '1.30')).toThrow('got first with Kubernetes 1.30, expected Kubernetes 1.31');
  });

  test('have their lowest and highest number in the plan', () => {
    const chart = new Chart(new App(), 'training', { namespace: 'research' });
    const { _plan: plan } = new TrainingJob(chart, 'words', {
      run: 'r1',
      framework: elastic,
      image: 'words:1',
      command: ['torchrun'],
      resources: { memory: { limit: Size.gibibytes(1) } },
      platform: Platform.onPrem({ kubernetesVersion: '1.31' }),
    });
    expect(plan.components[0].ranks?.elastic).toEqual({ minReplicas: 2, maxReplicas: 6, restarts: 7 });
    expect(plan.groups[0]).toMatchObject({ copies: 6, servesWith: 2, maxRestarts: 3 });
  });
});

test.each<[string, () => unknown, string]>([
  [
    'no nodes',
    () => PyTorch.distributed({ nodes: 0 }),
    'PyTorch.distributed: nodes: got 0, expected a whole number of 1 or more',
  ],
  ['no processes', () => PyTorch.distributed({ nodes: 1, processesPerNode: 0 }), 'processesPerNode: got 0'],
  [
    'a lowest number that is larger than the highest',
    () => PyTorch.distributed({ nodes: 2, elastic: { minNodes: 3 } }),
    'PyTorch.distributed: elastic.minNodes: got 3 of 2 nodes, expected 2 or fewer\n  fix: nodes: 3\n  or:  minNodes: 2',
  ],
  [
    'a lowest number of 0',
    () => PyTorch.distributed({ nodes: 2, elastic: { minNodes: 0 } }),
    'elastic.minNodes: got 0',
  ],
  [
    'a negative number of restarts',
    () => PyTorch.distributed({ nodes: 2, elastic: { minNodes: 1, maxRestarts: -1 } }),
    'elastic.maxRestarts: got -1',
  ],
])('refused: %s', (_, declare, text) => {
  expect(declare).toThrow(text);
});

describe('the command', () => {
  const EIGHT = Accelerator.nvidia({ perWorker: 8 });
  const single = PyTorch.distributed({ nodes: 1 });
  const three = PyTorch.distributed({ nodes: 3 });
  const elastic = PyTorch.distributed({ nodes: 6, elastic: { minNodes: 2, maxRestarts: 7 } });
  const run =
    (framework: ITrainingFramework, command: string[], accelerators?: Accelerator, fatalExitCodes?: number[]) => () =>
      job(framework, accelerators, '1.34', { command, ...(fatalExitCodes && { fatalExitCodes }) });

  test.each<[string, () => unknown]>([
    ['python for one process', run(three, ['python', '-u', 'train.py'])],
    [
      'torchrun as a module',
      run(
        single,
        [
          '/usr/bin/python3.12',
          '-X',
          'faulthandler',
          '-m',
          'torch.distributed.run',
          '--nproc_per_node=gpu',
          'train.py',
        ],
        EIGHT,
      ),
    ],
    ['another launcher', run(single, ['accelerate', 'launch', 'train.py'], EIGHT)],
    ['a shell', run(single, ['sh', '-c', 'torchrun train.py'], EIGHT)],
    ['code as an argument', run(single, ['python', '-c', 'import train'], EIGHT)],
    ['python without arguments', run(single, ['python'], EIGHT)],
    [
      'arguments that agree with the declaration',
      run(
        three,
        ['torchrun', '--nnodes=3', '--nproc-per-node', '8', '--master_port=29500', 'train.py', '--nnodes=8'],
        EIGHT,
      ),
    ],
    [
      'arguments that the library does not set',
      run(three, ['torchrun', '--no-python', '--max-restarts=3', '--log-dir', '/tmp', '--', './train', '--nnodes=8']),
    ],
    ['--standalone for a single node', run(single, ['torchrun', '--standalone', 'train.py'], EIGHT)],
    ['fatal exit codes of torchrun and the kernel', run(three, ['torchrun', 'train.py'], undefined, [2, 127, 137])],
    ['a fatal exit code without torchrun', run(three, ['python', 'train.py'], undefined, [3])],
  ])('accepted: %s', (_, declare) => {
    expect(declare).not.toThrow();
  });

  test.each<[string, () => unknown, string]>([
    [
      'python for eight processes',
      run(single, ['python', '-u', 'train.py', '--epochs', '3'], EIGHT),
      "training/words: command: ['python', '-u', 'train.py', '--epochs', '3'] starts a single process on each node, but 8 processes per node need torchrun\n  fix: command: ['torchrun', 'train.py', '--epochs', '3']\n  or:  remove framework, so that one process has all accelerators",
    ],
    [
      'a module for eight processes',
      run(single, ['python', '-m', 'train'], EIGHT),
      "fix: command: ['torchrun', '-m', 'train']",
    ],
    [
      'python for elastic nodes',
      run(elastic, ['python', 'train.py']),
      "starts a single process on each node, but elastic nodes need torchrun\n  fix: command: ['torchrun', 'train.py']\n  or:  remove elastic",
    ],
    [
      'more processes than devices',
      run(
        PyTorch.distributed({ nodes: 1, processesPerNode: 8 }),
        ['torchrun', 'train.py'],
        Accelerator.nvidia({ perWorker: 1 }),
      ),
      'framework: each process needs a device, but processesPerNode is 8 and accelerators.perWorker is 1\n  fix: processesPerNode: 1\n  or:  remove it',
    ],
    [
      'another number of nodes',
      run(three, ['torchrun', '--nnodes', '8', 'train.py']),
      'command: the torchrun argument --nnodes=8 overrides the value that the library sets (3 or 3:3)\n  fix: remove the argument\n  or:  set nodes in PyTorch.distributed()',
    ],
    [
      'another address of the first node',
      run(three, ['torchrun', '--master_addr=foo', 'train.py']),
      'the torchrun argument --master-addr=foo overrides a setting of the library\n  fix: remove the argument',
    ],
    [
      'the same rank for all nodes',
      run(three, ['torchrun', '--node-rank=0', 'train.py']),
      'the torchrun argument --node-rank=0',
    ],
    [
      'another number of processes',
      run(single, ['torchrun', '--nproc-per-node=gpu', 'train.py']),
      'the torchrun argument --nproc-per-node=gpu',
    ],
    [
      '--standalone for several nodes',
      run(three, ['torchrun', '--standalone', 'train.py']),
      'the torchrun argument --standalone overrides a setting of the library',
    ],
    [
      'other numbers of elastic nodes',
      run(elastic, ['torchrun', '--nnodes=1:4', 'train.py']),
      'the torchrun argument --nnodes=1:4 overrides the value that the library sets (2:6)\n  fix: remove the argument\n  or:  set nodes and elastic.minNodes in PyTorch.distributed()',
    ],
    [
      'a rendezvous backend for nodes that are not elastic',
      run(three, ['torchrun', '--rdzv-backend=c10d', 'train.py']),
      'the torchrun argument --rdzv-backend=c10d',
    ],
    [
      'a fatal exit code that torchrun hides',
      run(three, ['torchrun', 'train.py'], undefined, [3]),
      "fatalExitCodes: exit code 3 can't identify a fatal error, because torchrun exits with 1 for every error of the trainer\n  fix: remove 3 from fatalExitCodes\n  or:  start the trainer with python instead of torchrun",
    ],
    [
      'the exit code of torchrun as a fatal one',
      run(elastic, ['torchrun', 'train.py'], undefined, [1]),
      "fatalExitCodes: exit code 1 can't identify a fatal error, because torchrun",
    ],
  ])('refused: %s', (_, declare, text) => {
    expect(declare).toThrow(text);
  });
});

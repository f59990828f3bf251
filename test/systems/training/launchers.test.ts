import { Duration } from 'cdk8s';
import { Checkpoints, PyTorchDistributedOptions, Jax, PyTorch, TensorFlow, TrainingJobProps } from '../../../src';
import { expectAcceptableError } from '../../risks';
import { declare, gang, warningsOf } from '../../workloads/training/declare';

const ONE_EACH = { nodes: 2 };
const TWO_EACH = { nodes: 2, processesPerNode: 2 };
const ELASTIC = { nodes: 2, elastic: { minNodes: 1 } };

function warnings(options: PyTorchDistributedOptions, line: string, change: Partial<TrainingJobProps> = {}): string {
  const risks = options.nodes > 1 && !options.elastic ? gang(options.nodes) : {};
  return warningsOf(() =>
    declare({ ...risks, framework: PyTorch.distributed(options), command: line.split(' '), ...change }),
  );
}

const asArgs = (line: string) => ({ command: undefined, args: line.split(' ') });
const inShell = (script: string) => ({ command: ['bash', '-c', script] });

test.each<[string, PyTorchDistributedOptions, string]>([
  [
    'trl sft --config sft.yaml',
    TWO_EACH,
    'command: trl sft can start accelerate launch, which gets the same --machine_rank on all 2 nodes, so they may not train together\n  fix: replace "trl sft" with "torchrun -m trl.scripts.sft"\n',
  ],
  ['/opt/bin/trl dpo', ELASTIC, 'with "torchrun -m trl.scripts.dpo"'],
  ['trl sft', ONE_EACH, 'fails with EADDRINUSE\n  fix: replace "trl sft" with "torchrun -m trl.scripts.sft"\n'],
  ['trl sft', { nodes: 1 }, 'fails with EADDRINUSE'],
  ['trl sft --accelerate_config zero3', TWO_EACH, 'and remove the options of Accelerate\n  or:  pass $PET_NODE_RANK'],
  ['uv run axolotl train lora.yml', TWO_EACH, 'fix: replace "axolotl train" with "torchrun -m axolotl.cli.train"'],
  ['axolotl train lora.yml -- --num_machines=2', ONE_EACH, 'the same --machine_rank'],
  ['accelerate launch --config_file two.yaml train.py', ONE_EACH, 'the same --machine_rank'],
  ['accelerate launch train.py', ELASTIC, 'the same --machine_rank'],
  ['autotrain --config llm.yml', TWO_EACH, 'fix: nodes: 1'],
  ['oumi distributed accelerate launch -m oumi train', ONE_EACH, 'the same --machine_rank'],
  ['oumi distributed torchrun -m oumi train', ONE_EACH, 'fix: replace "oumi distributed torchrun" with "torchrun"'],
  ['llamafactory-cli train sft.yaml', TWO_EACH, 'so each of the 2 nodes trains separately'],
])('%s with %j gets a warning', (line, options, warning) => expect(warnings(options, line)).toContain(warning));

test.each<[string, PyTorchDistributedOptions]>([
  ['trl sft --accelerate_config zero3', { nodes: 1, processesPerNode: 2 }],
  ['trl env', TWO_EACH],
  ['torchrun -m trl.scripts.sft --config sft.yaml', TWO_EACH],
  ['axolotl train lora.yml', ONE_EACH],
  ['axolotl train lora.yml --launcher torchrun', TWO_EACH],
  ['axolotl preprocess lora.yml', TWO_EACH],
  ['llamafactory-cli train sft.yaml', ONE_EACH],
])('%s with %j gets no warning', (line, options) => expect(warnings(options, line)).toBe(''));

test('a wrapper is found in a script, and gets no warning if the script passes the number of the node', () => {
  expect(warnings(TWO_EACH, '', inShell('axolotl preprocess a.yml && exec axolotl train a.yml'))).toContain(
    'fix: replace',
  );
  expect(warnings(TWO_EACH, '', inShell('exec trl sft --machine_rank $PET_NODE_RANK'))).toBe('');
});

test('launchers in args are found, because many entry points run their arguments', () => {
  expect(warnings(TWO_EACH, '', asArgs('trl sft'))).toContain('args: trl sft can start accelerate launch');
  expect(warnings(TWO_EACH, '', asArgs('python train.py'))).toContain("fix: args: ['torchrun', 'train.py']");
  expect(warnings(TWO_EACH, '', asArgs('accelerate launch --machine_rank=$(PET_NODE_RANK) train.py'))).toBe('');
  expect(warnings(TWO_EACH, '', asArgs('--epochs 3'))).toBe('');
});

test.each(['axolotl train a.yml', 'axolotl train a.yml --launcher=torchrun'])(
  '%s gets the warning of torchrun about a long last checkpoint',
  (line) => {
    const checkpoints = Checkpoints.claim('kept', { every: Duration.minutes(10), takes: Duration.seconds(40) });
    expect(warnings(ONE_EACH, line, { checkpoints })).toContain('after 30 s');
  },
);

describe('a command that starts no distributed training', () => {
  const script = (text: string, options: PyTorchDistributedOptions = TWO_EACH) => warnings(options, '', inShell(text));

  test.each<[string, PyTorchDistributedOptions, string]>([
    ['exec python train.py --output "$CHECKPOINT_DIR"', TWO_EACH, 'so the 2 nodes train separately'],
    [
      'pip install x && cd /app && python3 -u -m lm.train',
      TWO_EACH,
      'fix: replace python3 and its own options with torchrun, as in "torchrun -m lm.train ..."',
    ],
    [
      'set -eo pipefail; . /env.sh; LORA_RANK=8 python train.py 2>&1 | tee /tmp/log; echo done',
      TWO_EACH,
      'as in "torchrun train.py ..."',
    ],
    ['uv run ./train.py', ELASTIC, 'fix: put torchrun before ./train.py'],
    ['python train.py', { nodes: 1, processesPerNode: 8 }, 'starts a single process on each node, unless'],
  ])('gets a warning in a shell: %s', (text, options, warning) => expect(script(text, options)).toContain(warning));

  test.each<[string, PyTorchDistributedOptions, string]>([
    [
      'exec torchrun --standalone --nnodes=1 train.py',
      ONE_EACH,
      "don't train together\n  fix: remove --standalone --nnodes=1\n  or:  accept",
    ],
    ['torchrun --standalone train.py --name $HOSTNAME', ELASTIC, 'fix: remove --standalone\n  or:  accept'],
    ['python -m torch.distributed.run --nnodes 4 train.py', TWO_EACH, 'fix: remove --nnodes=4\n  or:  accept'],
    [
      'torchrun --node_rank 0 --master_addr=127.0.0.1 train.py',
      TWO_EACH,
      'fix: remove --node-rank=0 --master-addr=127.0.0.1\n  or:  accept',
    ],
    [
      'torchrun --rdzv_backend c10d --rdzv_endpoint="localhost:0" train.py',
      TWO_EACH,
      'fix: remove --rdzv-endpoint=localhost:0\n  or:  accept',
    ],
  ])('is refused in a shell: %s', (text, options, error) => expect(() => script(text, options)).toThrow(error));

  test.each<[string, PyTorchDistributedOptions]>([
    ['exec python train.py', ONE_EACH],
    ['exec torchrun train.py --standalone', TWO_EACH],
    ['torchrun -m lm.train', TWO_EACH],
    ['torchrun --standalone train.py', { nodes: 1, processesPerNode: 8 }],
    ['torchrun --nnodes=$PET_NNODES --node_rank=$PET_NODE_RANK --master_port=1234 train.py', TWO_EACH],
    ['torchrun --nnodes=1:2 train.py', ELASTIC],
    ['torchrun --rdzv_backend=c10d --rdzv_endpoint=$PET_MASTER_ADDR --node_rank=0 train.py', TWO_EACH],
    ['torchrun train.py && torchrun --standalone evaluate.py', TWO_EACH],
    ['torchrun train.py && python upload.py', TWO_EACH],
    ['./launch.sh && python upload.py', TWO_EACH],
    ['python prepare.py && tune run recipe', TWO_EACH],
    ['NODE_RANK=$PET_NODE_RANK python spawns_itself.py', TWO_EACH],
  ])('is not assumed for: %s', (text, options) => expect(script(text, options)).toBe(''));

  test.each<[string, Partial<TrainingJobProps>]>([
    ['args with torchrun', asArgs('torchrun --standalone train.py')],
    ['args for torchrun as the entry point', asArgs('--nproc_per_node=2 --standalone train.py')],
    ['args for a shell as the entry point', { command: undefined, args: ['-c', 'torchrun --standalone train.py'] }],
  ])('gets a warning with %s', (_, change) =>
    expect(warnings(TWO_EACH, '', change)).toContain('fix: remove --standalone'),
  );

  test.each<[string, Partial<TrainingJobProps>]>([
    ['args for a shell in command', { command: ['bash', '-c'], args: ['torchrun --standalone train.py'] }],
    ['a program before torchrun', { command: ['uv', 'run', 'torchrun', '--standalone', 'train.py'] }],
  ])('is refused with %s, unless the risk is accepted', (_, change) => {
    expectAcceptableError(
      (risks) => warnings(TWO_EACH, '', { ...change, acceptedRisks: [...gang(2).acceptedRisks!, ...risks] }),
      /fix: remove --standalone/,
    );
  });
});

test.each([Jax.distributed({ nodes: 2 }), TensorFlow.multiWorker({ workers: 2 })])(
  'torchrun in the job of another framework is refused, unless it has its own options',
  (framework) => {
    const script = (text: string) => warnings(ONE_EACH, '', { framework, ...inShell(text) });
    expect(() => script('torchrun train.py')).toThrow('fix: framework: PyTorch.distributed({ nodes: 2 })');
    expect(script('torchrun --nnodes $NODES --node_rank $JOB_COMPLETION_INDEX train.py')).toBe('');
  },
);

import { Duration } from 'cdk8s';
import { Checkpoints, DistributedOptions, PyTorch, TrainingJobProps } from '../../../src';
import { declare, gang, warningsOf } from '../../workloads/training/declare';

const ONE_EACH = { nodes: 2 };
const TWO_EACH = { nodes: 2, processesPerNode: 2 };
const ELASTIC = { nodes: 2, elastic: { minNodes: 1 } };

function warnings(options: DistributedOptions, line: string, change: Partial<TrainingJobProps> = {}): string {
  const risks = options.nodes > 1 && !options.elastic ? gang(options.nodes) : {};
  return warningsOf(() =>
    declare({ ...risks, framework: PyTorch.distributed(options), command: line.split(' '), ...change }),
  );
}

const asArgs = (line: string) => ({ command: undefined, args: line.split(' ') });
const inShell = (script: string) => ({ command: ['bash', '-c', script] });

test.each<[string, DistributedOptions, string]>([
  [
    'trl sft --config sft.yaml',
    TWO_EACH,
    'command: trl sft can start accelerate launch, which gets the same --machine_rank on all 2 nodes, so they may not train together. Replace "trl sft" with "torchrun -m trl.scripts.sft"\n',
  ],
  ['/opt/bin/trl dpo', ELASTIC, 'with "torchrun -m trl.scripts.dpo"'],
  ['trl sft', ONE_EACH, 'fails with EADDRINUSE. Replace "trl sft" with "torchrun -m trl.scripts.sft"\n'],
  ['trl sft', { nodes: 1 }, 'fails with EADDRINUSE'],
  ['trl sft --accelerate_config zero3', TWO_EACH, 'and remove the options of Accelerate, or pass $PET_NODE_RANK'],
  ['uv run axolotl train lora.yml', TWO_EACH, 'Replace "axolotl train" with "torchrun -m axolotl.cli.train"'],
  ['axolotl train lora.yml -- --num_machines=2', ONE_EACH, 'the same --machine_rank'],
  ['accelerate launch --config_file two.yaml train.py', ONE_EACH, 'the same --machine_rank'],
  ['accelerate launch train.py', ELASTIC, 'the same --machine_rank'],
  ['autotrain --config llm.yml', TWO_EACH, 'Write nodes: 1'],
  ['oumi distributed accelerate launch -m oumi train', ONE_EACH, 'the same --machine_rank'],
  ['oumi distributed torchrun -m oumi train', ONE_EACH, 'Replace "oumi distributed torchrun" with "torchrun"'],
  ['llamafactory-cli train sft.yaml', TWO_EACH, 'so each of the 2 nodes trains separately'],
])('%s with %j gets a warning', (line, options, warning) => expect(warnings(options, line)).toContain(warning));

test.each<[string, DistributedOptions]>([
  ['trl sft --accelerate_config zero3', { nodes: 1, processesPerNode: 2 }],
  ['trl env', TWO_EACH],
  ['torchrun -m trl.scripts.sft --config sft.yaml', TWO_EACH],
  ['axolotl train lora.yml', ONE_EACH],
  ['axolotl train lora.yml --launcher torchrun', TWO_EACH],
  ['axolotl preprocess lora.yml', TWO_EACH],
  ['llamafactory-cli train sft.yaml', ONE_EACH],
])('%s with %j gets no warning', (line, options) => expect(warnings(options, line)).toBe(''));

test('a wrapper is found in a script, and gets no warning if the script passes the number of the node', () => {
  expect(warnings(TWO_EACH, '', inShell('axolotl preprocess a.yml && exec axolotl train a.yml'))).toContain('Replace');
  expect(warnings(TWO_EACH, '', inShell('exec trl sft --machine_rank $PET_NODE_RANK'))).toBe('');
});

test('launchers in args are found, because many entry points run their arguments', () => {
  expect(warnings(TWO_EACH, '', asArgs('trl sft'))).toContain('args: trl sft can start accelerate launch');
  expect(warnings(TWO_EACH, '', asArgs('python train.py'))).toContain("Write args: ['torchrun', 'train.py']");
  expect(warnings(TWO_EACH, '', asArgs('accelerate launch --machine_rank=$(PET_NODE_RANK) train.py'))).toBe('');
  expect(warnings(TWO_EACH, '', asArgs('--epochs 3'))).toBe('');
});

test.each(['axolotl train a.yml', 'axolotl train a.yml --launcher=torchrun'])(
  '%s gets the warning of torchrun about a long last checkpoint, and no error',
  (line) => {
    const checkpoints = Checkpoints.claim('kept', { every: Duration.minutes(10), takes: Duration.seconds(40) });
    expect(warnings({ ...ONE_EACH, torchVersion: '2.6' }, line, { checkpoints })).toContain('after 30 s');
  },
);

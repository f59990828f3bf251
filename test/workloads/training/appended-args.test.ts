import { CONTROLLERS, declare, gang, templatesOf, warningsOf } from './declare';
import { PyTorch, TrainingJobProps } from '../../../src';

const ARGS = ['train.py', '--out=$(CHECKPOINT_DIR)'];

const containerOf = (change: Partial<TrainingJobProps>) => templatesOf(declare(change))[0].spec.containers[0];

test.each(CONTROLLERS)('args follow torchrun in a %s, where Kubernetes replaces their references', (_, operator) => {
  const command = ['torchrun', '--nproc_per_node=2', '--nnodes', '2'];
  const framework = PyTorch.distributed({ nodes: 2, processesPerNode: 2 });
  const printed = warningsOf(() => {
    for (const { spec } of templatesOf(declare({ ...gang(2), framework, operator, command, args: ARGS }))) {
      expect(spec.containers[0].command.slice(-4)).toEqual(command);
      expect(spec.containers[0].args).toEqual(ARGS);
    }
  });
  expect(printed).not.toMatch(/args:|command:/);
});

test.each(['torchrun', 'python train.py', 'python -m trainer', 'bash run.sh', '/bin/sh -c', 'tune run'])(
  'args follow %s',
  (line) => {
    const command = line.split(' ');
    const container = containerOf({ framework: undefined, command, args: ARGS });
    expect([container.command.slice(-command.length), container.args]).toEqual([command, ARGS]);
  },
);

test('the checks of a command include its args', () => {
  const framework = PyTorch.distributed({ nodes: 2 });
  expect(() => declare({ ...gang(2), framework, command: ['torchrun'], args: ['--standalone', 'train.py'] })).toThrow(
    'the torchrun argument --standalone overrides',
  );
  expect(() => declare({ command: ['python'], args: ['train.py', '$(OUTPUT_DIR)'] })).toThrow('fix: declare output');
});

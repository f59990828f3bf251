import { Duration, Size } from 'cdk8s';
import { declare, gang } from './declare';
import { Accelerator, Checkpoints, Network, Sweep, TrainingJobProps } from '../../src';

function warnings(change: Partial<TrainingJobProps>): string {
  const write = jest.spyOn(process.stderr, 'write').mockReturnValue(true);
  try {
    declare(change);
    return write.mock.calls.join('');
  } finally {
    write.mockRestore();
  }
}

const OVER_RDMA = { ...gang(2), accelerators: Accelerator.nvidia({ perWorker: 8 }), network: Network.rdma({ resource: 'rdma/ib', perWorker: 1 }) };
const sweep = Sweep.grid({ lr: ['0.1', '0.01'] });

test('a command in one string is refused with the list to write, but a path may contain a space', () => {
  expect(() => declare({ command: ['python train.py', '--fast'] })).toThrow("Write command: ['python', 'train.py', '--fast']");
  expect(warnings({ command: ['/my programs/train'] })).toBe('');
});

test.each<[string, Partial<TrainingJobProps>, string]>([
  ['a reference of Kubernetes in an argument', { command: ['python', 'train.py', '--out=$(CHECKPOINT_DIR)'] }, 'command: the trainer gets the text $(CHECKPOINT_DIR),'],
  ['a reference of a shell without one', { command: ['python', 'train.py', '$DATA_IMAGES/a'] }, 'Read DATA_IMAGES in the trainer'],
  ['a reference in a variable', { environment: { LOGS: '${CHECKPOINT_DIR}/logs' } }, 'environment: the trainer gets the text ${CHECKPOINT_DIR},'],
  ['a placeholder in a variable', { sweep, environment: { NAME: 'lr-{lr}' } }, 'environment.NAME: all trials get the text {lr}'],
  ['a variable that turns the network off', { ...OVER_RDMA, environment: { NCCL_IB_DISABLE: '1' } }, 'forbids NCCL to use the declared network'],
  ['a deadline beyond the next start', { schedule: '0 3 * * *', deadline: Duration.hours(72) }, 'the next one is due after 86400 s'],
])('%s gets a warning', (_, change, warning) => expect(warnings(change)).toContain(warning));

test.each<[string, Partial<TrainingJobProps>]>([
  ['a reference that a shell replaces', { command: ['/bin/bash', '-c', 'exec python train.py --out "$CHECKPOINT_DIR"'] }],
  ['other braces and dollar signs', { sweep, command: ['python', 'train.py', 'dir=${hydra.run}'], environment: { NAME: 'epoch-{epoch}' } }],
  ['a network with other variables', { ...OVER_RDMA, environment: { NCCL_IB_DISABLE: '0' } }],
  ['a deadline of one interval', { schedule: '0 3 * * *', deadline: Duration.hours(24) }],
])('%s gets no warning', (_, change) => expect(warnings(change)).toBe(''));

test('checkpoints with all options in the first argument name the size', () => {
  expect(() => Reflect.apply(Checkpoints.create, Checkpoints, [{ size: Size.gibibytes(1) }])).toThrow(/size: .*Size\./);
});

import { Duration } from 'cdk8s';
import { declare, gang } from './declare';
import { Accelerator, Network, PyTorch, Sweep, TrainingJobProps } from '../../../src';
import { expectAcceptableError } from '../../risks';

function warnings(change: Partial<TrainingJobProps>): string {
  const write = jest.spyOn(process.stderr, 'write').mockReturnValue(true);
  try {
    declare(change);
    return write.mock.calls.join('');
  } finally {
    write.mockRestore();
  }
}

const OVER_RDMA = {
  ...gang(2),
  accelerators: Accelerator.nvidia({ perWorker: 8 }),
  network: Network.rdma({ resource: 'rdma/ib', perWorker: 1 }),
};
const ELASTIC = {
  framework: PyTorch.distributed({ nodes: 3, elastic: { minNodes: 2 } }),
  command: ['torchrun', 'train.py'],
};
const sweep = Sweep.grid({ lr: ['0.1', '0.01'] });

test('a command in one string is refused with the list to write, and a script gets a shell', () => {
  expect(() => declare({ command: ['python train.py', '--fast'] })).toThrow(
    "fix: command: ['python', 'train.py', '--fast']",
  );
  expect(() => declare({ command: ['python a.py && python b.py'] })).toThrow(
    "fix: command: ['sh', '-c', 'python a.py && python b.py']",
  );
});

test.each<[string, Partial<TrainingJobProps>, string]>([
  [
    'a deadline beyond the next start',
    { schedule: '0 3 * * 1-5', deadline: Duration.hours(40) },
    'the next one is due after 86400 s',
  ],
  [
    'a pause beyond the deadline',
    { stalledAfter: Duration.hours(5), deadline: Duration.hours(1) },
    'always ends the job first',
  ],
  [
    'a short pause in an elastic job',
    { ...ELASTIC, stalledAfter: Duration.minutes(5) },
    'while they wait for a replacement',
  ],
])('%s gets a warning', (_, change, warning) => expect(warnings(change)).toContain(warning));

test.each<[string, Partial<TrainingJobProps>]>([
  [
    'a reference that a shell replaces',
    { command: ['/bin/ash', '-c', 'exec python train.py --out "$CHECKPOINT_DIR"'] },
  ],
  [
    'other braces and dollar signs',
    { sweep, command: ['python', 'train.py', 'dir=${hydra.run}'], pods: { environment: { NAME: 'epoch-{epoch}' } } },
  ],
  ['a network with other variables', { ...OVER_RDMA, pods: { environment: { NCCL_IB_DISABLE: '0' } } }],
  ['a deadline of one interval', { schedule: '0 3 * * *', deadline: Duration.hours(24) }],
])('%s gets no warning', (_, change) => expect(warnings(change)).toBe(''));

test.each<[string, Partial<TrainingJobProps>, RegExp]>([
  [
    'a path with arguments in one string',
    { command: ['./train.sh --fast'] },
    /fix: command: \['.\/train.sh', '--fast'\]/,
  ],
  [
    'a reference of a shell without one',
    { command: ['python', 'train.py', '$CHECKPOINT_DIR/a'] },
    /command: no shell replaces \$CHECKPOINT_DIR.*\n {2}fix: write \$\(CHECKPOINT_DIR\)/,
  ],
  [
    'a reference of a shell in a variable',
    { pods: { environment: { LOGS: '${CHECKPOINT_DIR}/logs' } } },
    /environment: no shell replaces \$\{CHECKPOINT_DIR\}/,
  ],
  ['a folder that the job lacks', { command: ['python', 'train.py', '$(DATA_IMAGES)'] }, /no variable DATA_IMAGES/],
  [
    'such a folder in a variable',
    { pods: { environment: { LOGS: '$(OUTPUT_DIR)/logs' } } },
    /environment: the job has no variable OUTPUT_DIR.*\n {2}fix: declare output/,
  ],
  [
    'a placeholder in a variable',
    { sweep, pods: { environment: { NAME: 'lr-{lr}' } } },
    /environment.NAME: all trials get the text \{lr\}/,
  ],
])('%s is refused, unless the risk is accepted', (_, change, error) => {
  expectAcceptableError((acceptedRisks) => declare({ ...change, acceptedRisks }), error);
});

test('a variable that turns the network off is refused', () => {
  expect(() => declare({ ...OVER_RDMA, pods: { environment: { NCCL_IB_DISABLE: '1' } } })).toThrow(
    'forbids NCCL to use the declared network',
  );
});

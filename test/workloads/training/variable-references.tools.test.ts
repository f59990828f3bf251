import { execFileSync } from 'child_process';
import { CONTROLLERS, declare, gang, templatesOf } from './declare';
import { PyTorch, Sweep, TensorFlow, TrainingJobProps } from '../../../src';
import { started } from '../../render/builtin/pods/kubelet';

const PRINT = ['sh', '-c', 'printf "%s|" "$LABEL" "$@"', 'print'];
/** Replaces the lookup of host names. Without it, the script would wait for the other pods. */
const ALL_PODS_FOUND = 'getent() { seq "$RUN_PODS"; }\n';

/** Runs the pod with the index 1, and returns its variable LABEL and its arguments. */
function run(change: Partial<TrainingJobProps>, appended: Record<string, string> = {}): string[] {
  const [container] = templatesOf(declare({ command: PRINT, ...change }))[0].spec.containers;
  const env = [...container.env, ...Object.entries(appended).map(([name, value]) => ({ name, value }))];
  const { words, variables } = started({ ...container, env }, { JOB_COMPLETION_INDEX: '1' });
  const [shell, ...args] = words.map((word) => (word.includes('getent ') ? ALL_PODS_FOUND + word : word));
  const output = execFileSync(shell, args, { env: { PATH: process.env.PATH, ...variables }, encoding: 'utf8' });
  return output.split('\n').at(-1)!.split('|').slice(0, -1);
}

test.each(['0.1', 'it\'s $(id) * "a\\n" `b` &', '', '@TRIAL_X@'])(
  "a trial's parameter %j reaches arguments and variables",
  (value) => {
    const pods = { environment: { LABEL: '$(NAME)/$(TRIAL_INDEX)', NAME: 'x=$(TRIAL_X)' } };
    const args = ['{x},$(TRIAL_X)', '$(NAME)', '$$(TRIAL_X)', '', '{y} *'];
    expect(run({ sweep: Sweep.grid({ x: ['other', value] }), pods, args })).toEqual([
      `x=${value}/1`,
      `${value},${value}`,
      `x=${value}`,
      '$(TRIAL_X)',
      '',
      '{y} *',
    ]);
  },
);

test("a variable of the pod's role is replaced", () => {
  const framework = TensorFlow.parameterServer({ workers: 1, parameterServers: 1 });
  const [, config] = run({ ...gang(3), framework, args: ['$(TF_CONFIG)'] });
  expect(JSON.parse(config).task.index).toBe(0);
});

describe('in a PyTorchJob, whose controller appends its variables', () => {
  const [, operator] = CONTROLLERS.find(([kind]) => kind === 'PyTorchJob')!;
  const props = { ...gang(2), framework: PyTorch.distributed({ nodes: 2 }), operator };
  const pods = { environment: { LABEL: 'node-$(PET_NODE_RANK)' } };

  test('a script replaces the references to them', () => {
    expect(run({ ...props, pods, args: ['$(NODE_RANK)'] }, { PET_NODE_RANK: '1' })).toEqual(['node-1', '1']);
  });

  test('an entry point gets them only in its arguments', () => {
    const entryPoint = { ...props, command: undefined, args: ['$(PET_NODE_RANK)'] };
    expect(() => templatesOf(declare({ ...entryPoint, pods }))).toThrow('fix: write $(PET_NODE_RANK) in the arguments');
    expect(templatesOf(declare(entryPoint))[0].spec.containers[0].args).toEqual(entryPoint.args);
  });
});

import { CONTROLLERS, declare, templatesOf } from './declare';
import { PyTorch } from '../../../src';

const setup = 'pip install -r requirements.txt';

test.each(CONTROLLERS)('%s: setup runs before the command', (_, operator) => {
  const [{ spec }] = templatesOf(declare({ operator, setup, framework: PyTorch.distributed({ nodes: 1 }) }));
  const [{ command, env }] = spec.containers;
  expect(env).toContainEqual({ name: 'RUN_SETUP', value: setup });
  expect(command[2]).toMatch(/# setup\.sh.*# run\.sh/s);
});

test('setup needs a command and a shell', () => {
  expect(() => declare({ setup, command: undefined, args: [] })).toThrow(/setup.*in command instead of args/s);
  expect(() => declare({ setup, shell: false })).toThrow(/setup.*remove shell/is);
  expect(() => declare({ setup: ' ' })).toThrow('fix: remove setup');
});

import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { Sandbox } from './sandbox';

let pod: Sandbox;
beforeEach(() => {
  pod = new Sandbox({
    WAIT_SECONDS: '60',
    PAUSE_SECONDS: '0.1',
    CURRENT_TASK: 'events-sync-1',
    CURRENT_FILE: 'current',
  });
  pod.environment.CURRENT_FILE = pod.path('current');
  newest('events-sync-1');
});
afterEach(() => pod.remove());

const newest = (job: string) => pod.write('current', job);
/** Writes tasks as shell text, and runs them. */
function run(tasks: Record<string, string>, more: Record<string, string> = {}) {
  for (const [name, text] of Object.entries(tasks)) {
    pod.write(`files/${name}.sh`, `echo ${name} >>'${pod.path('order')}'\n${text}\n`);
  }
  return pod.runBeside(['render/builtin/scripts'], 'tasks.sh', more, Object.keys(tasks));
}
const order = () => pod.read('order').trim().split('\n').join(' ');

test('tasks run one after the other, and each line of their output begins with the name of the task', () => {
  const { code, out } = run({ topics: 'echo made', users: 'echo known >&2' });
  expect([code, out, order()]).toEqual([0, 'topics: made\nusers: known\neverything is as declared\n', 'topics users']);
});

test('a task that waits does not block the others and prints its reason only once, and all tasks run again at the end', () => {
  const { code, out } = run({
    features: `echo waiting; [ "$(grep -c features '${pod.path('order')}')" -ge 3 ]`,
    topics: 'true',
  });
  expect([code, order()]).toEqual([0, 'features topics features features features topics']);
  expect(out.match(/waiting/g)).toHaveLength(1);
});

test('a refused task does not block the others, and the Job fails without a retry', () => {
  const { code, out } = run({ config: 'echo bad value; exit 3', topics: 'true' });
  expect([code, order()]).toEqual([3, 'config topics']);
  expect(out).toContain('config: bad value\n');
  expect(out).toContain('refused: config; see above. The other tasks are done');
});

test('a task that makes progress does not time out, and the others run meanwhile', () => {
  const { code } = run(
    {
      topics: `[ "$(grep -c topics '${pod.path('order')}')" -ge 2 ]`,
      rebalance: `sleep 1; [ "$(grep -c rebalance '${pod.path('order')}')" -ge 3 ] || exit 4`,
    },
    { WAIT_SECONDS: '1' },
  );
  expect([code, order()]).toEqual([0, 'topics rebalance topics rebalance rebalance topics rebalance']);
});

test('a Job without progress fails, so that Kubernetes runs it again', () => {
  const { code, out } = run({ topics: 'exit 1' }, { WAIT_SECONDS: '1' });
  expect(code).toBe(1);
  expect(out).toContain('gave up after 1 s');
});

test('a superseded Job runs no task, because it would undo the changes of the newer one', () => {
  newest('events-sync-2');
  const { code, out } = run({ topics: 'true' });
  expect([code, out, pod.has('order')]).toEqual([0, 'superseded by events-sync-2: nothing left to do\n', false]);
});

test('a Job that is superseded while it runs stops before its next task', () => {
  const { code } = run({ topics: `echo events-sync-2 >'${pod.path('current')}'`, users: 'true' });
  expect([code, order()]).toEqual([0, 'topics']);
});

test('the tasks run from a copy, because a mounted ConfigMap can change while the pod runs', () => {
  expect(run({ topics: `echo 'exit 9' >'${pod.path('files/users.sh')}'`, users: 'true' }).code).toBe(0);
});

test('a pod that is stopped lets the running task clean up', async () => {
  pod.write(
    'files/rebalance.sh',
    `. "$(dirname "$0")/task.sh"\ntrap 'echo cancelled; exit 143' TERM\ntouch '${pod.path('begun')}'\nPAUSE_SECONDS=60 pause\n`,
  );
  pod.runBeside(['render/builtin/scripts'], 'tasks.sh', {}, []);
  const job = spawn('bash', [pod.path('files/tasks.sh'), 'rebalance'], { env: pod.environment });
  let out = '';
  job.stdout.on('data', (text) => {
    out += text;
  });
  const ended = once(job, 'exit');
  while (!pod.has('begun')) {
    await new Promise((resolve) => {
      setTimeout(resolve, 20);
    });
  }
  job.kill('SIGTERM');
  expect((await ended)[0]).toBe(143);
  expect(out).toBe('rebalance: cancelled\n');
});

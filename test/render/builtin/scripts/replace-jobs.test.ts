import { Sandbox } from './sandbox';
import { jobReplacementStep } from '../../../../src/render/builtin/tasks/replace-jobs';
import { plan } from '../../../core/guarantees/plans';

const [A, B, C] = ['a', 'b', 'c'].map((digit) => `events-sync-${digit.repeat(10)}`);

let pod: Sandbox;
beforeEach(() => {
  pod = new Sandbox({ CURRENT_MAP: 'events-features-current', TASK_JOBS: 'component=sync', API_PAUSE_SECONDS: '0' });
  Object.assign(pod.environment, { API_DIR: pod.path('account'), CURRENT_FILE: pod.path('current') });
  pod.write('account/token', 'token');
  pod.write('account/namespace', 'orders');
  pod.write('deleted', '');
  pod.write('files/topics.sh', 'echo created');
});
afterEach(() => pod.remove());

/** Creates a program that answers like the API server. `current`: the Job that was applied last. */
function standIn(program: string, current: string, jobs: string[], status = 200): void {
  pod.write('current', current);
  pod.write('jobs', JSON.stringify({ items: jobs.map((name) => ({ metadata: { name } })) }));
  pod.command(`bin/${program}`, {
    run: `
      read -r method path _
      printf 'HTTP/1.0 ${status} Status\\r\\n\\r\\n'
      case "$method $path" in
        'GET '*/jobs?labelSelector=component=sync) cat '${pod.path('jobs')}' ;;
        'GET '*/configmaps/events-features-current) echo '{"data":{"name":"${current}"}}' ;;
        'DELETE '*?propagationPolicy=Background) path=\${path##*/}; echo "\${path%\\?*}" >>'${pod.path('deleted')}' ;;
      esac`,
  });
}

function run(own: string, current: string, jobs: string[], status = 200) {
  standIn('openssl', current, jobs, status);
  const outcome = pod.runBeside(['render/builtin/scripts'], 'tasks.sh', { CURRENT_TASK: own }, ['topics']);
  return { ...outcome, deleted: pod.read('deleted').split('\n').filter(Boolean) };
}

test('the Job of a changed declaration deletes the finished ones, so that a return to them runs them again', () => {
  expect(run(C, C, [A, B, C])).toMatchObject({
    code: 0,
    deleted: [A, B],
    out: expect.stringContaining('topics: created'),
  });
});

test('a Job that starts after its declaration was reverted deletes only itself, so that it runs when it is declared again', () => {
  const { deleted, out } = run(B, A, [A, B]);
  expect(deleted).toEqual([B]);
  expect(out).not.toContain('created');
});

test('Jobs with other names stay', () => {
  expect(run(A, A, [A, 'events-sync-by-hand', 'orders-sync-bbbbbbbbbb']).deleted).toEqual([]);
});

test('the tasks run with a warning if the API server refuses', () => {
  expect(run(B, B, [A, B], 403)).toMatchObject({
    code: 0,
    deleted: [],
    out: expect.stringMatching(/created[^]*warning: the Jobs of other|warning: the Jobs of other[^]*created/),
  });
});

test.each([
  ['lets the newest Job start', B, { code: 0, deleted: `${A}\n` }],
  ["keeps a reverted Job from running the engine's command", A, { code: 1, deleted: `${B}\n` }],
])("the init container of an engine's setup Job %s", (_, current, outcome) => {
  // `timeout` starts the shell that would open the connection.
  standIn('timeout', current, [A, B]);
  const { files, initCommand } = jobReplacementStep(plan(), 'sync');
  for (const { name, content } of files) pod.write(`files/${name}`, content);
  pod.write('init.sh', initCommand![2].replace('/etc/task/files', pod.path('files')));
  const { code } = pod.runFile('init.sh', { CURRENT_TASK: B });
  expect({ code, deleted: pod.read('deleted') }).toEqual(outcome);
});

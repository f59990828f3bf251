import { createHash } from 'node:crypto';
import { FlinkPod } from './flink';

/**
 * A mock replaces `curl` and returns the answers of Flink and of the API server. The answers of Flink 2.3.0 were
 * recorded on a real cluster.
 */
const JOB = '00000000b4c81ca80000000000000000';
const LOCATION = 's3://shop-flink/streams/fraud/savepoints/r8/savepoint-000000-4709e1f10e74';
const requestName = (number: number) => createHash('md5').update(`fraud-savepoint-r8 ${number}`).digest('hex');

const COMPLETED = `{"status":{"id":"COMPLETED"},"operation":{"location":"${LOCATION}"}}`;
const FAILED =
  '{"status":{"id":"COMPLETED"},"operation":{"failure-cause":{"class":"java.util.concurrent.CompletionException","stack-trace":"java.util.concurrent.CompletionException: a task is not running\\n\\tat x","serialized-throwable":"rO0A"}}}';
const IN_PROGRESS = '{"status":{"id":"IN_PROGRESS"},"operation":null}';
const state = (status: string) => `{"jobs":[{"id":"${JOB}","status":"${status}"}]}`;

let pod: FlinkPod;
beforeEach(() => {
  pod = new FlinkPod({
    NAMESPACE: 'streams',
    RECORD: 'fraud-savepoint-r8',
    REST: 'http://fraud-rest.streams.svc:8081',
    TARGET: 's3://shop-flink/streams/fraud/savepoints/r8',
    PAUSE_SECONDS: '0.01',
    WAIT_SECONDS: '100',
  });
  Object.assign(pod.environment, { JOB_ID: JOB, SERVICE_ACCOUNT_DIR: pod.path('account') });
  pod.write('account/token', 'the-token');
  plays({});
});
afterEach(() => pod.remove());

/**
 * Sets the answers for each kind of request, as `status text`. They are returned in this order, and the last one is
 * repeated. The address of a request defines its kind.
 */
function plays(answers: Partial<Record<'record' | 'make' | 'jobs' | 'look' | 'stop', string[]>>): void {
  const all = {
    record: ['404 {}'],
    make: ['201 {}'],
    jobs: [`200 ${state('RUNNING')}`],
    look: ['404 {}'],
    stop: ['202 {"request-id":"x"}'],
    ...answers,
  };
  for (const [kind, list] of Object.entries(all)) list.forEach((answer, i) => pod.write(`play/${kind}.${i}`, answer));
  pod.command('bin/curl', {
    run: [
      `cd '${pod.path('play')}'`,
      // The token is passed in a file.
      'for each in "$@"; do case $each in /dev/fd/*) cat "$each" >>token ;; esac; done',
      'kind=jobs',
      // The last argument is the address.
      'case ${!#} in */configmaps) kind=make ;; */configmaps/*) kind=record ;; */savepoints/*) kind=look ;; */stop) kind=stop ;; esac',
      'turn=$(cat "$kind.turn" 2>/dev/null || echo 0)',
      '[ -e "$kind.$((turn + 1))" ] && echo $((turn + 1)) >"$kind.turn"',
      'read -r status text <"$kind.$turn" || true',
      'while [ $# -gt 0 ]; do [ "$1" != --output ] || printf %s "$text" >"$2"; shift; done',
      '[ "$status" != 000 ] || exit 7',
      'printf %s "$status"',
      'exit 0',
    ].join('\n'),
  });
}

const stop = (more = {}) => pod.script('savepoint', [], more);
const calls = (of: string) => pod.calls().filter((call) => call.includes(of));

test('the job is stopped with one request, and a ConfigMap with the location of the savepoint is created', () => {
  plays({ look: ['404 {}', `200 ${IN_PROGRESS}`, `200 ${COMPLETED}`] });
  const { code, out } = stop();
  expect(out).toContain(`the job has stopped with the savepoint ${LOCATION}`);
  expect(code).toBe(0);
  expect(calls(`/jobs/${JOB}/stop`)).toHaveLength(1);
  expect(calls('/stop')[0]).toContain(
    `{"drain":false,"targetDirectory":"s3://shop-flink/streams/fraud/savepoints/r8","triggerId":"${requestName(1)}"}`,
  );
  expect(
    calls('/namespaces/streams/configmaps')
      .filter((call) => call.includes('--data'))
      .at(-1),
  ).toContain(`"immutable":true,"data":{"path":"${LOCATION}"}`);
});

test('the ConfigMap has no labels of the workload, so that GitOps tools do not delete it', () => {
  plays({ look: [`200 ${COMPLETED}`] });
  stop();
  expect(calls('/namespaces/streams/configmaps').filter((call) => call.includes('--data'))[0]).toContain(
    '"labels":{"app.kubernetes.io/managed-by":"cdk8s-data"}',
  );
});

test('Flink gets no request if the ConfigMap exists', () => {
  plays({ record: [`200 {"data":{"path":"${LOCATION}"}}`] });
  const { code, out } = stop();
  expect([code, out]).toEqual([0, `the savepoint is ${LOCATION}\n`]);
  expect(calls('8081')).toEqual([]);
});

test('a repeated run finds the savepoint of an interrupted run, and requests no second one', () => {
  plays({ look: [`200 ${COMPLETED}`], jobs: [`200 ${state('FINISHED')}`] });
  expect(stop().code).toBe(0);
  expect(calls('/stop')).toEqual([]);
});

test('a savepoint that failed is requested again with another ID', () => {
  plays({ look: ['404 {}', `200 ${FAILED}`, '404 {}', `200 ${COMPLETED}`] });
  const { code, out } = stop();
  expect(code).toBe(0);
  expect(out).toContain('the savepoint failed: java.util.concurrent.CompletionException: a task is not running\n');
  expect(calls('/stop').map((call) => /"triggerId":"(\w+)"/.exec(call)![1])).toEqual([requestName(1), requestName(2)]);
});

test('the script gives up after 20 savepoints that failed', () => {
  plays({ look: [`200 ${FAILED}`] });
  const { code, out } = stop();
  expect(code).toBe(1);
  expect(out).toContain('the savepoint failed: java.util.concurrent.CompletionException: a task is not running');
});

test.each(['CREATED', 'RESTARTING', 'FAILING'])('the script waits for a job that is %s', (status) => {
  plays({ jobs: [`200 ${state(status)}`, `200 ${state('RUNNING')}`], look: ['404 {}', '404 {}', `200 ${COMPLETED}`] });
  expect(stop().code).toBe(0);
  expect(calls('/stop')).toHaveLength(1);
});

test.each(['FINISHED', 'CANCELED', 'FAILED'])(
  'a job that is already %s cannot be stopped, and the Job does not retry',
  (status) => {
    plays({ jobs: [`200 ${state(status)}`] });
    const { code, out } = stop();
    expect(code).toBe(3);
    expect(out).toContain(`refused: the job is ${status}`);
  },
);

test.each([
  ['no leader', '000 '],
  ['a leader without a job', '200 {"jobs":[]}'],
  [
    'no elected leader',
    '503 {"errors":["Service temporarily unavailable due to an ongoing leader election. Please refresh."]}',
  ],
])('the script waits for a limited time if there is %s', (_, answer) => {
  plays({ jobs: [answer] });
  const { code, out } = stop({ WAIT_SECONDS: '1' });
  expect(code).toBe(1);
  expect(out).toContain('no savepoint after 1 s');
  expect(out.match(/waiting:/g)).toHaveLength(1);
});

test('the job is not stopped if the status of the savepoint is unknown', () => {
  plays({ look: ['500 {}'] });
  expect(stop({ WAIT_SECONDS: '1' }).code).toBe(1);
  expect(calls('/stop')).toEqual([]);
});

test('the error contains the location of the savepoint if the ConfigMap cannot be created', () => {
  plays({ look: [`200 ${COMPLETED}`], make: ['403 {}'] });
  const { code, out } = stop({ WAIT_SECONDS: '1' });
  expect(code).toBe(3);
  expect(out).toContain(
    `the job has stopped with the savepoint ${LOCATION}, but the API server answers 403 for the new ConfigMap fraud-savepoint-r8`,
  );
});

test('a ConfigMap that was created in the meantime is used', () => {
  plays({ record: ['404 {}', '200 {"data":{"path":"s3://b/other"}}'], look: [`200 ${COMPLETED}`], make: ['409 {}'] });
  const { code, out } = stop();
  expect(code).toBe(0);
  expect(out).toContain('the savepoint is s3://b/other');
});

test('a missing permission to read the ConfigMap is reported', () => {
  plays({ record: ['403 {}'] });
  const { code, out } = stop();
  expect(code).toBe(1);
  expect(out).toContain('If it is 403, the service account needs the permission to get it');
});

test('the token is not on a command line, and is not sent to Flink', () => {
  plays({ look: [`200 ${COMPLETED}`] });
  stop();
  expect(pod.calls().join('\n')).not.toContain('the-token');
  expect(pod.read('play/token')).toContain('Authorization: Bearer the-token');
  for (const call of calls('8081')) expect(call).not.toContain('--config');
});

describe('if the next run starts while the script waits for a job that does not run', () => {
  test('the script ends when that run has recorded its state', () => {
    plays({ jobs: ['000 ', `200 ${state('RUNNING')}`], record: ['404 {}', '200 {"data":{"path":"s3://b/chk-7"}}'] });
    expect(stop({ WAIT_SECONDS: '30' }).code).toBe(0);
    expect(calls('/stop')).toEqual([]);
  });

  test('its job is not stopped', () => {
    expect(stop({ JOB_ID: 'f'.repeat(32), WAIT_SECONDS: '1' }).out).toContain(`job ${JOB} belongs to another run`);
    expect(calls('/stop')).toEqual([]);
  });
});

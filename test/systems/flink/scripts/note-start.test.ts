import { FlinkPod } from './flink';

// test/systems/flink/histories has the runs that this library starts. These tests are about runs of 622ad5b, and about
// failures of the store.

const JOB = '00000000b4c81ca80000000000000000';
const NOTE = 'state/runs/fraud-leader-r8.start';

let pod: FlinkPod;
beforeEach(() => {
  pod = new FlinkPod({ PAUSE_SECONDS: '0', ENABLE_BUILT_IN_PLUGINS: 'flink-s3-fs-hadoop-2.3.0.jar' });
  pod.environment.SERVICE_ACCOUNT_DIR = pod.path('account');
  pod.write('member/files/config.yaml', '');
  pod.write('account/token', 'the-token');
  pod.write('account/namespace', 'streams');
});
afterEach(() => pod.remove());

const root = () => `file://${pod.path('state')}`;

/** Runs the script for a run whose ConfigMap has the path. */
function note(path: string, state = root()) {
  pod.command('bin/curl', {
    run: `while [ "$1" != --output ]; do shift; done; echo '{"data":{"path":"${path}"}}' >"$2"; printf 200`,
  });
  return pod.script('note-start', [state, '/streams/fraud.r8', JOB, 'fraud', 'fraud-leader-r8', 'fraud-savepoint-r8']);
}

test('the start of a run is written once', () => {
  note('s3://b/checkpoints/a/chk-1');
  note('s3://b/checkpoints/a/chk-2');
  expect(pod.read(NOTE)).toBe(`${JOB} s3://b/checkpoints/a/chk-1\n`);
});

test('a run that was stopped before the library wrote starts gets none, because it would hide its savepoint', () => {
  pod.write(`state/ha/job-result-store/streams/fraud.r8/${JOB}.json`, '{"result":{"application-status":"SUCCEEDED"}}');
  expect(note('s3://b/checkpoints/a/chk-1').code).toBe(0);
  expect(pod.has(NOTE)).toBe(false);
});

test('a checkpoint of the run itself does not count as its start', () => {
  expect(note(`${root()}/checkpoints/${JOB}/chk-7`).code).toBe(0);
  expect(pod.has(NOTE)).toBe(false);
});

test('in an object store Hadoop writes the start', () => {
  pod.command('bin/java', { when: '-put', run: `cat >'${pod.path('put')}'` });
  expect(note('s3://b/checkpoints/a/chk-1', 's3://b')).toMatchObject({ code: 0, out: '' });
  expect(pod.read('put')).toBe(`${JOB} s3://b/checkpoints/a/chk-1\n`);
  expect(pod.calls().pop()).toContain('FsShell -put -f -d - s3a://b/runs/fraud-leader-r8.start');
});

test.each(['put: Access Denied', "put: `s3a://b/runs': No such file or directory"])(
  'the worker starts with a warning after "%s"',
  (err) => {
    pod.command('bin/java', { when: '-put', err, code: 1 });
    expect(note('s3://b/checkpoints/a/chk-1', 's3://b')).toMatchObject({
      code: 0,
      out: expect.stringContaining("warning: the start of this run can't be written"),
    });
  },
);

import { chmodSync, existsSync, utimesSync } from 'node:fs';
import { FlinkPod } from './flink';
import { Answer } from '../../../render/builtin/scripts/sandbox';

/**
 * Runs keep-run.sh beside a worker that ends after the script has sent several requests. A mock replaces `curl` and
 * returns the answers of the API server. `timeout` fails, as if no leader answers. The results of jobs have the format
 * of Flink 2.3.0.
 */
const JOB = '00000000b4c81ca80000000000000000';
const OTHER_JOB = 'ffffffffcef3f54e0000000000000000';
const HA = '/streams/fraud.r8';
const NO_PODS = '200 {"kind":"PodList","apiVersion":"v1","metadata":{"resourceVersion":"7"},"items":[]}';
const POD =
  '200 {"kind":"PodList","apiVersion":"v1","metadata":{"resourceVersion":"7"},"items":[{"metadata":{"name":"fraud-leader-x7k2p"}}]}';

let pod: FlinkPod;
beforeEach(() => {
  pod = new FlinkPod({ PAUSE_SECONDS: '0.01' });
  Object.assign(pod.environment, { SERVICE_ACCOUNT_DIR: pod.path('account') });
  pod.write('account/token', 'the-token');
  pod.write('account/namespace', 'streams');
  pod.command('bin/timeout', { code: 1 });
  pod.write('calls', '');
  pod.command('flink/bin/taskmanager.sh', {
    run: `until (($(wc -l <'${pod.path('calls')}') > 12)); do sleep 0.01; done`,
  });
  plays({});
  // wait-for-state.sh and note-start.sh have their own tests
  pod.write(
    'bin/bash',
    '#!/bin/sh\ncase $1 in *wait-for-state.sh | *note-start.sh) exit 0 ;; esac\nexec /bin/bash "$@"\n',
  );
  chmodSync(pod.path('bin/bash'), 0o755);
});
afterEach(() => pod.remove());

/** Sets the answers for each kind of request. They are returned in this order, and the last one is repeated. */
function plays(answers: Partial<Record<'read' | 'create' | 'pods', string[]>>): void {
  const all = { read: ['404 {}'], create: ['201 {}'], pods: [NO_PODS], ...answers };
  for (const [kind, list] of Object.entries(all)) list.forEach((answer, i) => pod.write(`play/${kind}.${i}`, answer));
  pod.command('bin/curl', {
    run: [
      `cd '${pod.path('play')}'`,
      'case ${!#} in */configmaps) kind=create ;; */pods) kind=pods ;; *) kind=read ;; esac',
      'turn=$(cat "$kind.turn" 2>/dev/null || echo 0)',
      '[ -e "$kind.$((turn + 1))" ] && echo $((turn + 1)) >"$kind.turn"',
      'read -r status text <"$kind.$turn" || true',
      'while [ $# -gt 0 ]; do [ "$1" != --output ] || printf %s "$text" >"$2"; shift; done',
      'printf %s "$status"',
      'exit 0',
    ].join('\n'),
  });
}

const root = () => `file://${pod.path('state')}`;
const work = (record?: string) =>
  pod.script('start-worker', [root(), HA, JOB, 'fraud', 'fraud-leader-r8', ...(record === undefined ? [] : [record])]);
const created = () =>
  pod
    .calls()
    .filter((call) => call.includes('--data {'))
    .map((call) => /"path":"([^"]*)"/.exec(call)![1]);

/** Creates a complete checkpoint or savepoint. `second`: the time at which it was written. */
function state(folder: string, second: number): void {
  pod.write(`state/${folder}/_metadata`, '');
  utimesSync(pod.path(`state/${folder}/_metadata`), second, second);
}

/** Writes the start of another run into the history. */
function started(leaders: string, path: string, second: number): void {
  pod.write(`state/runs/${leaders}.start`, `${OTHER_JOB} ${path}\n`);
  utimesSync(pod.path(`state/runs/${leaders}.start`), second, second);
}

test('a run that goes back to a savepoint finds it in the store, if its ConfigMap is lost', () => {
  state('savepoints/r7/savepoint-1', 100);
  state('checkpoints/b/chk-10', 200);
  work('fraud-savepoint-r7');
  expect(created()).toEqual([`${root()}/savepoints/r7/savepoint-1`]);
});

describe('a run without a savepoint', () => {
  test('starts from the last checkpoint of all runs', () => {
    state('checkpoints/a/chk-99', 100);
    state('checkpoints/b/chk-9', 200);
    state('checkpoints/b/chk-10', 200);
    state('savepoints/r7/savepoint-1', 150);
    pod.write('state/checkpoints/b/chk-11/part', 'of a checkpoint that is not complete');
    const { out } = work('fraud-savepoint-r8');
    expect(created()).toEqual([`${root()}/checkpoints/b/chk-10`]);
    expect(out).toContain(`this run begins with ${root()}/checkpoints/b/chk-10`);
  });

  test('starts from the savepoint that stopped the previous run, if it was not recorded', () => {
    state('checkpoints/b/chk-10', 200);
    state('savepoints/r8/savepoint-1', 200);
    work('fraud-savepoint-r8');
    expect(created()).toEqual([`${root()}/savepoints/r8/savepoint-1`]);
  });

  test('starts where the previous run started, if that has no checkpoint', () => {
    state('checkpoints/faulty/chk-960', 200);
    started('fraud-leader-r7', 's3://b/checkpoints/good/chk-3', 200);
    work('fraud-savepoint-r8');
    expect(created()).toEqual(['s3://b/checkpoints/good/chk-3']);
  });

  test('starts from the checkpoint of a run that was taken over, although its start was written later', () => {
    state(`checkpoints/${OTHER_JOB}/chk-10`, 100);
    started('fraud-leader-r7', 's3://b/checkpoints/good/chk-3', 200);
    work('fraud-savepoint-r8');
    expect(created()).toEqual([`${root()}/checkpoints/${OTHER_JOB}/chk-10`]);
  });

  test('waits until all leaders of the previous run have ended, because they could complete another checkpoint', () => {
    plays({ pods: [POD, POD, NO_PODS] });
    state('checkpoints/b/chk-10', 200);
    const { out } = work('fraud-savepoint-r8');
    expect(out.match(/waiting until pod fraud-leader-x7k2p of the previous run has ended/g)).toHaveLength(1);
    expect(created()).toHaveLength(1);
    expect(pod.calls().filter((call) => call.endsWith('/pods'))).toHaveLength(3);
    expect(pod.calls().find((call) => call.endsWith('/pods'))).toContain(
      'app.kubernetes.io/instance=fraud,app.kubernetes.io/component=leader,job-name!=fraud-leader-r8',
    );
  });

  test.each([
    ['no answer', '000 '],
    ['a refusal', '403 {}'],
  ])('records nothing if the API server gives %s to the request for pods', (_, answer) => {
    plays({ pods: [answer] });
    state('checkpoints/b/chk-10', 200);
    expect(work('fraud-savepoint-r8').out).toContain('the API server answers');
    expect(created()).toEqual([]);
  });

  test('reports how to fix the declaration if no previous run has left any state', () => {
    expect(work('fraud-savepoint-r8').out).toContain("write restoreFrom: Savepoint.none('<new name>')");
    expect(created()).toEqual([]);
  });
});

test('the script needs no variables for folders, because pods have none', () => {
  delete pod.environment.MEMBER_DIR;
  delete pod.environment.FLINK_HOME;
  pod.command('bin/sleep', { run: 'kill $PPID' });
  state('checkpoints/b/chk-10', 200);
  pod.script('keep-run', [root(), HA, JOB, 'fraud', 'fraud-leader-r8', 'fraud-savepoint-r8']);
  expect(created()).toEqual([`${root()}/checkpoints/b/chk-10`]);
});

test('a run starts from its recorded savepoint, even if there are later checkpoints', () => {
  plays({ read: ['200 {"data":{"path":"s3://b/savepoint-1"}}'] });
  state('checkpoints/b/chk-10', 200);
  work('fraud-savepoint-r8');
  expect(created()).toEqual([]);
});

describe('the result of a job that ended', () => {
  const JOB_RESULT = `state/ha/job-result-store${HA}/${JOB}.json`,
    APPLICATION = `state/ha/application-result-store${HA}/${JOB}.json`;
  const ended = (job: string | undefined, application: string | undefined) => {
    if (job) {
      pod.write(
        JOB_RESULT,
        `{"result":{"id":"${JOB}","name":"fraud","application-status":"${job}","accumulator-results":{},"net-runtime":7},"version":1}`,
      );
    }
    if (application) {
      pod.write(
        APPLICATION,
        `{"result":{"application-id":"${JOB}","application-state":"${application}","application-name":"fraud"},"version":1}`,
      );
    }
  };
  const kept = () => [JOB_RESULT, APPLICATION].filter((file) => existsSync(pod.path(file)));

  test.each([
    ['main() failed', undefined, 'FAILED'],
    ['the savepoint could not be read', 'FAILED', 'FAILED'],
    ['the same on Flink 1.20', 'FAILED', undefined],
  ])('is deleted if the start failed, so that leaders try again: %s', (_, job, application) => {
    ended(job, application);
    expect(work().out).toContain('the last start of the job failed, and the leaders try again');
    expect(kept()).toEqual([]);
  });

  test.each([
    ['stopped with a savepoint', 'SUCCEEDED', 'FINISHED'],
    ['canceled', 'CANCELED', 'CANCELED'],
    ['stopped, after which main() failed', 'SUCCEEDED', 'FAILED'],
  ])('is kept if the job was %s, because a standby would run it again', (_, job, application) => {
    ended(job, application);
    work();
    expect(kept()).toEqual([JOB_RESULT, APPLICATION]);
  });

  test('is kept if the job had checkpoints, because another start would not use them', () => {
    ended('FAILED', 'FAILED');
    state(`checkpoints/${JOB}/chk-3`, 100);
    expect(work().out).toContain("write restoreFrom: Savepoint.named('<new name>')");
    expect(kept()).toHaveLength(2);
  });

  test('is kept while a leader answers', () => {
    pod.command('bin/timeout', { code: 0 });
    ended(undefined, 'FAILED');
    work();
    expect(kept()).toEqual([APPLICATION]);
  });

  test('of another run is kept', () => {
    pod.write('state/ha/application-result-store/streams/fraud/1.json', '{"result":{"application-state":"FAILED"}}');
    work();
    expect(pod.has('state/ha/application-result-store/streams/fraud/1.json')).toBe(true);
  });
});

describe('in an object store', () => {
  const [OLD, NEW] = ['a/chk-9', 'b/chk-2'].map((folder) => `s3a://b/checkpoints/${folder}/_metadata`);
  const RESULTS = ['job', 'application'].map((kind) => `s3a://b/ha/${kind}-result-store${HA}/${JOB}.json`);
  const MISSING = { code: 1, err: "ls: `s3a://b/savepoints/savepoint-*/_metadata': No such file or directory" };
  const FAILED_START = [
    { when: '-cat', out: '{"application-status":"FAILED"}' },
    { when: '-ls -C s3a://b/ha', out: `${RESULTS.join('\n')}\n` },
  ];
  const requests = (command: string) =>
    pod
      .calls()
      .filter((call) => call.includes(`FsShell ${command}`))
      .map((call) => call.replace(/.*FsShell /, ''));

  /** Runs a worker. `answers` are those of Hadoop's shell. */
  function inBucket(answers: Answer[], ...record: string[]) {
    pod.command('bin/java', ...answers);
    pod.write(
      'member/files/config.yaml',
      'fs.s3a.a: 1\ns3.b: "x&y"\ngs.c: 3\nazure.d: 4\nfs.azure.e: 5\nrest.port: 8081\n',
    );
    return pod.script('start-worker', ['s3://b', HA, JOB, 'fraud', 'fraud-leader-r8', ...record], {
      ENABLE_BUILT_IN_PLUGINS: 'flink-s3-fs-hadoop-2.3.0.jar',
    });
  }

  /** Lets the leaders answer the first probes, and ends the worker five probes later. */
  function leadersAnswer(probes: number): void {
    const count = `$(grep -c ^timeout '${pod.path('calls')}')`;
    pod.command('bin/timeout', { run: `exit $((${count} > ${probes}))` });
    pod.command('flink/bin/taskmanager.sh', { run: `until ((${count} > ${probes + 4})); do sleep 0.01; done` });
  }

  test('a run starts from the last checkpoint, and Hadoop gets the settings of the store', () => {
    inBucket(
      [
        { when: '-ls', out: `a line of a log\n${OLD}\n${NEW}\n`, ...MISSING },
        { when: '-stat', out: '1000\n2000\n' },
      ],
      'fraud-savepoint-r8',
    );
    expect(created()).toEqual(['s3://b/checkpoints/b/chk-2']);
    expect(
      [...pod.read('member/store/core-site.xml').matchAll(/<name>(.*)<\/name><value>(.*)<\/value>/g)].map(
        ([, name, value]) => `${name}=${value}`,
      ),
    ).toEqual(['fs.s3a.a=1', 'fs.s3a.b=x&amp;y', 'fs.gs.c=3', 'fs.azure.d=4', 'fs.azure.e=5']);
  });

  test.each<[string, Answer[]]>([
    [
      'Java is killed while it lists the checkpoints',
      [
        { when: '-ls', out: `${OLD}\n`, code: 137 },
        { when: '-stat', out: '1000\n' },
      ],
    ],
    [
      'the store refuses a part of the list',
      [
        { when: '-ls', out: `${OLD}\n`, code: 1, err: `${MISSING.err}\nls: Access Denied` },
        { when: '-stat', out: '1000\n' },
      ],
    ],
    [
      'a listed checkpoint is deleted',
      [
        { when: '-ls', out: `${OLD}\n${NEW}\n` },
        { when: '-stat', out: '2000\n', ...MISSING },
      ],
    ],
  ])('no older state is recorded if %s', (_, answers) => {
    inBucket(answers, 'fraud-savepoint-r8');
    expect(created()).toEqual([]);
  });

  test('both results of a failed start are deleted as soon as the leaders have exited', () => {
    leadersAnswer(2);
    inBucket([...FAILED_START, { when: '-ls', ...MISSING }]);
    expect(requests('-rm')[0]).toBe(`-rm -f -skipTrash ${RESULTS.join(' ')}`);
  });

  test('the results are kept if it is unknown whether the job had checkpoints', () => {
    leadersAnswer(2);
    expect(inBucket([...FAILED_START, { when: '-ls', code: 137 }]).out).toContain(
      'the request to the store failed: exit code 137',
    );
    expect(requests('-rm')).toEqual([]);
  });

  test('a short absence of the leaders starts no Java process beside a busy worker', () => {
    leadersAnswer(24);
    inBucket(FAILED_START);
    expect(
      pod
        .calls()
        .slice(0, 32)
        .filter((call) => call.startsWith('java')),
    ).toEqual([]);
  });
});

import { readFileSync, utimesSync } from 'node:fs';
import { FlinkPod } from './flink';

const JOB = 'a07c1e5e6f0b4c1d9d0e3f6a7b8c9d01',
  FORMER_JOB = 'b18d2f6f701c5d2eae1f407b8c9dae12';

let pod: FlinkPod;
let clock: number;
beforeEach(() => {
  pod = new FlinkPod({ ENABLE_BUILT_IN_PLUGINS: 'flink-s3-fs-hadoop-2.3.0.jar' });
  Object.assign(pod.environment, { SERVICE_ACCOUNT_DIR: pod.path('account'), CONFIG_DIR: pod.path('config') });
  pod.write('account/token', 'the-token');
  pod.write('account/namespace', 'streams');
  configMap(404, '{}');
  // the fifth pause ends the script, as the deletion of its pod would
  pod.command('bin/sleep', { run: `(($(grep -c ^sleep '${pod.path('calls')}') % 5)) || kill $PPID` });
  clock = Date.now() / 1000 - 100;
});
afterEach(() => pod.remove());

const root = () => `file://${pod.path('state')}`;

function configMap(status: number, text: string): void {
  pod.command('bin/curl', {
    when: `/configmaps/fraud-${JOB}-config-map`,
    run: `while [ "$1" != --output ]; do shift; done; echo '${text}' >"$2"; printf ${status}`,
  });
}

/** Creates a checkpoint or savepoint that is later than the others, and returns its path. */
function state(folder: string): string {
  pod.write(`state/${folder}/_metadata`, '');
  utimesSync(pod.path(`state/${folder}/_metadata`), ++clock, clock);
  return `${root()}/${folder}`;
}

/**
 * Runs the script with the configuration that the operator writes for Flink 2. `declared`: the path and the name in
 * `restoreFrom`.
 */
function guard(start?: string, declared: string[] = [], folder = root()) {
  const path = start === undefined ? '' : `  savepoint:\n    path: ${start}\n`;
  pod.write(
    'config/config.yaml',
    `$internal:\n  pipeline:\n    job-id: ${JOB}\nexecution:\n  target: kubernetes-application\n${path}s3:\n  path:\n    style:\n      access: 'true'\n`,
  );
  const { code, out } = pod.script('guard-leader', [folder, 'fraud', ...declared]);
  return { starts: code === 0, out };
}

describe('a leader starts', () => {
  test('with an empty store', () => {
    expect(guard()).toEqual({ starts: true, out: '' });
    expect(guard('s3://other/savepoint-1', ['s3://other/savepoint-1']).starts).toBe(true);
  });

  test('if its job has a checkpoint in its ConfigMap', () => {
    state(`checkpoints/${JOB}/chk-7`);
    configMap(200, '{"data":{"checkpointID-0000000000000000007":"rO0","counter":"8"}}');
    expect(guard().starts).toBe(true);
  });

  test('from the savepoint of an upgrade, as Flink spells its path', () => {
    state(`checkpoints/${FORMER_JOB}/chk-7`);
    expect(guard(state('savepoints/savepoint-b18d2f-1').replace('file://', 'file:')).starts).toBe(true);
  });

  test('from the last checkpoint, if it is declared', () => {
    const path = `${state(`checkpoints/${FORMER_JOB}/chk-7`)}/`;
    expect(guard(path, [path]).starts).toBe(true);
  });

  test('if the operator demands the checkpoint in the ConfigMap, because Flink fails without it', () => {
    state(`checkpoints/${JOB}/chk-7`);
    expect(guard('KUBERNETES_OPERATOR_LAST_STATE').starts).toBe(true);
  });

  test('if the check is switched off', () => {
    state(`checkpoints/${FORMER_JOB}/chk-7`);
    pod.environment.SKIP_STATE_CHECK = 'true';
    expect(guard().starts).toBe(true);
  });

  test("with a warning if the store can't be read, but the operator has taken a savepoint", () => {
    pod.command('bin/java', { err: 'ls: access denied', code: 1 });
    expect(guard('s3://b/savepoints/savepoint-1', [], 's3://b')).toEqual({
      starts: true,
      out: expect.stringContaining('warning'),
    });
    expect(pod.read('member/store/core-site.xml')).toContain(
      '<name>fs.s3a.path.style.access</name><value>true</value>',
    );
  });
});

describe('after the loss of the Kubernetes cluster, a leader waits', () => {
  test('instead of starting without state, and the advice in its log works', () => {
    const last = state(`checkpoints/${FORMER_JOB}/chk-7`);
    expect(guard()).toEqual({
      starts: false,
      out: expect.stringContaining(`write restoreFrom: Savepoint.at('${last}', '<new name>', { redeploy: true })`),
    });
    expect(guard(last, [last, 'r2']).starts).toBe(true);
  });

  test('instead of starting from the declared path again, also after that was removed from the program', () => {
    const old = state('savepoints/savepoint-1');
    state(`checkpoints/${FORMER_JOB}/chk-7`);
    expect([guard(old, [old]).starts, guard(old).starts]).toEqual([false, false]);
  });

  test('with the configuration of Flink 1.20', () => {
    const [old, last] = [state('savepoints/savepoint-1'), state(`checkpoints/${FORMER_JOB}/chk-7`)];
    const codes = [old, last].map((path) => {
      pod.write('config/flink-conf.yaml', `execution.savepoint.path: ${path}\n$internal.pipeline.job-id: ${JOB}\n`);
      return pod.script('guard-leader', [root(), 'fraud', path]).code;
    });
    expect(codes).toEqual([null, 0]);
  });

  test("while it can't read the store", () => {
    pod.command('bin/java', { err: 'ls: access denied', code: 1 });
    expect(guard(undefined, [], 's3://b')).toEqual({
      starts: false,
      out: expect.stringContaining('Give the ServiceAccount of the leaders access'),
    });
  });

  test('while the API server does not answer', () => {
    configMap(500, '{}');
    expect(guard().starts).toBe(false);
  });
});

describe('a run that replaces the state', () => {
  test('starts from an earlier state until it has a checkpoint', () => {
    const good = state('savepoints/savepoint-1');
    state(`checkpoints/${FORMER_JOB}/chk-960`);
    expect([guard(good, [good, 'r2']).starts, guard(good, [good, 'r2']).starts]).toEqual([true, true]);
    clock += 1000;
    const last = state(`checkpoints/${JOB}/chk-3`);
    expect(guard(good, [good, 'r2'])).toEqual({
      starts: false,
      out: expect.stringContaining(`Savepoint.at('${last}'`),
    });
  });

  test('with none gets a savepoint without operators', () => {
    state(`checkpoints/${FORMER_JOB}/chk-960`);
    expect(guard(`${root()}/runs/empty`, [`${root()}/runs/empty`, 'r2']).starts).toBe(true);
    expect(readFileSync(pod.path('state/runs/empty/_metadata'), 'hex')).toBe(`4960672d00000003${'00'.repeat(16)}`);
  });
});

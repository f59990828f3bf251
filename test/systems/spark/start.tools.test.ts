import { spawnSync } from 'node:child_process';
import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { driverOf, find, OPERATOR, python, report, sessions } from './declare';
import { BatchJob, Risk, Rule, StreamProcessor, TrainingFiles } from '../../../src';
import { started } from '../../render/builtin/pods/kubelet';

/**
 * Runs the command of a driver in a folder with stand-ins for wget, java and the image's entry point. They print their
 * arguments, and then run the variables HADOOP and PROGRAM.
 */
function run(work: BatchJob | StreamProcessor, environment: Record<string, string> = {}, wgetCode = 0) {
  const root = mkdtempSync(join(tmpdir(), 'spark-'));
  try {
    const standIns = {
      'wget': `printf '%s\\n' "$@" >${root}/request\nexit ${wgetCode}`,
      'java': `printf '%s\\n' "$@" >${root}/listing\neval "$HADOOP"`,
      'entrypoint.sh': 'printf \'%s\\n\' "time=$SCHEDULED_TIME$DAY" "$@"\neval "$PROGRAM"',
    };
    for (const [name, text] of Object.entries(standIns)) {
      writeFileSync(join(root, name), `#!/bin/bash\n${text}\n`, { mode: 0o755 });
    }
    writeFileSync(join(root, 'token'), 'secret');
    const cwd = join(root, 'workdir');
    mkdirSync(cwd);
    writeFileSync(join(cwd, 'main.py'), '');
    const {
      words: [shell, flag, script, ...words],
      variables,
    } = started(findDriver(work));
    const move = (text: string) =>
      text.replace(/\/var\/run\/secrets\/kubernetes.io\/serviceaccount|\/opt(?=\/entrypoint)|\/tmp/g, root);
    const env = {
      ...variables,
      WATCHED_FILES: move(variables.WATCHED_FILES ?? ''),
      PATH: `${root}:${process.env.PATH}`,
      POD_NAME: 'pod-1',
      SPARK_DRIVER_BIND_ADDRESS: '10.0.0.7',
      RUN_ID: '',
      ...environment,
    };
    const { stdout, stderr, status } = spawnSync(shell, [flag, move(script), ...words], { cwd, env, encoding: 'utf8' });
    const [request, template, listing] = ['request', 'executor.yaml', 'listing'].map((name) =>
      existsSync(join(root, name)) ? readFileSync(join(root, name), 'utf8') : '',
    );
    return { status, stderr, words: stdout.split('\n'), request, template, listing, variables };
  } finally {
    rmSync(root, { recursive: true });
  }
}

function findDriver(work: BatchJob | StreamProcessor) {
  return find(work, 'SparkApplication')?.spec.driver.template.spec.containers[0] ?? driverOf(work).container;
}

function start(...parameters: Parameters<typeof run>) {
  const result = run(...parameters);
  if (result.status !== 0) throw new Error(result.stderr);
  return result;
}

const accepting = (name: string) => ({
  acceptedRisks: [Risk.accept(Rule.DATA_INTEGRITY, 'it is only a demo').limitedTo(name)],
});
const RUNNERS = [
  ['without an operator', {}],
  ['on the operator', { operator: OPERATOR }],
] as const;

test('the driver starts with its address, its name and the template of its executors', () => {
  const { words, template, variables } = start(report());
  expect(words.slice(1, 4)).toEqual([
    'driver',
    '--conf=spark.driver.host=10.0.0.7',
    '--conf=spark.kubernetes.driver.pod.name=pod-1',
  ]);
  expect(template).toBe(variables.EXECUTOR_POD);
});

test('an IPv6 address gets brackets', () => {
  expect(start(report(), { SPARK_DRIVER_BIND_ADDRESS: 'fd00::7' }).words).toContain(
    '--conf=spark.driver.host=[fd00::7]',
  );
});

test('the driver of a schedule deletes only executors that have ended, because another run may be active', () => {
  const { request } = start(report({ schedule: '0 4 * * *' }));
  expect(request).toContain('Authorization: Bearer secret');
  expect(request).toMatch(
    /namespaces\/shop\/pods\?labelSelector=.*instance=report,.*component=executor&fieldSelector=status.phase!=Pending,status.phase!=Running\n/,
  );
});

test('the driver of a stream or a single run deletes all its earlier executors', () => {
  expect(start(report()).request).toMatch(/instance=report-r3,.*component=executor\n/);
  expect(start(sessions()).request).toMatch(/instance=sessions,.*component=executor\n/);
});

test('the driver also starts if it could not delete them', () => {
  expect(start(report(), {}, 4).words).toContain('driver');
});

test.each([
  ['a Job of the CronJob', 'report-driver-29538900', '2026-03-01T03:00:00Z'],
  ['a Job whose name ends with a date', 'report-driver-20260301', ''],
  ['a Job with another name', 'by-hand', ''],
])('the scheduled time of %s', (_, name, time) => {
  expect(start(report({ schedule: '0 3 * * *' }), { RUN_ID: name, TZ: 'Asia/Tokyo' }).words[0]).toBe(`time=${time}`);
});

describe('a reference to the scheduled time', () => {
  const job = () =>
    report({
      schedule: '0 3 * * *',
      application: python({ arguments: ['--time=$(SCHEDULED_TIME)', '$$(SCHEDULED_TIME)'] }),
      pods: { environment: { DAY: ', day of $(SCHEDULED_TIME)' } },
    });

  test('is replaced in arguments and variables', () => {
    const { words } = start(job(), { RUN_ID: 'report-driver-29538900' });
    expect(words[0]).toBe('time=2026-03-01T03:00:00Z, day of 2026-03-01T03:00:00Z');
    expect(words.slice(-3, -1)).toEqual(['--time=2026-03-01T03:00:00Z', '$(SCHEDULED_TIME)']);
  });

  test('fails a Job whose name has no time', () => {
    expect(() => start(job(), { RUN_ID: 'by-hand' })).toThrow(
      'SCHEDULED_TIME: is not set, but the program refers to it',
    );
  });
});

describe.each(RUNNERS)('a stream %s', (_, runner) => {
  const folder = 's3a://shop-spark/shop/sessions/checkpoints';
  const random = `${folder}/0b6c1c52-7d0e-4a53-9a53-6f1d2f3c4b5a`;
  const listing = (...lines: string[]) => ({ HADOOP: `printf '%s\\n' 'WARN no native library' ${lines.join(' ')}` });

  test.each([
    ['alone', [random]],
    ['beside a named one', [random, `${folder}/totals`]],
  ])('does not start again after an unnamed query has run %s', (_name, folders) => {
    const { status, stderr, words } = run(sessions(runner), listing(...folders));
    expect({ status, words }).toEqual({ status: 1, words: [''] });
    expect(stderr).toContain(`${random}\nGive each query a queryName`);
  });

  test.each([
    ['with a named query', listing(`${folder}/totals`)],
    ['for the first time', { HADOOP: `echo "ls: ${folder}: No such file or directory" >&2; exit 1` }],
  ])('starts %s', (_name, environment) => {
    expect(run(sessions(runner), environment)).toMatchObject({ status: 0, stderr: '' });
  });

  test('starts and says so if it could not list its checkpoints', () => {
    expect(start(sessions(runner), { HADOOP: 'echo denied; exit 1' }).stderr).toContain('denied\ncould not look');
  });

  test("lists its checkpoints with Spark's settings for Hadoop", () => {
    const application = python({ config: { 'spark.hadoop.fs.s3a.user.agent.prefix': 'a b' } });
    const { listing: words } = start(sessions({ ...runner, application }));
    expect(words).toContain('\n-Dfs.s3a.user.agent.prefix=a b\n');
    expect(words.split('\n').slice(-4, -1)).toEqual(['-ls', '-C', folder]);
  });

  test('starts with unnamed queries if that risk is accepted', () => {
    expect(run(sessions({ ...runner, ...accepting('unnamed query') }), listing(random)).status).toBe(0);
  });
});

describe.each(RUNNERS)('a batch job %s', (_, runner) => {
  const withFiles = { application: python({ files: [TrainingFiles.fromTexts({ 'main.py': '' })], file: 'main.py' }) };
  // The clock of file systems advances in steps.
  const writing = (path: string, code = 0) => ({
    PROGRAM: `sleep 0.05; install -D /dev/null '${path}'; exit ${code}`,
  });

  test.each([
    ['a model in its working directory', withFiles, 'target/my model.bin'],
    ["Spark's output elsewhere in its pod", withFiles, '../out/_SUCCESS'],
    ["Spark's output, with a program in the image", {}, 'target/_SUCCESS'],
  ])('fails and names %s', (_name, props, path) => {
    const { status, stderr } = run(report({ ...runner, ...props }), writing(path));
    expect(status).toBe(126);
    expect(stderr).toContain(`${path.replace('..', '')}\nWrite to a store`);
    expect(stderr).not.toContain('main.py');
  });

  test.each([
    ['compiled modules', withFiles, 'lib/__pycache__/udfs.pyc'],
    ['temporary files', withFiles, '../spark-1/block'],
    ['a model whose loss is accepted', { ...withFiles, ...accepting('local files') }, 'model.bin'],
  ])('succeeds with %s', (_name, props, path) => {
    expect(run(report({ ...runner, ...props }), writing(path)).status).toBe(0);
  });

  test('keeps the exit code of a program that has failed', () => {
    expect(run(report({ ...runner, ...withFiles }), writing('model.bin', 3)).status).toBe(3);
  });

  test('passes SIGTERM to the program, and waits for its end', () => {
    const PROGRAM = `trap 'sleep 0.1; exit 7' TERM; sleep 0.2; kill -TERM $PPID; for _ in {1..100}; do sleep 0.1; done`;
    expect(run(report(runner), { PROGRAM }).status).toBe(7);
  });
});

import { execFileSync } from 'node:child_process';
import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { Duration } from 'cdk8s';
import { MODELS, Stores } from './pod';
import { Checkpoints, Risk, Rule } from '../../../../src';
import { recordOf } from '../../cluster/scripts/installation';
import { TIMES } from '../declare';

jest.setTimeout(120_000);
const FOLDER = 'models/words/r1';
const FOREVER = 'while :; do sleep 0.1; done';
let stores: Stores;

const taking = (seconds: number) => ({
  checkpoints: Checkpoints.store(MODELS, { every: Duration.hours(1), takes: Duration.seconds(seconds) }),
  localCopy: true,
});
const SLOW = taking(3600);
const FAST = taking(1);

beforeEach(() => {
  stores = new Stores();
  stores.write(`${FOLDER}/1/model`, 'first');
});
afterEach(() => stores.remove());

describe('data', () => {
  const data = (folder: string) => ({ data: [{ name: 'text', store: MODELS, folder, localCopy: true }] });

  test('is in a local folder', async () => {
    stores.write('models/all texts/a.txt', 'words');
    expect(await stores.run('cat "$DATA_TEXT/a.txt"', data('all texts'))).toEqual({ code: 0, log: 'words' });
  });

  test('without objects stops the pod before it trains', async () => {
    const pod = await stores.run('true', data('mistyped'));
    expect(pod).toEqual({ code: 1, log: expect.stringContaining('models/mistyped has no objects') });
  });
});

describe('checkpoints', () => {
  const ROTATE = 'cd "$CHECKPOINT_DIR"; mkdir 2; printf second > 2/model; rm -r 1';
  const listed = async () => (await stores.run('cd "$CHECKPOINT_DIR"; cat */model', SLOW)).log;

  test('are stored while the trainer runs and a log grows', async () => {
    const trainer = `${ROTATE}; until [ ! -e "$BUCKETS/${FOLDER}/1/model" ]; do date >> train.log; sleep 0.1; done; exit 9`;
    expect((await stores.run(trainer, FAST)).code).toBe(9);
    expect(stores.read(FOLDER)).toEqual({ '2/model': 'second', 'train.log': expect.any(String) });
  });

  test('are stored from a trainer that never rests, while it has no file open', async () => {
    const checkpoints = Checkpoints.store(MODELS, { every: Duration.seconds(1), takes: Duration.seconds(1) });
    const save = '{ printf sec; sleep 0.3; printf ond; } > "$CHECKPOINT_DIR/1/model"';
    const trainer = `while [ "$(cat "$BUCKETS/${FOLDER}/1/model")" = first ]; do ${save}; sleep 0.6; done; exit 9`;
    expect((await stores.run(trainer, { checkpoints, localCopy: true })).code).toBe(9);
    expect(stores.read(FOLDER)).toEqual({ '1/model': 'second' });
  });

  test('of a trainer that never rests are not stored in a short pause between their files', () => {
    const script = join(__dirname, '../../../../src/workloads/training/scripts/watch-checkpoints.sh');
    // Each look has the seconds for which the upload is overdue, and those since the last change.
    const looks = ['-100:55', '-70:3', '-30:40', '1:5', '10:15', '20:25'];
    const watch = `. "$0"; RUN_CHECKPOINT_SECONDS=60; has_rested() { false; }
      for look; do rest=\${look#*:}; ! seems_complete "\${look%:*}" || echo "$look"; done`;
    expect(execFileSync('sh', ['-c', watch, script, ...looks], { encoding: 'utf8' })).toBe('20:25\n');
  });

  test('are stored when the trainer has succeeded', async () => {
    expect((await stores.run(ROTATE, SLOW)).code).toBe(0);
    expect(stores.read('models/words')).toEqual({
      'r1/2/model': 'second',
      [`.r1/owners/${recordOf('training.research.words')}`]: expect.any(String),
    });
  });

  test.each([
    ['is stopped', `echo writes; ${FOREVER}`, 143],
    ['crashes', 'exit 1', 1],
  ])('stay as they were if the trainer %s while it writes', async (_, end, code) => {
    const trainer = `cd "$CHECKPOINT_DIR"; printf sec > 1/model; ${end}`;
    expect((await stores.run(trainer, SLOW, { stopAt: 'writes' })).code).toBe(code);
    expect(stores.read(FOLDER)).toEqual({ '1/model': 'first' });
  });

  test('include the one that the trainer writes after SIGTERM', async () => {
    const trainer = `trap '${ROTATE}; exit 143' TERM; sleep 3; echo trains; ${FOREVER}`;
    expect((await stores.run(trainer, FAST, { stopAt: 'trains' })).code).toBe(143);
    expect(stores.read(FOLDER)).toEqual({ '2/model': 'second' });
  });

  test.each([
    ['copy', 'first'],
    ['rcat', 'first'],
    ['moveto', 'second'],
    ['delete', 'second'],
    ['deletefile', 'second'],
  ])('are complete for the next pod after an upload that ends at %s', async (command, expected) => {
    const pod = await stores.run(`${ROTATE}; echo ${command} > "$BUCKETS/fails"`, SLOW);
    expect(pod).toEqual({ code: 1, log: expect.stringContaining("can't store") });
    stores.write('fails', '');
    expect(await listed()).toBe(expected);
    expect(stores.read(`${FOLDER}.upload`)).toEqual({});
  });

  test('that can not be downloaded stop the pod before it trains', async () => {
    stores.write('fails', 'copy');
    expect(await stores.run('echo trains', SLOW)).toEqual({ code: 1, log: expect.not.stringContaining('trains') });
  });
});

test.each([
  ['checkpoints', { checkpoints: Checkpoints.store(MODELS, { every: Duration.hours(1), takes: Duration.hours(1) }) }],
  ['output', { output: MODELS }],
])('the folder of the %s belongs to the first namespace', async (_, props) => {
  expect((await stores.run('true', props, { namespace: 'staging' })).code).toBe(0);
  expect(await stores.run('true', props, { namespace: 'production' })).toEqual({
    code: 1,
    log: expect.stringContaining('belongs to training.staging.words'),
  });
  expect((await stores.run('true', props, { namespace: 'staging' })).code).toBe(0);
  expect((await stores.run('true', { ...props, run: 'r2' }, { namespace: 'production' })).code).toBe(0);
});

test('another Kubernetes cluster gets the folder only when the record is deleted', async () => {
  const inOtherCluster = () => stores.run('cat "$CHECKPOINT_DIR/1/model"', SLOW, { rootCa: 'another CA' });
  await stores.run('true', SLOW);
  const refused = await inOtherCluster();
  expect(refused).toEqual({ code: 1, log: expect.not.stringContaining('downloading') });
  rmSync(join(stores.root, /delete the file (\S+)\./.exec(refused.log)![1]));
  expect(await inOtherCluster()).toEqual({ code: 0, log: 'first' });
  expect((await stores.run('true', SLOW)).code).toBe(1);
});

describe('a run with continues', () => {
  const props = { ...SLOW, run: 'r3', continues: 'r1' };
  const variables = () => ({ SERVICE_ACCOUNT_DIR: stores.root, RUN_FORMER_PAUSE: '0' });
  const answer = (script: string) => {
    stores.write('token', 'token');
    stores.write('bin/wget', `#!/bin/bash\n${script}`, 0o755);
  };
  const POD = `echo '{"items":[{"metadata":{"name":"words-r2-node-0"}}]}'`;

  test('downloads the checkpoints when the pods of the former run have ended', async () => {
    const model = `"$BUCKETS/${FOLDER}/1/model"`;
    answer(`if [[ $* == *continues=words-r1* ]] && [ "$(cat ${model})" = first ]; then
      ${POD}; printf last > ${model}; else echo '{"items":[]}'; fi`);
    const pod = await stores.run('cat "$CHECKPOINT_DIR/1/model"', props, { variables: variables() });
    expect(pod).toEqual({ code: 0, log: 'last' });
  });

  describe.each([
    ['a bucket', SLOW, 'models/words'],
    ['a PVC', { checkpoints: Checkpoints.claim('kept', TIMES) }, 'checkpoints/words'],
  ])('in %s', (_, store, top) => {
    const train = (run: string, more = {}) => {
      const trainer = `printf ${run} > "$CHECKPOINT_DIR/1/model"`;
      return stores.run(trainer, { ...store, run, continues: 'r1', ...more }, { variables: variables() });
    };
    beforeEach(() => {
      answer(`echo '{"items":[]}'`);
      stores.write(`${top}/r1/1/model`, 'first');
    });

    test('keeps what each former run has left, also after its own restart', async () => {
      for (const run of ['r2', 'r2', 'r3']) expect(await train(run)).toMatchObject({ code: 0 });
      expect(['r1.before-r2', 'r1.before-r3', 'r1'].map((folder) => stores.read(`${top}/${folder}`))).toEqual(
        ['first', 'r2', 'r3'].map((model) => ({ '1/model': model })),
      );
    });

    test('does not train without that copy, unless it accepts the risk', async () => {
      stores.write(`${top}/r1.before-r2`, 'a file in the way');
      expect(await train('r2')).toEqual({ code: 1, log: expect.stringContaining("limitedTo('continues: copy')") });
      expect(stores.read(`${top}/r1`)).toEqual({ '1/model': 'first' });
      const acceptedRisks = [Risk.accept(Rule.DATA_INTEGRITY, 'the store is full').limitedTo('continues: copy')];
      expect(await train('r2', { acceptedRisks })).toMatchObject({ code: 0 });
    });

    test('fails in a new pod after a later run has started', async () => {
      for (const run of ['r9', 'r10']) await train(run);
      expect(await train('r9')).toEqual({ code: 1, log: expect.stringContaining('the run r10 has continued') });
      expect(stores.read(`${top}/r1`)).toEqual({ '1/model': 'r10' });
    });
  });

  test('lets a new pod of the first run fail', async () => {
    answer(`echo '{"items":[]}'`);
    await stores.run('true', props, { variables: variables() });
    expect(await stores.run('true', SLOW)).toEqual({ code: 1, log: expect.stringContaining('r3 has continued') });
  });

  test.each([
    ['a pod remains', POD, 'the pod words-r2-node-0 of a former run has not ended'],
    ['the pods are not known', 'echo "server returned error: HTTP/1.1 403" >&2; exit 1', 'answers with 403'],
  ])('does not start if %s', async (_, script, message) => {
    answer(script);
    const pod = await stores.run('true', props, { variables: { ...variables(), RUN_FORMER_SECONDS: '0' } });
    expect(pod).toEqual({ code: 1, log: expect.stringContaining(message) });
  });
});

import { Duration } from 'cdk8s';
import { MODELS, Stores } from './pod';
import { Checkpoints, PyTorch, Risk, Rule, TrainingJobProps } from '../../../../src';

jest.setTimeout(120_000);
const TIMES = { every: Duration.seconds(1), takes: Duration.seconds(1) };
const ON_PVC = { checkpoints: Checkpoints.claim('kept', TIMES) };
let stores: Stores;

beforeEach(() => {
  stores = new Stores();
});
afterEach(() => stores.remove());

/** Returns the files of the complete copies below a folder, from the oldest copy to the newest. */
function sparesIn(folder: string): Record<string, string>[] {
  const marks = Object.keys(stores.read(folder)).filter((name) => name.startsWith('complete-'));
  return marks.sort().map((mark) => stores.read(`${folder}/${mark.replace('complete-', '')}`));
}

/** Runs a trainer in which `save TEXT` overwrites its model, and waits for the spare copy. */
function train(trainer: string, props: Partial<TrainingJobProps>) {
  const isKept = `for file in $(grep -rlxF "$1" "$BUCKETS"/*/words/r1.spare-r1 2> /dev/null); do
    copy=\${file%/*}; [ ! -e "\${copy%/*}/complete-\${copy##*/}" ] || return 0; done; return 1`;
  const functions = `is_kept() { ${isKept}; }; save() { printf $1 > model.pt; until is_kept $1; do sleep 0.1; done; }`;
  return stores.run(`${functions}; mkdir -p "$CHECKPOINT_DIR"; cd "$CHECKPOINT_DIR"; ${trainer}`, props);
}

describe.each([
  ['a PVC', ON_PVC, 'checkpoints/words/r1'],
  ['a bucket', { checkpoints: Checkpoints.store(MODELS, TIMES), localCopy: true }, 'models/words/r1'],
])('on %s', (_, props, folder) => {
  const spares = `${folder}.spare-r1`;

  test('a whole checkpoint outlasts a kill during a write, without logs and numbered checkpoints', async () => {
    const others = 'mkdir step-10 20; touch step-10/shard 20/shard epoch=3.ckpt train.log';
    const pod = await train(`${others}; save whole; printf bro > model.pt; kill -9 $$`, props);
    expect(pod).toEqual({ code: 137, log: expect.stringMatching(new RegExp(`from a copy in .*${spares}\n`)) });
    expect(sparesIn(spares).at(-1)).toEqual({ 'model.pt': 'whole' });
  });

  test('the model of the longest attempt outlasts those of a trainer that begins again', async () => {
    stores.write(`${spares}/20260101T000000Z-00036000/model.pt`, 'best');
    stores.write(`${spares}/complete-20260101T000000Z-00036000`, '');
    stores.write(`${spares}/20260101T000000Z-00036600/model.pt`, 'interrupted');
    await train('save first; save second; save third; exit 1', props);
    const texts = Object.entries(stores.read(spares)).filter(([name]) => name.endsWith('model.pt'));
    expect(texts.map(([, text]) => text).sort()).toEqual(['best', 'second', 'third']);
  });

  test('a success removes the copies', async () => {
    expect((await train('save whole', props)).code).toBe(0);
    expect([stores.read(folder), stores.read(spares)]).toEqual([{ 'model.pt': 'whole' }, {}]);
  });
});

describe('on a PVC', () => {
  const spares = 'checkpoints/words/r1.spare-r1';
  const SAVE_AND_FAIL = 'printf model > model.pt; sleep 5; exit 1';

  test('a file that an attempt finds is not copied, because it may be broken', async () => {
    stores.write('checkpoints/words/r1/model.pt', 'bro');
    await train('sleep 5; exit 1', ON_PVC);
    expect(stores.read(spares)).toEqual({});
  });

  test('a copy during which the trainer writes does not count', async () => {
    const write = 'touch "$BUCKETS/copied"; printf next > "$CHECKPOINT_DIR/model.pt"';
    stores.write(
      'bin/cp',
      `#!/bin/sh\n[ -e "$BUCKETS/copied" ] || { printf mixed > "$4"; ${write}; exit; }\n/bin/cp "$@"`,
      0o755,
    );
    await train('printf first > model.pt; until is_kept next; do sleep 0.1; done; exit 1', ON_PVC);
    expect(sparesIn(spares)).toEqual([{ 'model.pt': 'next' }]);
  });

  test('no copy takes the space of the next checkpoint', async () => {
    stores.write('bin/df', '#!/bin/sh\necho; echo disk 10 10 0 100%; touch "$BUCKETS/asked"', 0o755);
    const pod = await train(
      'printf model > model.pt; until [ -e "$BUCKETS/asked" ]; do sleep 0.1; done; exit 1',
      ON_PVC,
    );
    expect(pod.log).toContain("can't keep a spare copy");
    expect(stores.read(spares)).toEqual({});
  });

  test('only the first of several pods copies, and keeps its copies for the others', async () => {
    const acceptedRisks = [Risk.accept(Rule.GANG_ALL_OR_NOTHING, 'the nodes have room')];
    const props = { ...ON_PVC, framework: PyTorch.distributed({ nodes: 2 }), acceptedRisks };
    stores.write('bin/getent', '#!/bin/sh\necho 1; echo 2', 0o755);
    stores.write('bin/uname', '#!/bin/sh\necho node-10', 0o755);
    await train(SAVE_AND_FAIL, props);
    expect(stores.read(spares)).toEqual({});
    stores.write('bin/uname', '#!/bin/sh\necho node-0', 0o755);
    expect((await train('save whole', props)).code).toBe(0);
    expect(sparesIn(`${spares}/node-0`)).toEqual([{ 'model.pt': 'whole' }]);
  });

  test('the accepted risk turns the copies off', async () => {
    const acceptedRisks = [
      Risk.accept(Rule.DATA_INTEGRITY, 'it renames its files').limitedTo('checkpoints: spare copies'),
    ];
    await train(SAVE_AND_FAIL, { ...ON_PVC, acceptedRisks });
    expect(stores.read(spares)).toEqual({});
  });
});

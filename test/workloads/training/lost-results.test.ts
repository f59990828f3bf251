import { declare, TIMES } from './declare';
import { Checkpoints, ObjectStore, Risk, Rule, SharedVolume, TrainingFiles, TrainingJobProps } from '../../../src';

type Props = Partial<TrainingJobProps>;

const passing = (...args: string[]) => ({ command: ['python', 'train.py', ...args] });
const script = (text: string) => ({ command: ['sh', '-ec', text] });
const files = (texts: Record<string, string>) => ({ files: [TrainingFiles.fromTexts(texts)] });
const accepting = (name: string) => ({
  acceptedRisks: [Risk.accept(Rule.DATA_INTEGRITY, 'the trainer uploads').limitedTo(name)],
});
const BUCKET = ObjectStore.s3({ bucket: 'models' });

describe('an output in the temporary space', () => {
  test.each<[string, Props]>([
    ['an argument', passing('--output_dir=/tmp/out')],
    ['args', { command: undefined, args: ['--save-path', '/dev/shm/best.pt'] }],
    ['a script that has created it', script('mkdir /tmp/out; python train.py --output_dir /tmp/out')],
    ['the home folder', script('python train.py --checkpoint_dir "$HOME/saved"')],
    ['a script of files', { ...files({ 'run.sh': 'python t.py --out=/tmp/a' }), command: ['sh', 'run.sh'] }],
    ['the parent of the working directory', { ...files({ 'train.py': '' }), ...passing('--out_dir=../out') }],
    ['a variable', { pods: { environment: { SAVE_DIR: '/tmp/out' } } }],
  ])('is refused in %s', (_, props) => {
    expect(() => declare(props)).toThrow(/is lost with the pod.*\n {2}fix: write \$\(CHECKPOINT_DIR\) instead/);
  });

  test.each<[string, Props]>([
    ['the fix', passing('--output_dir=$(CHECKPOINT_DIR)')],
    ['the risk', { ...passing('--output_dir=/tmp/out'), ...accepting('command: --output_dir') }],
    ['logs', { ...passing('--logging_dir=/tmp/logs'), pods: { environment: { WANDB_DIR: '/tmp' } } }],
    ['a later copy', script('python train.py --output_dir=/tmp/out; cp -r /tmp/out/best "$CHECKPOINT_DIR"')],
    ['weights from setup', { setup: 'download /tmp/base', ...passing('--checkpoint_dir=/tmp/base') }],
    ['the working directory', { ...files({ 'train.py': '' }), ...passing('--output_dir=/tmp/workdir/out') }],
    ['a local copy', { output: BUCKET, localCopy: true, ...passing('--output_dir=/tmp/output/words/r1/a') }],
  ])('passes with %s', (_, props) => expect(() => declare(props)).not.toThrow());
});

describe('checkpoints of a trainer in files', () => {
  const SAVES = files({ 'train.py': 'torch.save(model, "./checkpoints/model.pt")' });

  test.each<[string, Props]>([
    ['a script', {}],
    ['a module', { command: ['python', '-m', 'train'] }],
    ['a shell', script('exec python ./train.py')],
    ['a bucket', { checkpoints: Checkpoints.store(BUCKET, TIMES), localCopy: true }],
    ['only a copy of the output', { output: BUCKET, localCopy: true, ...passing('--save=$(OUTPUT_DIR)/a') }],
  ])('are refused with %s, if nothing names their folder', (_, props) => {
    expect(() => declare({ ...SAVES, ...props })).toThrow('train.py would start from the beginning');
  });

  test.each<[string, Props]>([
    ['an argument', passing('--save=$(CHECKPOINT_DIR)/model.pt')],
    ['a link', { setup: 'mkdir -p "$CHECKPOINT_DIR" && ln -s "$CHECKPOINT_DIR" checkpoints' }],
    ['a variable', { pods: { environment: { SAVE_TO: '$(CHECKPOINT_DIR)' } } }],
    ['another file', files({ 'train.py': 'save()', 'paths.py': 'os.environ["CHECKPOINT_DIR"]' })],
    ['the mount path', files({ 'train.py': 'save("/checkpoints/words/r1")' })],
    ['a mounted output', { output: SharedVolume.existing('team'), ...passing('--save=$(OUTPUT_DIR)/a') }],
    ['a trainer of the image', { command: ['python', '/app/train.py'] }],
    ['a script that only calls a package', files({ 'train.py': 'import words\nwords.main()' })],
    ['the risk', accepting('checkpoints: unused')],
  ])('pass with %s', (_, props) => expect(() => declare({ ...SAVES, ...props })).not.toThrow());
});

import { declare } from './declare';
import { TrainingFiles } from '../../../src';

test.each([
  'python train.py | tee log',
  'cd code && ./train 2>&1 | tee -a "$OUTPUT_DIR/log"',
  'A=1 torchrun train.py |& grep -v Warning',
  'uv run python -m trainer \\\n  --fast |\n  ts',
])('%j is refused without pipefail', (script) => {
  expect(() => declare({ command: ['sh', '-c', script] })).toThrow(
    "fix: begin command with 'bash', '-o', 'pipefail', '-c'",
  );
  expect(() => declare({ command: ['bash', '-o', 'pipefail', '-c', script] })).not.toThrow();
  expect(() => declare({ command: ['bash', '-c', `set -eo pipefail\n${script}`] })).not.toThrow();
});

test.each([
  'python train.py || exit 3',
  'python train.py > log 2>&1',
  'python train.py --split "a|b" # | tee log',
  'echo start | tee log; n=$(nvidia-smi -L | wc -l); python train.py',
  'last=$(python newest.py | tail -n 1); python train.py "$last"',
  'cat words | python train.py',
  'python -m pip install rich; cd code\npython train.py && echo done\n',
  'exec python train.py; echo unreachable',
  'python train.py; code=$?; echo done; exit $code',
  'python train.py || exit 1; echo done',
  'python train.py || { echo failed; exit 1; }',
  'python train.py || (date; exit 1)',
  'python train.py --resume || python train.py',
  'python train.py || code=$?; echo done; exit ${code:-0}',
  'rm -r old || true; python train.py',
  'python -m pip install rich || true; python train.py',
  'set -e; python train.py && exit 0; exit 1',
  'set -e; set +e; rm old; set -e; python train.py; echo done',
  'python train.py & pid=$!; trap "kill $pid; wait" TERM; wait $pid',
  'python serve.py & python train.py',
  'if python probe.py; then python train.py --resume; else cd new && python train.py; fi',
  'case $RANK in 0) python chief.py ;; *) python worker.py ;; esac',
])('%j hides no failure', (script) => {
  expect(() => declare({ command: ['sh', '-c', script] })).not.toThrow();
});

test.each([
  ['python train.py || true', 'remove that fallback', 'python train.py'],
  ['python train.py || exit 0', 'remove that fallback', 'python train.py'],
  ['./train && date || echo failed', 'end it with exit 1', './train && date || { echo failed; exit 1; }'],
  ['./train || { date; echo failed; }; exit', 'end it with exit 1', './train || { date; echo failed; exit 1; }; exit'],
  ['./train --resume || ./train || :', 'remove that fallback', './train --resume || ./train'],
  ['./train && echo trained; date', 'write ; instead of &&', './train; echo trained; date'],
  ['set +e; ./train; true', 'remove set +e', './train; true'],
  ['./train & wait', 'write wait $!', './train & wait $!'],
])('%j is refused although the shell has -e', (script, fix, fixed) => {
  expect(() => declare({ command: ['sh', '-ec', script] })).toThrow(fix);
  expect(() => declare({ command: ['sh', '-ec', fixed] })).not.toThrow();
});

test('a script of files is checked too', () => {
  const files = [TrainingFiles.fromTexts({ 'bin/run.sh': '#!/bin/bash\npython train.py | tee log\n' })];
  for (const command of [['bash', 'bin/run.sh'], ['./bin/run.sh'], ['sh', '-c', 'exec bash bin/run.sh']]) {
    expect(() => declare({ files, command })).toThrow('fix: start it with bash -o pipefail bin/run.sh');
  }
  expect(() => declare({ files, command: ['bash', '-o', 'pipefail', 'bin/run.sh'] })).not.toThrow();
});

test.each([
  'python train.py; true',
  'cd code\ntorchrun train.py\ncp model.pt "$OUTPUT_DIR"',
  'tune run lora output_dir=$(CHECKPOINT_DIR); date',
  'if [ -e last ]; then python train.py --resume; else ./train; fi; echo done',
  'for seed in 1 2; do bash train.sh $seed; done',
])('%j is refused without set -e', (script) => {
  expect(() => declare({ command: ['sh', '-c', script] })).toThrow('fix: begin the script with set -e');
  expect(() => declare({ command: ['sh', '-c', `set -e\n${script}`] })).not.toThrow();
  expect(() => declare({ command: ['sh', '-ec', script] })).not.toThrow();
});

test('the options of a shebang count only if no shell is named', () => {
  const files = [TrainingFiles.fromTexts({ 'run.sh': '#!/bin/bash -e\npython train.py\necho done\n' })];
  expect(() => declare({ files, command: ['bash', 'run.sh'] })).toThrow('fix: begin run.sh with set -e');
  expect(() => declare({ files, command: ['./run.sh'] })).not.toThrow();
});

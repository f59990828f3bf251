import { find, manifestsOf, python, report, sessions } from './declare';
import { BatchJobProps, Risk, Rule, SharedVolume, StreamProcessorProps, TrainingFiles } from '../../../src';
import { expectAcceptableError } from '../../risks';

const UNNAMED = 'counts.writeStream.format("console").start()';
const NAMED = UNNAMED.replace('.writeStream', '.writeStream.queryName("main")');

function synthesize(texts: Record<string, string>, props: Partial<StreamProcessorProps> = {}) {
  const application = python({ files: [TrainingFiles.fromTexts(texts)], file: 'main.py' });
  return manifestsOf(sessions({ application, ...props }));
}

test.each<[string, Record<string, string>, string]>([
  ['in the script', { 'main.py': UNNAMED }, 'main.py'],
  ['in a module', { 'main.py': 'import sinks', 'sinks.py': UNNAMED }, 'sinks.py'],
  ['with its name in a comment', { 'main.py': `  # .queryName("main")\n${UNNAMED}` }, 'main.py'],
  ['beside another program', { 'main.py': UNNAMED, 'other.py': NAMED }, 'main.py'],
  ['beside a named one', { 'main.py': `${NAMED}\n\n${UNNAMED}` }, 'line 3 of main.py'],
  [
    'in several lines',
    { 'main.py': `(a.writeStream\n .trigger(processingTime=str(every()))\n .start())\n${NAMED}` },
    'line 1 of main.py',
  ],
])('an unnamed query %s is refused', (_, texts, file) => {
  expect(() => synthesize(texts)).toThrow(
    new RegExp(`${file} starts a query without a name.*writeStream.queryName\\("main"\\).*"unnamed query"`, 's'),
  );
});

test.each<[string, Record<string, string>]>([
  ['a name', { 'main.py': NAMED, 'other.py': UNNAMED }],
  ['a name from a function', { 'main.py': 'def named(w): return w.queryName("a")\nnamed(a.writeStream).start()' }],
  ['unpacked options', { 'main.py': 'kept = dict(checkpointLocation=a)\nb.writeStream.options(**kept).start()' }],
  ['its own checkpoint', { 'main.py': 'counts.writeStream.start(checkpointLocation=folder)' }],
])('a query with %s is allowed', (_, texts) => {
  expect(() => synthesize(texts)).not.toThrow();
});

test('an unnamed query is allowed with the risk', () => {
  const acceptedRisks = [Risk.accept(Rule.DATA_INTEGRITY, 'it is only a demo').limitedTo('unnamed query')];
  expect(() => synthesize({ 'main.py': UNNAMED }, { acceptedRisks })).not.toThrow();
});

describe('a batch job without a sink', () => {
  const declare = (code: string, props: Partial<BatchJobProps> = {}) => {
    const application = python({ files: [TrainingFiles.fromTexts({ 'main.py': code })], file: 'main.py' });
    return manifestsOf(report({ application, writes: [], ...props }));
  };

  test.each(['print(ranks.collect())', 'ranks.show()\n# ranks.write'])('is refused if it only has %j', (code) => {
    expectAcceptableError((acceptedRisks) => declare(code, { acceptedRisks }), /main.py only prints its result/);
    const writes = [SharedVolume.existing('lake', { mountAt: '/lake' })];
    expect(() => declare(`${code}\nranks.write.parquet("/lake/ranks")`, { writes })).not.toThrow();
  });

  test.each(['print(1)\nranks.write.jdbc(url, "ranks")', 'assert ranks.count() > 0'])('may have %j', (code) => {
    expect(() => declare(code)).not.toThrow();
  });
});

test('a run that has left its output in the pod gets no further attempt', () => {
  expect(find(report(), 'Job').spec.podFailurePolicy.rules).toContainEqual({
    action: 'FailJob',
    onExitCodes: expect.objectContaining({ operator: 'In', values: [126] }),
  });
});

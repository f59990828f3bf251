import { mkdtempSync, rmSync } from 'fs';
import { tmpdir } from 'os';
import { join } from 'path';
import { addToJournal, passedSuites } from '../../../conformance/harness/journal';

const folder = mkdtempSync(join(tmpdir(), 'journal-'));
afterAll(() => rmSync(folder, { recursive: true }));

test('a run keeps the suites that passed, but no experiment of one that failed between them', () => {
  const file = join(folder, 'journal'),
    passed = { load: { mean: 1, peak: 2 }, policies: true },
    install = { figures: { ready: 3 }, seconds: 4 };
  for (const suite of ['first', 'failing', 'last']) {
    addToJournal({ suite, experiment: 'install', ...install }, file);
    if (suite !== 'failing') {
      addToJournal({ suite, passed }, file);
    }
  }
  expect(passedSuites(file)).toEqual(
    ['first', 'last'].map((suite) => ({ suite, ...passed, experiments: { install } })),
  );
});

test('a run that ended before its first experiment has no results', () => {
  expect(passedSuites(join(folder, 'missing'))).toEqual([]);
});

import { readdirSync, readFileSync } from 'fs';
import { join } from 'path';

const SRC = join(__dirname, '../../../src');

test.each(['cli/check', 'core/manifests'])(
  'in src/%s, only the lists of known operators and systems contain names of systems',
  (room) => {
    const files = readdirSync(join(SRC, room), { recursive: true, encoding: 'utf8' });
    // The rules cite systems as their sources. rules.test.ts reads their code.
    for (const file of files.filter((name) => name.endsWith('.ts') && !name.startsWith('rules/'))) {
      expect([file, readFileSync(join(SRC, room, file), 'utf8')]).not.toEqual([
        file,
        expect.stringMatching(/kafka|cassandra|postgres|zookeeper|strimzi/i),
      ]);
    }
  },
);

test('src/cli/check uses stringifyJson, because JSON.stringify throws if a manifest has a number above 2^53', () => {
  for (const file of readdirSync(join(SRC, 'cli/check'), { recursive: true })
    .map(String)
    .filter((name) => name.endsWith('.ts'))) {
    expect([file, readFileSync(join(SRC, 'cli/check', file), 'utf8')]).not.toEqual([
      file,
      expect.stringContaining('JSON.stringify'),
    ]);
  }
});

test('the library does not export the check', () => {
  expect(readFileSync(join(SRC, 'index.ts'), 'utf8')).not.toContain('cli');
});

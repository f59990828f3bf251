import { readFileSync } from 'fs';
import { join } from 'path';

const CHAPTERS = ['Clients', 'Changes', 'Failures', 'Backups', 'Alerts', 'Limits'];
/** The headings that stand for a chapter on some pages. */
const SYNONYMS: Readonly<Record<string, string>> = { 'Sources and sinks': 'Clients', 'Backups and restore': 'Backups' };

const read = (page: string) => readFileSync(join(__dirname, '../../docs', page), 'utf8');

function chaptersOf(page: string): string[] {
  return [...read(page).matchAll(/^## (.*)$/gm)]
    .map(([, heading]) => SYNONYMS[heading] ?? heading)
    .filter((heading) => CHAPTERS.includes(heading));
}

test.each([
  'kafka/README.md',
  'postgresql/README.md',
  'postgresql/cloudnative-pg.md',
  'valkey/README.md',
  'cassandra/README.md',
  'cassandra/k8ssandra.md',
  'flink/README.md',
  'kafka-streams/README.md',
  'spark/README.md',
  'spark/streaming.md',
  'training/README.md',
])('%s has a program, and then all chapters in the same order', (page) => {
  expect(read(page).split('\n## ')[0]).toContain('```ts');
  expect(chaptersOf(page)).toEqual(CHAPTERS);
});

test.each(['kafka/connect.md', 'kafka/capture.md', 'kafka/mirror.md'])('%s ends with its limits', (page) => {
  expect(
    read(page)
      .match(/^## .*$/gm)!
      .at(-1),
  ).toBe('## Limits');
});

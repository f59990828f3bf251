import { readFileSync } from 'fs';
import { join } from 'path';

const CHAPTERS = ['Clients', 'Changes', 'Failures', 'Backups', 'Alerts', 'Limits'];
/** The headings that stand for a chapter on some pages. */
const SYNONYMS: Readonly<Record<string, string>> = { 'Sources and sinks': 'Clients' };

const read = (page: string) => readFileSync(join(__dirname, '../../docs', page), 'utf8');

function chaptersOf(page: string): string[] {
  return [...read(page).matchAll(/^## (.*)$/gm)]
    .map(([, heading]) => SYNONYMS[heading] ?? heading)
    .filter((heading) => CHAPTERS.includes(heading));
}

/** PostgreSQL's page is a tutorial, and Kafka Connect's has a chapter for each kind of connector. */
const OTHER_PAGES = ['postgresql/README.md', 'kafka/connect.md'];
const SYSTEM_PAGES = ['kafka', 'valkey', 'cassandra', 'flink', 'kafka-streams', 'spark', 'training'].map(
  (system) => `${system}/README.md`,
);

test.each([...SYSTEM_PAGES, ...OTHER_PAGES])('the first code of %s is a whole program from the examples', (page) => {
  const [introduction, program] = read(page).split('```');
  expect(introduction).toContain('<!-- example: examples/');
  expect(program).toContain('app.synth();');
});

test.each(SYSTEM_PAGES)('%s has all chapters in the same order', (page) => {
  expect(chaptersOf(page)).toEqual(CHAPTERS);
});

test.each([...OTHER_PAGES, 'postgresql/cloudnative-pg.md'])('the chapters of %s are in that order', (page) => {
  const chapters = chaptersOf(page);
  expect(chapters).toEqual(CHAPTERS.filter((chapter) => chapters.includes(chapter)));
});

test('kafka/connect.md ends with its limits', () => {
  expect(read('kafka/connect.md').split('\n## ').at(-1)).toMatch(/^Limits\n/);
});

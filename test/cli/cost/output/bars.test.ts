import { readFileSync } from 'fs';
import { run } from '../../../../src/cli/main';
import { inEmptyFolder, kafka, postgres, web, write } from '../command';

inEmptyFolder();
beforeEach(() => write('dist/all.yaml', postgres(), kafka(), web()));

test('the page of survives has the data systems, the most expensive first, and takes the options of cost', async () => {
  expect((await run(['survives', '--html', 'page.html', '--on', 'gcp', '--writes', 'events=10MB/s'])).exitCode).toBe(0);
  const [, section] = readFileSync('page.html', 'utf8').split('id="cost"');
  expect(
    [...section.matchAll(/<b>(.*?)<\/b>|<dd>([\d,.+]+)<\/dd>/g)].map(([, name, amount]) => name ?? amount),
  ).toEqual(['events', 'gcp', '1,075', 'db', 'gcp', '229+', '236+']);
});

test('those options need the page, and are checked', async () => {
  expect((await run(['survives', '--on', 'gcp'])).err).toContain('got --on without --html');
  expect((await run(['survives', '--html', 'page.html', '--writes', 'evnts=1MB/s'])).err).toContain(
    'Use one of events, db',
  );
});

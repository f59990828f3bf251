import { readFileSync } from 'fs';
import { join } from 'path';
import { versionsMarkdown } from '../../build/versions-md';

test('docs/reference/versions.md is up to date (npm run generate updates it)', () => {
  const page = readFileSync(join(__dirname, '../../docs/reference/versions.md'), 'utf8');
  expect(page).toContain('Apache Kafka');
  expect(page).toBe(versionsMarkdown());
});

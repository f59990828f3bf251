import { readFileSync } from 'fs';
import { join } from 'path';
import { trainingControllersMarkdown } from '../../build/training-controllers-md';

test('the tables in docs/training/controllers.md are up to date (npm run generate updates them)', () => {
  const page = readFileSync(join(__dirname, '../../docs/training/controllers.md'), 'utf8');
  expect(page).toContain('`TFJob`');
  expect(page).toBe(trainingControllersMarkdown(page));
});

import { readFileSync } from 'fs';
import { join } from 'path';
import { root } from './pages';
import { commandsMarkdown } from '../../build/commands-md';
import { identityMarkdown } from '../../build/identity-md';
import { appsOf } from '../examples/programs';

const read = (page: string) => readFileSync(join(root, 'docs/reference', page), 'utf8');

test('docs/reference/commands.md is up to date (npm run generate updates it)', () => {
  expect(read('commands.md')).toBe(commandsMarkdown());
});

test('docs/reference/identity.md is up to date (npm run generate updates it)', () => {
  const page = identityMarkdown(appsOf);
  expect(page).toContain('| PersistentVolumeClaim | `data-events-');
  expect(read('identity.md')).toBe(page);
});

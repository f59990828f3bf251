import { existsSync, readdirSync } from 'fs';
import { join } from 'path';
import { EXAMPLES } from './snapshot';

const names = readdirSync(EXAMPLES).filter((name) => existsSync(join(EXAMPLES, name, 'main.ts')));

test.each(names)('example %s has a test of its manifests', (name) => {
  const files = [`${name}.test.ts`, `${name}.tools.test.ts`];
  expect(files.some((file) => existsSync(join(__dirname, file)))).toBe(true);
});

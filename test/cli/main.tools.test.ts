import { execFileSync } from 'child_process';
import { join } from 'path';

test('bin/cdk8s-data is executable in each clone', () => {
  const cwd = join(__dirname, '../..');
  expect(execFileSync('git', ['ls-files', '-s', 'bin/cdk8s-data'], { cwd, encoding: 'utf8' })).toMatch(/^100755 /);
});

import { spawnSync } from 'child_process';
import { join } from 'path';

test('npm run conformance passes a pattern with spaces and a pipe as one argument', () => {
  const command = ['run', '--silent', 'conformance', '--', '--only', 'is installed|killed', 'missing'];
  const { status, stderr } = spawnSync('npm', command, { cwd: join(__dirname, '../..'), encoding: 'utf8' });
  expect(stderr).toContain('there is no suite missing.');
  expect(status).not.toBe(0);
});

import { execFileSync } from 'child_process';
import { relative } from 'path';
import { pagesIn, root } from './pages';

test('the package contains the manual', () => {
  const [{ files }] = JSON.parse(
    execFileSync('npm', ['pack', '--dry-run', '--json', '--ignore-scripts'], {
      cwd: root,
      encoding: 'utf8',
      stdio: 'pipe',
    }),
  );
  const packed = files.map(({ path }: { path: string }) => path);
  expect(packed).toEqual(expect.arrayContaining(pagesIn('docs').map((page) => relative(root, page))));
});

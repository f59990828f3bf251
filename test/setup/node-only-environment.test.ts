import { spawnSync } from 'node:child_process';

describe.each([
  ['inherited variables', undefined],
  ["the test's variables", process.env],
])('with %s', (_, env) => {
  test.each(['bash', 'git', 'sh'])('a test of `npm test` does not find %s', (program) => {
    expect(spawnSync(program, ['--version'], { env }).error).toMatchObject({ code: 'ENOENT' });
  });

  test('it finds Node.js', () => {
    expect(spawnSync('node', ['--version'], { env, encoding: 'utf8' }).stdout).toBe(`${process.version}\n`);
  });
});

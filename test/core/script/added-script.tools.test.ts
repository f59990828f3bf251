import { spawnSync } from 'child_process';
import { optionalScriptCommand } from '../../../src/core/script/added-script';
import { Sandbox } from '../../render/builtin/scripts/sandbox';

let box: Sandbox;
beforeEach(() => {
  box = new Sandbox();
  box.write('added.sh', 'exit 7');
  box.write('former.sh', 'exit 8');
});
afterEach(() => box.remove());

test.each<[string, string[], number]>([
  ['a mounted script decides the exit code', ['added.sh', 'former.sh'], 7],
  ['a probe passes after a revert has removed its script', ['removed.sh'], 0],
  ['a server starts with the former script after a revert', ['removed.sh', 'former.sh'], 8],
])('%s', (_, files, code) => {
  const [path, fallback] = files.map((file) => box.path(file));
  const [program, ...args] = optionalScriptCommand(path, fallback);
  expect(spawnSync(program, args).status).toBe(code);
});

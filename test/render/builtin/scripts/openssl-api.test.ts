import { join } from 'path';
import { Sandbox } from './sandbox';

const SCRIPT = join(__dirname, '../../../../src/render/builtin/scripts/openssl-api.sh');

let pod: Sandbox;
beforeEach(() => (pod = new Sandbox()));
afterEach(() => pod.remove());

test('the log has the errors of openssl, but no line for each connection', () => {
  for (const file of ['api/namespace', 'api/token']) pod.write(file, '');
  pod.command('bin/openssl', { err: 'Connecting to 10.96.0.1\ncertificate verify failed', code: 1 });
  // The pipe ends only when the filter of the errors has ended too.
  pod.write('request.sh', `. ${SCRIPT}; api 200 GET /version 2>&1 | cat`);
  const { out } = pod.runFile('request.sh', { API_DIR: pod.path('api'), API_TRIES: '1', API_PAUSE_SECONDS: '0' });
  expect(out.trim().split('\n').sort()).toEqual([
    'certificate verify failed',
    'the Kubernetes API did not accept GET /version (status: none)',
  ]);
});

import { ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { Sandbox } from '../../../../render/builtin/scripts/sandbox';

const SERVER = `const server = require('http').createServer((_, response) => response.writeHead(503).end());
server.listen(0, '127.0.0.1', () => console.log(String(server.address().port)));`;

let box: Sandbox;
let worker: ChildProcess;

beforeEach(async () => {
  worker = spawn(process.execPath, ['-e', SERVER]);
  const [port] = await once(worker.stdout!, 'data');
  box = new Sandbox({ POD_IP: '127.0.0.1', REST_PORT: String(port).trim() });
});
afterEach(() => {
  worker.kill('SIGKILL');
  box.remove();
});

const alive = (more = {}) => box.runBeside(['systems/kafka/connect/scripts'], 'alive.sh', more);

test('a worker that responds with an error is alive', () => {
  expect(alive().code).toBe(0);
});

test('a worker that does not listen yet is alive', async () => {
  worker.kill('SIGKILL');
  await once(worker, 'exit');
  expect(alive().code).toBe(0);
});

test('a frozen worker is dead', () => {
  worker.kill('SIGSTOP');
  expect(alive({ ALIVE_ANSWER_SECONDS: '1' })).toMatchObject({
    code: 1,
    out: 'the worker did not respond within 1 s\n',
  });
});

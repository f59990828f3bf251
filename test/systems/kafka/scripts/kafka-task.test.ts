import { ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { rmSync } from 'node:fs';
import { Member, recorded } from './member';

/** Starts a server on a free port that the kernel chooses. The port is free again when the server ends. */
async function listener(): Promise<{ server: ChildProcess; address: string }> {
  const server = spawn(process.execPath, [
    '-e',
    "const s = require('net').createServer().listen(0, '127.0.0.1', () => console.log(s.address().port))",
  ]);
  const [port] = await once(server.stdout, 'data');
  return { server, address: `127.0.0.1:${String(port).trim()}` };
}

test('until a broker listens, a task starts no tool and reports the address that it waits for', async () => {
  const { server, address } = await listener();
  const job = new Member('broker', 0, { BOOTSTRAP: address, WAIT_SECONDS: '0', PAUSE_SECONDS: '0.1' });
  try {
    rmSync(job.path('member/reached'));
    job.command('kafka/bin/kafka-topics.sh', { when: '--describe', out: recorded('4.3.1-topics') });
    job.command('kafka/bin/kafka-configs.sh', { when: '--describe', out: recorded('4.3.1-topic-configs') });
    const topics = () => job.script('topics', { TOPICS: 'axb 2 3' });

    server.kill();
    await once(server, 'exit');
    expect(topics()).toMatchObject({
      code: 1,
      out: expect.stringContaining(`waiting: no broker listens at ${address}`),
    });
    expect(job.calls()).toEqual([]);

    const again = await listener();
    expect(job.script('topics', { TOPICS: 'axb 2 3', BOOTSTRAP: again.address })).toMatchObject({ code: 0 });
    again.server.kill();
    await once(again.server, 'exit');
    expect(topics()).toMatchObject({ code: 0 }); // after the first success, the retries of the tools are enough
  } finally {
    server.kill();
    job.remove();
  }
});

import { ChildProcess } from 'child_process';
import { once } from 'events';
import { sandboxOfEachTest, SCRIPTS } from './box';
import { startAnsweringServer } from '../../../render/builtin/scripts/answering-server';

const [ACCEPTING, REJECTING, NO_RESPONSE] = [0, 1, 2];

let server: ChildProcess;
let ended: Promise<unknown[]>;

const box = sandboxOfEachTest((one) => (one.environment.PGDATA = one.path('pgdata')));

beforeEach(async () => {
  const started = await startAnsweringServer();
  server = started.server;
  ended = once(server, 'exit');
  box().environment.PGPORT = started.port;
  box().write('pgdata/postmaster.pid', `${server.pid}\n/var/lib/postgresql\n`);
});
afterEach(() => server.kill('SIGKILL'));

function run(script: string, pgIsReady: number, environment = {}) {
  box().command('bin/pg_isready', { code: pgIsReady });
  return box().runBeside(SCRIPTS, script, environment);
}

function runWhileFrozen(script: string, proc = '/proc') {
  server.kill('SIGSTOP');
  return run(script, NO_RESPONSE, { ANSWER_SECONDS: '1', PROC: proc });
}

describe('the liveness probe', () => {
  test.each([
    ['accepts logins', ACCEPTING],
    ['rejects logins, as during crash recovery', REJECTING],
    ['answers, while logins wait', NO_RESPONSE],
  ])('passes if the server %s', (_, pgIsReady) => {
    expect(run('alive.sh', pgIsReady)).toMatchObject({ code: 0, out: '' });
  });

  test('asks the program that its argument names, and not the wrapper in Perl', () => {
    box().command('programs/direct');
    box().runBeside(SCRIPTS, 'alive.sh', {}, [box().path('programs/direct')]);
    expect(box().calls()).toEqual(['direct --quiet']);
  });

  test('passes if nothing listens, as during a restore', async () => {
    server.kill('SIGKILL');
    await ended;
    expect(run('alive.sh', NO_RESPONSE)).toMatchObject({ code: 0, out: '' });
  });

  test.each(['R (running)', 'D (disk sleep)'])(
    'passes if a silent postmaster is in the state %s, as while it deletes temporary files',
    (state) => {
      box().write(`proc/${server.pid}/status`, `Name:\tpostgres\nState:\t${state}\n`);
      expect(runWhileFrozen('alive.sh', box().path('proc'))).toMatchObject({ code: 0, out: '' });
    },
  );

  test('fails if the server is frozen', () => {
    expect(runWhileFrozen('alive.sh')).toMatchObject({ code: 1, out: expect.stringContaining('has not answered') });
  });
});

describe('the preStop hook', () => {
  test('kills a frozen server', async () => {
    expect(runWhileFrozen('stop.sh').code).toBe(0);
    expect(await ended).toEqual([null, 'SIGKILL']);
  });

  test('leaves a server that answers to the stop signal', async () => {
    expect(run('stop.sh', NO_RESPONSE).code).toBe(0);
    server.kill('SIGINT');
    expect(await ended).toEqual([null, 'SIGINT']);
  });
});

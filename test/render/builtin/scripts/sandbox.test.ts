import { spawnSync } from 'node:child_process';
import { Sandbox } from './sandbox';

test('a child that a script leaves behind is ended, and the output of the script is returned', () => {
  const pod = new Sandbox();
  try {
    pod.write('files/start.sh', 'exec 9>"$MEMBER_DIR/lock"; flock 9; { sleep 100; echo late; } & echo started');
    expect(pod.runBeside([], 'start.sh')).toMatchObject({ code: 0, out: 'started\n' });
    // the child has inherited the lock, which is free only after it has ended
    expect(spawnSync('flock', ['--wait', '50', pod.path('member/lock'), 'true']).status).toBe(0);
  } finally {
    pod.remove();
  }
});

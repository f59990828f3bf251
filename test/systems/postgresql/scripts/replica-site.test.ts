import { callsOf, sandboxOfEachTest, simulateApi } from './box';
import { pair } from '../sites/declare';

const box = sandboxOfEachTest((one) => {
  one.command('bin/psql', { code: 1 });
  simulateApi(one, { 'POST*': '201 Created', 'GET*configmaps*': '200 OK {"name":"db-setup-1111111111"}' });
});

test('the Job of a replica site creates the passwords, and ends without a connection', () => {
  const { data } = pair()
    .west.objects()
    .find(({ kind, data: files }) => kind === 'ConfigMap' && files['setup.sh']);
  for (const [name, content] of Object.entries<string>(data)) box().write(`files/${name}`, content);
  const result = box().runFile('files/setup.sh', {
    CURRENT_TASK: 'db-setup-1111111111',
    CURRENT_MAP: 'db-setup-current',
    TASK_JOBS: 'instance=db',
    GENERATED: 'web=db-web-password',
    CLUSTER: 'db',
    OTHER_SITE: 'east',
  });
  expect(result).toMatchObject({ code: 0, out: expect.stringContaining('this site is a replica of east') });
  expect(result.out).toContain('kubectl delete -n shop clusters.postgresql.cnpg.io,scheduledbackups db ');
  expect(callsOf(box(), 'POST').join()).toContain('"name":"db-web-password"');
  expect(callsOf(box(), 'psql')).toEqual([]);
});

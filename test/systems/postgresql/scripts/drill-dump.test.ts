import { sandboxOfEachTest } from './box';

const box = sandboxOfEachTest((one) => {
  const complete = '20261223T030000Z-9/complete\n20261224T030000Z-1/complete\n';
  one.command(
    'bin/rclone',
    { when: '*.dump', out: 'orders.5.dump\n' },
    { when: 'lsf', out: complete },
    { out: 'content\n' },
  );
  for (const program of ['initdb', 'pg_isready']) one.command(`bin/${program}`);
  one.command('bin/postgres', { run: `env > ${one.path('environment')}` });
  one.command('bin/psql', { run: `cat; until test -s ${one.path('environment')}; do sleep 0.1; done` });
  one.command('bin/pg_restore', { run: 'cat > /dev/null; echo "could not uncompress data" >&2; exit 1' });
});

function drill() {
  const environment = {
    RCLONE: 'rclone',
    BACKUPS: 'store',
    VOLUME: box().path('volume'),
    DATABASE: 'orders',
    AWS_SECRET_ACCESS_KEY: 'secret',
  };
  return box().runBeside(['workloads/cluster/scripts', 'systems/postgresql/scripts'], 'drill-dump.sh', environment);
}

test('the log of a damaged dump ends with the cause and the result', () => {
  expect(drill()).toMatchObject({
    code: 1,
    out: expect.stringMatching(/could not uncompress data\n.*failed: the newest backup can't be restored\n$/s),
  });
});

test('the newest backup of any initialization is restored, by a server without the keys of the store', () => {
  drill();
  expect(box().calls()).toContain('rclone cat store/20261224T030000Z-1/orders.5.dump');
  expect(box().read('environment')).not.toContain('AWS_');
});

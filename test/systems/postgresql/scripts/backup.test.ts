import { callsOf, sandboxOfEachTest, SCRIPTS } from './box';

const box = sandboxOfEachTest((one) => {
  one.command('bin/psql', { when: 'system_identifier', out: '42\n' }, { out: '5 postgres\n16384 made by/hand\n' });
  one.command('bin/pg_isready');
  one.command('bin/pg_dumpall');
  one.command('bin/pg_dump');
  one.command(
    'bin/rclone',
    { when: 'lsf', out: '20200101T030000Z-42/\n20200101T030000Z-7/\n29990101T030000Z-42/\n' },
    { when: 'rcat', run: 'cat >/dev/null' },
  );
});
const backup = (environment = {}) =>
  box().runBeside(SCRIPTS, 'backup.sh', { BACKUPS: 'store', RCLONE: 'rclone', KEEP_DAYS: '30', ...environment });
const written = () => callsOf(box(), 'rclone rcat').map((call) => call.replace(/^.*Z-42\//, ''));

test('a backup contains the roles and all databases, and is marked as complete last', () => {
  expect(backup().code).toBe(0);
  expect(written()).toEqual(['roles.sql', 'postgres.5.dump', 'made_by_hand.16384.dump', 'complete']);
});

test('a backup records the word of initializeAgain before it is complete', () => {
  expect(backup({ INITIALIZE_AGAIN: 'lost' }).code).toBe(0);
  expect(written().slice(-2)).toEqual(['initialized-lost', 'complete']);
});

test('old backups of the same data are deleted, but not those of data that was lost', () => {
  backup();
  expect(callsOf(box(), 'rclone purge')).toEqual(['rclone purge store/20200101T030000Z-42/']);
});

test.each(['pg_dump', 'pg_dumpall', 'psql'])(
  'if %s fails, the backup is not complete and none is deleted',
  (program) => {
    box().command(`bin/${program}`, { code: 1 });
    expect(backup().code).toBe(1);
    expect(written()).not.toContain('complete');
    expect(callsOf(box(), 'rclone purge')).toEqual([]);
  },
);

describe('a server that refuses the new pod', () => {
  beforeEach(() => {
    const admitted = `[ "$(grep -c ^pg_isready ${box().path('calls')})" -ge 3 ]`;
    box().command('bin/sleep');
    box().command('bin/pg_isready', { run: `${admitted}; exit` });
    box().command('bin/psql', { run: `${admitted} || { echo 'Connection refused' >&2; exit 2; }; echo 42; exit` });
  });

  test('is backed up when it admits the pod', () => {
    expect(backup().code).toBe(0);
    expect(written()).toContain('complete');
  });

  test('ends the backup with the reason after the limit', () => {
    expect(backup({ WAIT_SECONDS: '0' })).toMatchObject({
      code: 2,
      out: expect.stringContaining('Connection refused'),
    });
  });
});

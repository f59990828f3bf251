import { rmSync, writeFileSync } from 'node:fs';
import { gzipSync } from 'node:zlib';
import { sandboxOfEachTest } from './box';

const FOLDERS = ['workloads/cluster/scripts', 'systems/postgresql/scripts'];
const LOG = [1, 2, 3].map((number) => `00000001000000000000000${number}`);
const fileOf = (name: string) => `store/wals/${name.slice(0, 16)}/${name}.gz`;

/** The server fetches the log until a file is missing, and ends if the command does with a code above 125. */
const server = (ready: string) => `for word in "$@"; do [[ $word == --restore_command=* ]] && fetch=\${word#*=}; done
  for name in \${fetch:+${LOG.join(' ')}}; do \${fetch% %f %p} "$name" "$TMPDIR/log"; code=$?; ((code > 125)) && exit 1; ((code > 0)) && break; done
  trap 'rm ${ready}; exit 0' INT QUIT; touch ${ready}; while sleep 0.1; do :; done`;

const box = sandboxOfEachTest((one) => {
  one.write('store/base/20261224T030000/backup.info', 'status=DONE\n');
  one.write('store/base/20261224T030000/data.tar.gz', '');
  one.write('store/base/20261225T030000/backup.info', 'status=STARTED\n');
  one.write('volume/lost+found', '');
  for (const name of LOG) {
    one.write(fileOf(name), '');
    writeFileSync(one.path(fileOf(name)), gzipSync(name));
  }
  one.command(
    'bin/rclone',
    { when: '--include', run: 'cd "${@: -1}"; ls ${3#/}; exit' },
    { when: 'lsf', run: 'ls "${@: -1}"; exit' },
    { run: 'cat "$2" || exit 3' },
  );
  one.command('bin/tar', { run: 'cat; echo label > "$PGDATA/backup_label"' });
  // A background job of a script ignores SIGINT, and bash can't change that.
  one.write('server.sh', server(one.path('ready')));
  one.command('bin/postgres', { run: `exec env --default-signal bash ${one.path('server.sh')} "$@"` });
  one.command('bin/pg_isready', { run: `test -e ${one.path('ready')}` });
  one.command('bin/pg_checksums');
});

/** Returns the exit code and the last line of the log. */
function drill(values = 't\n'): string {
  box().command(
    'bin/psql',
    { when: '--command', out: values },
    { run: 'case $(cat) in *epoch*) date +%s ;; *) echo on ;; esac' },
  );
  const environment = {
    RCLONE: 'rclone',
    BACKUPS: box().path('store'),
    VOLUME: box().path('volume'),
    DATABASE: 'orders',
    CHECK: 'query',
    ROOM_BYTES: '1000000',
    OLDEST_SECONDS: '600',
  };
  const { code, out } = box().runBeside(FOLDERS, 'drill-archive.sh', environment, ['--archive_mode=on']);
  return `${code} ${out.trim().split('\n').at(-1)}`;
}

test('the newest backup that has ended is restored, by servers that archive nothing and listen on no port', () => {
  expect(drill()).toBe('0 passed');
  expect(box().calls()).toContain(`rclone cat ${box().path('store/base/20261224T030000/data.tar.gz')}`);
  const servers = box()
    .calls()
    .filter((call) => call.startsWith('postgres '));
  expect(servers).toEqual(
    Array(2).fill(expect.stringMatching(/--archive_mode=on --listen_addresses= .*--archive_mode=off/)),
  );
});

test('a missing file of the log is not taken for its end', () => {
  rmSync(box().path(fileOf(LOG[1])));
  expect(drill()).toMatch(/^1 .*has a gap/);
});

test('neither is a damaged one', () => {
  box().write(fileOf(LOG[2]), 'damaged');
  expect(drill()).toMatch(/^1 .*can't be restored/);
});

test('damaged pages fail the drill', () => {
  box().command('bin/pg_checksums', { code: 1 });
  expect(drill()).toMatch(/^1 .*damaged pages/);
});

test.each([
  ['t|t\nt\n', 0],
  ['t|f\n', 1],
  ['t\nNULL\n', 1],
  ['', 1],
  ['1\n', 1],
])('the values %j of a check', (values, code) => {
  expect(drill(values)).toMatch(new RegExp(`^${code} `));
});

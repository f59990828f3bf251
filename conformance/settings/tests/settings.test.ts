// The servers read each value and end, so none of them listens.
import { spawnSync } from 'child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'fs';
import { tmpdir } from 'os';
import { join } from 'path';
import { knownSettings } from '../../../src/systems/postgresql/settings/known-settings';
import { checkSetting } from '../../../src/systems/postgresql/settings/settings-check';
import { findInvalidValue, TUNABLE_SETTINGS } from '../../../src/systems/valkey/known-settings';
import { UNPRIVILEGED } from '../../grant-histories/postgresql';
import { installRedis } from '../../grant-histories/valkey';
import { installDatabases } from '../../harness/local-servers';
import { recorder } from '../../harness/record';
import { installPostgres, VERSIONS } from '../../systems/postgresql/processes/provider';

const record = recorder('settings', false);
const folder = mkdtempSync(join(tmpdir(), 'settings-'));
afterAll(() => rmSync(folder, { recursive: true }));

type Verdict = (name: string, value: string) => boolean;

function compare(samples: (readonly [string, string])[], ofServer: Verdict, ofLibrary: Verdict) {
  expect(samples.filter((sample) => ofServer(...sample) !== ofLibrary(...sample))).toEqual([]);
  const refusals = samples.filter((sample) => ofLibrary(...sample)).length;
  expect(refusals).toBeGreaterThan(samples.length / 4);
  return { refusals };
}

function aroundLimits(min: number, max: number): string[] {
  return [min - 1, min, max, max + 1].filter(Number.isFinite).map(String);
}

test.each([
  [17, installDatabases],
  [18, () => installPostgres(VERSIONS[1])],
])('PostgreSQL %d', (major, install) =>
  record(`postgresql-${major}`, async () => {
    const [command, ...options] = [...UNPRIVILEGED, join(await install(), 'postgres'), '-D', folder, '-C', 'port'];
    writeFileSync(join(folder, 'postgresql.conf'), '');
    const settings = knownSettings(major);
    const samples = [...settings].flatMap(([name, { kind, range }]) => {
      if (!range || /^(port|archive_timeout|unix_socket_permissions)$/.test(name)) return [];
      const withUnits = { time: ['500ms', '1.5 s', '30d'], size: ['60kB', '1TB'] }[kind as string] ?? ['0600', '0.5'];
      return [...aroundLimits(range.min, range.max), ...withUnits].map((value) => [name, value] as const);
    });
    const ofServer: Verdict = (name, value) =>
      /outside the valid range|exceeds integer range/.test(
        spawnSync(command, [...options, '-c', `${name}=${value}`], { encoding: 'utf8' }).stderr,
      );
    return compare(samples, ofServer, (name, value) => {
      try {
        checkSetting({ path: 'db', what: name }, name, value, settings.get(name));
        return false;
      } catch {
        return true;
      }
    });
  }),
);

test.each([
  ['valkey', installDatabases],
  ['redis', installRedis],
])('%s', (program, install) =>
  record(program, async () => {
    const server = join(await install(), `${program}-server`);
    // The server names the first line that it refuses, and always refuses the second.
    const read = (name: string, value: string) =>
      spawnSync(server, ['-'], { input: `${name} ${value}\nend 1\n`, encoding: 'utf8' }).stderr;
    const samples = [...TUNABLE_SETTINGS].flatMap(([name, values]) => {
      const [type, ...words] = values.split(' ');
      if (type === 'text' || /^>>> '(?!end)[^]*Bad directive/m.test(read(name, '1'))) return [];
      const [min, max] = words[0].split('..').map((limit) => (limit === '' ? Infinity : Number(limit)));
      const texts = type === 'word' ? [...words, 'true'] : [...aroundLimits(min, max), '200', '2MB', '2Mi', '"7"'];
      const isOnlyRefusedByLibrary = (value: string) =>
        words.includes('because') && Number(value.replaceAll('"', '')) < min;
      return texts.filter((value) => !isOnlyRefusedByLibrary(value)).map((value) => [name, value] as const);
    });
    return compare(
      samples,
      (name, value) => !read(name, value).includes("'end 1'"),
      (name, value) => findInvalidValue(name, value, program === 'redis') !== undefined,
    );
  }),
);

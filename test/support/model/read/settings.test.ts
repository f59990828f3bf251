import { Settings } from '../../../../src/support/model/read/settings';

const RESOURCE = { apiVersion: 'example.com/v1', kind: 'Server', metadata: { name: 'store' } };

const valueIn = (text: string) => Settings.ofField(RESOURCE, 'spec.config', text).get('wal_level')?.value;

test.each([
  'wal_level=logical',
  'wal_level = logical',
  '  wal_level = logical',
  '  wal_level logical',
  "wal-level: 'logical'",
  '{ "wal.level": "logical" }',
  'wal_level: [logical]',
  'server --wal_level logical',
  'server --wal_level=logical; exit',
  'java -Dwal.level=logical',
  'export SERVER_WAL_LEVEL=logical',
  'wal_level=replica\nwal_level=logical',
  'wal_level=logical\nwal_level=$LEVEL',
])('a setting is found in %j', (text) => {
  expect(valueIn(`port=1\n${text}\n`)).toBe('logical');
});

test.each([
  'old.wal_level=logical',
  'wal_level_old=logical',
  'the wal_level is logical',
  'echo ${wal_level:-logical}',
  'wal_level=\nlogical',
])('no setting is found in %j', (text) => {
  expect(valueIn(`port=1\n${text}\n`)).toBeUndefined();
});

test('a setting in the value of another one does not count', () => {
  expect(valueIn('port=1\nwal_level="a wal_level=b"\n')).toBe('a wal_level=b');
});

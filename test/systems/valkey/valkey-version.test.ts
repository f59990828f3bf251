import { sessions } from './sessions';
import { ValkeyVersion } from '../../../src';
import { warningsOf } from '../../warnings';

const { V8, V9 } = ValkeyVersion;

test('each constant keeps its major version, and counts as tested', () => {
  expect([V8, V9].map(({ version, proven }) => [parseInt(version, 10), proven])).toEqual([
    [8, true],
    [9, true],
  ]);
});

test('version 9 runs its official image, and causes no warning', () => {
  let manifests = '';
  expect(
    warningsOf(() => (manifests = JSON.stringify(sessions({ version: V9, maxConnections: 1000 }).objects))),
  ).toEqual([]);
  expect(manifests).toContain(`docker.io/valkey/valkey:${V9.version}`);
});

test('a misspelled setting is refused for version 9, because the server would not start', () => {
  expect(() => sessions({ version: V9, config: { maxclient: '500' } })).toThrow(/fix: write 'maxclients'/);
});

test.each([V8, V9])(
  'an unknown setting is refused for version $version, because the server would not start',
  (version) => {
    expect(() => sessions({ version, config: { 'no-such-setting': '1' } })).toThrow(/not among the settings/);
  },
);

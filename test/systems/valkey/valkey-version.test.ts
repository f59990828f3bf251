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
  expect(() => sessions({ version: V9, config: { maxclient: '500' } })).toThrow(/Write 'maxclients'/);
});

test('another setting that released programs could pass to version 9 gets only a warning', () => {
  const config = { 'hash-seed': 'shop' };
  expect(warningsOf(() => sessions({ version: V9, config })).join()).toMatch(/config\['hash-seed'\]/);
  expect(() => sessions({ version: V8, config })).toThrow(/not among the settings/);
});

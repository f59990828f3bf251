import { Size } from 'cdk8s';
import { sessions } from './sessions';
import { DataStorage, ValkeyClusterProps, ValkeyVersion } from '../../../src';

type Props = Partial<ValkeyClusterProps>;

const memory = (mebibytes: number) => ({ resources: { memory: { limit: Size.mebibytes(mebibytes) } } });
const settings = (props: Props) => sessions(props).file('valkey.conf').split('\n');

test('maxConnections limits the clients, and takes their memory from the keys and the buffer of replicas', () => {
  // 2,048 connections take 96 MiB
  expect(settings({ ...memory(1128), maxConnections: 1948 })).toEqual(
    expect.arrayContaining(['maxclients 2048', 'maxmemory 600mb', 'client-output-buffer-limit replica 150mb 0 0']),
  );
});

test.each([
  [64, 200],
  [128, 200],
  [256, 500],
  [1024, 2100],
  [4096, 8700],
  [65_536, 10_000],
])('by default a server with %i MiB accepts %i connections, and reserves their memory', (mebibytes, maxClients) => {
  const lines = settings(memory(mebibytes));
  expect(lines).toContain(`maxclients ${maxClients}`);
  expect(lines).toEqual(settings({ ...memory(mebibytes), maxConnections: maxClients - 100 }));
});

test.each<[string, Props, number]>([
  ['a quarter of maxmemory, like the buffers of all clients', {}, 134],
  ['the memory beside a large maxMemory', { maxMemory: Size.mebibytes(800) }, 93],
  ["Valkey's default", memory(8192), 512],
])('one value or reply is limited to %s', (_, props, mebibytes) => {
  expect(settings(props)).toEqual(
    expect.arrayContaining([
      `proto-max-bulk-len ${mebibytes}mb`,
      `client-output-buffer-limit normal ${mebibytes}mb 0 0`,
    ]),
  );
});

test.each<[string, Props, number]>([
  ['too few', { maxConnections: 10 }, 100],
  ['a fraction', { maxConnections: 500.5 }, 501],
  ['more than half of the memory', { ...memory(256), maxConnections: 5000 }, 2289],
  ['more than the proxies hold', { ...memory(8192), maxConnections: 20_000 }, 9900],
])('maxConnections that are %s are refused, with a value that works', (_, props, maxConnections) => {
  expect(() => sessions(props)).toThrow(`fix: maxConnections: ${maxConnections}`);
  expect(settings({ ...props, maxConnections })).toContain(`maxclients ${maxConnections + 100}`);
});

test('maxclients is refused, with the maxConnections that gives the same value', () => {
  expect(() => sessions({ config: { maxclients: '600' } })).toThrow('fix: remove it, and write maxConnections: 500');
  expect(settings({ maxConnections: 500 })).toContain('maxclients 600');
});

test.each<[string, Props, boolean]>([
  ['a cache with replicas', {}, true],
  ['replicas with room for uncompressed files', { storage: DataStorage.persistent(Size.gibibytes(4)) }, true],
  ['replicas on small volumes', { storage: DataStorage.persistent(Size.mebibytes(1500)) }, false],
  ['a single server, which has no replica', { replicas: 1 }, false],
])('for %s, a full synchronization omits the compression: %j', (_, props, omits) => {
  expect(settings(props).includes('rdbcompression no')).toBe(omits);
});

test.each<[string, Props, boolean]>([
  ['Valkey 9 with replicas', { version: ValkeyVersion.V9 }, true],
  ['a single cache', { version: ValkeyVersion.V9, replicas: 1 }, true],
  ['Valkey 8, which lacks the setting', {}, false],
  ['Redis', { version: ValkeyVersion.V9, image: 'docker.io/library/redis:7.2.16' }, false],
])('for %s, large replies count in the buffers of clients by a setting: %j', (_, props, isSet) => {
  expect(settings(props).includes('min-string-size-avoid-copy-reply 0')).toBe(isSet);
});

import { Duration, Size } from 'cdk8s';
import { Secret } from 'cdk8s-plus-27';
import { DataStorage, ValkeyClusterProps, ValkeyEviction, ValkeyVersion } from '../../../../src';
import { compareManifests } from '../../../../src/cli/check/compare';
import { decideVerdict } from '../../../../src/cli/check/verdict';
import { sessions } from '../sessions';

type Declared = Partial<ValkeyClusterProps> & { readonly keys?: string; readonly secret?: string };

const storage = DataStorage.persistent(Size.gibibytes(8)),
  config = { hz: '20' };
const small = { resources: { memory: { limit: Size.mebibytes(512) } } };

function checked(...states: [Declared, Declared]) {
  const [was, is] = states.map(
    ({ keys, secret, ...props }) =>
      sessions(props, (cache) => {
        const passwordSecret =
          secret === undefined ? undefined : Secret.fromSecretName(cache.node.scope!, 'secret', secret);
        if (keys) cache.addUser('report', { passwordSecret }).allowRead(keys);
      }).objects,
  );
  const { exitCode, findings } = decideVerdict(compareManifests(was, is), []);
  return {
    exitCode,
    allJudged: findings.every(({ judged }) => judged),
    text: findings.map((finding) => `${finding.class}: ${finding.remedy}`).join('\n'),
  };
}

test.each<[string, Declared, Declared, number, RegExp]>([
  ['a user is added', { replicas: 1 }, { replicas: 1, keys: 'a*' }, 0, /^(in place: .*\n?)+$/],
  ['a user is removed', { keys: 'a*' }, {}, 0, /^(?!.*rolling restart).*close its connections/s],
  ['a user may read more', { keys: 'a*' }, { keys: '*' }, 0, /^(in place: .*\n?)+$/],
  ['a user loses keys', { keys: 'a*' }, { keys: 'b*' }, 1, /still need %R~a\* get NOPERM/],
  ['a user can list no keys any more', { keys: '*' }, { keys: 'a*' }, 1, /\+scan get NOPERM.*allowCommand\(\)/],
  ['a user gets a passwordSecret', { keys: 'a*' }, { keys: 'a*', secret: 'own' }, 0, /rolling restart/],
  [
    'a user of one cache gets a passwordSecret',
    { replicas: 1, keys: 'a*' },
    { replicas: 1, keys: 'a*', secret: 'own' },
    1,
    /the cache is empty afterwards/,
  ],
  ['a setting of three pods changes', {}, { config }, 0, /rolling restart: its pods restart one after the other/],
  [
    'a setting of one cache changes',
    { replicas: 1 },
    { replicas: 1, config },
    1,
    /destroys data: .*the cache is empty afterwards/,
  ],
  [
    'a setting of one instance with a volume changes',
    { replicas: 1, storage },
    { replicas: 1, storage, config },
    0,
    /its only pod restarts/,
  ],
  [
    'one cache gets replicas',
    { replicas: 1 },
    {},
    0,
    /data movement: members 1, 2 start empty, and each copies all data/,
  ],
  ['a store loses its replicas', { storage }, { replicas: 1, storage }, 1, /only the data of the first pod remains/],
  ['a cache loses its replicas', {}, { replicas: 1 }, 1, /the cache is empty afterwards/],
  [
    'pods with volumes are removed',
    { replicas: 5, storage },
    { storage },
    0,
    /^(?!.*(drain|should be empty)).*writes are refused until it is Ready/s,
  ],
  [
    'a cache gets less memory',
    { maxConnections: 500 },
    { maxConnections: 500, ...small },
    0,
    /keys are evicted until the data fits/,
  ],
  [
    'a cache gets fewer connections',
    {},
    { maxConnections: 1000 },
    1,
    /connected_clients in INFO stays well below 1100/,
  ],
  ['a store gets less memory', { storage }, { storage, ...small }, 1, /writes fail if the data does not fit/],
  [
    'a store begins to evict',
    { storage },
    { storage, eviction: ValkeyEviction.ALL_KEYS_LRU },
    1,
    /destroys data: the servers delete keys/,
  ],
  ['a cache gets volumes', {}, { storage }, 1, /forbidden by Kubernetes: .*--cascade=orphan/],
  ['a store loses its volumes', { storage }, {}, 1, /destroys data: pods can no longer find .* --cascade=orphan/],
  [
    'a store gets larger volumes',
    { storage },
    { storage: DataStorage.persistent(Size.gibibytes(16)) },
    1,
    /forbidden by Kubernetes: enlarge each PVC first/,
  ],
  [
    'three pods become five',
    {},
    { replicas: 5 },
    0,
    /members 3, 4 start empty, and each copies all data.*its pods restart/s,
  ],
  [
    'a cache is renamed',
    {},
    { clusterName: 'cache' },
    1,
    /destroys data: cache seems to be its new name, and starts without its keys/,
  ],
  [
    'a store is renamed',
    { storage },
    { storage, clusterName: 'cache' },
    1,
    /^(?!.*without its keys).*would start with empty disks/s,
  ],
  ['a cache stops evicting', {}, { eviction: ValkeyEviction.NONE }, 0, /rolling restart/],
  ['a user loses its passwordSecret', { keys: 'a*', secret: 'own' }, { keys: 'a*' }, 0, /rolling restart/],
  ['the major version is raised', {}, { version: ValkeyVersion.V9 }, 0, /a revert of this change does not work/],
  ['the patch version is raised', {}, { version: ValkeyVersion.of('8.1.10') }, 0, /^(?!.*revert).*rolling restart/s],
  [
    'the major version is lowered',
    { version: ValkeyVersion.V9 },
    {},
    1,
    /may not read its snapshots.*restore a backup from before the upgrade/is,
  ],
])('check: %s', (_, was, is, exitCode, text) => {
  expect(checked(was, is)).toMatchObject({ exitCode, text: expect.stringMatching(text) });
});

test('check knows the effect of each field that a user, a setting or further replicas change', () => {
  expect(
    checked({}, { keys: 'a*', secret: 'own', config, failoverAfter: Duration.seconds(20), replicas: 5 }).allJudged,
  ).toBe(true);
});

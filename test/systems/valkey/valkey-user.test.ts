import { JsonPatch } from 'cdk8s';
import { Secret } from 'cdk8s-plus-27';
import { sessions, Use } from './sessions';
import { ValkeyCluster, ValkeyVersion } from '../../../src';

const COMMANDS =
  '+@all -@dangerous -script|debug -function|delete -function|flush -function|load -function|restore -script|flush';
const KEY_NAMES = '-client|tracking -function|stats -randomkey -scan';
const CHANNEL_NAMES = '-pubsub|channels -pubsub|shardchannels';
const LIMITED = `${COMMANDS} ${KEY_NAMES} ${CHANNEL_NAMES}`;

test('a grant gives the workload a user, variables and access to proxy, servers and Sentinels', () => {
  const { file, find } = sessions({}, (cache, shop) => cache.grantReadWrite(shop, { keys: 'session:*' }));
  expect(file('users')).toBe(`shop ~session:* ${LIMITED} +info +role\n`);
  const env = [
    { name: 'VALKEY_HOST', value: 'sessions.shop.svc' },
    { name: 'VALKEY_PORT', value: '6379' },
    { name: 'VALKEY_USERNAME', value: 'shop' },
    { name: 'VALKEY_PASSWORD', valueFrom: { secretKeyRef: { name: 'sessions-shop-password', key: 'password' } } },
    { name: 'VALKEY_CA_FILE', value: '/etc/valkey/sessions/trust/ca.crt' },
  ];
  expect(find('Deployment', 'shop')).toMatchObject({ spec: { template: { spec: { containers: [{ env }] } } } });
  expect(find('NetworkPolicy', 'sessions-client-shop')).toMatchObject({
    spec: { ingress: [{ ports: [{ port: 6379 }, { port: 6380 }, { port: 26379 }] }] },
  });
});

test.each([1, 3])('a grant does not change the template of %i pods, which would restart them', (replicas) => {
  expect(sessions({ replicas }, (cache, shop) => cache.grantRead(shop, { keys: '*' })).template).toEqual(
    sessions({ replicas }).template,
  );
});

test('grants to one workload add up, and a user without a grant to write runs no command that writes', () => {
  const { file } = sessions({}, (cache, shop) => {
    cache.grantRead(shop, { keys: 'price:*' });
    cache.grantChannels(shop, { channels: 'news.*' }).allowCommand('KEYS');
    cache.addUser('report');
  });
  expect(file('users')).toBe(
    `report ${LIMITED} -@write +info +role\nshop %R~price:* &news.* ${LIMITED} -@write +info +role +keys\n`,
  );
});

test.each<[string, Use, string]>([
  ['reads all keys', (cache, shop) => cache.grantRead(shop, { keys: '*' }), `${CHANNEL_NAMES} -@write +info +role`],
  ['has all channels', (cache, shop) => cache.grantChannels(shop, { channels: '*' }), `${KEY_NAMES} -@write +info`],
  ['has full access', (cache, shop) => cache.grantFullAccess(shop), '+info +role'],
  [
    'is allowed SCAN',
    (cache, shop) => cache.grantReadWrite(shop, { keys: 'a:*' }).allowCommand('scan'),
    `${KEY_NAMES} ${CHANNEL_NAMES} +info +role +scan`,
  ],
])('a user that %s can list those names, and no others', (_, use, rules) => {
  expect(sessions({}, use).file('users')).toContain(`${COMMANDS} ${rules}`);
});

test('the pattern for everything replaces the others, because a server refuses patterns after it', () => {
  const user = sessions().cache.addUser('all');
  for (const pattern of ['a*', '*', 'z*']) {
    user.allowRead(pattern);
    user.allowReadWrite(pattern);
    user.allowChannels(pattern);
  }
  expect(user.rules.slice(0, 3)).toEqual(['~*', '&*', '+@all']);
});

test('a workload uses two clusters with a prefix for the variables of one', () => {
  const both = (variablePrefix?: string) =>
    sessions({}, (cache, shop) => {
      cache.grantRead(shop, { keys: '*' });
      new ValkeyCluster(cache.node.scope!, 'queue', { version: ValkeyVersion.V8, replicas: 1 }).grantRead(shop, {
        keys: '*',
        variablePrefix,
      });
    });
  expect(() => both()).toThrow(/variablePrefix: 'QUEUE_'/);
  expect(JSON.stringify(both('QUEUE_').find('Deployment', 'shop'))).toContain(
    '{"name":"QUEUE_VALKEY_HOST","value":"queue.shop.svc"}',
  );
});

describe('a user with passwordSecret', () => {
  const add = (cache: ValkeyCluster, name: string) =>
    cache.addUser(name, {
      passwordSecret: Secret.fromSecretName(cache.node.scope!, `secret-${name}`, `vault-${name}`),
    });
  const podOf = (use: Use) => (sessions({}, use).template as any).spec;

  test('gets no Secret from the Job, and its grant reads the given one', () => {
    const { objects, find, file } = sessions({}, (cache, shop) => {
      cache.grantRead(shop, { keys: '*', user: add(cache, 'app') });
      cache.addUser('report');
    });
    expect(JSON.stringify(objects.find(({ kind }) => kind === 'Job'))).toContain('{"name":"USERS","value":"report"}');
    expect(JSON.stringify(find('Deployment', 'shop'))).toContain(
      '"secretKeyRef":{"key":"password","name":"vault-app"}',
    );
    expect(file('users')).toMatch(/^app %R~\* /);
  });

  test('has its password mounted into servers and Sentinels, which start without the Secret', () => {
    const { volumes, containers } = podOf((cache) => add(cache, 'app'));
    expect(volumes.at(-1)).toMatchObject({
      name: 'password-app',
      secret: { secretName: 'vault-app', optional: true, items: [{ key: 'password', path: 'password' }] },
    });
    for (const { volumeMounts } of containers.slice(0, 2)) {
      expect(volumeMounts).toContainEqual({ name: 'password-app', mountPath: '/etc/passwords/app', readOnly: true });
    }
  });

  test('gives the same pods in any order of declaration, and valid volumes with the longest names', () => {
    const names = ['b', 'a', `${'x'.repeat(62)}1`, `${'x'.repeat(62)}2`];
    const [pod, reversed] = [names, [...names].reverse()].map((order) =>
      podOf((cache) => order.forEach((name) => add(cache, name))),
    );
    expect(pod).toEqual(reversed);
    expect(pod.volumes.filter(({ name }: { name: string }) => /^password-.{1,54}$/.test(name))).toHaveLength(4);
  });

  test('keeps an earlier patch of the StatefulSet', () => {
    const pod = podOf((cache) => {
      cache
        .object('StatefulSet', 'sessions-server')
        .addJsonPatch(JsonPatch.add('/spec/template/spec/priorityClassName', 'high'));
      add(cache, 'app');
    });
    expect([pod.priorityClassName, pod.volumes.at(-1).name]).toEqual(['high', 'password-app']);
  });
});

test.each<[string, Use, RegExp]>([
  ['a pattern that would add a rule', (cache, shop) => cache.grantRead(shop, { keys: 'a +@all' }), /without spaces/],
  [
    'two patterns in one text',
    (cache, shop) => cache.grantRead(shop, { keys: 'a:*,b:*' }),
    /one grant for each pattern/,
  ],
  ['the prefix of an ACL file', (cache, shop) => cache.grantRead(shop, { keys: '~a:*' }), /fix: omit the prefix/],
  [
    'a command that administers the server',
    (cache) => cache.addUser('app').allowCommand('config'),
    /got 'config', expected one of.*\n {2}fix: declare the setting in config/,
  ],
  ['the user default', (cache) => cache.addUser('default'), /which the cluster uses itself/],
  [
    'a user whose Secret would be that of the administrator',
    (cache) => cache.addUser('admin'),
    /which the cluster uses itself/,
  ],
])('%s is refused', (_, use, error) => {
  expect(() => sessions({}, use)).toThrow(error);
});

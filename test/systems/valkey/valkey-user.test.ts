import { sessions, Use } from './sessions';
import { ValkeyCluster, ValkeyVersion } from '../../../src';

const COMMANDS = '+@all -@dangerous -script|debug -function|delete -function|flush -function|load -function|restore -script|flush';

test('a grant gives the workload a user, variables and access to proxy, servers and Sentinels', () => {
  const { file, find } = sessions({}, (cache, shop) => cache.grantReadWrite(shop, { keys: 'session:*' }));
  expect(file('users')).toBe(`shop ~session:* ${COMMANDS} +info +role\n`);
  const env = [
    { name: 'VALKEY_HOST', value: 'sessions.shop.svc' },
    { name: 'VALKEY_PORT', value: '6379' },
    { name: 'VALKEY_USERNAME', value: 'shop' },
    { name: 'VALKEY_PASSWORD', valueFrom: { secretKeyRef: { name: 'sessions-shop-password', key: 'password' } } },
    { name: 'VALKEY_CA_FILE', value: '/etc/valkey/sessions/trust/ca.crt' },
  ];
  expect(find('Deployment', 'shop')).toMatchObject({ spec: { template: { spec: { containers: [{ env }] } } } });
  expect(find('NetworkPolicy', 'sessions-client-shop')).toMatchObject({ spec: { ingress: [{ ports: [{ port: 6379 }, { port: 6380 }, { port: 26379 }] }] } });
});

test.each([1, 3])('a grant does not change the template of %i pods, which would restart them', (replicas) => {
  expect(sessions({ replicas }, (cache, shop) => cache.grantRead(shop, { keys: '*' })).template).toEqual(sessions({ replicas }).template);
});

test('grants to one workload add up, and a user without a grant to write runs no command that writes', () => {
  const { file } = sessions({}, (cache, shop) => {
    cache.grantRead(shop, { keys: 'price:*' });
    cache.grantChannels(shop, { channels: 'news.*' }).allowCommand('KEYS');
    cache.addUser('report');
  });
  expect(file('users')).toBe(`report ${COMMANDS} -@write +info +role\nshop %R~price:* &news.* ${COMMANDS} -@write +info +role +keys\n`);
});

test('the pattern for everything replaces the others, because a server refuses patterns after it', () => {
  const user = sessions().cache.addUser('all');
  for (const pattern of ['a*', '*', 'z*']) { user.allowRead(pattern); user.allowReadWrite(pattern); user.allowChannels(pattern); }
  expect(user.rules.slice(0, 3)).toEqual(['~*', '&*', '+@all']);
});

test('a workload uses two clusters with a prefix for the variables of one', () => {
  const both = (variablePrefix?: string) => sessions({}, (cache, shop) => {
    cache.grantRead(shop, { keys: '*' });
    new ValkeyCluster(cache.node.scope!, 'queue', { version: ValkeyVersion.V8, replicas: 1 }).grantRead(shop, { keys: '*', variablePrefix });
  });
  expect(() => both()).toThrow(/variablePrefix: 'QUEUE_'/);
  expect(JSON.stringify(both('QUEUE_').find('Deployment', 'shop'))).toContain('{"name":"QUEUE_VALKEY_HOST","value":"queue.shop.svc"}');
});

test.each<[string, Use, RegExp]>([
  ['a grant without keys', (cache, shop) => cache.grantRead(shop, undefined as never), /keys of 'shop': got nothing.*Write \{ keys: 'shop:\*' \}/],
  ['a pattern that would add a rule', (cache, shop) => cache.grantRead(shop, { keys: 'a +@all' }), /without spaces/],
  ['two patterns in one text', (cache, shop) => cache.grantRead(shop, { keys: 'a:*,b:*' }), /one grant for each pattern/],
  ['the prefix of an ACL file', (cache, shop) => cache.grantRead(shop, { keys: '~a:*' }), /Omit the prefix/],
  ['a command that administers the server', (cache) => cache.addUser('app').allowCommand('config'), /got 'config', expected one of.*Declare the setting in config/],
  ['the user default', (cache) => cache.addUser('default'), /which the cluster uses itself/],
  ['a user whose Secret would be that of the administrator', (cache) => cache.addUser('admin'), /which the cluster uses itself/],
])('%s is refused', (_, use, error) => {
  expect(() => sessions({}, use)).toThrow(error);
});

import { Secret } from 'cdk8s-plus-27';
import { IValkeyCluster, ServerCa, ValkeyCluster, ValkeyConnectOptions } from '../../../src';
import { Shop } from '../../fixtures/shop';

describe.each<[string, (shop: Shop) => IValkeyCluster]>([
  ['a declared cluster', (shop) => shop.valkey('cache')],
  [
    'an existing server',
    (shop) => {
      const login = { secret: Secret.fromSecretName(shop, 'login', 'login') };
      return ValkeyCluster.existing(shop, 'cache', { host: 'cache.example.com', ca: ServerCa.publicRoots(), login });
    },
  ],
])('the database of a grant of %s', (_, create) => {
  const grant = (options: ValkeyConnectOptions) => () => {
    const shop = new Shop();
    create(shop).grantFullAccess(shop.workload('web'), { database: 1, ...options });
  };
  const secret = (value: string) => ({ secret: { name: 'web-env', keys: { value } } });

  test.each([{}, secret('{password}')])('is refused with %j', (options) => {
    expect(grant(options)).toThrow(/would use the database 0\n {2}fix: url: 'REDIS_URL'/);
  });

  test.each([
    { url: 'REDIS_URL' },
    secret('{url}'),
    secret('{database}'),
    { environment: { DB: '{database}' } },
    { database: 0 },
  ])('has an effect with %j', (options) => {
    expect(grant(options)).not.toThrow();
  });
});

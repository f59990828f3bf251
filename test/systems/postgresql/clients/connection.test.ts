import { Pods } from 'cdk8s-plus-27';
import { PostgresGrantOptions, ServerCa, UrlDialect } from '../../../../src';
import { warningsOf } from '../../../warnings';
import { deployment, find, postgres, shop, variables } from '../../../workloads/grantees/shop';
import { CONNECT, existing } from '../existing/declare';

describe('an unreadable home folder', () => {
  function grantedVariables(options: PostgresGrantOptions) {
    const chart = shop();
    postgres(chart).addDatabase('orders').grantRead(deployment(chart), options);
    return variables(find(chart, 'Deployment').spec.template.spec.containers[0]);
  }

  test('adds only PGSSLCERT, without the prefix, because libpq would not read it', () => {
    const usual = grantedVariables({ variablePrefix: 'ORDERS_' });
    expect(usual).not.toHaveProperty('PGSSLCERT');
    expect(grantedVariables({ variablePrefix: 'ORDERS_', unreadableHome: true })).toEqual({
      ...usual,
      PGSSLCERT: '/nonexistent/postgresql.crt',
    });
  });

  test('is refused for selected pods, which get no variables', () => {
    const chart = shop();
    const pods = Pods.select(chart, 'blog', { labels: { app: 'blog' } });
    const orders = postgres(chart).addDatabase('orders');
    expect(() => orders.grantRead(pods, { unreadableHome: true })).toThrow('fix: remove unreadableHome');
  });
});

describe('a CA for Prisma', () => {
  const ROOT = '-----BEGIN CERTIFICATE-----\nAAAA\n-----END CERTIFICATE-----\n';
  const PRISMA = { urlDialect: UrlDialect.PRISMA };
  const SECRET = { name: 'web-env', keys: { uri: '{url}' } };

  function warnings(pem: string, options: PostgresGrantOptions): string[] {
    const chart = shop();
    const orders = existing(chart, { ...CONNECT, ca: ServerCa.fromPem(pem) }).addDatabase('orders');
    return warningsOf(() => orders.grantRead(deployment(chart), options));
  }

  test.each([{ url: 'URL' }, { secret: SECRET }])('gets a warning for %j if it is a bundle', (options) => {
    expect(warnings(ROOT.repeat(3), { ...PRISMA, ...options })).toEqual([
      expect.stringMatching(/db: grant\(.*\): the server's ca has 3 certificates, .*\n {2}fix: pass only that root/),
    ]);
  });

  test.each([
    ['it is a single root', ROOT, { ...PRISMA, url: 'URL' }],
    ['the driver adapter reads it', ROOT + ROOT, { url: 'URL' }],
    ['the URL names another file', ROOT + ROOT, { ...PRISMA, secret: { ...SECRET, caFile: '/etc/root.crt' } }],
    ['the grant has no URL', ROOT + ROOT, { ...PRISMA, secret: { ...SECRET, keys: { pass: '{password}' } } }],
  ])('gets no warning if %s', (_, pem, options) => {
    expect(warnings(pem, options)).toEqual([]);
  });
});

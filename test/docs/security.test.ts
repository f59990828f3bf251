import { readFileSync } from 'fs';
import { join } from 'path';
import { App, JsonPatch } from 'cdk8s';
import { serviceAccounts } from '../../build/security/accounts';
import { securityMarkdown } from '../../build/security-md';
import { appsOf, NAMES } from '../examples/programs';
import { Shop } from '../fixtures/shop';
import { warningsOf } from '../warnings';

const examples = NAMES.flatMap(appsOf);

test('SECURITY.md is up to date (npm run generate updates it)', () => {
  const page = readFileSync(join(__dirname, '../../SECURITY.md'), 'utf8');
  expect(page).toContain('<!-- made -->');
  expect(page).toBe(securityMarkdown(page, examples));
});

test('a permission that a Role gains is listed for its ServiceAccount only', () => {
  const shop = new Shop();
  const rule = { apiGroups: [''], resources: ['pods/exec'], verbs: ['create'] };
  shop.postgres('db').object('Role', 'db-setup').addJsonPatch(JsonPatch.add('/rules/-', rule));
  const found = serviceAccounts(App.of(shop)).flatMap(({ component, permissions }) =>
    permissions.filter(({ resource }) => resource === 'pods/exec').map(({ verb, scope }) => [component, verb, scope]),
  );
  expect(found).toEqual([['setup', 'create', 'namespace']]);
});

test('no example has Secrets that collide, a risk without a limit, or an object that is too large', () => {
  const warnings = warningsOf(() => examples.flatMap(({ node }) => node.findAll()).map(({ node }) => node.validate()));
  expect(warnings.filter((warning) => /: Secret |has no limit|\d bytes/.test(warning))).toEqual([]);
});

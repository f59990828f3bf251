// Updates the RBAC permissions in SECURITY.md from the manifests of the examples and of security/variants.ts.
import { existsSync, readdirSync } from 'fs';
import { delimiter, join } from 'path';
import { App } from 'cdk8s';
import { head, row } from './markdown';
import { Account, Permission, serviceAccounts } from './security/accounts';
import { variants } from './security/variants';
import { groupByKeys } from '../src/core/manifests/lookups';

const EXAMPLES = join(__dirname, '../examples');

function grouped<T>(items: T[], keyOf: (item: T) => string): [string, T[]][] {
  return [...groupByKeys(items, (item) => [keyOf(item)])].sort(([a], [b]) => (a < b ? -1 : 1));
}

function cell(permissions: Permission[], scope: Permission['scope']): string {
  const inScope = permissions.filter((permission) => permission.scope === scope);
  return grouped(inScope, ({ resource }) => resource)
    .map(([resource, some]) => `${resource}: ${[...new Set(some.map(({ verb }) => verb))].sort().join(', ')}`)
    .join('<br>');
}

/** Accounts with the same permissions share a row. */
function systemRows([system, accounts]: [string, Account[]]): string[] {
  const components = grouped(accounts, ({ component }) => component).map(([component, some]) => {
    const all = some.flatMap(({ permissions }) => permissions);
    return { name: `\`${component}\``, cells: [cell(all, 'named'), cell(all, 'namespace'), cell(all, 'cluster')] };
  });
  const alike = groupByKeys(components, ({ cells }) => [cells.join('|')]);
  return [...alike.values()].map((some) => row(system, some.map(({ name }) => name).join(', '), ...some[0].cells));
}

/** Returns the page with an updated table. */
export function securityMarkdown(page: string, examples: App[]): string {
  const accounts = [...examples, variants()].flatMap(serviceAccounts);
  const table = [
    ...head('System', 'ServiceAccount', 'On named objects', 'In the whole namespace', 'Cluster-wide'),
    ...grouped(accounts, ({ system }) => system).flatMap(systemRows),
  ];
  return page.replace(/(?<=<!-- made -->\n)[^]*?(?=<!-- \/made -->)/, () => `${table.join('\n')}\n`);
}

/** Runs the examples without writing their files, and returns their apps by folder. It works once in a process. */
export function runExamples(): Map<string, App[]> {
  process.env.PATH += delimiter + join(__dirname, 'stand-ins');
  const examples = new Map<string, App[]>();
  const { synth } = App.prototype;
  for (const name of readdirSync(EXAMPLES).filter((folder) => existsSync(join(EXAMPLES, folder, 'main.ts')))) {
    const apps: App[] = [];
    App.prototype.synth = function (this: App) {
      apps.push(this);
    };
    module.require(join(EXAMPLES, name, 'main.ts'));
    examples.set(name, apps);
  }
  App.prototype.synth = synth;
  return examples;
}

// Updates the tables of docs/gitops.md from the catalogue.
import { head, row } from './markdown';
import { OPERATOR_CATALOGUE } from '../src/catalogue/operators';
import { CatalogueEntry, oldestVersion } from '../src/operators/vendor/entry';

function tables(): string {
  return [
    ...head(
      'operator, construct',
      'lowest version (checked)',
      'lowest Kubernetes',
      'watches',
      'Helm chart, or folder for Kustomize',
    ),
    ...OPERATOR_CATALOGUE.map((entry) =>
      row(
        `\`${entry.name}\`, \`${entry.constructName}\``,
        `${oldestVersion(entry)} (${entry.checkedVersions.join(', ')})`,
        `1.${entry.sources[0].minKubernetesMinor}`,
        watchedNamespaces(entry),
        installedFrom(entry),
      ),
    ),
    '',
    ...head('operator', 'effect of deleting', 'ports, by client'),
    ...OPERATOR_CATALOGUE.map((entry) =>
      row(`\`${entry.name}\``, entry.deletionEffects.join('<br>'), portsByClient(entry)),
    ),
  ].join('\n');
}

function watchedNamespaces(entry: CatalogueEntry): string {
  if (entry.controllers.length === 0) return 'nothing';
  return entry.watch || entry.hasChartWatchValues ? 'selectable' : 'all';
}

function portsByClient({ ports }: CatalogueEntry): string {
  const of = (client: string) =>
    ports
      .filter(({ from }) => from === client)
      .map(({ to, number }) => `${number} (${to})`)
      .join(', ');
  return [...new Set(ports.map(({ from }) => from))].map((client) => `${client}: ${of(client)}`).join('<br>') || 'none';
}

function installedFrom({ chart, kustomization }: CatalogueEntry): string {
  if (kustomization) return `${kustomization.repository}, ${kustomization.folder}`;
  return chart ? `${chart.repository}/${chart.name}` : 'none';
}

/** Returns the page with updated tables. */
export function operatorsMarkdown(page: string): string {
  return page.replace(/(?<=<!-- made -->\n)[^]*?(?=<!-- \/made -->)/, () => `${tables()}\n`);
}

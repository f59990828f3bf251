import { basename } from 'path';
import { App, Chart } from 'cdk8s';
import { Construct } from 'constructs';
import { suggestValidSpelling } from './hint-code';
import { isNamespaceName } from './namespace';
import { InvalidValue, refuse } from '../guarantees/message';
import { Risk } from '../guarantees/risk';
import { AcceptedRisk } from '../plan';

/**
 * Returns the namespace of a chart. The chart of `Testing.chart()` can't be given one, and is never applied, so it
 * counts as `default`. It is recognized by its ID and by the temporary folder of its app.
 */
export function chartNamespace(chart: Chart): string | undefined {
  if (chart.namespace !== undefined) return chart.namespace;
  return chart.node.path === 'test' && basename(App.of(chart).outdir ?? '').startsWith('cdk8s.outdir.')
    ? 'default'
    : undefined;
}

/** Returns the namespace of the construct's chart. @throws if it has none */
export function requireChartNamespace(construct: Construct): string {
  const { path, scopes } = construct.node;
  if (!scopes.some(Chart.isChart)) {
    const change = "pass new Chart(app, 'orders', { namespace: 'orders' }) or a construct in it";
    refuse({ path, what: 'scope', problem: 'it is in no chart', change });
  }
  const chart = Chart.of(construct);
  return chartNamespace(chart) ?? refuse(missingNamespaceError(path, chart));
}

/** Returns the error of a construct whose chart has no namespace. */
export function missingNamespaceError(path: string, { node: { id } }: Chart): InvalidValue {
  return {
    path,
    what: 'namespace',
    got: 'none',
    expected: "the chart's namespace, because names and certificates contain it",
    change: `write new Chart(app, '${id}', { namespace: '${namespaceExample(id)}' })`,
  };
}

/** Returns the namespace that hints suggest for a chart. */
export function namespaceExample(chartId: string): string {
  return isNamespaceName(chartId) ? chartId : 'orders';
}

/** The IDs that a wrapping construct gives to its main child, by the convention of the CDK. */
const CHILD_IDS = ['Default', 'Resource'];

/**
 * Returns the name of a construct's objects: the value of its `prop`, or else its ID.
 * @throws for a usual child ID, which is no valid name, and would be the same in all wrappers
 */
export function resolveConstructName(scope: Construct, id: string, prop: string, name: string | undefined): string {
  if (name !== undefined || !CHILD_IDS.includes(id)) return name ?? id;
  const wrapperId = scope.node.scopes
    .map(({ node }) => node.id)
    .filter((each) => !CHILD_IDS.includes(each))
    .at(-1)!;
  const hyphenated = wrapperId.replace(/(?<=[a-z0-9])(?=[A-Z])/g, '-');
  const isName = (text: string) => isNamespaceName(text) && /^[a-z]/.test(text);
  return refuse({
    path: scope.node.path === '' ? id : `${scope.node.path}/${id}`,
    what: prop,
    problem: `without it the objects are named after the ID '${id}', which is no valid name and the same in each wrapper`,
    change: `write ${prop}: ${suggestValidSpelling(hyphenated, isName, 'orders')}, with another name in each wrapper`,
  });
}

/** Returns the accepted risks as plain data. */
export function resolveAcceptedRisks(risks: Risk[] = []): AcceptedRisk[] {
  return risks.map(({ rule, reason, settings }) => ({ rule: rule.id, reason, settings }));
}

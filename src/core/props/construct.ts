import { basename } from 'path';
import { App, Chart } from 'cdk8s';
import { Construct } from 'constructs';
import { checkInstance } from './values';
import { InvalidValue, refuse } from '../guarantees/message';
import { Risk } from '../guarantees/risk';
import { AcceptedRiskPlan } from '../plan';
import { isNamespaceName } from './namespace';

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
  const chart = Chart.of(construct);
  return chartNamespace(chart) ?? refuse(missingNamespaceError(construct.node.path, chart));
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

/** Returns the accepted risks as plain data. */
export function resolveAcceptedRisks(path: string, risks: Risk[] = []): AcceptedRiskPlan[] {
  const example = "Risk.accept(Rule.STORAGE_DURABLE, 'rebuilt from the log in 5 minutes')";
  return risks.map((risk) => {
    const { rule, reason, settings } = checkInstance(path, 'acceptedRisks', risk, 'reason', example);
    return { rule: checkInstance(path, 'acceptedRisks', rule, 'id', example).id, reason, settings };
  });
}

import { basename } from 'path';
import { App, Chart } from 'cdk8s';
import { Construct } from 'constructs';
import { required } from './values';
import { refuse } from '../guarantees/message';
import { Risk } from '../guarantees/risk';
import { AcceptedRiskPlan } from '../plan';

/**
 * Returns the namespace of a chart. The chart of `Testing.chart()` can't be given one, and is never applied, so it counts as `default`. It is
 * recognized by its ID and by the temporary folder of its app.
 */
export function chartNamespace(chart: Chart): string | undefined {
  if (chart.namespace !== undefined) return chart.namespace;
  return chart.node.path === 'test' && basename(App.of(chart).outdir ?? '').startsWith('cdk8s.outdir.')
    ? 'default'
    : undefined;
}

/** Returns the namespace of the construct's chart. @throws if it has none */
export function namespaceOf(construct: Construct): string {
  const chart = Chart.of(construct);
  return (
    chartNamespace(chart) ??
    refuse({
      path: construct.node.path,
      what: 'namespace',
      got: 'none',
      expected: "the chart's namespace, because names and certificates contain it",
      change: `write new Chart(app, '${chart.node.id}', { namespace: 'orders' })`,
    })
  );
}

/** Returns the accepted risks as plain data. */
export function acceptedRisks(path: string, risks: Risk[] = []): AcceptedRiskPlan[] {
  const example = "Risk.accept(Rule.STORAGE_DURABLE, 'rebuilt from the log in 5 minutes')";
  return risks.map((risk) => {
    const { rule, reason, settings } = required(path, 'acceptedRisks', risk, 'reason', example);
    return { rule: required(path, 'acceptedRisks', rule, 'id', example).id, reason, settings };
  });
}

/*
 * The section with the costs on the page of `survives`. The page's policy forbids style attributes, so the bars are
 * SVG.
 */

import { remarkSections } from './remarks';
import { formatAmount, COST_KIND_LABELS, formatMoney, formatUsage } from './words';
import { CostKind, COST_KINDS, sum } from '../../../support/cost/model';
import { resolveToday } from '../../command/date';
import { Html, html } from '../../command/html';
import { Repository } from '../../repository/model';
import { Bill, Estimate, isFullyCounted, costKindsOf, CostReport, costReports, reportFromEstimates } from '../estimate';
import { resolveCostOptions } from '../options';
import { relativeToInput, readRepositoryUsage } from '../read/usage';

/** Returns the section, or false if the manifests have no data system. `given`: the options of the command line. */
export function renderCostSection(
  repository: Repository,
  inputs: readonly string[],
  given: Partial<Record<string, string[]>>,
): Html | false {
  const options = resolveCostOptions(given, resolveToday());
  const [report] = costReports([readRepositoryUsage(repository, relativeToInput(inputs))], options);
  const systems = report.estimates
    .filter(({ item }) => item.data)
    .sort((a, b) => (b.bills[0].total ?? 0) - (a.bills[0].total ?? 0));
  return systems.length > 0 && costSection(reportFromEstimates(systems, [], report));
}

/** A part of a bar. `name` is its class. */
interface Segment {
  readonly name: string;
  readonly amount: number;
}

function costSection(report: CostReport): Html {
  const bills = report.estimates.flatMap((estimate) => estimate.bills);
  const maxTotal = bills.reduce((most, { total = 0, managed }) => Math.max(most, total, managed?.total ?? 0), 0);
  const kinds = COST_KINDS.filter((kind) => bills.some(({ amounts }) => amounts[kind]));
  const legendItem = (name: string, words: string) => html`<li>${bar([{ name, amount: 1 }], 1)} ${words}</li>`;
  return html`<section class="card cost" id="cost" aria-labelledby="cost-name">
    <h2 id="cost-name">What they cost <small>in ${report.prices.currency} a month</small></h2>
    <ul class="key">
      ${kinds.map((kind) => legendItem(kind, COST_KIND_LABELS[kind]))}
      ${bills.some(({ managed }) => managed) && legendItem('managed', 'the nearest managed service')}
    </ul>
    <div class="estimates">${report.estimates.map((estimate) => estimateBars(estimate, report, maxTotal))}</div>
    ${remarkSections(report).map(({ title, lines }) => html`<div class="remarks"><h3>${title}</h3><ul>${lines.map((line) => html`<li>${line}</li>`)}</ul></div>`)}
  </section>`;
}

function estimateBars(estimate: Estimate, { prices: { clouds } }: CostReport, maxTotal: number): Html {
  const { name, item, quantities, bills } = estimate;
  const kinds = costKindsOf(estimate);
  const row = (label: Html, segments: Segment[], total: number | undefined, cloud: number, parts?: string) =>
    html`<div><dt>${label}</dt><dd>${bar(segments, maxTotal, parts)}</dd><dd>${formatAmount(total, isFullyCounted(estimate, cloud))}</dd></div>`;
  const rows = ({ total, amounts, managed }: Bill, cloud: number) => {
    const segments = COST_KINDS.flatMap((kind) => (amounts[kind] ? [{ name: kind, amount: amounts[kind] }] : []));
    const parts = segments
      .map((segment) => `${COST_KIND_LABELS[segment.name as CostKind]} ${formatMoney(segment.amount)}`)
      .join(', ');
    return [
      row(html`<b>${clouds[cloud].name}</b>`, segments, total, cloud, parts),
      managed &&
        row(
          html`<small>${managed.service}</small>`,
          [{ name: 'managed', amount: managed.total }],
          managed.total,
          cloud,
        ),
    ];
  };
  return html`<div class="estimate">
    <p><b>${name}</b> <small>${item.summary}</small></p>
    <p><small>${kinds.map((kind) => `${COST_KIND_LABELS[kind]}: ${formatUsage(kind, quantities[kind])}`).join(' · ')}</small></p>
    <dl>${bills.map(rows)}</dl>
  </div>`;
}

/** Returns a stacked bar as SVG. All bars have the same scale, on which `maxTotal` is the whole width. */
function bar(segments: readonly Segment[], maxTotal: number, label?: string): Html {
  const percent = (amount: number) => `${((100 * amount) / (maxTotal || 1)).toFixed(2)}%`;
  const rectangles = segments.map(
    ({ name, amount }, i) =>
      html`<rect class="${name}" x="${percent(sum(segments.slice(0, i).map((one) => one.amount)))}" width="${percent(amount)}" height="100%"/>`,
  );
  return label
    ? html`<svg role="img"><title>${label}</title>${rectangles}</svg>`
    : html`<svg aria-hidden="true">${rectangles}</svg>`;
}

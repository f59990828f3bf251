/*
 * The section with the costs on the page of `survives`. The page's policy forbids style attributes, so the bars are SVG.
 */

import { remarksOf } from './remarks';
import { amountText, KIND_WORDS, money, quantity } from './words';
import { todayOf } from '../../command/date';
import { Html, html } from '../../survives/page/html';
import { CostSection } from '../../survives/page/page';
import { Bill, Estimate, isComplete, kindsOf, Report, reportsOf, reportWith } from '../estimate';
import { Kind, KINDS, sum } from '../model';
import { COST_OPTIONS, costOptionsOf } from '../options';
import { below, usageOf } from '../read/usage';

export const COST_SECTION: CostSection = {
  options: COST_OPTIONS,

  of(repository, inputs, given) {
    const options = costOptionsOf(given, todayOf());
    const [{ estimates }] = reportsOf([usageOf(repository, below(inputs))], options);
    const systems = estimates
      .filter(({ item }) => item.data)
      .sort((a, b) => (b.bills[0].total ?? 0) - (a.bills[0].total ?? 0));
    return systems.length > 0 && section(reportWith(systems, [], options));
  },
};

/** A part of a bar. `name` is its class. */
interface Segment {
  readonly name: string;
  readonly amount: number;
}

function section(report: Report): Html {
  const bills = report.estimates.flatMap((estimate) => estimate.bills);
  const longest = bills.reduce((most, { total = 0, managed }) => Math.max(most, total, managed?.total ?? 0), 0);
  const kinds = KINDS.filter((kind) => bills.some(({ amounts }) => amounts[kind]));
  const key = (name: string, words: string) => html`<li>${bar([{ name, amount: 1 }], 1)} ${words}</li>`;
  return html`<section class="card cost" id="cost" aria-labelledby="cost-name">
    <h2 id="cost-name">What they cost <small>in ${report.prices.currency} a month</small></h2>
    <ul class="key">
      ${kinds.map((kind) => key(kind, KIND_WORDS[kind]))}
      ${bills.some(({ managed }) => managed) && key('managed', 'the nearest managed service')}
    </ul>
    <div class="estimates">${report.estimates.map((estimate) => system(estimate, report, longest))}</div>
    ${remarksOf(report).map(({ title, lines }) => html`<div class="remarks"><h3>${title}</h3><ul>${lines.map((line) => html`<li>${line}</li>`)}</ul></div>`)}
  </section>`;
}

function system(estimate: Estimate, { prices: { clouds } }: Report, longest: number): Html {
  const { name, item, quantities, bills } = estimate;
  const kinds = kindsOf(estimate);
  const row = (label: Html, segments: Segment[], total: number | undefined, cloud: number, parts?: string) =>
    html`<div><dt>${label}</dt><dd>${bar(segments, longest, parts)}</dd><dd>${amountText(total, isComplete(estimate, cloud))}</dd></div>`;
  const rows = ({ total, amounts, managed }: Bill, cloud: number) => {
    const segments = KINDS.flatMap((kind) => (amounts[kind] ? [{ name: kind, amount: amounts[kind] }] : []));
    const parts = segments.map((segment) => `${KIND_WORDS[segment.name as Kind]} ${money(segment.amount)}`).join(', ');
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
    <p><small>${kinds.map((kind) => `${KIND_WORDS[kind]}: ${quantity(kind, quantities[kind])}`).join(' · ')}</small></p>
    <dl>${bills.map(rows)}</dl>
  </div>`;
}

/** All bars have the same scale, on which `longest` is the whole width. */
function bar(segments: readonly Segment[], longest: number, label?: string): Html {
  const percent = (amount: number) => `${((100 * amount) / (longest || 1)).toFixed(2)}%`;
  const rectangles = segments.map(
    ({ name, amount }, i) =>
      html`<rect class="${name}" x="${percent(sum(segments.slice(0, i).map((one) => one.amount)))}" width="${percent(amount)}" height="100%"/>`,
  );
  return label
    ? html`<svg role="img"><title>${label}</title>${rectangles}</svg>`
    : html`<svg aria-hidden="true">${rectangles}</svg>`;
}

import { qualifiedSystemName } from './accepted';
import { groupByReason, suggestedChanges, environmentSuffix, SystemRow, systemRows, groupByFindings } from './grouping';
import { describeConclusion, SurvivesResult, describeUnlisted } from './result';
import { STEPS_TITLE } from './steps';
import { formatCount } from '../../core/guarantees/words';
import { formatShortList } from '../../support/model/words';
import { formatExternalSystem } from '../command/external';
import { markdownCode, escapeHtmlText, escapeMarkdown } from '../command/markdown';
import { markdownHeader, markdownRow } from '../command/table';
import {
  EVENT_LABELS,
  EventName,
  EVENTS,
  EXTERNAL_SYSTEMS_NOTE,
  NotJudged,
  SystemReport,
  VERDICT_LABELS,
} from '../model/report';

/** GitHub accepts at most 65,536 characters in a comment. */
const MAX_ROWS = 40;
const MAX_DETAILS = 10;
const MAX_DETAILS_LENGTH = 25_000;

/** Formats the result as a comment on a pull request. Systems that fail a requirement come first. */
export function formatMarkdown(result: SurvivesResult, input: string): string {
  const { report, failures, warnings } = result;
  const failing = new Map<SystemReport, EventName[]>();
  for (const { system, event } of failures) failing.set(system, [...(failing.get(system) ?? []), event]);
  const rows = systemRows(report.systems).sort((a, b) => Number(failing.has(b.system)) - Number(failing.has(a.system)));
  const groupsWithChanges = groupByFindings(rows).filter(([{ system }]) => suggestedChanges(system).length > 0);
  const details = leadingWithin(groupsWithChanges.slice(0, MAX_DETAILS).map(detailsSection), MAX_DETAILS_LENGTH);
  const external = (report.external ?? []).map((system) => markdownCode(formatExternalSystem(system)));
  return (
    [
      `### ${markdownCode(input)}: ${describeConclusion(result)}`,
      ...(rows.length > 0 ? [verdictTable(rows, failing)] : []),
      ...details,
      ...(groupsWithChanges.length > details.length
        ? ['Run the command without `--markdown` for the other findings.']
        : []),
      ...(external.length > 0
        ? [`**External** (${EXTERNAL_SYSTEMS_NOTE}): ${formatShortList(external, MAX_DETAILS)}`]
        : []),
      ...notJudgedSection(result),
      ...warnings.slice(0, MAX_DETAILS).map(escapeMarkdown),
    ].join('\n\n') + '\n'
  );
}

/** Returns the first sections that together have at most this length. */
function leadingWithin(sections: readonly string[], maxLength: number): string[] {
  return sections.filter((_, last) => sections.slice(0, last + 1).join('').length <= maxLength);
}

function verdictTable(rows: readonly SystemRow[], failing: ReadonlyMap<SystemReport, EventName[]>): string {
  const cell = (system: SystemReport, event: EventName) => {
    const { verdict, accepted } = system.events[event];
    const word = verdict === 'loses-data' ? `**${VERDICT_LABELS[verdict]}**` : VERDICT_LABELS[verdict];
    if (accepted !== undefined) return `${word} (accepted)`;
    return failing.get(system)?.includes(event) ? `${word} (fails)` : word;
  };
  const lines = rows.map((row) =>
    markdownRow([
      `${formatRowName(row)}<br>${escapeMarkdown(row.system.summary)}`,
      ...EVENTS.map((event) => cell(row.system, event)),
    ]),
  );
  const head = markdownHeader(['system', ...EVENTS.map((event) => EVENT_LABELS[event])]);
  return [...head, joinTruncated(lines, (more) => markdownRow([`and ${more} more`]))].join('\n');
}

function formatRowName({ system, environments }: SystemRow): string {
  return markdownCode(`${qualifiedSystemName(system)}${environmentSuffix(environments)}`);
}

function detailsSection(rows: readonly SystemRow[]): string {
  const [{ system }] = rows;
  const items = suggestedChanges(system).map(([change, events]) => {
    const { reason, place, steps = [] } = system.events[events[0]];
    const where = place ? ` (${markdownCode(`${place.file}:${place.line}`)})` : '';
    const item = `- **${events.map((event) => EVENT_LABELS[event]).join(', ')}:** ${escapeMarkdown(reason)}${where}<br>Change: ${escapeMarkdown(change)}`;
    if (steps.length === 0) return item;
    return [`${item}; ${STEPS_TITLE}:`, ...steps.map((step, i) => `  ${i + 1}. ${escapeMarkdown(step)}`)].join('\n');
  });
  const title = rows.length > 1 ? `${rows.length} systems with equal findings` : escapeHtmlText(system.summary);
  return [
    `<details><summary>${title}</summary>`,
    formatShortList(rows.map(formatRowName)),
    items.join('\n'),
    '</details>',
  ].join('\n\n');
}

function notJudgedSection({ listedNotJudged, unlistedCount }: SurvivesResult): string[] {
  const items = groupByReason(listedNotJudged).map(notJudgedItem);
  const lines = items.length > 0 ? [joinTruncated(items, (more) => `- and ${formatCount(more, 'more reason')}`)] : [];
  if (unlistedCount > 0) lines.push(`- ${describeUnlisted(unlistedCount)}; ${markdownCode('--all')} lists them`);
  return lines.length > 0 ? ['**Not judged**', lines.join('\n')] : [];
}

function notJudgedItem(group: readonly NotJudged[]): string {
  const [{ reason, next, accepted }] = group;
  return `- ${formatShortList(
    group.map(({ name }) => markdownCode(name)),
    MAX_DETAILS,
  )}: ${escapeMarkdown(reason)}<br>${accepted === undefined ? `Next: ${escapeMarkdown(next)}` : `Accepted: ${escapeMarkdown(accepted)}`}`;
}

function joinTruncated(lines: readonly string[], describeOmitted: (number: number) => string): string {
  return [
    ...lines.slice(0, MAX_ROWS),
    ...(lines.length > MAX_ROWS ? [describeOmitted(lines.length - MAX_ROWS)] : []),
  ].join('\n');
}

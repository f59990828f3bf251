import { qualifiedSystemName } from './accepted';
import { groupByReason, suggestedChanges, environmentSuffix, SystemRow, systemRows, groupByFindings } from './grouping';
import { describeConclusion, SurvivesResult, describeUnlisted } from './result';
import { numberedSteps, STEPS_TITLE } from './steps';
import { ACCEPTED_FILE } from './usage';
import { WhatIf } from './what-if';
import { formatCount } from '../../core/guarantees/words';
import { stringifyJson } from '../../core/manifests/json-text';
import { DecidingField, Judgement, Verdict } from '../../support/model/verdict';
import { formatShortList } from '../../support/model/words';
import { ExternalSystem, formatExternalSystem } from '../command/external';
import { joinBlocks } from '../command/lines';
import { textTable } from '../command/table';
import {
  EVENT_LABELS,
  EVENTS,
  EXTERNAL_SYSTEMS_NOTE,
  Finding,
  Incident,
  MemberState,
  NotJudged,
  EVENT_SHORT_NAMES,
  SITE_LOSS_LABEL,
  SystemReport,
  VERDICT_LABELS,
} from '../model/report';
import { UNUSED_REASON } from '../repository/repository';

/** Further fields and notes are counted but not listed. */
const MAX_LISTED_FIELDS = 4;
const MAX_LISTED_NOTES = 10;

const MEMBER_STATE_LABELS: Readonly<Record<MemberState, string>> = {
  'returns': 'starts on another node',
  'returns-empty': 'starts empty on another node',
  'waits': 'cannot start elsewhere',
  'stays': 'is not evicted',
};

const INDENT = ' '.repeat(6);

/** Formats the result for a terminal. `acceptedFile` is the file of accepted findings, if it is not the default one. */
export function formatText(
  result: SurvivesResult,
  whatIfs?: ReadonlyMap<SystemReport, WhatIf>,
  acceptedFile?: string,
): string {
  const rows = systemRows(result.report.systems);
  return joinBlocks(
    [
      result.report.systems.length + result.listedNotJudged.length === 0 && !result.hasRequirements
        ? [describeConclusion(result)]
        : [],
      ...(whatIfs ? whatIfParagraphs(whatIfs) : [overviewLines(rows), ...groupByFindings(rows).map(detailLines)]),
      externalLines(result.report.external),
      ...groupByReason(result.listedNotJudged).map(notJudgedLines),
      result.unlistedCount > 0 ? [`not judged: ${describeUnlisted(result.unlistedCount)}; --all lists them`] : [],
      ...remarkParagraphs(result),
      result.hasRequirements ? conclusionLines(result, acceptedFile) : [],
    ].filter((lines) => lines.length > 0),
  );
}

/** One line for each system. */
function overviewLines(rows: readonly SystemRow[]): string[] {
  const cells = rows.map(({ system, environments }) => [
    qualifiedSystemName(system),
    system.summary.split(',')[0],
    ...EVENTS.map((event) => `${EVENT_SHORT_NAMES[event]}: ${formatVerdict(system.events[event].verdict)}`),
    environmentSuffix(environments).trim(),
  ]);
  return textTable(cells);
}

function detailLines(rows: readonly SystemRow[]): string[] {
  const [{ system }] = rows;
  return [
    ...rows.map(heading),
    ...presentLines(system),
    ...EVENTS.flatMap((event) => verdictLines(EVENT_LABELS[event].padEnd(18), system.events[event])),
    ...(system.siteLoss ? verdictLines(SITE_LOSS_LABEL.padEnd(18), system.siteLoss) : []),
    ...suggestedChanges(system).flatMap(([change, helped]) => [
      `  -> ${change} (${helped.map((event) => EVENT_LABELS[event]).join(', ')})`,
      ...fieldLines(rows.flatMap((row) => helped.flatMap((event) => row.system.events[event].fields))),
      ...stepLines(system.events[helped[0]]),
    ]),
    ...system.risks.map(({ rule, reason }) => `  accepted risk ${rule}: ${reason}`),
  ];
}

function presentLines({ present }: SystemReport): string[] {
  if (!present) return [];
  const { verdict, notReady } = present;
  const reason = notReady.length === 0 ? 'all members are Ready' : `not Ready: ${formatShortList(notReady)}`;
  return verdictLines('as exported'.padEnd(18), { verdict, reason, fields: [] });
}

function whatIfParagraphs(results: ReadonlyMap<SystemReport, WhatIf>): string[][] {
  return [...results].map(([system, result]) => [
    heading({ system, environments: [system.environment ?? []].flat() }),
    ...presentLines(system),
    `  ${describeIncident(result.incident)}, in ${system.running ? 'the running placement' : 'the worst permitted placement'}`,
    ...verdictLines('', result),
    ...Object.entries(result.members)
      .filter(([name]) => !system.present?.notReady.includes(name))
      .map(([name, state]) => `${INDENT}${name} ${MEMBER_STATE_LABELS[state]}`),
    ...(result.change === undefined
      ? []
      : [`  -> ${result.change}`, ...fieldLines(result.fields), ...stepLines(result)]),
  ]);
}

function externalLines(external: readonly ExternalSystem[] = []): string[] {
  if (external.length === 0) return [];
  return [`external: ${EXTERNAL_SYSTEMS_NOTE}`, ...external.map((system) => `  ${formatExternalSystem(system)}`)];
}

function notJudgedLines(group: readonly NotJudged[]): string[] {
  const [{ reason, next, accepted }] = group;
  return [
    `not judged: ${reason}`,
    ...group.map(
      ({ name, object, place }) => `  ${name}${object !== undefined && place ? `  ${place.file}:${place.line}` : ''}`,
    ),
    accepted === undefined ? `  -> ${next}` : `  accepted: ${accepted}`,
  ];
}

function remarkParagraphs({ report: { skipped }, repository, remarks, warnings }: SurvivesResult): string[][] {
  const list = (title: string, lines: readonly string[]) =>
    lines.length === 0 ? [] : [title, ...truncatedLines(lines, MAX_LISTED_NOTES, '  ')];
  const unnamed = repository.skipped.filter(({ reason }) => reason === UNUSED_REASON).map(({ file }) => file);
  const skippedLine = (files: readonly string[], reason: string) =>
    files.length === 0 ? [] : [`skipped ${formatCount(files.length, 'file')} ${reason}: ${formatShortList(files)}`];
  return [
    [
      ...skippedLine(
        skipped.filter((file) => !unnamed.includes(file)),
        'with other content than manifests',
      ),
      ...skippedLine(unnamed, 'that no kustomization names'),
    ],
    list(
      'not read as written',
      remarks.map(({ file, line, text: words }) => `${file}:${line}: ${words}`),
    ),
    list('remove from the accepted findings', warnings),
  ];
}

/** Prints the failures as entries for the file of accepted findings. */
function conclusionLines(result: SurvivesResult, file: string = ACCEPTED_FILE): string[] {
  if (result.passed) return [describeConclusion(result)];
  const environmentField = (environment?: string) =>
    environment === undefined ? '' : ` environment: ${stringifyJson(environment)},`;
  return [
    `${describeConclusion(result)}. Fix each, or add it to ${file} with a reason:`,
    ...result.failures.map(
      ({ system, event }) =>
        `- { system: ${stringifyJson(qualifiedSystemName(system))},${environmentField(system.environment)} event: ${event}, verdict: ${system.events[event].verdict}, reason: "" }`,
    ),
    ...new Set(
      (result.strict ? result.unreviewed : []).map(({ name }) => `- { notJudged: ${stringifyJson(name)}, reason: "" }`),
    ),
  ];
}

function heading({ system, environments }: SystemRow): string {
  return `${qualifiedSystemName(system)} (${system.summary})${environmentSuffix(environments)}${system.place ? `  ${system.place.file}:${system.place.line}` : ''}`;
}

function formatVerdict(verdict: Verdict): string {
  return verdict === 'loses-data' ? VERDICT_LABELS[verdict].toUpperCase() : VERDICT_LABELS[verdict];
}

function verdictLines(event: string, { verdict, reason, accepted }: Finding): string[] {
  return [
    `  ${event}${formatVerdict(verdict).padEnd(23)}${reason}`,
    ...(accepted === undefined ? [] : [`${INDENT}accepted: ${accepted}`]),
  ];
}

function fieldLines(fields: readonly DecidingField[]): string[] {
  const lines = fields.map(
    ({ object, path, value }) => `${object} ${path}: ${value === '' ? '""' : (value ?? 'not set')}`,
  );
  return truncatedLines([...new Set(lines)], MAX_LISTED_FIELDS, INDENT);
}

function stepLines(judgement: Judgement): string[] {
  if (!judgement.steps) return [];
  return [`${INDENT}${STEPS_TITLE}:`, ...numberedSteps(judgement).map((step) => `${INDENT}  ${step}`)];
}

function truncatedLines(lines: readonly string[], maxLines: number, indent: string): string[] {
  const visible =
    lines.length > maxLines + 1 ? [...lines.slice(0, maxLines), `and ${lines.length - maxLines} more`] : lines;
  return visible.map((line) => indent + line);
}

function describeIncident({ lostZones = [], lostNodes = [], drainedNode }: Incident): string {
  const drained = drainedNode === undefined ? [] : [`node ${drainedNode} drained`];
  return [
    ...lostZones.map((zone) => `zone ${zone} lost`),
    ...lostNodes.map((node) => `node ${node} lost`),
    ...drained,
  ].join(', ');
}

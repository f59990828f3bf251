import { ChangedConstruct } from './change-list';
import { joinEqualFindings, SharedFindings } from './equal-findings';
import { FindingGroup, groupFindings, formatFindingLocation } from './finding-groups';
import { Report } from './report';
import { formatClass, formatClassCounts, acceptanceSuffix, restartSuffix } from './summary';
import { describeUnlistedChanges } from './unlisted';
import { describeValueChange } from './value-text';
import { formatCount } from '../../../core/guarantees/words';
import { formatObjectName } from '../../../core/manifests/kube-object';
import { Note } from '../../../core/manifests/read/manifests';
import { formatShortList } from '../../../support/model/words';
import { formatAccessLine, formatAccessText } from '../../access/change-report';
import { joinBlocks } from '../../command/lines';
import { PRESENT } from '../diff/change';
import { groupByKeys } from '../diff/memoize';
import { isSkippedFile, NO_MANIFESTS_REMEDY } from '../input/skipped-files';
import { ReportedFinding } from '../verdict';

/** Further fields and notes are counted but not listed. */
const MAX_FIELDS = 5;
const MAX_NOTES = 10;

/** The effects of a construct's changes begin in one column, unless an edit is longer. */
const MAX_EDIT_WIDTH = 44;
const STATUS_WIDTH = 'review'.length;

/**
 * Formats a report as text: the verdict, the changes of the program, and the other objects. The worst comes first, and
 * objects with equal findings share them.
 */
export function formatTextReport(
  { verdict, conclusion, constructs, listed, unlisted, closing }: Report,
  notes: Note[],
  skipped: readonly string[] = [],
): string {
  const [files, others] = [true, false].map((wanted) =>
    listed.filter(({ remedy }) => (remedy === NO_MANIFESTS_REMEDY) === wanted),
  );
  const blocks = [
    ...groupByKeys(joinEqualFindings(groupFindings(others)), ({ groups }) => [groups.map(formatGroup).join('')]),
  ].map(([body, objects]) => objects.map(objectHeading).join('') + body);
  const details = [
    ...(constructs.length > 0 ? [constructs.map(formatConstruct).join('')] : []),
    ...blocks,
    ...(files.length > 0 ? [formatSkippedFiles(files)] : []),
    ...(unlisted.length > 0 ? [formatLines(`${describeUnlistedChanges(unlisted)}; --all lists them`)] : []),
    ...(skipped.length > 0
      ? [
          formatLines(
            `skipped ${formatCount(skipped.length, 'file')} without rendered manifests: ${formatShortList(skipped)}`,
          ),
        ]
      : []),
    ...(notes.length > 0 ? [formatNotes(notes)] : []),
    ...verdict.warnings.map((line) => formatLines(line)),
  ];
  if (verdict.findings.length === 0) {
    return [formatLines(conclusion), formatAccessText(verdict.access), ...details].join('');
  }
  const access =
    (constructs.length > 0 ? formatAccessLine(verdict.access) : undefined) ?? formatAccessText(verdict.access);
  const summary = `${access}${formatLines(closing ?? formatClassCounts(verdict.findings))}`;
  return [formatLines(conclusion), ...details, summary].join('\n');
}

function formatConstruct({ heading, changes }: ChangedConstruct): string {
  const width = changes.reduce(
    (most, { edit }) => (edit.length > MAX_EDIT_WIDTH ? most : Math.max(most, edit.length)),
    0,
  );
  const indent = ' '.repeat(STATUS_WIDTH + 6);
  const lines = changes.flatMap(({ status, edit, effect, notices }, row) => {
    const isRepeated = effect.length > MAX_EDIT_WIDTH && effect === changes[row - 1]?.effect;
    const [first, ...others] = [
      ...(effect === '' ? [] : [isRepeated ? 'as above' : effect]),
      ...notices.flatMap(({ problem, fix }, i) => {
        const parts = fix === undefined ? [problem] : [problem, `fix: ${fix}`];
        return i === 0 ? parts : `also ${parts.join('; ')}`;
      }),
    ];
    return [
      `  ${status.padEnd(STATUS_WIDTH)}  ${edit.padEnd(width)}  ${first}`,
      ...others.map((line) => indent + line),
    ];
  });
  return joinBlocks([[heading, ...lines]]);
}

function formatLines(...lines: string[]): string {
  return joinBlocks([lines]);
}

function objectHeading({ groups: [[finding]], clusters }: SharedFindings): string {
  if (clusters) {
    return formatLines(`${formatObjectName(finding.object)} of ${clusters.length} clusters: ${clusters.join(', ')}`);
  }
  const location = isSkippedFile(finding.object) ? '' : formatFindingLocation(finding);
  return formatLines(`${formatObjectName(finding.object)}${location && ` (${location})`}`);
}

function formatSkippedFiles(files: ReportedFinding[]): string {
  const names = files.map((finding) => `${finding.object.name}${acceptanceSuffix(finding)}`);
  return formatLines(
    `not judged: ${formatCount(files.length, 'skipped file')} changed (${files[0].rule}): ${formatShortList(names, MAX_NOTES)}`,
    `    -> ${NO_MANIFESTS_REMEDY}`,
  );
}

function formatGroup(findings: FindingGroup): string {
  const [{ rule, reason, remedy, path }] = findings;
  const addedOrRemoved = path === '' ? `: ${findings[0].is === PRESENT ? 'added' : 'removed'}` : '';
  const fields =
    path === '' || isSkippedFile(findings[0].object)
      ? []
      : findings
          .slice(0, MAX_FIELDS)
          .map((finding) => `    ${finding.path}: ${describeValueChange(finding.was, finding.is)}`);
  return formatLines(
    `  ${formatClass(findings[0])}${acceptanceSuffix(findings[0])}${addedOrRemoved} (${rule})${restartSuffix(findings[0])}`,
    ...fields,
    ...(findings.length > MAX_FIELDS ? [`    and ${formatCount(findings.length - MAX_FIELDS, 'more field')}`] : []),
    ...(remedy === undefined ? [] : [`    -> ${remedy}`]),
    ...(reason === undefined ? [] : [`    accepted: ${reason.trim()}`]),
  );
}

function formatNotes(notes: Note[]): string {
  const lines = notes.slice(0, MAX_NOTES).map(({ file, line, text: message }) => `  ${file}:${line}: ${message}`);
  const more = notes.length > MAX_NOTES ? [`  and ${notes.length - MAX_NOTES} more`] : [];
  return formatLines('not compared, or not as written', ...lines, ...more);
}

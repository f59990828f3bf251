import { joinEqualFindings, SharedFindings } from './equal-findings';
import { FindingGroup, groupFindings, formatFindingLocation } from './finding-groups';
import {
  formatClass,
  describeConclusion,
  describeNoFindings,
  formatClassCounts,
  acceptanceSuffix,
  restartSuffix,
} from './summary';
import { describeUnlistedChanges } from './unlisted';
import { describeValueChange } from './value-text';
import { formatCount } from '../../../core/guarantees/words';
import { formatObjectName } from '../../../core/manifests/kube-object';
import { Note } from '../../../core/manifests/read/manifests';
import { formatShortList } from '../../../support/model/words';
import { formatAccessText } from '../../access/change-report';
import { hasAccessChanges } from '../../access/changes';
import { joinBlocks } from '../../command/lines';
import { PRESENT } from '../diff/change';
import { groupByKeys } from '../diff/memoize';
import { isSkippedFile, NO_MANIFESTS_REMEDY } from '../input/skipped-files';
import { ReportedFinding, CheckVerdict } from '../verdict';

/** Further fields and notes are counted but not listed. */
const MAX_FIELDS = 5;
const MAX_NOTES = 10;

/**
 * Formats the verdict as text, grouped by object. The worst object comes first, and objects with equal findings share
 * them. `unlisted` findings are only counted.
 */
export function formatTextReport(
  verdict: CheckVerdict,
  notes: Note[],
  skipped: readonly string[] = [],
  unlisted: ReadonlySet<ReportedFinding> = new Set(),
): string {
  const listed = verdict.findings.filter((finding) => !unlisted.has(finding));
  const [files, others] = [true, false].map((wanted) =>
    listed.filter(({ remedy }) => (remedy === NO_MANIFESTS_REMEDY) === wanted),
  );
  const blocks = [
    ...groupByKeys(joinEqualFindings(groupFindings(others)), ({ groups }) => [groups.map(formatGroup).join('')]),
  ].map(([body, objects]) => objects.map(objectHeading).join('') + body);
  return [
    ...blocks,
    ...(hasAccessChanges(verdict.access) ? [formatAccessText(verdict.access)] : []),
    ...(files.length > 0 ? [formatSkippedFiles(files)] : []),
    ...(unlisted.size > 0 ? [formatLines(`${describeUnlistedChanges([...unlisted])}; --all lists them`)] : []),
    ...(skipped.length > 0
      ? [
          formatLines(
            `skipped ${formatCount(skipped.length, 'file')} without rendered manifests: ${formatShortList(skipped)}`,
          ),
        ]
      : []),
    ...(notes.length > 0 ? [formatNotes(notes)] : []),
    ...verdict.warnings.map((line) => formatLines(line)),
    verdict.findings.length === 0
      ? `${describeNoFindings(verdict)}\n`
      : `${formatClassCounts(verdict.findings)}\n${describeConclusion(verdict)}\n`,
  ].join(verdict.findings.length > 0 || hasAccessChanges(verdict.access) ? '\n' : '');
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

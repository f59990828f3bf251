import { joinEqualFindings } from './equal-findings';
import { FindingGroup, groupFindings, formatFindingLocation } from './finding-groups';
import {
  formatClass,
  describeConclusion,
  formatClassCounts,
  formatDifference,
  acceptanceSuffix,
  restartSuffix,
} from './summary';
import { describeUnlistedChanges } from './unlisted';
import { formatCount } from '../../../core/guarantees/words';
import { formatObjectName } from '../../../core/manifests/kube-object';
import { Note } from '../../../core/manifests/read/manifests';
import { formatShortList } from '../../../support/model/words';
import { formatAccessMarkdown } from '../../access/change-report';
import { hasAccessChanges } from '../../access/changes';
import { markdownCode, escapeMarkdown } from '../../command/markdown';
import { Cell, markdownTable } from '../../command/table';
import { isSkippedFile } from '../input/skipped-files';
import { ReportedFinding, CheckVerdict, failsCheck, failsIfStrict } from '../verdict';

/** GitHub accepts at most 65,536 characters in a comment. */
const MAX_ROWS = 30;
const MAX_FIELDS = 3;
const MAX_CLUSTERS = 25;

/**
 * Formats the verdict as a comment on a pull request. It shows the changes that must not be applied, and those that
 * touch data and were not judged. The others are folded, and `unlisted` findings are only counted. The text is empty if
 * nothing changes.
 */
export function formatMarkdownReport(
  verdict: CheckVerdict,
  folder: string,
  notes: Note[],
  unlisted: ReadonlySet<ReportedFinding> = new Set(),
): string {
  const { findings, warnings } = verdict;
  if (findings.length === 0 && !hasAccessChanges(verdict.access)) return '';
  const groups = groupFindings(findings.filter((finding) => !unlisted.has(finding))).flat();
  const unfolded = groups.filter(needsReview);
  const others = groups.filter((group) => !needsReview(group));
  return (
    [
      `### ${markdownCode(folder)}: ${describeConclusion(verdict)}`,
      ...(unfolded.length > 0 ? [findingsTable(unfolded)] : []),
      ...formatAccessMarkdown(verdict.access),
      ...(others.length > 0
        ? [`<details><summary>${formatClassCounts(others.flat())}</summary>`, findingsTable(others), '</details>']
        : []),
      ...(unlisted.size > 0 ? [`${describeUnlistedChanges([...unlisted])}; ${markdownCode('--all')} lists them.`] : []),
      ...warnings.map(escapeMarkdown),
      ...(notes.length > 0
        ? [
            `${formatCount(notes.length, 'document')} not compared, or not as written: run the command without \`--markdown\` for the list.`,
          ]
        : []),
    ].join('\n\n') + '\n'
  );
}

function needsReview([finding]: FindingGroup): boolean {
  return !finding.allowed && (failsCheck(finding) || (failsIfStrict(finding) && finding.data === 'likely'));
}

function findingsTable(groups: FindingGroup[]): string {
  const joined = joinEqualFindings(groups.map((group) => [group]));
  const omittedCount = joined.length - MAX_ROWS;
  const rows = joined
    .slice(0, MAX_ROWS)
    .map(({ groups: [group], clusters }): Cell[] => [
      `${formatClass(group[0])}${acceptanceSuffix(group[0])}${restartSuffix(group[0])}`,
      objectCell(group[0], clusters),
      changeCell(group),
    ]);
  if (omittedCount > 0) rows.push([undefined, undefined, `and ${omittedCount} more`]);
  return markdownTable(['class', 'object', 'change'], rows).join('\n');
}

function objectCell(finding: ReportedFinding, clusters: string[] = []): string {
  const location = isSkippedFile(finding.object) ? '' : formatFindingLocation(finding);
  return [formatObjectName(finding.object), formatShortList(clusters, MAX_CLUSTERS), location]
    .filter(Boolean)
    .map(markdownCode)
    .join('<br>');
}

function changeCell(group: FindingGroup): string {
  const [{ remedy, reason, rule }] = group;
  const omittedCount = group.length - MAX_FIELDS;
  return [
    ...group.slice(0, MAX_FIELDS).map(formatField),
    ...(omittedCount > 0 ? [`and ${formatCount(omittedCount, 'more field')}`] : []),
    ...(remedy === undefined ? [] : [escapeMarkdown(remedy)]),
    ...(reason === undefined ? [] : [`accepted: ${escapeMarkdown(reason.trim())}`]),
    markdownCode(rule),
  ].join('<br>');
}

function formatField(finding: ReportedFinding): string {
  const { object, path } = finding;
  if (path !== '' && isSkippedFile(object)) return 'changed';
  return path === '' ? formatDifference(finding) : markdownCode(formatDifference(finding));
}

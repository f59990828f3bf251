import { ChangedConstruct } from './change-list';
import { joinEqualFindings } from './equal-findings';
import { FindingGroup, groupFindings, formatFindingLocation } from './finding-groups';
import { Report } from './report';
import { formatClass, formatClassCounts, formatDifference, acceptanceSuffix, restartSuffix } from './summary';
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
import { ReportedFinding, failsCheck, failsIfStrict, worstFirst } from '../verdict';

/** GitHub accepts at most 65,536 characters in a comment. */
const MAX_ROWS = 30;
const MAX_FIELDS = 3;
const MAX_NOTICES = 10;
const MAX_CLUSTERS = 25;

/**
 * Formats a report as a comment on a pull request. It shows the changes of the program, the objects that must not be
 * applied, and those that touch data and were not judged. The other objects are folded. The text is empty if nothing
 * changes.
 */
export function formatMarkdownReport(
  { verdict, conclusion, constructs, listed, unlisted, closing }: Report,
  folder: string,
  notes: Note[],
): string {
  const { findings, warnings } = verdict;
  if (findings.length === 0 && !hasAccessChanges(verdict.access)) return '';
  const groups = groupFindings(listed).flat();
  // in a program, each of these objects is a change that the user has made
  const isUnfolded = (group: FindingGroup) => closing !== undefined || needsReview(group);
  const unfolded = groups.filter(isUnfolded);
  const others = groups.filter((group) => !isUnfolded(group));
  return (
    [
      `### ${markdownCode(folder)}: ${conclusion}`,
      ...(constructs.length > 0 ? [changesTable(constructs)] : []),
      ...(unfolded.length > 0 ? [findingsTable(unfolded)] : []),
      ...formatAccessMarkdown(verdict.access),
      ...(others.length > 0
        ? [`<details><summary>${formatClassCounts(others.flat())}</summary>`, findingsTable(others), '</details>']
        : []),
      ...(unlisted.length > 0 ? [`${describeUnlistedChanges(unlisted)}; ${markdownCode('--all')} lists them.`] : []),
      ...(closing === undefined ? [] : [escapeMarkdown(closing)]),
      ...warnings.map(escapeMarkdown),
      ...(notes.length > 0
        ? [
            `${formatCount(notes.length, 'document')} not compared, or not as written: run the command without \`--markdown\` for the list.`,
          ]
        : []),
    ].join('\n\n') + '\n'
  );
}

function changesTable(constructs: readonly ChangedConstruct[]): string {
  const changes = constructs.flatMap(({ heading, changes: some }) => some.map((change) => ({ heading, ...change })));
  const sorted = worstFirst(changes, ({ status }) => status);
  const rows = sorted
    .slice(0, MAX_ROWS)
    .map(({ heading, status, edit, effect, notices }): Cell[] => [
      status === 'ok' ? status : `**${status}**`,
      markdownCode(heading),
      markdownCode(edit),
      [
        ...(effect === '' ? [] : [escapeMarkdown(effect)]),
        ...notices
          .slice(0, MAX_NOTICES)
          .flatMap(({ problem, fix }) => [
            escapeMarkdown(problem),
            ...(fix ? [`**fix:** ${escapeMarkdown(fix)}`] : []),
          ]),
        ...(notices.length > MAX_NOTICES ? [`and ${notices.length - MAX_NOTICES} more`] : []),
      ].join('<br>'),
    ]);
  if (sorted.length > MAX_ROWS) rows.push([undefined, undefined, `and ${sorted.length - MAX_ROWS} more`, undefined]);
  return markdownTable(['verdict', 'construct', 'change', 'effect'], rows).join('\n');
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

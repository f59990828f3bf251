import { FindingGroup, groupFindings } from './finding-groups';
import {
  formatClass,
  describeConclusion,
  formatClassCounts,
  formatDifference,
  acceptanceSuffix,
  restartSuffix,
} from './summary';
import { formatObjectName } from '../../../core/manifests/kube-object';
import { formatShortList } from '../../../support/model/words';
import { formatAccessText } from '../../access/change-report';
import { GithubAnnotation, formatGithubAnnotations } from '../../command/annotations';
import { isSkippedFile } from '../input/skipped-files';
import { ChangeClass } from '../risk/change-class';
import { ReportedFinding, CheckVerdict, failsCheck, failsIfStrict } from '../verdict';

/**
 * Formats the verdict as annotations of GitHub Actions. Changes in place have none, nor do harmless changes without
 * data.
 */
export function formatGithubReport(
  verdict: CheckVerdict,
  strict: boolean,
  unlisted: ReadonlySet<ReportedFinding>,
): string {
  const groups = groupFindings(
    verdict.findings.filter((finding) => !unlisted.has(finding) && touchesDataOrFails(finding)),
  )
    .flat()
    .filter(([finding]) => finding.class !== ChangeClass.IN_PLACE || failsIfStrict(finding) || failsCheck(finding));
  const result = [describeConclusion(verdict), formatClassCounts(verdict.findings)].filter(Boolean).join('\n');
  return `${formatGithubAnnotations(groups.map((group) => githubAnnotation(group, strict)))}${formatAccessText(verdict.access)}${result}\n`;
}

function touchesDataOrFails(finding: ReportedFinding): boolean {
  return finding.data !== 'none' || failsCheck(finding);
}

function githubAnnotation(group: FindingGroup, strict: boolean): GithubAnnotation {
  const [finding] = group;
  const { object, environments, place, rule, remedy } = finding;
  const fields = isSkippedFile(object) ? ['a skipped file changed'] : group.map(formatDifference);
  const name = `${formatObjectName(object)}${environments ? ` in ${formatShortList(environments)}` : ''}`;
  return {
    level: annotationLevel(finding, strict),
    place,
    title: `${formatClass(finding)}${acceptanceSuffix(finding)} (${rule})${restartSuffix(finding)}`,
    text: [`${name}: ${formatShortList(fields)}`, ...(remedy === undefined ? [] : [remedy])].join('\n'),
  };
}

function annotationLevel(finding: ReportedFinding, strict: boolean): GithubAnnotation['level'] {
  if (finding.allowed) return 'notice';
  if (failsCheck(finding)) return 'error';
  if (!failsIfStrict(finding)) return 'notice';
  return strict ? 'error' : 'warning';
}

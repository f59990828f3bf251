import { stringifyJson } from '../../../core/manifests/json-text';
import { formatObjectName } from '../../../core/manifests/kube-object';
import { formatShortList } from '../../../support/model/words';
import { groupByKeys } from '../diff/memoize';
import { ReportedFinding } from '../verdict';

/** Findings of one object that share a rule and an instruction. */
export type FindingGroup = readonly [ReportedFinding, ...ReportedFinding[]];

/** Groups the findings by object, and within an object by rule and instruction. The order is kept. */
export function groupFindings(findings: ReportedFinding[]): FindingGroup[][] {
  return groupBy(
    findings,
    ({ object, environments }) => `${object.apiVersion} ${formatObjectName(object)} ${environments}`,
  ).map((objectFindings) =>
    groupBy(objectFindings, ({ rule, remedy, path, judged, allowed, reason, restart }) =>
      stringifyJson([rule, remedy, path === '', judged, allowed, reason, restart]),
    ),
  );
}

function groupBy(findings: readonly ReportedFinding[], groupKey: (finding: ReportedFinding) => string): FindingGroup[] {
  return [...groupByKeys(findings, (finding) => [groupKey(finding)]).values()] as [
    ReportedFinding,
    ...ReportedFinding[],
  ][];
}

/** Formats the file, line and environments of a finding: `dist/db.yaml:12, in dev, prod`. Empty if none is known. */
export function formatFindingLocation({ place, environments }: ReportedFinding): string {
  return [
    ...(place ? [`${place.file}:${place.line}`] : []),
    ...(environments ? [`in ${formatShortList(environments)}`] : []),
  ].join(', ');
}

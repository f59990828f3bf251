/*
 * Decides what the text and the Markdown show: the changes of a program, and the objects that those don't explain.
 */

import { ChangedConstruct, listChanges } from './change-list';
import { describeRestarts } from './effects';
import { describeConclusion, describeConclusionOfChanges } from './summary';
import { formatObjectName, PATCHED_ANNOTATION } from '../../../core/manifests/kube-object';
import { groupByKeys } from '../../../core/manifests/lookups';
import { Explanation } from '../program/explain';
import { CheckVerdict, ReportedFinding, statusOf, worstStatus } from '../verdict';

export interface Report {
  readonly verdict: CheckVerdict;
  /** The first line. */
  readonly conclusion: string;
  readonly constructs: readonly ChangedConstruct[];
  /** The findings that are shown with their objects and fields. */
  readonly listed: ReportedFinding[];
  /** The findings that are only counted. */
  readonly unlisted: readonly ReportedFinding[];
  /** The closing line about restarts. Undefined for a report of objects, which counts their classes instead. */
  readonly closing?: string;
}

/** Returns the report for manifests without a record of their program, and that of `--all`. */
export function reportOfObjects(verdict: CheckVerdict, unlisted: ReadonlySet<ReportedFinding> = new Set()): Report {
  return {
    verdict,
    conclusion: describeConclusion(verdict),
    constructs: [],
    listed: verdict.findings.filter((finding) => !unlisted.has(finding)),
    unlisted: [...unlisted],
  };
}

export function reportOfProgram(
  verdict: CheckVerdict,
  explanation: Explanation,
  unlisted: ReadonlySet<ReportedFinding>,
  strict: boolean,
): Report {
  const constructs = listChanges(explanation, strict);
  const objectsOf = (findings: readonly ReportedFinding[]) => [
    ...groupByKeys(findings, ({ object }) => [formatObjectName(object)]).values(),
  ];
  // a patch is shown by its fields
  const isMark = (finding: ReportedFinding) =>
    finding.path.endsWith(`[${PATCHED_ANNOTATION}]`) && statusOf(finding, strict) === 'ok';
  const others = objectsOf(explanation.unexplained).map((all) => all.filter((one) => all.length === 1 || !isMark(one)));
  const changes = [
    ...constructs.flatMap((construct) => construct.changes),
    ...others.map((findings) => ({ status: worstStatus(findings.map((one) => statusOf(one, strict))), editCount: 1 })),
  ];
  const isAllowable = (finding: ReportedFinding) =>
    statusOf(finding, strict) === 'STOP' && /rule (let )?through/.test(finding.remedy ?? '');
  const closing = [
    describeRestarts(
      verdict.findings,
      changes.map(({ status }) => status),
    ),
    verdict.findings.some(isAllowable) && '--allow lets a rule through.',
    constructs.length > 0 && '--all lists the objects.',
  ];
  return {
    verdict,
    conclusion: describeConclusionOfChanges(verdict, changes),
    constructs,
    listed: others.flat().filter((finding) => !unlisted.has(finding)),
    unlisted: others.flat().filter((finding) => unlisted.has(finding)),
    closing: closing.filter(Boolean).join(' '),
  };
}

import { ChangedConstruct } from './change-list';
import { Note } from '../../../core/manifests/read/manifests';
import { accessJson } from '../../access/change-report';
import { printableJson } from '../../command/printable';
import { CheckVerdict } from '../verdict';

/** The version of the format. It changes only if programs that read the former one would misread the new one. */
const FORMAT_VERSION = 1;

/**
 * Formats the verdict as JSON for programs. docs/commands/check.md lists the fields.
 * - `worst` omits the findings that are allowed or accepted, and is null if none remains.
 * - `object.apiVersion` is `cdk8s-data` for topics, users, streams and skipped files. `path` is empty for an added or
 *   removed object, and the place of a removed one is in the previous manifests.
 * - `was` and `is` are omitted if absent, `present` for a whole object, and `(hidden)` for a secret.
 * - `restart` is `downtime`, `rolling` or `held`. `data` is `likely`, `unknown` or `none`.
 * - `changes[].findings` has positions in `findings`.
 */
export function formatJsonReport(
  verdict: CheckVerdict,
  previous: string,
  next: string,
  notes: Note[],
  constructs: readonly ChangedConstruct[],
): string {
  const positions = new Map(verdict.findings.map((finding, i) => [finding, i]));
  return printableJson({
    format: FORMAT_VERSION,
    previous,
    next,
    exitCode: verdict.exitCode,
    worst: verdict.worst ?? null,
    findings: verdict.findings.map((finding) => ({
      object: finding.object,
      path: finding.path,
      class: finding.class,
      rule: finding.rule,
      was: finding.was,
      is: finding.is,
      todo: finding.remedy,
      allowed: finding.allowed,
      reason: finding.reason,
      restart: finding.restart,
      judged: finding.judged,
      survivesLess: finding.survivesLess,
      data: finding.data,
      ...finding.place,
      environments: finding.environments,
    })),
    changes: constructs.flatMap(({ heading, changes }) =>
      changes.map(({ status, edit, findings }) => ({
        construct: heading,
        change: edit,
        status,
        findings: [...new Set(findings.map((finding) => positions.get(finding)))],
      })),
    ),
    access: accessJson(verdict.access),
    notes,
    warnings: verdict.warnings,
  });
}

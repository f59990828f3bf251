import { ChangeFinding } from './compare';
import { groupByKeys } from './diff/memoize';
import { Acceptance, acceptsFinding } from './input/accepted';
import { classSeverity, ChangeClass, isFailingClass } from './risk/change-class';
import { CHANGE_RULES } from './rules';
import { Restart } from './workloads/restart';
import { stringifyJson } from '../../core/manifests/json-text';
import { throwUsageError } from '../../core/manifests/read/usage-error';
import { AccessChanges, NO_ACCESS_CHANGES } from '../access/changes';
import { misspellingHint } from '../command/misspelling';

/** A finding, and whether it was let through. */
export interface ReportedFinding extends ChangeFinding {
  /** Whether it was let through by `--allow` or by an accepted finding. */
  readonly allowed: boolean;
  /** The reason of the accepted finding. */
  readonly reason?: string;
  /** True if it fails for its restart, because of `--fail-on`. */
  readonly isUnwantedRestart?: boolean;
}

/** The result of the command. */
export interface CheckVerdict {
  readonly findings: ReportedFinding[];
  /** The worst class among the findings that were not let through. Undefined if there are none. */
  readonly worst?: ChangeClass;
  /** Number of findings that were neither judged nor let through. */
  readonly notJudgedCount: number;
  /** 0 or 1. */
  readonly exitCode: number;
  /** A warning for each allowed rule and each accepted finding that matches no change. */
  readonly warnings: string[];
  /** The gained and lost rights. They never make the command fail. */
  readonly access: AccessChanges;
}

/** The restarts that fail with each value of `--fail-on`. */
export const UNWANTED_RESTARTS = {
  downtime: ['downtime'],
  restart: ['downtime', 'rolling'],
} as const satisfies Record<string, readonly Restart[]>;

export type FailOn = keyof typeof UNWANTED_RESTARTS;

interface Policy {
  readonly failOn?: FailOn;
  /** Whether changes that were not judged, or after which a system survives less, make the command fail as well. */
  readonly strict?: boolean;
  readonly accepted?: Acceptance[];
}

/**
 * Marks the findings that are accepted or let through, and derives the exit code from the others. `allowed`: the IDs of
 * the rules that are let through.
 */
export function decideVerdict(
  rawFindings: ChangeFinding[],
  allowed: string[],
  { strict = false, accepted = [], failOn }: Policy = {},
  access = NO_ACCESS_CHANGES,
): CheckVerdict {
  const ruleIds = CHANGE_RULES.map(({ id }) => id);
  const unknown = allowed.find((id) => !ruleIds.includes(id));
  if (unknown !== undefined) {
    throwUsageError(
      '--allow',
      'rule',
      `'${unknown}'`,
      'the id of a rule',
      misspellingHint(unknown, ruleIds) ?? 'copy the id from the finding',
    );
  }
  const unwantedRestarts: readonly (Restart | undefined)[] = failOn ? UNWANTED_RESTARTS[failOn] : [];
  const findings = mergeAcrossEnvironments(
    rawFindings.map((finding): ReportedFinding => {
      const reason = accepted.find((entry) => acceptsFinding(entry, finding))?.reason;
      if (reason !== undefined) return { ...finding, allowed: true, reason };
      if (allowed.includes(finding.rule)) return { ...finding, allowed: true };
      return {
        ...finding,
        allowed: false,
        ...(unwantedRestarts.includes(finding.restart) && { isUnwantedRestart: true }),
      };
    }),
  );
  const unaccepted = findings.filter((finding) => !finding.allowed);
  const classes = unaccepted.map((finding) => finding.class);
  const worst = classes.reduce<ChangeClass | undefined>(
    (most, one) => (most === undefined || classSeverity(one) > classSeverity(most) ? one : most),
    undefined,
  );
  const notJudgedCount = unaccepted.filter((finding) => !finding.judged).length;
  return {
    findings,
    worst,
    notJudgedCount,
    access,
    exitCode: unaccepted.some(failsCheck) || (strict && unaccepted.some(failsIfStrict)) ? 1 : 0,
    warnings: [
      ...[...new Set(allowed)]
        .filter((id) => !rawFindings.some((finding) => finding.rule === id))
        .map((id) => `--allow ${id}: nothing to let through`),
      ...accepted
        .filter((entry) => !rawFindings.some((finding) => acceptsFinding(entry, finding)))
        .map(({ object, rule }) => `accepted finding ${rule} of ${object}: no such change; remove the entry`),
    ],
  };
}

/** Whether a finding fails without `--strict`, unless it is let through. */
export function failsCheck(finding: ReportedFinding): boolean {
  return isFailingClass(finding.class) || finding.isUnwantedRestart === true;
}

/** Whether a finding fails with `--strict`, whatever its class is. */
export function failsIfStrict({ judged, survivesLess }: ChangeFinding): boolean {
  return !judged || survivesLess === true;
}

/** The marks of changes in a report, the worst first. */
const STATUSES = ['STOP', 'review', 'ok'] as const;
export type Status = (typeof STATUSES)[number];

export function statusOf(finding: ReportedFinding, strict: boolean): Status {
  if (finding.allowed) return 'ok';
  if (failsCheck(finding) || (strict && failsIfStrict(finding))) return 'STOP';
  return failsIfStrict(finding) ? 'review' : 'ok';
}

export function worstStatus(statuses: readonly Status[]): Status {
  return STATUSES.find((status) => statuses.includes(status)) ?? 'ok';
}

export function worstFirst<T>(items: readonly T[], statusOfItem: (item: T) => Status): T[] {
  return STATUSES.flatMap((status) => items.filter((item) => statusOfItem(item) === status));
}

/** Joins the equal findings of several environments. */
function mergeAcrossEnvironments(findings: ReportedFinding[]): ReportedFinding[] {
  if (findings.every(({ environments }) => environments === undefined)) return findings;
  return [
    ...groupByKeys(findings, (finding) => [
      stringifyJson({ ...finding, environments: undefined, place: undefined }),
    ]).values(),
  ].map((equal) =>
    equal.length === 1
      ? equal[0]
      : { ...equal[0], environments: equal.flatMap(({ environments = [] }) => environments) },
  );
}

import { Acceptance, accepts } from './accepted';
import { badness, ChangeClass, stops } from './change-class';
import { Finding } from './compare';
import { indexed } from './once';
import { RULES } from './rules';
import { jsonText } from '../../core/manifests/json-text';
import { wrong } from '../../core/manifests/read/usage-error';

/** A finding, and whether it was let through. */
export interface Judged extends Finding {
  /** Whether it was let through by `--allow` or by an accepted finding. */
  readonly allowed: boolean;
  /** The reason of the accepted finding. */
  readonly reason?: string;
}

/** The result of the command. */
export interface Verdict {
  readonly findings: Judged[];
  /** The worst class among the findings that were not let through. Undefined if there are none. */
  readonly worst?: ChangeClass;
  /** Number of findings that were neither judged nor let through. */
  readonly notJudged: number;
  /** 0 or 1. */
  readonly exitCode: number;
  /** A warning for each allowed rule and each accepted finding that matches no change. */
  readonly needless: string[];
}

interface Policy {
  /** Whether changes that were not judged make the command fail as well. */
  readonly strict?: boolean;
  readonly accepted?: Acceptance[];
}

/** `allowed`: ids of rules that are let through. */
export function verdictOf(
  found: Finding[],
  allowed: string[],
  { strict = false, accepted = [] }: Policy = {},
): Verdict {
  const unknown = allowed.find((id) => !RULES.some((rule) => rule.id === id));
  if (unknown !== undefined) {
    wrong(
      '--allow',
      'rule',
      `'${unknown}'`,
      `the id of a rule: ${RULES.map(({ id }) => id)
        .sort()
        .join(', ')}`,
      'copy the id from the finding',
    );
  }
  const findings = merged(
    found.map((finding): Judged => {
      const reason = accepted.find((entry) => accepts(entry, finding))?.reason;
      return reason === undefined
        ? { ...finding, allowed: allowed.includes(finding.rule) }
        : { ...finding, allowed: true, reason };
    }),
  );
  const counting = findings.filter((finding) => !finding.allowed);
  const classes = counting.map((finding) => finding.class);
  const worst = classes.reduce<ChangeClass | undefined>(
    (most, one) => (most === undefined || badness(one) > badness(most) ? one : most),
    undefined,
  );
  const notJudged = counting.filter((finding) => !finding.judged).length;
  return {
    findings,
    worst,
    notJudged,
    exitCode: (worst !== undefined && stops(worst)) || (strict && notJudged > 0) ? 1 : 0,
    needless: [
      ...[...new Set(allowed)]
        .filter((id) => !found.some((finding) => finding.rule === id))
        .map((id) => `--allow ${id}: nothing to let through`),
      ...accepted
        .filter((entry) => !found.some((finding) => accepts(entry, finding)))
        .map(({ object, rule }) => `accepted finding ${rule} of ${object}: no such change; remove the entry`),
    ],
  };
}

/** Joins the equal findings of several environments. */
function merged(findings: Judged[]): Judged[] {
  if (findings.every(({ environments }) => environments === undefined)) return findings;
  return [
    ...indexed(findings, (finding) => [jsonText({ ...finding, environments: undefined, place: undefined })]).values(),
  ].map((equal) =>
    equal.length === 1
      ? equal[0]
      : { ...equal[0], environments: equal.flatMap(({ environments = [] }) => environments) },
  );
}

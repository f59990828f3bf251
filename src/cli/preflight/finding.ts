import type { PreflightFacts } from './collect';
import type { ManifestRequirements } from './requirements';
import { KubeObject, objectNameOf } from '../../core/manifests/kube-object';
import { formatShortList } from '../../support/model/words';

/** `warning`: it may work, for example after an autoscaler has added nodes. `unknown`: the facts could not be read. */
export type PreflightOutcome = 'passed' | 'warning' | 'unknown' | 'failed';

export interface PreflightFinding {
  readonly outcome: PreflightOutcome;
  readonly text: string;
  /** The objects that it affects: `StatefulSet/db`. */
  readonly objects?: readonly string[];
  /** A clause that begins with a verb. */
  readonly fix?: string;
}

/** Compares the manifests with the cluster. Returns no finding if the check doesn't apply to the manifests. */
export type PreflightCheck = (requirements: ManifestRequirements, facts: PreflightFacts) => PreflightFinding[];

export function unreadableFinding(subject: string, { failure }: { readonly failure: string }): PreflightFinding {
  return { outcome: 'unknown', text: `${subject} can't be read: ${failure}` };
}

/** Returns the findings, or else one that says what has passed. */
export function findingsOrPassed(findings: PreflightFinding[], text: string): PreflightFinding[] {
  return findings.length > 0 ? findings : [{ outcome: 'passed', text }];
}

export function objectReferences(...objects: readonly KubeObject[]): string[] {
  return objects.map((object) => `${object.kind}/${objectNameOf(object).name}`);
}

/** Returns each name once, in a short list. */
export function formatDistinctNames(names: Iterable<string>): string {
  return formatShortList([...new Set(names)].sort(), 6);
}

// The claim of an experiment: the guarantee that it tests, and the rules that derive the settings for it.
import { Rule } from 'cdk8s-data';

export interface Claim {
  readonly suite: string;
  readonly experiment: string;
  readonly guarantee: string;
  readonly rules: readonly Rule[];
  /** A one-line description of the experiment. */
  readonly done: string;
  /**
   * Its row in the first table of docs/reference/proof.md. proof/summary.ts names the figures that such an experiment
   * must return.
   */
  readonly summary?: { readonly system: string; readonly event: string };
}

export const SURVIVES_ZONE = '`survives: ZONE`',
  SURVIVES_NODE = '`survives: NODE`',
  KEEPS = '`keepsAcknowledgedWrites`',
  SERVES = '`servesDuringMaintenance`',
  ONCE = '`delivery: EXACTLY_ONCE`',
  POINT = '`recoveryPoint`',
  DERIVED = 'correct manifests';

/**
 * Returns a function that creates the claims of a suite. A claim with an `event` gets a row in the summary, under the
 * name `system`.
 */
export function claim(suite: string, system?: string) {
  return (experiment: string, guarantee: string, rules: readonly Rule[], done: string, event?: string): Claim => {
    if (event === undefined) {
      return { suite, experiment, guarantee, rules, done };
    }
    if (system === undefined) {
      throw new Error(`${suite}/${experiment} has an event, but no system. Pass the system's name to claim().`);
    }
    return { suite, experiment, guarantee, rules, done, summary: { system, event } };
  };
}

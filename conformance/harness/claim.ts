// The claim of an experiment: the guarantee that it tests, and the rules that derive the settings for it.
import { Rule } from 'cdk8s-data';

export interface Claim {
  readonly suite: string;
  readonly experiment: string;
  readonly guarantee: string;
  readonly rules: readonly Rule[];
  /** A one-line description of the experiment. */
  readonly done: string;
}

export const SURVIVES_ZONE = '`survives: ZONE`', SURVIVES_NODE = '`survives: NODE`', KEEPS = '`keepsAcknowledgedWrites`', SERVES = '`servesDuringMaintenance`',
  ONCE = '`delivery: EXACTLY_ONCE`', POINT = '`recoveryPoint`', DERIVED = 'correct manifests';

/** Returns a function that creates the claims of a suite. */
export const claim = (suite: string) => (experiment: string, guarantee: string, rules: readonly Rule[], done: string): Claim =>
  ({ suite, experiment, guarantee, rules, done });

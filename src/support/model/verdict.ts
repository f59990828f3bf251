/** The verdicts, from the best to the worst. */
export const VERDICTS = ['serves', 'unknown', 'pauses', 'drain-blocked', 'stops-until-repaired', 'loses-data'] as const;
export type Verdict = (typeof VERDICTS)[number];

/**
 * The location of a member's data: a network disk in one `zone`, a volume that several zones can mount (`region`), a
 * disk of the `node`, or a directory that is deleted with the `pod`. A member with `none` has no data.
 */
export type Storage = 'region' | 'zone' | 'node' | 'pod' | 'none';

/** A field that decides a verdict. */
export interface DecidingField {
  /** `StatefulSet/db`. */
  readonly object: string;
  /** `spec.replicas`, or the name of a setting. */
  readonly path: string;
  /** Undefined if the field is not set, and its absence decides. */
  readonly value?: string;
}

export interface Judgement {
  readonly verdict: Verdict;
  /** A clause without a full stop. For `unknown`, it names the missing information. */
  readonly reason: string;
  readonly fields: readonly DecidingField[];
  /** The smallest change that helps: a clause that begins with a verb. A verdict `serves` has none. */
  readonly change?: string;
  /** The steps that apply the change to a running system with data, in their order. Undefined if it needs none. */
  readonly steps?: readonly string[];
}

import { Difference } from '../diff/difference';
import { Change, ManifestDiff } from '../diff/manifest-diff';
import { Path } from '../diff/path';
import { ChangeClass } from '../risk/change-class';

/** The verdict of a rule on a part of a change. It applies to all differences at the path and below it. */
export interface ChangeJudgement {
  readonly path: Path;
  readonly was?: unknown;
  readonly is?: unknown;
  /** The reason, and what to do. Omitted if nothing needs to be done. */
  readonly remedy?: string;
  /** True if no order of steps makes the change. It is printed instead of the class `needs two steps`. */
  readonly impossible?: boolean;
  /** False if the effect of the change is not known. The class is then the mildest possible one. */
  readonly judged?: boolean;
}

/** A rule: the changes that it recognizes, and their effect. */
export interface ChangeRule {
  /** `change/` and the name of the file. It never changes. */
  readonly id: string;
  /** The effect of the changes that the rule recognizes. */
  readonly class: ChangeClass;
  /**
   * One sentence for docs/reference/changes.md: the changes that the rule recognizes and their effect, or the condition
   * that they violate.
   */
  readonly proves: string;
  /** Whether its findings fail with `--strict`, although their class passes. They are printed as `survives less`. */
  readonly survivesLess?: boolean;
  /** The source of the rule: title and address, or the reason why it holds by definition. */
  readonly source: string;
  /**
   * Judges the differences that the rule recognizes.
   *
   * @param change an object before and after the change
   * @param remaining the differences that no earlier rule recognized
   * @param diff all objects before and after the change
   */
  judge(change: Change, remaining: Difference[], diff: ManifestDiff): ChangeJudgement[];
}

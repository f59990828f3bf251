/**
 * The texts of `check` for a system whose members must be drained manually before a scale-in. Its declaration only
 * records that step. `members` is a text such as `members 3, 4`.
 */
export interface ManualScaling {
  /** The steps after new members have started. The text continues a sentence. */
  readonly stepsAfterScaleOut: string;
  /** The steps before members are removed. `ordinals` is a text such as `[3, 4]`. */
  stepsBeforeScaleIn(ordinals: string): string;
  /** The condition for declaring members as empty. */
  describeDeclaredEmpty(members: string): string;
  /** The effect of removing that declaration while the pods stay. */
  describeDeclarationRemoved(members: string): string;
  /** The effect of removing members that were declared as empty. */
  describeMembersRemoved(members: string): string;
}

import { each, RuleDefinition } from './rule-definition';
import { ConflictPlan } from '../../plan';
import { fix } from '../fix';

export const GUARANTEES_CONTRADICTION: RuleDefinition = {
  id: 'guarantees/contradiction',
  proves: 'No explicit setting contradicts a guarantee. The library overrides neither: change one of the two.',
  source:
    "By definition: a setting and a guarantee that contradict each other can't both be intended, and only the author knows which one is.",
  checks: [
    each(
      ({ conflicts }): (ConflictPlan & PatchDecision)[] => conflicts,
      {
        isMet: ({ got }) => got !== PATCHED,
        problem: ({ setting, reason = "so the rules can't check the guarantees" }) =>
          `${setting} is patched, ${reason}`,
        setting: ({ setting }) => setting,
      },
      {
        // An engine records only the settings that contradict a guarantee.
        isMet: () => false,
        problem: ({ setting, got, expected, guarantee }) =>
          `${setting} is ${got}, but ${NAMED_GUARANTEES.test(guarantee) ? `for ${guarantee} it ` : ''}must be ${expected}`,
        inProps: ({ setting }) => [
          fix`correct the setting`,
          ...(OPTIONAL_SETTINGS.test(setting) ? [fix`remove the setting`] : []),
        ],
        setting: ({ setting }) => setting,
      },
    ),
  ],
};

/** The value that renderers report for a patched field that no rule reads. */
const PATCHED = 'a patch';
/** The guarantees that the problem names. A setting can also contradict a prop such as `replicas`. */
const NAMED_GUARANTEES = /^(survives|keepsAcknowledgedWrites$|servesDuringMaintenance$)/;
/** Without another prop, such as `deadline` or `guarantees`, its default would contradict the guarantee too. */
const OPTIONAL_SETTINGS = /config\[|replicationFactor/;

/** The decision of a renderer about a patched field. */
interface PatchDecision {
  /** It completes "... is patched, ". */
  readonly reason?: string;
}

/** Returns the conflict of a patched field that no rule reads. */
export function patchConflict(setting: string, decision: PatchDecision = {}): ConflictPlan {
  return { setting, got: PATCHED, expected: 'the rendered value', guarantee: 'the guarantees', ...decision };
}

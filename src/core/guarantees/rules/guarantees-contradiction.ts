import { RuleViolation, RuleDefinition } from './rule-definition';
import { ConflictPlan } from '../../plan';

export const GUARANTEES_CONTRADICTION: RuleDefinition = {
  id: 'guarantees/contradiction',
  proves: 'No explicit setting contradicts a guarantee. The library overrides neither: change one of the two.',
  source:
    "By definition: a setting and a guarantee that contradict each other can't both be intended, and only the author knows which one is.",
  check: (plan) => plan.conflicts.map(conflictFinding),
};

/** The value that renderers report for a patched field that no rule reads. */
const PATCHED = 'a patch';

function conflictFinding({ setting, got, expected, guarantee }: ConflictPlan): RuleViolation {
  if (got === PATCHED) {
    return {
      setting,
      problem: `${setting} is patched, so the rules can't check the guarantees`,
      change: 'remove the patch',
    };
  }
  const lower = suggestLowerGuarantee(guarantee);
  return {
    setting,
    problem: `${setting} is ${got}, but ${lower ? `for ${guarantee} it ` : ''}must be ${expected}`,
    change: `correct or remove the setting${lower ? `, or ${lower}` : ''}`,
  };
}

/**
 * Returns how to give up a guarantee. A setting can also contradict a prop such as `replicas`, where a lower value
 * doesn't help.
 */
function suggestLowerGuarantee(guarantee: string): string | undefined {
  if (guarantee.startsWith('survives')) return 'lower guarantees.survives';
  return ['keepsAcknowledgedWrites', 'servesDuringMaintenance'].includes(guarantee)
    ? `set ${guarantee}: false`
    : undefined;
}

import { Answers } from '../questions';
import { DecisionRisk, itemsIf } from '../system';

/**
 * Returns the risk that a StatefulSet restarts a member while another one is down, if the system must serve during
 * maintenance. `source`: the page that describes the risk for the system.
 */
export function rolloutRisks({ servesDuringMaintenance }: Answers, source: string): DecisionRisk[] {
  const text = 'a change that is applied while a server is down can stop the service (wait, or set guards.rollout)';
  return itemsIf(servesDuringMaintenance, { id: 'rollout/second-member', text, source });
}

import { Answers } from '../questions';
import { Finding, itemsIf } from '../system';

/**
 * A StatefulSet restarts a member even while another one is down. `source`: the page that describes it for the system.
 */
export function rolloutRisks({ servesDuringMaintenance }: Answers, source: string): Finding[] {
  const text = 'a change that is applied while a server is down can stop the service (wait, or set guards.rollout)';
  return itemsIf(servesDuringMaintenance, { id: 'rollout/second-member', text, source });
}

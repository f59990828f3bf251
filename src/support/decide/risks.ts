import { Answers, DecisionRisk, Gap, itemsIf } from './profile';
import { KUEUE_PROJECT, Project } from './projects';

/**
 * Returns a gap if the team needs service during maintenance, because a processor pauses when one of its pods restarts.
 */
export function pauseGaps({ servesDuringMaintenance }: Answers): Gap[] {
  const id = 'availability/pause';
  const text = 'the work pauses at each restart of a worker';
  return itemsIf(servesDuringMaintenance, {
    id,
    text,
    source: 'docs/reference/rules.md#availability-pause',
    acceptedBy: [id],
    alsoOnVms: true,
    inherent: true,
  });
}

/** Returns the risk of half-started jobs if the queue is Kueue, which counts quota and does not place pods. */
export function queueRisks(queue?: Project): DecisionRisk[] {
  return itemsIf(queue === KUEUE_PROJECT, {
    id: 'queue/quota',
    text: 'half-started jobs still block each other for a while if Kueue admits more than the machines can hold (keep its quota within the nodes)',
    source: 'https://kueue.sigs.k8s.io/docs/tasks/manage/setup_wait_for_pods_ready/',
  });
}

/**
 * Returns the risk that a StatefulSet restarts a member while another one is down, if the system must serve during
 * maintenance. `source`: the page that describes the risk for the system.
 */
export function rolloutRisks({ servesDuringMaintenance }: Answers, source: string): DecisionRisk[] {
  const text = 'a change that is applied while a server is down can stop the service (wait, or set guards.rollout)';
  return itemsIf(servesDuringMaintenance, { id: 'rollout/second-member', text, source });
}

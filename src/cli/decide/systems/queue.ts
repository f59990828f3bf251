import { KUEUE_PROJECT, Project } from '../projects';
import { DecisionRisk, itemsIf } from '../system';

/** Returns the risk of half-started jobs if the queue is Kueue, which counts quota and does not place pods. */
export function queueRisks(queue?: Project): DecisionRisk[] {
  return itemsIf(queue === KUEUE_PROJECT, {
    id: 'queue/quota',
    text: 'half-started jobs still block each other for a while if Kueue admits more than the machines can hold (keep its quota within the nodes)',
    source: 'https://kueue.sigs.k8s.io/docs/tasks/manage/setup_wait_for_pods_ready/',
  });
}

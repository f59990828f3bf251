import { KUEUE, Project } from '../projects';
import { Finding, itemsIf } from '../system';

/** Kueue counts quota, and does not place pods. */
export function queueRisks(queue?: Project): Finding[] {
  return itemsIf(queue === KUEUE, {
    id: 'queue/quota',
    text: 'half-started jobs still block each other for a while if Kueue admits more than the machines can hold (keep its quota within the nodes)',
    source: 'https://kueue.sigs.k8s.io/docs/tasks/manage/setup_wait_for_pods_ready/',
  });
}

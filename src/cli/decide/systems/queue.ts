import { KUEUE, Project } from '../projects';
import { Finding, when } from '../system';

/** Kueue counts quota, and does not place pods. */
export function queueRisks(queue?: Project): Finding[] {
  return when(queue === KUEUE, {
    id: 'queue/quota',
    text: 'if the quota in Kueue exceeds the nodes, half-started jobs still block each other until a timeout',
    source: 'https://kueue.sigs.k8s.io/docs/tasks/manage/setup_wait_for_pods_ready/',
  });
}

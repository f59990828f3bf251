import { RuleDefinition } from './rule-definition';
import { KubeObject } from '../../../core/manifests/kube-object';
import { effectOfSharing, Sharing, sharingOf } from '../../survives/read/sharing';
import { under } from '../change';
import { ChangeClass } from '../change-class';
import { Difference } from '../difference';
import { once } from '../once';
import { rollsByItself } from '../rolling';
import { serversOf, withTodo } from '../servers';

export const SHARED_CLAIM: RuleDefinition = {
  id: 'change/shared-claim',
  class: ChangeClass.TWO_STEPS,
  proves:
    'Two servers never use one folder of a volume: neither two workloads or replicas, nor the old and the new pod of a Deployment.',
  source:
    'Kubernetes, Persistent Volumes, Access Modes: https://kubernetes.io/docs/concepts/storage/persistent-volumes/#access-modes (ReadWriteOnce permits several pods on one node); ' +
    'Kubernetes, Run a Single-Instance Stateful Application: https://kubernetes.io/docs/tasks/run-application/run-single-instance-stateful-application/#updating',
  judge: ({ before, after }, open, world) => {
    if (!after) return [];
    return serversOf(after, world.next).flatMap((server) => {
      const sharing = sharingIn(world.next).get(server);
      if (!sharing || (sharing.inRestart && !rollsByItself(after))) return [];
      const fields = triggeringFields(sharing, before, open);
      return withTodo(fields, `${sharing.reason}, and ${effectOfSharing(server)}: ${sharing.change}`);
    });
  },
};

function triggeringFields(sharing: Sharing, before: KubeObject | undefined, open: Difference[]): Difference[] {
  const restart = under(open, ['spec', 'template']);
  if (sharing.inRestart) return restart;
  return before ? [...restart, ...under(open, ['spec', 'replicas'])] : open;
}

const sharingIn = once((objects: readonly KubeObject[]) =>
  sharingOf(objects.flatMap((object) => serversOf(object, objects)).filter(({ pool }) => pool.replicas !== 0)),
);

import { ChangeRule } from './rule-definition';
import { KubeObject } from '../../../core/manifests/kube-object';
import { asMap } from '../../../core/manifests/value';
import { kindAndName } from '../../../support/model/words';
import { describeSharingEffect, FolderSharing, folderSharingByServer } from '../../model/read/sharing';
import { differencesUnder } from '../diff/change';
import { Difference } from '../diff/difference';
import { memoize } from '../diff/memoize';
import { ChangeClass } from '../risk/change-class';
import { inventoryOf, serversOf, withRemedy } from '../servers/servers';
import { rollsOutAutomatically } from '../workloads/rollout';

export const SHARED_CLAIM: ChangeRule = {
  id: 'change/shared-claim',
  class: ChangeClass.TWO_STEPS,
  proves:
    'Two servers never use one folder of a volume: neither two workloads or replicas, nor the old and the new pod of a Deployment.',
  source:
    'Kubernetes, Persistent Volumes, Access Modes: https://kubernetes.io/docs/concepts/storage/persistent-volumes/#access-modes (ReadWriteOnce permits several pods on one node); ' +
    'Kubernetes, Run a Single-Instance Stateful Application: https://kubernetes.io/docs/tasks/run-application/run-single-instance-stateful-application/#updating',
  judge: ({ before, after }, remaining, diff) => {
    if (!after) return [];
    const scaling = describeScaledSharing(after, diff.next);
    if (scaling) {
      return before && describeScaledSharing(before, diff.previous) ? [] : withRemedy(specFields(remaining), scaling);
    }
    return serversOf(after, diff.next).flatMap((server) => {
      const sharing = sharingByServer(diff.next).get(server);
      if (!sharing || (sharing.onlyDuringRestart && !rollsOutAutomatically(after))) return [];
      const fields = triggeringFields(sharing, before, remaining);
      return withRemedy(fields, `${sharing.reason}, and ${describeSharingEffect(server)}: ${sharing.change}`);
    });
  },
};

function specFields(remaining: Difference[]): Difference[] {
  return remaining.filter(({ path }) => path[0] !== 'metadata');
}

/** Returns the effect if the object is an autoscaler that can start several servers on one folder. */
function describeScaledSharing(scaler: KubeObject, objects: readonly KubeObject[]): string | undefined {
  if (!['HorizontalPodAutoscaler', 'ScaledObject'].includes(scaler.kind)) return undefined;
  // the defaults are those of KEDA
  const { scaleTargetRef, maxReplicaCount = 100, maxReplicas = maxReplicaCount } = asMap(scaler.spec);
  const { kind = 'Deployment', name } = asMap(scaleTargetRef);
  const workload = inventoryOf(objects).findByName(`apps/${String(kind)}`, name, scaler);
  if (!workload) return undefined;
  const scaled = serversOf(workload, objects).map((one) => ({
    ...one,
    pool: { ...one.pool, replicas: Number(maxReplicas) },
  }));
  const found = [...folderSharingByServer(scaled)].find(([, { onlyDuringRestart }]) => !onlyDuringRestart);
  return (
    found &&
    `it scales ${kindAndName(workload)} until ${found[1].reason}, and ${describeSharingEffect(found[0])}: remove it, or ${found[1].change}`
  );
}

function triggeringFields(
  sharing: FolderSharing,
  before: KubeObject | undefined,
  remaining: Difference[],
): Difference[] {
  const restart = differencesUnder(remaining, ['spec', 'template']);
  if (sharing.onlyDuringRestart) return restart;
  return before ? [...restart, ...differencesUnder(remaining, ['spec', 'replicas'])] : remaining;
}

const sharingByServer = memoize((objects: readonly KubeObject[]) =>
  folderSharingByServer(
    objects.flatMap((object) => serversOf(object, objects)).filter(({ pool }) => pool.replicas !== 0),
  ),
);

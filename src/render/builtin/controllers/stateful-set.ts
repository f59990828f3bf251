import type * as k8s from '../../../core/manifests/k8s';
import { ComponentPlan, WorkloadPlan } from '../../../core/plan';
import { riskAnnotations } from '../annotations/accepted-risks';
import { holdAnnotation } from '../annotations/change-hints';
import { guaranteesAnnotation } from '../annotations/declared-guarantees';
import { memberStateAnnotations } from '../annotations/member-state';
import { objectMetadata } from '../manifest';
import { partName, selectorLabels } from '../names';
import { podTemplate } from '../pods/pod';
import { claimTemplate, durableVolumes } from '../volumes/volumes';

/** Renders whether the PVCs outlive a deletion or a scale-in. */
function pvcRetentionPolicy(component: ComponentPlan): k8s.StatefulSetPersistentVolumeClaimRetentionPolicy | undefined {
  const volumes = durableVolumes(component);
  if (volumes.length === 0) return undefined;
  const retain = volumes[0].retain ?? true;
  const policy = retain ? 'Retain' : 'Delete';
  return { whenDeleted: policy, whenScaled: component.suspended ? 'Retain' : policy };
}

/**
 * Renders a rolling update, with `partition: 0` for common files and guarded rollouts. With a partition, pods that are
 * created during the update get the new template. Otherwise they get the old one, whose files may be deleted, or which
 * may be the reason why the pod is down (newVersionedStatefulSetPod in pkg/controller/statefulset/stateful_set_utils.go
 * of Kubernetes). With `OnDelete` they always get the new one.
 */
function updateStrategy(plan: WorkloadPlan, component: ComponentPlan): k8s.StatefulSetUpdateStrategy {
  if (component.update.held) return { type: 'OnDelete' };
  const needsPartition = plan.commonFiles !== undefined || component.guardedRollout;
  return { type: 'RollingUpdate', rollingUpdate: needsPartition ? { partition: 0 } : undefined };
}

/** Renders a component with stable names and separate volumes for its pods. */
export function statefulSet(path: string, plan: WorkloadPlan, component: ComponentPlan): k8s.StatefulSet {
  const name = partName(plan, component.name);
  const claims = durableVolumes(component).map((volume) => claimTemplate(plan, volume));
  return {
    apiVersion: 'apps/v1',
    kind: 'StatefulSet',
    metadata: objectMetadata(plan, name, component.name, {
      ...riskAnnotations(plan),
      ...guaranteesAnnotation(plan),
      ...memberStateAnnotations(plan, component),
      ...holdAnnotation(component),
    }),
    spec: {
      minReadySeconds: component.update.minReadySeconds || undefined,
      persistentVolumeClaimRetentionPolicy: pvcRetentionPolicy(component),
      // Members wait for each other, so with ordered starts they would never come back after all of them stopped.
      // Updates are still serial.
      podManagementPolicy: 'Parallel',
      replicas: component.suspended ? 0 : component.replicas,
      selector: { matchLabels: selectorLabels(plan, component.name) },
      serviceName: name,
      template: podTemplate(path, plan, component),
      updateStrategy: updateStrategy(plan, component),
      volumeClaimTemplates: claims.length > 0 ? claims : undefined,
    },
  };
}

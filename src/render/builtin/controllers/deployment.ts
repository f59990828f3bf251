import type * as k8s from '../../../core/manifests/k8s';
import { ComponentPlan, UpdateStrategy, WorkloadPlan } from '../../../core/plan';
import { riskAnnotations } from '../annotations/accepted-risks';
import { objectMetadata } from '../manifest';
import { partName, selectorLabels } from '../names';
import { podTemplate } from '../pods/pod';

/** Seconds without progress after which a Deployment counts as failed. It must be longer than minReadySeconds. */
const PROGRESS_DEADLINE_SECONDS = 600;

function strategy(component: ComponentPlan): k8s.DeploymentStrategy {
  switch (component.update.strategy) {
    case UpdateStrategy.SURGE:
      return { type: 'RollingUpdate', rollingUpdate: { maxSurge: 1, maxUnavailable: 0 } };
    case UpdateStrategy.ROLLING_UPDATE:
      return { type: 'RollingUpdate', rollingUpdate: { maxSurge: 0, maxUnavailable: 1 } };
    default:
      return { type: 'Recreate' };
  }
}

/** Renders a component with interchangeable pods. */
export function deployment(path: string, plan: WorkloadPlan, component: ComponentPlan): k8s.Deployment {
  const minReadySeconds = component.update.minReadySeconds ?? 0;
  return {
    apiVersion: 'apps/v1',
    kind: 'Deployment',
    metadata: objectMetadata(plan, partName(plan, component.name), component.name, riskAnnotations(plan)),
    spec: {
      minReadySeconds: minReadySeconds || undefined,
      progressDeadlineSeconds:
        minReadySeconds >= PROGRESS_DEADLINE_SECONDS ? minReadySeconds + PROGRESS_DEADLINE_SECONDS : undefined,
      replicas: component.suspended ? 0 : component.replicas,
      selector: { matchLabels: selectorLabels(plan, component.name) },
      strategy: strategy(component),
      template: podTemplate(path, plan, component),
    },
  };
}

import type * as k8s from '../../../core/manifests/k8s';
import { ComponentPlan, CloudIdentity, WorkloadPlan } from '../../../core/plan';
import { crossRunMetadata } from '../manifest';
import { serviceAccountName } from '../names';

/**
 * Renders a separate ServiceAccount for each component and task, which all runs of a job share. Pods only get a token
 * if they need the API server.
 */
export function serviceAccount(plan: WorkloadPlan, part: string, identity?: CloudIdentity): k8s.ServiceAccount {
  return {
    apiVersion: 'v1',
    kind: 'ServiceAccount',
    metadata: crossRunMetadata(plan, serviceAccountName(plan, part), part, identity?.annotations),
    automountServiceAccountToken: false,
  };
}

/** Renders the ServiceAccount of a component, unless its pods use one of the user. */
export function componentServiceAccounts(
  plan: WorkloadPlan,
  { name, identity, pod }: ComponentPlan,
): k8s.ServiceAccount[] {
  return pod?.existingServiceAccount === undefined ? [serviceAccount(plan, name, identity)] : [];
}

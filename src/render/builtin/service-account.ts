import { lastingMetadata, Manifest } from './manifest';
import { serviceAccountName } from './names';
import { IdentityPlan, WorkloadPlan } from '../../core/plan';

/** Renders a separate ServiceAccount for each component and task, which all runs of a work share. Pods only get a token if they need the API server. */
export function serviceAccount(plan: WorkloadPlan, part: string, identity?: IdentityPlan): Manifest {
  return {
    apiVersion: 'v1',
    kind: 'ServiceAccount',
    metadata: lastingMetadata(plan, serviceAccountName(plan, part), part, identity?.annotations),
    automountServiceAccountToken: false,
  };
}

// Settings of the clients of experiments that cdk8s-plus can't express.
import { JsonPatch } from 'cdk8s';
import { ZONE_LABEL } from '../cluster/zones';

/** The pod security level `restricted`, for a workload with one container. */
export const RESTRICTED = [
  JsonPatch.add('/spec/template/spec/securityContext/seccompProfile', { type: 'RuntimeDefault' }),
  JsonPatch.add('/spec/template/spec/containers/0/securityContext/capabilities', { drop: ['ALL'] }),
];

/** Spreads the pods with these labels evenly over the zones. */
export function overZones(matchLabels: Record<string, string>): JsonPatch {
  const constraint = {
    topologyKey: ZONE_LABEL,
    maxSkew: 1,
    whenUnsatisfiable: 'DoNotSchedule',
    labelSelector: { matchLabels },
  };
  return JsonPatch.add('/spec/template/spec/topologySpreadConstraints', [constraint]);
}

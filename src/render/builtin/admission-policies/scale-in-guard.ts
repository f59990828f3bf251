import {
  celReplicas,
  celFirstOrdinal,
  celDrainingOrdinals,
  celString,
  celVariables,
  PolicyOrBinding,
} from './admission-policy';
import { recordGuard } from './record-guard';
import { statefulSetUpdatePolicy } from './update-policy';
import type * as k8s from '../../../core/manifests/k8s';
import { WorkloadPlan } from '../../../core/plan';
import { DRAINING_ANNOTATION } from '../annotations/member-state';
import { scaleInGuardName } from '../names';

/*
 * With this policy the API server refuses to remove members that were not declared as draining before. It applies to
 * all clients. The requests that a policy sees:
 * https://kubernetes.io/docs/reference/access-authn-authz/validating-admission-policy/ and, for /scale,
 * pkg/registry/apps/statefulset/storage/storage.go in Kubernetes: a Scale with the StatefulSet's name, and no labels or
 * annotations.
 */

/**
 * CEL variables. Each can use those before it. A Scale object with 0 replicas has no `replicas`, and a request for the
 * StatefulSet itself has no `subResource`.
 */
const VARIABLES: Record<string, string> = {
  throughScale: "has(request.subResource) && request.subResource == 'scale'",
  firstBefore: celFirstOrdinal('oldObject'),
  first: celFirstOrdinal('object'),
  endBefore: `variables.firstBefore + ${celReplicas('oldObject')}`,
  end: `variables.first + ${celReplicas('object')}`,
  draining: celDrainingOrdinals('oldObject'),
  // the ordinals that are removed, from the first to the last
  drained:
    'variables.end in variables.draining' +
    ' && variables.draining.all(o, o < variables.end || o + 1 >= variables.endBefore || (o + 1) in variables.draining)',
};

const DEFAULT_SCALE_IN_STEPS =
  'declare them as draining, apply, wait until nothing is left on them, and lower replicas in a later change';

const validations = (steps = DEFAULT_SCALE_IN_STEPS): k8s.Validation[] => [
  {
    expression: 'variables.first == variables.firstBefore',
    message: "spec.ordinals can't be changed: members would go that nobody emptied",
  },
  {
    expression: '!variables.throughScale || variables.end >= variables.endBefore',
    message: `members are not taken away through /scale, which does not tell who is draining: in the manifests, ${steps}`,
  },
  {
    expression: 'variables.throughScale || variables.end >= variables.endBefore || variables.drained',
    messageExpression:
      "'members from ' + string(variables.end) + ' on are to go, and the annotation " +
      `${DRAINING_ANNOTATION} of before lists \' + (size(variables.draining) == 0 ? 'none' : variables.draining.map(o, string(o)).join(', ')) + ${celString(`: ${steps}`)}`,
  },
];

/** Renders the policy and its binding for all components with drainsFirst. */
export function scaleInGuard(plan: WorkloadPlan): PolicyOrBinding[] {
  const guarded = plan.components.filter((component) => component.drainsFirst);
  if (guarded.length === 0) return [];
  const steps = guarded.find(({ memberRecord }) => memberRecord)?.memberRecord?.steps;
  const checks: k8s.ValidatingAdmissionPolicySpec = {
    validations: validations(steps),
    variables: celVariables(VARIABLES),
  };
  return [
    ...statefulSetUpdatePolicy(plan, { name: scaleInGuardName(plan), components: guarded, checksScale: true, checks }),
    ...guarded.flatMap((component) => recordGuard(plan, component)),
  ];
}

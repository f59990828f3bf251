import {
  celReplicas,
  celFirstOrdinal,
  celDrainingOrdinals,
  celString,
  celVariables,
  PolicyOrBinding,
} from './admission-policy';
import { statefulSetUpdatePolicy } from './update-policy';
import type * as k8s from '../../../core/manifests/k8s';
import { ComponentPlan, MemberRecordPlan, WorkloadPlan } from '../../../core/plan';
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

/*
 * The guard of scale-ins trusts the declaration that a member is empty. This policy compares the declaration with the
 * record that the members keep themselves, which is the parameter of the policy. Other updates pass, so that a wrong
 * declaration can be reverted.
 */

/** CEL variables. `owners` are the ordinals of the pods in the record. */
const RECORD_VARIABLES: Record<string, string> = {
  owners:
    "(has(params.data) ? params.data.filter(k, k.matches('-[0-9]+$')) : []).map(k, int(k.substring(k.lastIndexOf('-') + 1)))",
  endBefore: `${celFirstOrdinal('oldObject')} + ${celReplicas('oldObject')}`,
  end: `${celFirstOrdinal('object')} + ${celReplicas('object')}`,
  drainingBefore: celDrainingOrdinals('oldObject'),
  draining: celDrainingOrdinals('object'),
  removed: 'variables.owners.filter(o, o >= variables.end && o < variables.endBefore)',
  declared: 'variables.owners.filter(o, o in variables.draining && !(o in variables.drainingBefore))',
};

function recordValidations({ configMapName, steps }: MemberRecordPlan): k8s.Validation[] {
  return ['removed', 'declared'].map((members): k8s.Validation => ({
    expression: `size(variables.${members}) == 0`,
    messageExpression:
      `'the ConfigMap ${configMapName} lists these members as owners of data: ' + variables.${members}.map(o, string(o)).join(', ')` +
      ` + ${celString(`. To remove members, ${steps}`)}`,
  }));
}

/**
 * Renders the policy and its binding for a component whose members keep a record. If the policy is deleted and created
 * again, an API server can use an old copy of the record until it restarts, so the setup Job checks the record too:
 * https://github.com/kubernetes/kubernetes/issues/130887
 */
function recordGuard(plan: WorkloadPlan, component: ComponentPlan): PolicyOrBinding[] {
  const { memberRecord } = component;
  if (!memberRecord) return [];
  // the guard of scale-ins refuses all removals through /scale
  return statefulSetUpdatePolicy(plan, {
    name: [plan.namespaceName, plan.name, component.name, 'record'].join('.'),
    components: [component],
    checks: {
      paramKind: { apiVersion: 'v1', kind: 'ConfigMap' },
      validations: recordValidations(memberRecord),
      variables: celVariables(RECORD_VARIABLES),
    },
    // `Deny` would refuse all updates before the first member has started, also the one that lets it start
    paramRef: { name: memberRecord.configMapName, namespace: plan.namespaceName, parameterNotFoundAction: 'Allow' },
  });
}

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

/*
 * The guard of scale-ins trusts the declaration that a member is empty. This policy compares the declaration with the
 * record that the members keep themselves, which is the parameter of the policy. Other updates pass, so that a wrong
 * declaration can be reverted.
 */

/** CEL variables. `owners` are the ordinals of the pods in the record. */
const VARIABLES: Record<string, string> = {
  owners:
    "(has(params.data) ? params.data.filter(k, k.matches('-[0-9]+$')) : []).map(k, int(k.substring(k.lastIndexOf('-') + 1)))",
  endBefore: `${celFirstOrdinal('oldObject')} + ${celReplicas('oldObject')}`,
  end: `${celFirstOrdinal('object')} + ${celReplicas('object')}`,
  drainingBefore: celDrainingOrdinals('oldObject'),
  draining: celDrainingOrdinals('object'),
  removed: 'variables.owners.filter(o, o >= variables.end && o < variables.endBefore)',
  declared: 'variables.owners.filter(o, o in variables.draining && !(o in variables.drainingBefore))',
};

function validations({ configMapName, steps }: MemberRecordPlan): k8s.Validation[] {
  return ['removed', 'declared'].map((members): k8s.Validation => ({
    expression: `size(variables.${members}) == 0`,
    messageExpression:
      `'the ConfigMap ${configMapName} lists these members as owners of data: ' + variables.${members}.map(o, string(o)).join(', ')` +
      ` + ${celString(`. To remove members, ${steps}`)}`,
  }));
}

/** Renders the policy and its binding for a component whose members keep a record. */
export function recordGuard(plan: WorkloadPlan, component: ComponentPlan): PolicyOrBinding[] {
  const { memberRecord } = component;
  if (!memberRecord) return [];
  // the guard of scale-ins refuses all removals through /scale
  return statefulSetUpdatePolicy(plan, {
    name: [plan.namespaceName, plan.name, component.name, 'record'].join('.'),
    components: [component],
    checks: {
      paramKind: { apiVersion: 'v1', kind: 'ConfigMap' },
      validations: validations(memberRecord),
      variables: celVariables(VARIABLES),
    },
    // `Deny` would refuse all updates before the first member has started, also the one that lets it start
    paramRef: { name: memberRecord.configMapName, namespace: plan.namespaceName, parameterNotFoundAction: 'Allow' },
  });
}

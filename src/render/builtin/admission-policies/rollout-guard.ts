import {
  ADMISSION_API,
  celReplicas,
  celFirstOrdinal,
  workloadNamespaceSelector,
  celVariables,
  PolicyOrBinding,
} from './admission-policy';
import type * as k8s from '../../../core/manifests/k8s';
import { ComponentPlan, WorkloadPlan } from '../../../core/plan';
import { partName, rolloutGuardName, selectorLabels, workloadLabels } from '../names';

/*
 * The StatefulSet controller restarts Ready pods even if another pod is down (with podManagementPolicy Parallel and
 * without the feature MaxUnavailableStatefulSet; updateStatefulSet in
 * pkg/controller/statefulset/stateful_set_control.go of Kubernetes 1.34). With this policy the API server refuses those
 * deletions. The controller retries them, and the rollout continues when all pods are Ready. The StatefulSet is the
 * parameter of the policy.
 *
 * The policy reads readyReplicas and not availableReplicas, because the controller updates the status after it deletes
 * pods, and minReadySeconds pass in between.
 */

/** The controller's user name with and without `--use-service-account-credentials` of kube-controller-manager. */
const CONTROLLER_USERS = ['system:serviceaccount:kube-system:statefulset-controller', 'system:kube-controller-manager'];

const VARIABLES: Record<string, string> = {
  podReady:
    "has(oldObject.status.conditions) && oldObject.status.conditions.exists(c, c.type == 'Ready' && c.status == 'True')",
  // a scale-in deletes pods from this ordinal on
  end: `${celFirstOrdinal('params')} + ${celReplicas('params')}`,
  ordinal: "int(oldObject.metadata.name.substring(oldObject.metadata.name.lastIndexOf('-') + 1))",
  // pods that the scale-in still removes are counted in both numbers
  pods: `params.status.replicas > ${celReplicas('params')} ? params.status.replicas : ${celReplicas('params')}`,
  ready: 'has(params.status.readyReplicas) ? params.status.readyReplicas : 0',
};

const VALIDATIONS: k8s.Validation[] = [
  {
    expression: '!variables.podReady || variables.ordinal >= variables.end || variables.ready >= variables.pods',
    messageExpression:
      "oldObject.metadata.name + ' is not restarted while only ' + string(variables.ready) + ' of ' + string(variables.pods)" +
      " + ' pods of ' + params.metadata.name + ' are Ready; the rollout continues when all are. If the new template repairs a pod that is not Ready, delete that pod'",
  },
];

/** Renders one policy and a binding for each StatefulSet, if components have guardedRollout. */
export function rolloutGuard(plan: WorkloadPlan): PolicyOrBinding[] {
  const guarded = plan.components.filter((component) => component.guardedRollout);
  if (guarded.length === 0) return [];
  const name = rolloutGuardName(plan);
  return [
    {
      apiVersion: ADMISSION_API,
      kind: 'ValidatingAdmissionPolicy',
      metadata: { name, labels: workloadLabels(plan) },
      spec: {
        // the controller retries, so a wrong refusal only delays the rollout
        failurePolicy: 'Fail',
        matchConditions: [
          {
            name: 'statefulset-controller',
            expression: CONTROLLER_USERS.map((user) => `request.userInfo.username == '${user}'`).join(' || '),
          },
        ],
        matchConstraints: {
          matchPolicy: 'Equivalent',
          namespaceSelector: workloadNamespaceSelector(plan),
          resourceRules: [
            { apiGroups: [''], apiVersions: ['v1'], operations: ['DELETE'], resources: ['pods'], scope: 'Namespaced' },
          ],
        },
        paramKind: { apiVersion: 'apps/v1', kind: 'StatefulSet' },
        validations: VALIDATIONS,
        variables: celVariables(VARIABLES),
      },
    },
    ...guarded.map((component) => binding(plan, component, name)),
  ];
}

function binding(
  plan: WorkloadPlan,
  component: ComponentPlan,
  policyName: string,
): k8s.ValidatingAdmissionPolicyBinding {
  return {
    apiVersion: ADMISSION_API,
    kind: 'ValidatingAdmissionPolicyBinding',
    metadata: { name: rolloutGuardName(plan, component), labels: workloadLabels(plan) },
    spec: {
      matchResources: {
        matchPolicy: 'Equivalent',
        objectSelector: { matchLabels: selectorLabels(plan, component.name) },
      },
      // a deleted StatefulSet no longer replaces its pods
      paramRef: {
        name: partName(plan, component.name),
        namespace: plan.namespaceName,
        parameterNotFoundAction: 'Allow',
      },
      policyName,
      validationActions: ['Deny'],
    },
  };
}

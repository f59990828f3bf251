import { ADMISSION_API, workloadNamespaceSelector, PolicyOrBinding } from './admission-policy';
import type * as k8s from '../../../core/manifests/k8s';
import { ComponentPlan, WorkloadPlan } from '../../../core/plan';
import { partName, workloadLabels } from '../names';

/** A policy that refuses some updates of the StatefulSets of components. */
interface UpdatePolicy {
  readonly name: string;
  readonly components: ComponentPlan[];
  /** Whether it also checks updates through `/scale`. */
  readonly checksScale?: boolean;
  /** The fields of its spec that decide: `validations`, `variables` and `paramKind`. */
  readonly checks: k8s.ValidatingAdmissionPolicySpec;
  /** The objects that it reads as `params`. */
  readonly paramRef?: k8s.ParamRef;
}

/** Renders the policy and its binding. */
export function statefulSetUpdatePolicy(
  plan: WorkloadPlan,
  { name, components, checksScale, checks, paramRef }: UpdatePolicy,
): PolicyOrBinding[] {
  const metadata = (): k8s.ObjectMeta => ({ name, labels: workloadLabels(plan) });
  return [
    {
      apiVersion: ADMISSION_API,
      kind: 'ValidatingAdmissionPolicy',
      metadata: metadata(),
      spec: {
        // requests that the policy can't evaluate are refused
        failurePolicy: 'Fail',
        matchConstraints: {
          matchPolicy: 'Equivalent',
          namespaceSelector: workloadNamespaceSelector(plan),
          resourceRules: [
            {
              apiGroups: ['apps'],
              apiVersions: ['v1'],
              operations: ['UPDATE'],
              resourceNames: components.map((component) => partName(plan, component.name)),
              resources: checksScale ? ['statefulsets', 'statefulsets/scale'] : ['statefulsets'],
              scope: 'Namespaced',
            },
          ],
        },
        ...checks,
      },
    },
    {
      apiVersion: ADMISSION_API,
      kind: 'ValidatingAdmissionPolicyBinding',
      metadata: metadata(),
      spec: { ...(paramRef && { paramRef }), policyName: name, validationActions: ['Deny'] },
    },
  ];
}

import type * as k8s from '../../../core/manifests/k8s';
import { WorkloadPlan } from '../../../core/plan';
import { DRAINING_ANNOTATION } from '../annotations/member-state';

/*
 * Common parts of all ValidatingAdmissionPolicies.
 * https://kubernetes.io/docs/reference/access-authn-authz/validating-admission-policy/
 */

export const ADMISSION_API = 'admissionregistration.k8s.io/v1';

export type PolicyOrBinding = k8s.ValidatingAdmissionPolicy | k8s.ValidatingAdmissionPolicyBinding;

/** CEL: the first ordinal of a StatefulSet. */
export function celFirstOrdinal(object: string): string {
  return `(has(${object}.spec.ordinals) && has(${object}.spec.ordinals.start) ? ${object}.spec.ordinals.start : 0)`;
}

/** CEL: the declared number of replicas. A Scale object with 0 replicas lacks the field. */
export function celReplicas(object: string): string {
  return `(has(${object}.spec.replicas) ? ${object}.spec.replicas : 0)`;
}

/** CEL: the ordinals that a StatefulSet declares as draining. Text that is no number is ignored. */
export function celDrainingOrdinals(object: string): string {
  const annotations = `${object}.metadata.annotations`;
  return (
    `(has(${annotations}) && '${DRAINING_ANNOTATION}' in ${annotations} ? ${annotations}['${DRAINING_ANNOTATION}'] : '')` +
    ".split(',').map(o, o.trim()).filter(o, o.matches('^[0-9]+$')).map(o, int(o))"
  );
}

/** CEL: a string literal. */
export function celString(text: string): string {
  return `'${text.replace(/['\\]/g, '\\$&')}'`;
}

/** Selects the workload's namespace. The policies themselves are cluster-scoped. */
export function workloadNamespaceSelector(plan: WorkloadPlan): k8s.LabelSelector {
  return { matchLabels: { 'kubernetes.io/metadata.name': plan.namespaceName } };
}

/** CEL variables. An expression can use the variables before it. */
export function celVariables(expressions: Record<string, string>): k8s.Variable[] {
  return Object.entries(expressions).map(([name, expression]) => ({ name, expression }));
}

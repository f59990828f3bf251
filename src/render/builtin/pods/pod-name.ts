import { escapeDollars } from './variable-expansion';
import type * as k8s from '../../../core/manifests/k8s';
import { ComponentPlan } from '../../../core/plan';

/** The variable with the pod's name. Kubernetes replaces references to it in later variables and in the command. */
export const POD_NAME_ENV_VAR: k8s.EnvVar = {
  name: 'POD_NAME',
  valueFrom: { fieldRef: { apiVersion: 'v1', fieldPath: 'metadata.name' } },
};

/**
 * Escapes a text of a component's command or environment, and turns each `namePlaceholder` into a reference to the
 * pod's name.
 */
export function withPodNameReference({ namePlaceholder }: ComponentPlan, text: string): string {
  if (!namePlaceholder) return escapeDollars(text);
  // a single dollar sign before a reference would escape it
  return text
    .split(namePlaceholder)
    .map((part, at, { length }) => escapeDollars(part) + (at < length - 1 && part.endsWith('$') ? '$' : ''))
    .join(`$(${POD_NAME_ENV_VAR.name})`);
}

import { PodSelectorConfig } from 'cdk8s-plus-27';
import type * as k8s from '../../core/manifests/k8s';

/**
 * Converts a selector of any cdk8s-plus version, with the internal method that its NetworkPolicy uses too. The library
 * writes egress policies without that class, because it can't express a rule for all addresses.
 */
export function toKubeLabelSelector({ labelSelector }: PodSelectorConfig): k8s.LabelSelector {
  const { matchLabels, matchExpressions } = (labelSelector as any)._toKube();
  return { ...(matchLabels && { matchLabels }), ...(matchExpressions?.length > 0 && { matchExpressions }) };
}

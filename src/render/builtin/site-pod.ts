import { withLimits } from './limits';
import { withPullPolicy } from './pod-additions';
import { withImages } from '../../core/manifests/image-fields';
import type * as k8s from '../../core/manifests/k8s';
import { PodPlan, SitePlan } from '../../core/plan';

/** Returns the spec of a pod with the images and the limits of its platform, and with the user's pull policy. */
export function onSite(site: SitePlan, pod: PodPlan | undefined, spec: k8s.PodSpec): k8s.PodSpec {
  return withImages(site.images, withLimits(site, withPullPolicy(pod, spec)));
}

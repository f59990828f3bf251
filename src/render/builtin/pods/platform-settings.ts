import { withPodLimits } from './limits';
import { withPullPolicy } from './pod-additions';
import { withReplacedImages } from '../../../core/manifests/image-fields';
import type * as k8s from '../../../core/manifests/k8s';
import { PodOptions, SitePlan } from '../../../core/plan';

/** Returns the spec of a pod with the images and the limits of its platform, and with the user's pull policy. */
export function withPlatformSettings(site: SitePlan, pod: PodOptions | undefined, spec: k8s.PodSpec): k8s.PodSpec {
  return withReplacedImages(site.images, withPodLimits(site, withPullPolicy(pod, spec)));
}

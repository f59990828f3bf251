import { withLimits } from './limits';
import { withImages } from '../../core/manifests/image-fields';
import type * as k8s from '../../core/manifests/k8s';
import { SitePlan } from '../../core/plan';

/** Returns the spec of a pod with the images and the limits of its platform. */
export function onSite(site: SitePlan, spec: k8s.PodSpec): k8s.PodSpec {
  return withImages(site.images, withLimits(site, spec));
}

/*
 * Finds the Jobs that won't create a missing Secret, because they have finished.
 */

import { ClusterView, newestFirst } from './view';
import { KubeObject, objectNameOf } from '../../core/manifests/kube-object';
import { isConditionTrue } from '../../support/model/read/health';
import { findSecretCreators } from '../model/read/created-secrets';

/** Returns the completed Jobs that create a Secret, the newest first, unless anything else may still create it. */
export function findFinishedCreators(name: string, referrer: KubeObject, { inventory }: ClusterView): KubeObject[] {
  const creators = findSecretCreators(name, referrer, inventory);
  const haveEnded = creators.every((one) => isConditionTrue(one, 'Complete') || isConditionTrue(one, 'Failed'));
  return haveEnded && isConditionTrue(newestFirst(creators)[0], 'Complete') ? newestFirst(creators) : [];
}

/** Returns the step that runs a task again. It deletes all its Jobs, because an older one may be the declared one. */
export function rerunJobsStep(jobs: readonly KubeObject[], view: ClusterView): string {
  const names = jobs.map((job) => objectNameOf(job).name);
  return `run ${view.formatKubectl('delete', jobs[0], 'job', ...names)}, and apply again`;
}

import { ChangeJudgement, ChangeRule } from './rule-definition';
import { KubeObject } from '../../../core/manifests/kube-object';
import { asOwner, Owner, ownerOf } from '../../repository/delivery/owner';
import { isExactVersion } from '../../repository/remote-chart';
import { hasApplicationOption } from '../delivery/annotations';
import {
  changesCluster,
  DEPLOYED_BY,
  findPruningOutcome,
  outcomeOfOwnerDeletion,
  prunesAutomatically,
} from '../delivery/owners';
import { Difference } from '../diff/difference';
import { formatFieldPath } from '../diff/path';
import { ChangeClass } from '../risk/change-class';

/** The settings of when and how long a controller works. */
const TIMING_FIELDS =
  /^spec\.((chart\.spec\.)?interval|retryInterval|timeout|dependsOn|wait|healthCheck\w+|maxHistory|revisionHistoryLimit|info|syncPolicy\.retry)\b/;

/** Fields that select content which is not in the input, or that change how objects are applied. */
const UNJUDGED_FIELDS =
  /^spec\.(sourceRef|kubeConfig|destination\.(name|server)|postBuild\.substituteFrom|ignoreDifferences|syncPolicy\.managedNamespaceMetadata)\b|\.remediation\.strategy$|\.repoURL$|\.force$/;

export const DELIVERY: ChangeRule = {
  id: 'change/delivery',
  class: ChangeClass.IN_PLACE,
  proves:
    'A change of an Application, an ApplicationSet, a Kustomization or a HelmRelease whose objects are all rendered is judged by its effect on them. Another repository or revision is reported as not judged.',
  source:
    'By definition: such an object only selects and changes the manifests that it deploys (docs/commands/check.md#check-a-gitops-repository).',
  judge: ({ before, after }, remaining, { rivals }) => {
    const [previous, next] = [asOwner(before), asOwner(after)];
    return remaining.flatMap((field) => {
      if (before && field.path[0] === DEPLOYED_BY) return [{ ...field, remedy: describeOwnerChange(before, after) }];
      if (previous && next) return judgeOwnerField(field, previous, next);
      if (previous && !after) return judgeRemovedOwner(field, previous);
      return !before && next?.isFullyRendered && !rivals?.has(after!) ? [field] : [];
    });
  },
};

function describeOwnerChange(before: KubeObject, after?: KubeObject): string | undefined {
  const [previous, next] = [ownerOf(before), ownerOf(after)];
  if (previous && next && changesCluster(previous, next)) return 'it is created in the other cluster';
  const outcome = findPruningOutcome(before);
  if (outcome?.deleted === 'automatically') {
    return `${outcome.reason}, unless the new owner applies it first. It is then created again`;
  }
  return outcome?.deleted === 'on request' ? `${outcome.reason}: sync the new owner first` : undefined;
}

function judgeRemovedOwner(field: Difference, owner: Owner): ChangeJudgement[] {
  const { deleted, reason } = outcomeOfOwnerDeletion(owner);
  if (deleted === 'never') return [{ ...field, remedy: reason }];
  return owner.isFullyRendered ? [field] : [];
}

function judgeOwnerField(field: Difference, previous: Owner, next: Owner): ChangeJudgement[] {
  const path = formatFieldPath(field.path);
  if (TIMING_FIELDS.test(path)) return [field];
  if (path === 'selectedPaths') {
    const remedy =
      'only Argo CD can generate the Applications of this set. It deletes those of removed paths: check whether they hold data';
    return [{ ...field, judged: false, remedy }];
  }
  if (path.startsWith('spec.syncPolicy') && !prunesAutomatically(previous) && prunesAutomatically(next)) {
    const remedy =
      'Argo CD also prunes the objects that were removed earlier: check which ones it shows as to be pruned';
    return [{ ...field, judged: false, remedy }];
  }
  if (!previous.isFullyRendered || !next.isFullyRendered) return [];
  if (previous.controller === 'ApplicationSet') return [field];
  const isRevision = path.endsWith('.targetRevision') && previous.folders.length > 0;
  const beginsToReplace = hasApplicationOption(next, 'Replace=true') && !hasApplicationOption(previous, 'Replace=true');
  if (isRevision || UNJUDGED_FIELDS.test(path) || (beginsToReplace && path.startsWith('spec.syncPolicy'))) {
    const remedy =
      'it selects content outside of the input, or changes how objects are applied: compare with the cluster, using argocd app diff or flux diff';
    return [{ ...field, judged: false, remedy }];
  }
  const isChartVersion = /(chart\.spec\.version|\.targetRevision)$/.test(path) && previous.folders.length === 0;
  if (!isChartVersion || [field.was, field.is].every((version) => isExactVersion(String(version)))) return [field];
  return [{ ...field, judged: false, remedy: 'a range does not show which version the cluster gets: pin the version' }];
}

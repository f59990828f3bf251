import { hasSuccessor } from './removed-state';
import { ChangeRule } from './rule-definition';
import { findRetentionReason } from '../delivery/lifecycle';
import { ChangeClass } from '../risk/change-class';

export const KEPT: ChangeRule = {
  id: 'change/kept',
  class: ChangeClass.IN_PLACE,
  proves:
    'An object that Helm, Argo CD or Flux is configured to keep stays in the cluster when it is removed from the manifests.',
  source:
    'Helm, Tell Helm Not To Uninstall a Resource: https://helm.sh/docs/howto/charts_tips_and_tricks/#tell-helm-not-to-uninstall-a-resource; ' +
    'Argo CD, Sync Options, No Prune Resources: https://argo-cd.readthedocs.io/en/stable/user-guide/sync-options/#no-prune-resources (Argo CD prunes objects that have only the mark of Helm); ' +
    'Flux, Kustomization, Prune: https://fluxcd.io/flux/components/kustomize/kustomizations/#prune',
  judge: ({ before, after }, remaining, diff) => {
    const reason = before && !after ? findRetentionReason(before, diff) : undefined;
    // a new object that replaces it would start without its data
    if (!before || reason === undefined || remaining.length === 0 || hasSuccessor(before, diff)) return [];
    return [{ ...remaining[0], remedy: `${reason}. Delete it by hand when nothing needs it any more` }];
  },
};

import { ARGO_CD_PREFIX, hasSyncOption, isKeptByHelm, hasFluxSetting, readAnnotationList } from './annotations';
import { findPruningOutcome } from './owners';
import { groupKindOf, KubeObject } from '../../../core/manifests/kube-object';
import { at, asMap } from '../../../core/manifests/value';
import { Controller, ownerOf } from '../../repository/delivery/owner';
import { ManifestDiff } from '../diff/manifest-diff';
import { memoize } from '../diff/memoize';

/*
 * Annotations by which Helm, Argo CD and Flux replace or keep an object. Sources:
 * - Helm, Chart Hooks: https://helm.sh/docs/topics/charts_hooks/
 * - Helm, Tell Helm Not To Uninstall a Resource: https://helm.sh/docs/howto/charts_tips_and_tricks/
 * - Argo CD, Sync Options: https://argo-cd.readthedocs.io/en/stable/user-guide/sync-options/
 * - Argo CD, Helm Hooks: https://argo-cd.readthedocs.io/en/stable/user-guide/helm/
 * - Flux, Kustomization, Prune and Force: https://fluxcd.io/flux/components/kustomize/kustomizations/
 */

/** Whether a controller applies the object, or may do so because the object has no known owner. */
function mayApply(controller: Controller, object: KubeObject): boolean {
  return (ownerOf(object)?.controller ?? controller) === controller;
}

/** Returns which tool deletes the object and creates it again, and when. Returns undefined if no tool does. */
export function describeRecreation(object: KubeObject): string | undefined {
  const spec = ownerOf(object)?.object.spec;
  const hasOption = (option: string) =>
    hasSyncOption(object, option) || [at(spec, 'syncPolicy', 'syncOptions')].flat().includes(option);
  if (mayApply('Argo CD', object) && hasOption('Force=true') && hasOption('Replace=true')) {
    return 'Argo CD deletes it and creates it again at each sync';
  }
  if (mayApply('Flux', object) && (hasFluxSetting(object, 'force', 'enabled') || at(spec, 'force') === true)) {
    return 'Flux deletes it and creates it again when an immutable field changes';
  }
  return describeHookRecreation(object);
}

/**
 * Like `describeRecreation`, for objects that Helm or Argo CD runs as hooks, such as the Pods of `helm test`. A
 * Kustomization of Flux runs no hooks.
 */
export function describeHookRecreation(object: KubeObject): string | undefined {
  const controller = ownerOf(object)?.controller;
  if (controller === 'Flux') return undefined;
  if (controller !== 'Helm' && readAnnotationList(object, `${ARGO_CD_PREFIX}hook`).length > 0) {
    return describeHookDeletion(object, 'Argo CD', `${ARGO_CD_PREFIX}hook`, 'BeforeHookCreation', 'HookSucceeded');
  }
  const helmRecreation = describeHookDeletion(
    object,
    controller ?? 'Helm',
    'helm.sh/hook',
    'before-hook-creation',
    'hook-succeeded',
  );
  if (helmRecreation === undefined || controller !== undefined) return helmRecreation;
  return `${helmRecreation}. kubectl and a Kustomization of Flux run no hooks, so their apply would fail`;
}

/** Whether the object is a hook for a tool that does not apply it. */
export function isIgnoredHook(object: KubeObject): boolean {
  const isHook = ['helm.sh/hook', `${ARGO_CD_PREFIX}hook`].some(
    (annotation) => readAnnotationList(object, annotation).length > 0,
  );
  return isHook && ownerOf(object)?.controller === 'Flux';
}

/**
 * Describes when the tool deletes a hook, or returns undefined if the object is no hook or stays. Helm and Argo CD
 * delete a hook before they create it again, unless it has another delete policy.
 */
function describeHookDeletion(
  object: KubeObject,
  tool: string,
  annotation: string,
  beforeCreationPolicy: string,
  onSuccessPolicy: string,
): string | undefined {
  if (readAnnotationList(object, annotation).length === 0) return undefined;
  const policies = readAnnotationList(object, `${annotation}-delete-policy`);
  if (policies.length === 0 || policies.includes(beforeCreationPolicy)) {
    return `${tool} deletes it before it runs the hook again`;
  }
  return policies.includes(onSuccessPolicy)
    ? `${tool} deletes it when it has succeeded. Delete one that failed before the next release`
    : undefined;
}

/**
 * Returns why the object stays in the cluster after it was removed from the manifests. Returns undefined if it is
 * deleted.
 */
export function findRetentionReason(object: KubeObject, diff: ManifestDiff): string | undefined {
  const outcome = findPruningOutcome(object);
  if (outcome) return outcome.deleted === 'never' ? outcome.reason : undefined;
  const tool = findRetainingTool(object, diff);
  return tool && `${tool} keeps it in the cluster`;
}

function findRetainingTool(object: KubeObject, diff: ManifestDiff): string | undefined {
  if (hasSyncOption(object, 'Prune=false')) return 'Argo CD';
  if (hasFluxSetting(object, 'prune', 'disabled')) return 'Flux';
  // Argo CD interprets the annotation of Helm as Delete=false, and prunes the object nevertheless
  return isKeptByHelm(object) && !usesArgoCd(diff) ? 'Helm' : undefined;
}

const usesArgoCd = memoize(({ previous, next }) => [...previous, ...next].some(isForArgoCd));

function isForArgoCd(object: KubeObject): boolean {
  return (
    groupKindOf(object).startsWith('argoproj.io/Application') ||
    Object.keys(asMap(asMap(object.metadata).annotations)).some((name) => name.startsWith(ARGO_CD_PREFIX))
  );
}

import { once } from './once';
import { World } from './world';
import { annotationOf, kindOf, KubeObject, labelOf } from '../../core/manifests/kube-object';
import { mapOf } from '../../core/manifests/value';

/*
 * Annotations by which Helm, Argo CD and Flux replace or keep an object. Sources:
 * Helm, Chart Hooks: https://helm.sh/docs/topics/charts_hooks/, and Tell Helm Not To Uninstall a Resource: https://helm.sh/docs/howto/charts_tips_and_tricks/
 * Argo CD, Sync Options: https://argo-cd.readthedocs.io/en/stable/user-guide/sync-options/, and Helm Hooks: https://argo-cd.readthedocs.io/en/stable/user-guide/helm/
 * Flux, Kustomization, Prune and Force: https://fluxcd.io/flux/components/kustomize/kustomizations/
 */

const ARGO_CD = 'argocd.argoproj.io/';
const FLUX = 'kustomize.toolkit.fluxcd.io/';

function listOf(object: KubeObject, annotation: string): string[] {
  return (annotationOf(object, annotation) ?? '')
    .split(',')
    .map((word) => word.trim())
    .filter((word) => word !== '');
}

/** Returns which tool deletes the object and creates it again, and when. Returns undefined if no tool does. */
export function replacementOf(object: KubeObject): string | undefined {
  const sync = listOf(object, `${ARGO_CD}sync-options`);
  if (sync.includes('Force=true') && sync.includes('Replace=true')) {
    return 'Argo CD deletes it and creates it again at each sync';
  }
  if (isMarked(object, 'force', 'enabled')) {
    return 'Flux deletes it and creates it again when an immutable field changes';
  }
  return hookReplacementOf(object);
}

/** Returns the same for objects that Helm or Argo CD runs as hooks, such as the Pods of `helm test`. */
export function hookReplacementOf(object: KubeObject): string | undefined {
  return (
    hookOf(object, 'Argo CD', `${ARGO_CD}hook`, 'BeforeHookCreation', 'HookSucceeded') ??
    hookOf(object, 'Helm', 'helm.sh/hook', 'before-hook-creation', 'hook-succeeded')
  );
}

/** Both tools delete a hook before they create it again, unless it has another policy. */
function hookOf(object: KubeObject, tool: string, mark: string, before: string, succeeded: string): string | undefined {
  if (listOf(object, mark).length === 0) return undefined;
  const policies = listOf(object, `${mark}-delete-policy`);
  if (policies.length === 0 || policies.includes(before)) return `${tool} deletes it before it runs the hook again`;
  return policies.includes(succeeded)
    ? `${tool} deletes it when it has succeeded. Delete one that failed before the next release`
    : undefined;
}

/** Flux reads labels as well as annotations. */
function isMarked(object: KubeObject, mark: string, value: string): boolean {
  return [annotationOf(object, FLUX + mark), labelOf(object, FLUX + mark)].includes(value);
}

/** Returns the tool that keeps the object after it was removed from the manifests. Returns undefined if no tool does. */
export function keeperOf(object: KubeObject, world: World): string | undefined {
  if (listOf(object, `${ARGO_CD}sync-options`).includes('Prune=false')) return 'Argo CD';
  if (isMarked(object, 'prune', 'disabled')) return 'Flux';
  // Argo CD interprets the annotation of Helm as Delete=false, and prunes the object nevertheless
  return annotationOf(object, 'helm.sh/resource-policy') === 'keep' && !usesArgoCd(world) ? 'Helm' : undefined;
}

const usesArgoCd = once(({ previous, next }) => [...previous, ...next].some(isForArgoCd));

function isForArgoCd(object: KubeObject): boolean {
  return (
    kindOf(object).startsWith('argoproj.io/Application') ||
    Object.keys(mapOf(mapOf(object.metadata).annotations)).some((name) => name.startsWith(ARGO_CD))
  );
}

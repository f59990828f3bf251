import { ApiObject, Chart } from 'cdk8s';
import { warn } from '../../core/guarantees/message';
import { addValidation } from '../../core/guarantees/validation';
import type * as k8s from '../../core/manifests/k8s';
import { podTemplatesIn } from '../../core/manifests/pod-specs';
import { asItems, asMap } from '../../core/manifests/value';
import { MANAGED_BY_LABEL, MANAGED_BY_VALUE } from '../../render/builtin/names';

/*
 * Argo CD runs Helm's hooks `pre-install` and `pre-upgrade` before it applies any other object of their Application,
 * and waits for them without a limit:
 * https://argo-cd.readthedocs.io/en/stable/user-guide/helm/#helm-hooks
 * A granted hook needs some of those objects. So it becomes a hook of the phase Sync, in which its pods wait like those
 * of other workloads.
 *
 * Sync waves can't keep its order: a wave waits until the earlier ones are healthy, and those may need a later object,
 * such as the pod of a PVC.
 */

const HELM_HOOK = 'helm.sh/hook';
const HELM_WEIGHT = 'helm.sh/hook-weight';
const ARGO_CD_HOOK = 'argocd.argoproj.io/hook';
const SYNC_WAVE = 'argocd.argoproj.io/sync-wave';

const PRE_SYNC = 'PreSync';
const SYNC = 'Sync';

/** The phases in which Argo CD runs the hooks of Helm. */
const PHASES: Record<string, string> = {
  'pre-install': PRE_SYNC,
  'pre-upgrade': PRE_SYNC,
  'post-install': 'PostSync',
  'post-upgrade': 'PostSync',
  'pre-delete': 'PreDelete',
  'post-delete': 'PostDelete',
};

const SEPARATE_CHART_REMEDY =
  'move the workload to a chart of its own in the namespace of the cluster, and deploy both with a GitOpsLayout';

/** For each chart of a `GitOpsLayout`, whether its tool runs hooks. */
const runsHooks = new WeakMap<Chart, boolean>();

/** Records that a tool applies a chart apart from the others. */
export function markDeployedSeparately(chart: Chart, toolRunsHooks: boolean): void {
  runsHooks.set(chart, toolRunsHooks);
}

/**
 * Keeps a granted workload from blocking Argo CD, if it is a hook. That is decided at synthesis, when its annotations
 * and its layout are known.
 */
export function unblockHookAtSynthesis(object: ApiObject): void {
  addValidation(object, () => {
    const problem = unblockHook(object);
    if (problem) warn('grant/hook-order', { path: object.node.path, what: 'hook', ...problem });
  });
}

/**
 * Moves a Helm hook that needs its grant from the phase PreSync to Sync, and resets a blocking sync wave. Returns the
 * warning, if there is one.
 */
function unblockHook(object: ApiObject): { problem: string; change: string } | undefined {
  const annotations = annotationsOf(object);
  const argoCdPhases = splitCommaList(annotations[ARGO_CD_HOOK]);
  const phases =
    argoCdPhases.length > 0
      ? argoCdPhases
      : splitCommaList(annotations[HELM_HOOK]).flatMap((hook) => PHASES[hook] ?? []);
  const runsBeforeGrant = phases.includes(PRE_SYNC) && needsObjectsOfSameSync(object);
  if (runsBeforeGrant && argoCdPhases.length > 0) {
    return {
      problem: 'Argo CD runs a PreSync hook before it applies the objects of its grant, so the first sync never ends',
      change: `write the annotation ${ARGO_CD_HOOK}: ${SYNC}, or ${SEPARATE_CHART_REMEDY}`,
    };
  }
  const runsWithGrant = runsBeforeGrant || (argoCdPhases.includes(SYNC) && needsObjectsOfSameSync(object));
  if (runsWithGrant && hasBlockingWave(annotations)) object.metadata.addAnnotation(SYNC_WAVE, '0');
  if (!runsBeforeGrant) return undefined;
  const converted = new Set(phases.map((phase) => (phase === PRE_SYNC ? SYNC : phase)));
  object.metadata.addAnnotation(ARGO_CD_HOOK, [...converted].join(','));
  return {
    problem: `it needs the objects of its grant, so Argo CD runs it together with the other workloads and not before them, as kubectl and Flux do. Hooks without a grant run before it`,
    change: `to accept that, write the annotation ${ARGO_CD_HOOK}: ${SYNC}. To keep the order, ${SEPARATE_CHART_REMEDY}`,
  };
}

/**
 * Whether the sync wave of a hook could block the sync. A negative wave comes before the database. Without a wave, Argo
 * CD takes Helm's weight, which was not chosen with the other objects in mind.
 */
function hasBlockingWave({ [SYNC_WAVE]: wave, [HELM_WEIGHT]: weight = '0' }: Record<string, string>): boolean {
  return wave === undefined ? Number(weight) !== 0 : Number(wave) < 0;
}

/**
 * Whether a hook needs objects that the same Argo CD Application applies. Without a layout that is assumed, because one
 * Application may have all charts.
 */
function needsObjectsOfSameSync(hook: ApiObject): boolean {
  if (!runsHooks.has(hook.chart)) return true;
  if (!runsHooks.get(hook.chart)) return false;
  const pods = podTemplatesIn(hook.toJson()).map(({ pod }) => pod);
  return hook.chart.node
    .findAll()
    .filter(ApiObject.isApiObject)
    .filter((object) => !isHook(object))
    .some((object) => pods.some((pod) => isNeededBy(pod, object)));
}

/**
 * Whether a pod needs an object: as a mounted ConfigMap, as its ServiceAccount, or as its egress policy. Secrets need
 * no check, because each grant of a cluster mounts a ConfigMap that is beside its Secrets or their copies.
 */
function isNeededBy({ metadata, spec }: k8s.PodTemplateSpec, object: ApiObject): boolean {
  switch (object.kind) {
    case 'ConfigMap':
      return asItems(spec.volumes).some(({ configMap }) => configMap?.name === object.name);
    case 'ServiceAccount':
      return spec.serviceAccountName === object.name;
    case 'NetworkPolicy':
      return allowsEgressOf(object.toJson(), asMap(metadata?.labels));
    default:
      return false;
  }
}

function allowsEgressOf({ metadata, spec }: k8s.NetworkPolicy, labels: Record<string, string>): boolean {
  if (metadata?.labels?.[MANAGED_BY_LABEL] !== MANAGED_BY_VALUE || spec?.egress === undefined) return false;
  return Object.entries(asMap(spec.podSelector?.matchLabels)).every(([name, value]) => labels[name] === value);
}

function isHook(object: ApiObject): boolean {
  const annotations = annotationsOf(object);
  return HELM_HOOK in annotations || ARGO_CD_HOOK in annotations;
}

function annotationsOf(object: ApiObject): Record<string, string> {
  return object.metadata.toJson()?.annotations ?? {};
}

function splitCommaList(list = ''): string[] {
  return list.split(',').flatMap((word) => word.trim() || []);
}

import { ApiObject, Chart } from 'cdk8s';
import { IConstruct } from 'constructs';
import { warn } from '../../core/guarantees/message';
import { addValidation } from '../../core/guarantees/validation';
import type * as k8s from '../../core/manifests/k8s';
import { podTemplatesIn } from '../../core/manifests/pod-specs';
import { readReferences } from '../../core/manifests/references';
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

const WITH_LAYOUT = 'and deploy both with a GitOpsLayout';

/** What a hook needs. */
interface HookNeed {
  readonly what: string;
  /** The fix that lets the hook run before the other workloads. */
  readonly toKeepOrder: string;
  /** Whether the hook's own Application may apply it. */
  isInSameSync(): boolean;
}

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
  addValidation(object, () =>
    unblockHook(object, {
      what: 'the objects of its grant',
      isInSameSync: () => needsObjectsOfSameSync(object),
      toKeepOrder: `move the workload to a chart of its own in the namespace of the cluster, ${WITH_LAYOUT}`,
    }),
  );
}

/** Does the same for the hooks that read the Secret of a `GeneratedSecret`. */
export function unblockHooksThatRead(generator: IConstruct, secretName: string, namespaceName: string): void {
  addValidation(generator, () => {
    const chart = Chart.of(generator);
    const hooks = generator.node.root.node.findAll().filter(ApiObject.isApiObject).filter(isHook);
    for (const hook of hooks.filter(({ metadata }) => (metadata.namespace ?? namespaceName) === namespaceName)) {
      if (!readReferences(hook.toJson().spec).some(({ kind, name }) => kind === 'Secret' && name === secretName)) {
        continue;
      }
      unblockHook(hook, {
        what: `the Job that generates the Secret ${secretName}`,
        isInSameSync: () => !runsHooks.has(hook.chart) || (runsHooks.get(chart) === true && hook.chart === chart),
        toKeepOrder: `move ${generator.node.path} to another chart in this namespace, ${WITH_LAYOUT}`,
      });
    }
  });
}

/** Moves a Helm hook with such a need from the phase PreSync to Sync, resets a blocking sync wave, and warns. */
function unblockHook(object: ApiObject, need: HookNeed): void {
  const call = { path: object.node.path, what: 'hook' };
  const annotations = annotationsOf(object);
  const argoCdPhases = splitCommaList(annotations[ARGO_CD_HOOK]);
  const phases =
    argoCdPhases.length > 0
      ? argoCdPhases
      : splitCommaList(annotations[HELM_HOOK]).flatMap((hook) => PHASES[hook] ?? []);
  const runsTooEarly = phases.includes(PRE_SYNC) && need.isInSameSync();
  if (runsTooEarly && argoCdPhases.length > 0) {
    warn('grant/hook-order', {
      ...call,
      problem: `Argo CD runs a PreSync hook before it applies ${need.what}, so the first sync never ends`,
      change: `write the annotation ${ARGO_CD_HOOK}: ${SYNC}, or ${need.toKeepOrder}`,
    });
    return;
  }
  const runsWithNeed = runsTooEarly || (argoCdPhases.includes(SYNC) && need.isInSameSync());
  if (runsWithNeed && hasBlockingWave(annotations)) object.metadata.addAnnotation(SYNC_WAVE, '0');
  if (!runsTooEarly) return;
  const converted = new Set(phases.map((phase) => (phase === PRE_SYNC ? SYNC : phase)));
  object.metadata.addAnnotation(ARGO_CD_HOOK, [...converted].join(','));
  warn('grant/hook-order', {
    ...call,
    problem: `it needs ${need.what}, so Argo CD runs it together with the other workloads and not before them, as kubectl and Flux do. Hooks without a grant run before it`,
    change: `to accept that, write the annotation ${ARGO_CD_HOOK}: ${SYNC}. To keep the order, ${need.toKeepOrder}`,
  });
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

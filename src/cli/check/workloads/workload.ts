import { groupKindOf, KubeObject, objectNameOf } from '../../../core/manifests/kube-object';
import { at, Fields, asMap, asMaps } from '../../../core/manifests/value';
import { Change, ManifestDiff } from '../diff/manifest-diff';
import { groupByKeys, memoize } from '../diff/memoize';
import { isUnder, Path, parseFieldPath } from '../diff/path';

/** The path of the pod template, for each kind. */
const TEMPLATE_PATHS: Record<string, string> = {
  'ReplicationController': 'spec.template',
  'apps/DaemonSet': 'spec.template',
  'apps/Deployment': 'spec.template',
  'apps/ReplicaSet': 'spec.template',
  'apps/StatefulSet': 'spec.template',
  'batch/CronJob': 'spec.jobTemplate.spec.template',
  'batch/Job': 'spec.template',
};

/** Returns the path of the kind's pod template, if it has one. */
export function templatePath(kind: string): Path | undefined {
  return Object.hasOwn(TEMPLATE_PATHS, kind) ? parseFieldPath(TEMPLATE_PATHS[kind]) : undefined;
}

/** Returns the pod template of an object. A Pod is its own template. */
export function findPodTemplate(object: KubeObject | undefined): Fields | undefined {
  if (!object) return undefined;
  const kind = groupKindOf(object);
  if (kind === 'Pod') return object;
  const path = templatePath(kind);
  return path && at(object, ...path);
}

/** Whether the change affects the pod template of the object. */
export function changesTemplate(change: Change): boolean {
  const path = templatePath(change.kind);
  return path !== undefined && change.differences.some((difference) => isUnder(difference.path, path));
}

/** The ordinals of a StatefulSet's pods. */
export interface Ordinals {
  readonly first: number;
  readonly count: number;
}

/** Returns the ordinals. The default is one pod with the ordinal 0. */
export function ordinalsOf(object: KubeObject | undefined): Ordinals {
  return {
    first: wholeNumberOr(at(object, 'spec', 'ordinals', 'start'), 0),
    count: wholeNumberOr(at(object, 'spec', 'replicas'), 1),
  };
}

function wholeNumberOr(value: unknown, fallback: number): number {
  return typeof value === 'number' && Number.isSafeInteger(value) && value >= 0 ? value : fallback;
}

/** Returns whether the claims of a StatefulSet are retained or deleted `whenScaled` or `whenDeleted`. */
export function claimRetentionPolicy(object: KubeObject | undefined, when: 'whenScaled' | 'whenDeleted'): string {
  return String(at(object, 'spec', 'persistentVolumeClaimRetentionPolicy', when) ?? 'Retain');
}

const readersByConfig = memoize(({ workloads }) =>
  groupByKeys(workloads, (object) => {
    const { namespace } = objectNameOf(object);
    const pod = asMap(at(findPodTemplate(object), 'spec'));
    return ['ConfigMap', 'Secret'].flatMap((kind) =>
      referencedConfigNames(pod, kind).map((name) => configKey(kind, namespace, name)),
    );
  }),
);

function configKey(kind: string, namespace: string | undefined, name: unknown): string {
  return `${kind} ${namespace ?? ''}/${name}`;
}

/** Returns the workloads with pods that read a ConfigMap or a Secret. */
export function workloadsReading(diff: ManifestDiff, config: KubeObject): KubeObject[] {
  const { namespace, name } = objectNameOf(config);
  return readersByConfig(diff).get(configKey(config.kind, namespace, name)) ?? [];
}

function referencedConfigNames(pod: Fields, kind: string): unknown[] {
  const [volumeField, nameField, keyRefField, envFromField] =
    kind === 'Secret'
      ? ['secret', 'secretName', 'secretKeyRef', 'secretRef']
      : ['configMap', 'name', 'configMapKeyRef', 'configMapRef'];
  const volumes = asMaps(pod.volumes);
  const containers = [...asMaps(pod.containers), ...asMaps(pod.initContainers)];
  return [
    ...volumes.map((one) => at(one, volumeField, nameField)),
    ...volumes
      .flatMap((one) => asMaps(at(one, 'projected', 'sources')))
      .map((source) => at(source, volumeField, 'name')),
    ...containers.flatMap((one) => asMaps(one.env)).map((variable) => at(variable, 'valueFrom', keyRefField, 'name')),
    ...containers.flatMap((one) => asMaps(one.envFrom)).map((source) => at(source, envFromField, 'name')),
  ];
}

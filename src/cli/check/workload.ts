import { indexed, once } from './once';
import { isUnder, Path, pathOf } from './path';
import { Change, World } from './world';
import { kindOf, KubeObject, nameOf } from '../../core/manifests/kube-object';
import { at, Fields, mapOf, mapsOf } from '../../core/manifests/value';

/** The path of the pod template, for each kind. */
const TEMPLATES: Record<string, string> = {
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
  return Object.hasOwn(TEMPLATES, kind) ? pathOf(TEMPLATES[kind]) : undefined;
}

/** Returns the pod template of an object. A Pod is its own template. */
export function templateOf(object: KubeObject | undefined): Fields | undefined {
  if (!object) return undefined;
  const kind = kindOf(object);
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
    first: wholeNumber(at(object, 'spec', 'ordinals', 'start'), 0),
    count: wholeNumber(at(object, 'spec', 'replicas'), 1),
  };
}

function wholeNumber(value: unknown, otherwise: number): number {
  return typeof value === 'number' && Number.isSafeInteger(value) && value >= 0 ? value : otherwise;
}

/** Returns the claim templates of a StatefulSet. Each pod gets a separate volume from each template. */
export function claimTemplatesOf(object: KubeObject | undefined): Fields[] {
  return mapsOf(at(object, 'spec', 'volumeClaimTemplates'));
}

/** Returns whether the claims of a StatefulSet are retained or deleted `whenScaled` or `whenDeleted`. */
export function retentionOf(object: KubeObject | undefined, when: 'whenScaled' | 'whenDeleted'): string {
  return String(at(object, 'spec', 'persistentVolumeClaimRetentionPolicy', when) ?? 'Retain');
}

const readers = once(({ workloads }) =>
  indexed(workloads, (object) => {
    const { namespace } = nameOf(object);
    const pod = mapOf(at(templateOf(object), 'spec'));
    return ['ConfigMap', 'Secret'].flatMap((kind) =>
      namesRead(pod, kind).map((name) => readKey(kind, namespace, name)),
    );
  }),
);

function readKey(kind: string, namespace: string | undefined, name: unknown): string {
  return `${kind} ${namespace ?? ''}/${name}`;
}

/** Returns the workloads with pods that read a ConfigMap or a Secret. */
export function usersOf(world: World, read: KubeObject): KubeObject[] {
  const { namespace, name } = nameOf(read);
  return readers(world).get(readKey(read.kind, namespace, name)) ?? [];
}

function namesRead(pod: Fields, kind: string): unknown[] {
  const [volume, nameField, env, from] =
    kind === 'Secret'
      ? ['secret', 'secretName', 'secretKeyRef', 'secretRef']
      : ['configMap', 'name', 'configMapKeyRef', 'configMapRef'];
  const volumes = mapsOf(pod.volumes);
  const containers = [...mapsOf(pod.containers), ...mapsOf(pod.initContainers)];
  return [
    ...volumes.map((one) => at(one, volume, nameField)),
    ...volumes.flatMap((one) => mapsOf(at(one, 'projected', 'sources'))).map((source) => at(source, volume, 'name')),
    ...containers.flatMap((one) => mapsOf(one.env)).map((variable) => at(variable, 'valueFrom', env, 'name')),
    ...containers.flatMap((one) => mapsOf(one.envFrom)).map((source) => at(source, from, 'name')),
  ];
}

/*
 * The fields of a workload with data that are known to be harmless. All others need a rule, or are not judged.
 */

import { posix } from 'path';
import { dataVolumesOf, unknownWritersOf, writersOf } from './volumes';
import { ACTING_METADATA, REPORTING_SETTING } from '../../../catalogue/data-risks';
import { groupKindOf, KubeObject } from '../../../core/manifests/kube-object';
import { asMap, at, Fields, isDeepEqual, isMap, unionOfKeys } from '../../../core/manifests/value';
import { parseQuantity } from '../../../render/builtin/quantity';
import { parseImage } from '../../../support/model/read/image';
import { readPodVolume } from '../../../support/model/read/storage';
import { claimTemplatesOf } from '../../../support/model/read/workload';
import { Difference } from '../diff/difference';
import { ManifestDiff } from '../diff/manifest-diff';
import { inventoryOf, serversOf } from '../servers/servers';
import { templatePath } from '../workloads/workload';

/** Other rules judge the nodes and zones that a volume can't leave. */
const POD_TUNING =
  /^(affinity|nodeSelector|nodeName|tolerations|topologySpreadConstraints|priorityClassName|imagePullSecrets|enableServiceLinks)$/;
const CONTAINER_TUNING = /^(imagePullPolicy|readinessProbe|terminationMessage\w+|resizePolicy)$/;
/** Restrictions that do not concern files. */
const SECURITY_TUNING = /^(allowPrivilegeEscalation|seccompProfile|fsGroupChangePolicy)$/;
/** The fields of a server with a model that other rules compare. */
const MODELLED_FIELDS = /^(image|command|args|env|envFrom|volumeMounts)$/;

const DEFAULT_GRACE_SECONDS = 30;
/** A server that gets less than half of its memory, or a first limit below this one, may be killed at each start. */
const MIN_MEMORY_BYTES = 256 * 2 ** 20;

/** Splits a map or a named list that is added or removed as a whole into its fields. */
function splitFields(field: Difference): Difference[] {
  const [was, is] = [field.was, field.is].map((value) =>
    Array.isArray(value) && value.every((item) => at(item, 'name'))
      ? Object.fromEntries(value.map((item) => [`[${item.name}]`, item]))
      : (value ?? {}),
  );
  if (!isMap(was) || !isMap(is)) return [];
  return unionOfKeys(was, is).map((key) => ({ path: [...field.path, key], was: was[key], is: is[key] }));
}

/** Whether a test holds for a difference, or for all its parts. */
function holdsForAll(field: Difference, test: (part: Difference) => boolean): boolean {
  if (test(field)) return true;
  const parts = splitFields(field);
  return parts.length > 0 && parts.every((part) => holdsForAll(part, test));
}

/** Returns the steps below the pod template, and those below the container if the field is in one. */
function locate({ path }: Difference): { pod: readonly string[]; container?: string; inContainer: readonly string[] } {
  const pod = path.slice(path.indexOf('template') + 1);
  const isInContainer = pod[0] === 'spec' && ['containers', 'initContainers'].includes(pod[1]);
  return { pod, container: isInContainer ? pod[2] : undefined, inContainer: isInContainer ? pod.slice(3) : [] };
}

/** Whether a field of a pod template only changes where and with how many resources the same programs run. */
export function isTuning(difference: Difference): boolean {
  return holdsForAll(difference, (field) => {
    const { was, is } = field;
    const { pod, container, inContainer } = locate(field);
    if (pod[0] === 'metadata') return pod.length === 3 && !ACTING_METADATA.test(pod[2]);
    const [name = '', key = '', resource] = container ? inContainer : pod.slice(1);
    if ((container ? CONTAINER_TUNING : POD_TUNING).test(name)) return true;
    switch (name) {
      case 'terminationGracePeriodSeconds':
        return Number(is ?? DEFAULT_GRACE_SECONDS) >= Math.min(Number(was ?? Infinity), DEFAULT_GRACE_SECONDS);
      case 'securityContext':
        return SECURITY_TUNING.test(key);
      case 'env':
        return REPORTING_SETTING.test(key.slice(1, -1));
      case 'ports':
        return was === undefined && inContainer.length <= 2;
      case 'resources':
        return key === 'requests' || (resource !== undefined && leavesEnough(resource, field));
      case 'startupProbe':
        return key === '' ? was === undefined : waitsLonger(key, field);
      case 'livenessProbe':
        return key === '' ? is === undefined || outlastsStart(asMap(is)) : waitsLonger(key, field);
      default:
        return false;
    }
  });
}

const PROBE_DEFAULTS = { initialDelaySeconds: 0, periodSeconds: 10, timeoutSeconds: 1, failureThreshold: 3 };

function waitsLonger(key: string, { was, is }: Difference): boolean {
  const fallback = at(PROBE_DEFAULTS, key);
  return Number(is ?? fallback) >= Number(was ?? fallback);
}

/** A server that replays its log opens its port long before it answers, and a restart makes it begin again. */
function outlastsStart(probe: Fields): boolean {
  const { initialDelaySeconds, periodSeconds, failureThreshold } = { ...PROBE_DEFAULTS, ...probe };
  return initialDelaySeconds + periodSeconds * failureThreshold >= (probe.tcpSocket ? 30 : 60);
}

function leavesEnough(resource: string, { was, is }: Difference): boolean {
  const [previous, next = Infinity] = [was, is].map(parseQuantity);
  if (resource === 'memory') return previous === undefined ? next >= MIN_MEMORY_BYTES : next >= previous / 2;
  return resource !== 'ephemeral-storage' || next >= (previous ?? Infinity);
}

/** Whether an image keeps its name and gets a higher third number, or only another registry or digest. */
export function raisesPatchVersion({ path, was, is }: Difference): boolean {
  if (path.at(-1) !== 'image') return false;
  const [previous, next] = [was, is].map(parseImage).map(({ name, tag }) => {
    const [, series, patch, variant] = /^(v?\d+\.\d+\.)(\d+)(.*)$/.exec(tag) ?? [];
    return { line: `${name} ${series} ${variant?.replaceAll(/\d+/g, '')}`, patch: Number(patch) };
  });
  return previous.line === next.line && next.patch >= previous.patch;
}

/** Whether a workload runs no known server, and all its volumes are made for several nodes. */
export function hasOnlySharedVolumes(workload: KubeObject, objects: readonly KubeObject[]): boolean {
  const isShared = (volume: Fields) =>
    readPodVolume(workload, '', volume, inventoryOf(objects)).storage.value === 'region';
  return (
    workload.kind === 'Deployment' &&
    serversOf(workload, objects).length === 0 &&
    dataVolumesOf(workload).every(isShared)
  );
}

/** Returns a function that says why the effect of a field on the data of its workload is not known. */
export function unknownEffects(
  before: KubeObject,
  after: KubeObject,
  { previous, next }: ManifestDiff,
): (field: Difference) => string | undefined {
  const namesOf = (containers: Fields[]) => new Set(containers.map(({ name }) => `[${name}]`));
  const writers = namesOf([before, after].flatMap(writersOf));
  if (writersOf(before).length === 0 || !templatePath(groupKindOf(after))) return () => undefined;
  const unknown = namesOf([...unknownWritersOf(before, previous), ...unknownWritersOf(after, next)]);
  const isKnown = (field: Difference) => {
    const { pod, container, inContainer } = locate(field);
    const [name = '', key = ''] = container ? inContainer : pod.slice(1);
    const isModelled = container ? !unknown.has(container) : serversOf(after, next).length > 0;
    if (container && !writers.has(container)) return true;
    if (name === 'securityContext' && /^runAs(User|NonRoot)$/.test(key)) return isModelled;
    if (!container && name === 'initContainers') return serversOf(after, next).length > 0;
    if (!container) return name === 'volumes' && (unknown.size === 0 || isUnusedForData(field, before));
    // the commands of its init containers are among the settings of a server
    if (pod[1] === 'initContainers' && name !== 'image' && serversOf(after, next).length > 0) return true;
    // a server that gets another name is compared with its successor
    if (isModelled) return name === '' || MODELLED_FIELDS.test(name);
    if (name === '') return isRenamed(field, before, after);
    if (field.path.at(-1) === 'mountPath' && posix.join(`${field.was}/`) === posix.join(`${field.is}/`)) return true;
    return (
      raisesPatchVersion(field) || (name === 'volumeMounts' && field.was === undefined && inContainer.length === 2)
    );
  };
  return (field) => {
    if (!field.path.includes('template')) return describeScaling(field, before, previous);
    if (holdsForAll(field, (part) => isTuning(part) || isKnown(part))) return undefined;
    const { container } = locate(field);
    return container && unknown.has(container)
      ? `container ${container.slice(1, -1)} writes to a persistent volume, and no rule knows its program: check that it can still use the data, and keeps it`
      : 'its pods hold data, and no rule knows this field: check that they still start, stop in order, and can use their files';
  };
}

/** Whether an added container is a former one under another name. A removed one is judged by its successor. */
function isRenamed({ is }: Difference, before: KubeObject, after: KubeObject): boolean {
  const [previous, next] = [before, after].map(writersOf);
  return (
    previous.length === next.length &&
    (!is || previous.some((one) => isDeepEqual({ ...one, name: at(is, 'name') }, is)))
  );
}

/** Whether a changed entry of `volumes` is new, or had no data. A ConfigMap's name may stand for its content. */
function isUnusedForData(field: Difference, workload: KubeObject): boolean {
  const [, , name, type] = locate(field).pod;
  if (field.was === undefined && type === undefined) return true;
  return (
    name !== undefined && type !== 'configMap' && !dataVolumesOf(workload).some((volume) => `[${volume.name}]` === name)
  );
}

function describeScaling(
  { path, was, is }: Difference,
  workload: KubeObject,
  objects: readonly KubeObject[],
): string | undefined {
  if (path[0] !== 'spec' || hasOnlySharedVolumes(workload, objects)) return undefined;
  const sharesVolume = claimTemplatesOf(workload).length === 0;
  if (path[1] === 'replicas' && is === 0) return 'its data stays, but no pod serves it: check that nothing needs it';
  if (path[1] === 'replicas' && Number(was ?? 1) === 1 && Number(is) > 1) {
    return sharesVolume
      ? 'several pods then use one volume: check that the volume and the program allow that'
      : 'the new pods start with empty volumes: check that they join the first one, and do not serve other data';
  }
  const dropsRecreate = path[1] === 'strategy' && [was, asMap(was).type].includes('Recreate');
  return dropsRecreate
    ? 'a new pod then starts while the old one uses the volume: check that the program allows that'
    : undefined;
}

/*
 * Whether a change touches data. An object does so if it holds data, or if it configures, selects or scales one that
 * does.
 */

import { suggestsData } from '../../../catalogue/data-names';
import { isStandardKind } from '../../../core/manifests/kinds';
import { groupKindOf, KubeObject, labelOf, objectNameOf } from '../../../core/manifests/kube-object';
import { Fields, isMap, isDeepEqual, at, asMap, asMaps, scalarText } from '../../../core/manifests/value';
import { isLibraryObject } from '../../../render/builtin/library-objects';
import { parseImage } from '../../../support/model/read/image';
import {
  namespacedIndexKeys,
  toLabels,
  lookUpInNamespaceOf,
  selectorIndex,
} from '../../../support/model/read/selectors';
import { claimTemplatesOf } from '../../../support/model/read/workload';
import { RELEASE_KINDS, isWorkload, looksLikeDatabase } from '../../model/read/not-judged';
import { releaseDataSign } from '../../model/signs/releases';
import { resourceDataSign } from '../../model/signs/resources';
import { DataSign, strongestSign } from '../../model/signs/sign';
import { isImageWithData } from '../../model/signs/values';
import { asOwner } from '../../repository/delivery/owner';
import { Change, ManifestDiff } from '../diff/manifest-diff';
import { groupByKeys, memoize } from '../diff/memoize';
import { isSkippedFile, dataSignOfSkippedFile } from '../input/skipped-files';
import { outlivesPod, podTemplateOf } from '../picture/volumes';
import { inventoryOf, serversOf } from '../servers/servers';
import { findPodTemplate } from '../workloads/workload';

type Objects = readonly KubeObject[];

/** Returns how likely a change touches data: the stronger of the object's signs before and after the change. */
export function dataSignOfChange(change: Change, diff: ManifestDiff): DataSign {
  return cachedChangeSigns(diff)(change);
}

const cachedChangeSigns = memoize((diff) => memoize((change: Change) => computeChangeSign(change, diff)));

function computeChangeSign(change: Change, { previous, next }: ManifestDiff): DataSign {
  const { before, after, consequences } = change;
  if (consequences) return 'likely';
  const signs: DataSign[] = [];
  if (before) signs.push(signOfObject(before, previous));
  if (after) signs.push(signOfObject(after, next));
  const sign = strongestSign(signs);
  return sign === 'unknown' && changesOnlyApplicationImages(change) ? 'none' : sign;
}

const cachedObjectSigns = memoize((objects: Objects) =>
  memoize((object: KubeObject) => computeObjectSign(object, objects)),
);

function signOfObject(object: KubeObject, objects: Objects): DataSign {
  return cachedObjectSigns(objects)(object);
}

const STORAGE_KINDS = /^(PersistentVolume(Claim)?$|(snapshot\.)?storage\.k8s\.io\/)/;

/** Built-in kinds for routes, permissions and priorities. */
const KINDS_WITHOUT_DATA =
  /^((networking|rbac\.authorization|scheduling)\.k8s\.io\/|cert-manager\.io\/|ServiceAccount$)/;

function computeObjectSign(object: KubeObject, objects: Objects): DataSign {
  const kind = groupKindOf(object);
  if (isSkippedFile(objectNameOf(object))) return dataSignOfSkippedFile(object);
  if (isLibraryObject(object) || STORAGE_KINDS.test(kind)) return 'likely';
  // its objects have their own findings
  if (asOwner(object)?.isFullyRendered) return 'none';
  if (RELEASE_KINDS.includes(kind)) return releaseDataSign(object, inventoryOf(objects));
  if (hasPods(object)) return signOfWorkload(object, objects);
  if (KINDS_WITHOUT_DATA.test(kind)) return 'none';
  if (kind.startsWith('source.toolkit.fluxcd.io/')) return signOfFluxSource(object, objects);
  const scaleTarget = at(object, 'spec', 'scaleTargetRef');
  if (scaleTarget !== undefined) return signOfScaleTarget(asMap(scaleTarget), object, objects);
  switch (kind) {
    case 'ConfigMap':
    case 'Secret':
      return signOfConfiguration(object, objects);
    case 'Service':
      return signOfSelectedPods(
        object,
        at(object, 'spec', 'selector') && { matchLabels: object.spec.selector },
        objects,
      );
    case 'policy/PodDisruptionBudget':
      return signOfSelectedPods(object, at(object, 'spec', 'selector'), objects);
    default:
      return isStandardKind(kind) ? signOfName(object) : signOfCustomResource(object, objects);
  }
}

function signOfName(object: KubeObject): DataSign {
  return suggestsData(objectNameOf(object).name) ? 'likely' : 'unknown';
}

function hasPods(object: KubeObject): boolean {
  return isWorkload(object) || findPodTemplate(object) !== undefined;
}

function signOfWorkload(workload: KubeObject, objects: Objects): DataSign {
  const pod = asMap(podTemplateOf(workload).spec);
  const containers = asMaps(pod.containers);
  if (containers.length === 0) return signOfName(workload);
  const holdsData =
    claimTemplatesOf(workload).length > 0 ||
    asMaps(pod.volumes).some((volume) => outlivesPod(volume, workload)) ||
    suggestsData(objectNameOf(workload).name) ||
    containers.some(({ image }) => isImageWithData(scalarText(image) ?? '')) ||
    serversOf(workload, objects).length > 0 ||
    looksLikeDatabase(workload, inventoryOf(objects));
  return holdsData ? 'likely' : 'none';
}

const selectorsIn = memoize((objects: Objects) =>
  selectorIndex(
    objects
      .filter(hasPods)
      .map((source) => ({ source, replicas: 1, labels: toLabels(at(podTemplateOf(source), 'metadata', 'labels')) })),
  ),
);

/**
 * Returns the strongest data sign of the selected workloads. If the input has none, the object's name decides, because
 * it may select the pods of an operator or a chart.
 */
function signOfSelectedPods(object: KubeObject, selector: unknown, objects: Objects): DataSign {
  const selected = selectorsIn(objects)(objectNameOf(object).namespace, selector);
  return selected.length > 0
    ? strongestSign(selected.map(({ source }) => signOfObject(source, objects)))
    : signOfName(object);
}

/** Returns the data sign of the workload that an autoscaler scales. KEDA omits the kind of a Deployment. */
function signOfScaleTarget({ kind = 'Deployment', name }: Fields, scaler: KubeObject, objects: Objects): DataSign {
  const workload = inventoryOf(objects).findByName(`apps/${scalarText(kind)}`, name, scaler);
  return workload ? signOfObject(workload, objects) : signOfName(scaler);
}

/**
 * Returns the strongest sign of the objects that refer to a ConfigMap or Secret. An unreferenced Secret is assumed to
 * hold credentials, while an unreferenced ConfigMap may configure anything.
 */
function signOfConfiguration(object: KubeObject, objects: Objects): DataSign {
  const users = lookUpInNamespaceOf(usersByName(objects), objectNameOf(object).name, object).flat();
  if (users.length > 0) return strongestSign(users.map((user) => signOfObject(user, objects)));
  return object.kind === 'Secret' || labelOf(object, 'grafana_dashboard') !== undefined ? 'none' : signOfName(object);
}

/**
 * Returns the strongest data sign of the releases that use a Flux source. The source sets the version of their chart,
 * and may be in another namespace.
 */
function signOfFluxSource(source: KubeObject, objects: Objects): DataSign {
  const users = usersByName(objects).get(objectNameOf(source).name) ?? [];
  const releases = users.filter((user) => RELEASE_KINDS.includes(groupKindOf(user)));
  return releases.length > 0
    ? strongestSign(releases.map((release) => signOfObject(release, objects)))
    : signOfName(source);
}

/**
 * Returns the data sign of a custom resource. An encrypted or external Secret gets that of the releases that read their
 * values from it.
 */
function signOfCustomResource(object: KubeObject, objects: Objects): DataSign {
  const resourceSign = resourceDataSign(object);
  if (resourceSign !== 'none' || !object.kind.endsWith('Secret')) return resourceSign;
  const secret = scalarText(at(object, 'spec', 'target', 'name')) ?? objectNameOf(object).name;
  const releases = lookUpInNamespaceOf(usersByName(objects), secret, object)
    .flat()
    .filter((user) =>
      referencedObjectNames([at(user, 'spec', 'valuesFrom'), at(user, 'spec', 'postBuild')]).includes(secret),
    );
  return strongestSign([resourceSign, ...releases.map((release) => signOfObject(release, objects))]);
}

/** The workloads, releases and other resources with possible data, by the names in their specs. */
const usersByName = memoize((objects: Objects) =>
  groupByKeys(objects.filter(mayUseConfiguration), (user) =>
    referencedObjectNames(user.spec).flatMap((name) => namespacedIndexKeys(user, name)),
  ),
);

function mayUseConfiguration(object: KubeObject): boolean {
  const kind = groupKindOf(object);
  return (
    hasPods(object) || RELEASE_KINDS.includes(kind) || (!isStandardKind(kind) && resourceDataSign(object) !== 'none')
  );
}

const REFERENCE_KEY = /(name|secret|configMap)$/i;

/** Returns the texts in the fields that may name another object. */
export function referencedObjectNames(value: unknown): string[] {
  if (Array.isArray(value)) return value.flatMap(referencedObjectNames);
  if (!isMap(value)) return [];
  return Object.entries(value).flatMap(([key, inner]) =>
    typeof inner === 'string' && REFERENCE_KEY.test(key) ? [inner] : referencedObjectNames(inner),
  );
}
/*
 * The images of applications in the values and overrides of a release.
 */

/**
 * Whether the only change of a release is to image tags, and each of these images has a name that is not that of a
 * database.
 */
function changesOnlyApplicationImages({ before, after }: Change): boolean {
  if (!before || !after || !RELEASE_KINDS.includes(groupKindOf(after))) return false;
  return isDeepEqual(before.metadata, after.metadata) && isDeepEqual(withoutTags(before.spec), withoutTags(after.spec));
}

const TAG_KEYS = ['tag', 'newTag', 'digest'];

/**
 * Returns a copy without the tags and digests of application images. `isImage`: whether the value is below a key such
 * as `image`.
 */
function withoutTags(value: unknown, isImage: boolean = false): unknown {
  if (Array.isArray(value)) return value.map((item) => withoutTags(item, isImage));
  if (typeof value === 'string') return isImage && isApplicationImage(value) ? parseImage(value).name : value;
  if (!isMap(value)) return value;
  const tagKeys = isImage && namesApplicationImage(value) ? TAG_KEYS : [];
  return Object.fromEntries(
    Object.entries(value)
      .filter(([key]) => !tagKeys.includes(key))
      .map(([key, inner]) => [key, withoutTags(inner, /^images?$/.test(key))]),
  );
}

/**
 * Whether the fields name an image without data. A tag without a name belongs to the chart's own image, which may be a
 * database.
 */
function namesApplicationImage({ repository, name, newName, tag, newTag }: Fields): boolean {
  const image = newName ?? repository ?? name;
  return typeof image === 'string' && isApplicationImage(`${image}:${tag ?? newTag ?? ''}`);
}

/**
 * Whether the reference names an image that is not known to hold data. False for a name with a placeholder and for a
 * version without a name, which may stand for any image.
 */
function isApplicationImage(reference: string): boolean {
  return /^(?!v\d)[a-z][\w.-]*$/.test(parseImage(reference).name) && !isImageWithData(reference);
}

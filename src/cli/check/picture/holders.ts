/*
 * The objects that hold data in a cluster before and after a change, with their operators. They are the systems of
 * `survives`, and all else that has a persistent volume.
 */

import { containersOf, podTemplateOf, writersOf } from './volumes';
import { holdsData, runsNoDataSystem } from '../../../catalogue/data-kinds';
import { suggestsData } from '../../../catalogue/data-names';
import { isOperatorChart, mayDefineKind } from '../../../catalogue/operator-charts';
import { stringifyJson } from '../../../core/manifests/json-text';
import { isStandardKind } from '../../../core/manifests/kinds';
import { formatObjectName, groupKindOf, KubeObject, objectNameOf } from '../../../core/manifests/kube-object';
import { at } from '../../../core/manifests/value';
import { parseImage } from '../../../support/model/read/image';
import {
  lookUpInNamespaceOf,
  namespacedIndexKeys,
  selectorIndex,
  toLabels,
} from '../../../support/model/read/selectors';
import { claimTemplatesOf } from '../../../support/model/read/workload';
import { PodSet } from '../../../support/model/system';
import { formatShortList } from '../../../support/model/words';
import { isWorkload, RELEASE_KINDS } from '../../model/read/not-judged';
import { declaresVolume } from '../../model/signs/values';
import { asOwner } from '../../repository/delivery/owner';
import { isReleaseWithVolume, isToolChart } from '../delivery/releases';
import { findCounterpart } from '../diff/lookup';
import { ManifestDiff } from '../diff/manifest-diff';
import { groupByKeys, memoize } from '../diff/memoize';
import { hasEphemeralData, serversOf } from '../servers/servers';
import { surveyOf } from '../servers/verdicts';

export interface Holder {
  /** Its previous manifest. */
  readonly object: KubeObject;
  /** Its name in findings. */
  readonly title: string;
  /** An object with the name and the namespace of its pods, which for a release are not those of its owner. */
  readonly place: KubeObject;
  readonly pods: readonly PodSet[];
  /** Whether an operator or a chart makes its pods, so that the input lacks some of their labels and parts. */
  readonly isOpaque: boolean;
  /** The fields that name the objects which it needs. */
  readonly fields: unknown;
}

/**
 * Returns a function that searches once for each question, which must contain all that the search depends on. Many
 * changes may each act on all holders of a namespace. They get the same list, so the work does not grow with both.
 */
const answersOf = memoize((_subject: object) => {
  const answers = new Map<string, readonly Holder[]>();
  return (question: readonly unknown[], search: () => readonly Holder[]) => {
    const key = stringifyJson(question);
    if (!answers.has(key)) answers.set(key, search());
    return answers.get(key)!;
  };
});

export class Holders {
  /** The holders of data, followed by their operators. */
  public readonly all: readonly Holder[];
  /** Searches once for each question. */
  public readonly once = answersOf(this);
  private readonly byObject: Map<KubeObject, Holder>;
  private readonly byKey: Map<string, Holder[]>;
  private readonly byKind: Map<string, Holder[]>;
  private readonly select: ReturnType<typeof selectorIndex>;
  private readonly byPodSource: Map<KubeObject, Holder>;

  public constructor(private readonly diff: ManifestDiff) {
    const { previous, next } = diff;
    const pools = groupByKeys(
      surveyOf(previous).systems.flatMap((system) => system.pools.map((pool) => ({ pool, system }))),
      ({ system }) => [titleOf(system.objects[0])],
    );
    const lasting = previous.filter((object) => findCounterpart(object, next));
    const data = lasting.flatMap((object) =>
      readHolders(object, previous, pools.get(titleOf(object))?.map(({ pool }) => pool) ?? []),
    );
    this.byKind = groupByKeys(data, ({ object }) => (isWorkload(object) ? [] : [groupKindOf(object)]));
    const operators = lasting.filter((object) => this.operatedBy(object).length > 0).map(workloadHolder);
    this.all = [...data, ...operators];
    this.byObject = new Map(data.map((holder) => [holder.object, holder]));
    this.byKey = groupByKeys(this.all, ({ place, isOpaque }) =>
      ['', `name ${objectNameOf(place).name}`, ...(isOpaque ? ['opaque'] : [])].flatMap((key) =>
        namespacedIndexKeys(place, key),
      ),
    );
    this.byPodSource = new Map(this.all.map((holder) => [holder.place, holder]));
    this.select = selectorIndex(this.all.flatMap(({ pods, place }) => pods.map((set) => ({ ...set, source: place }))));
  }

  /** Returns the holder of data that a previous object is. */
  public find(object: KubeObject | undefined): Holder | undefined {
    return object && this.byObject.get(object);
  }

  public inNamespaceOf(object: KubeObject, key: '' | 'opaque' = ''): readonly Holder[] {
    return this.once(['namespace', objectNameOf(object).namespace, key], () =>
      lookUpInNamespaceOf(this.byKey, key, object).flat(),
    );
  }

  public named(name: unknown, referrer: KubeObject): Holder[] {
    return lookUpInNamespaceOf(this.byKey, `name ${String(name)}`, referrer).flat();
  }

  /** Returns the opaque holders after which an operator or a chart may have named something. */
  public prefixing(name: unknown, referrer: KubeObject): Holder[] {
    const words = String(name).split('-');
    return words.flatMap((_, i) => this.named(words.slice(0, i + 1).join('-'), referrer)).filter((one) => one.isOpaque);
  }

  /** Returns the holders with pods that a selector matches. One that matches no known pod may mean opaque ones. */
  public selectedBy(selector: unknown, referrer: KubeObject): readonly Holder[] {
    if (selector === undefined) return [];
    return this.once(['selected', objectNameOf(referrer).namespace, selector], () =>
      this.searchPods(selector, referrer),
    );
  }

  private searchPods(selector: unknown, referrer: KubeObject): readonly Holder[] {
    const { namespace } = objectNameOf(referrer);
    const known = this.select(namespace, selector).map(({ source }) => this.byPodSource.get(source)!);
    if (known.length > 0 || selectorOfAllPods(this.diff.next)(namespace, selector).length > 0) {
      return [...new Set(known)];
    }
    const words = stringifyJson(selector).split('"');
    const named = [...new Set(words.flatMap((word) => this.prefixing(word, referrer)))];
    return named.length > 0 || !words.some(suggestsData) ? named : this.inNamespaceOf(referrer, 'opaque');
  }

  /** Returns the holders that a workload is the operator of. */
  public operatedBy(workload: KubeObject): readonly Holder[] {
    const names = operatorNamesOf(workload);
    if (names.length === 0) return [];
    const kinds = [...this.byKind.keys()].filter((kind) => names.some((name) => mayDefineKind(name, kind)));
    return this.once(['kinds', kinds], () => kinds.flatMap((kind) => this.byKind.get(kind)!));
  }
}

export const holdersOf = memoize((diff) => new Holders(diff));

export const formatHolders = memoize((holders: readonly Holder[]) =>
  formatShortList([...new Set(holders.map(({ title }) => title))]),
);

/** Returns the holders that pass a test, once for each list and `question`, which is all that the test depends on. */
export function filterOnce(
  holders: readonly Holder[],
  question: readonly unknown[],
  test: (holder: Holder) => unknown,
): readonly Holder[] {
  return answersOf(holders)(question, () => holders.filter(test));
}

/** Returns the names of an operator's images, in the form of the names of charts. */
export function operatorNamesOf(workload: KubeObject): string[] {
  if (!isWorkload(workload)) return [];
  const images = containersOf(workload).map(({ image }) => parseImage(image));
  const named = images.filter(({ name }) => isOperatorChart(name));
  const { name } = objectNameOf(workload);
  return [
    ...named.flatMap((image) => [image.name, image.repository.replaceAll(/\/|operator/g, '-')]),
    ...(name.endsWith('-operator') ? [name.replace(/-operator$/, '')] : []),
  ];
}

function titleOf(object: KubeObject): string {
  return formatObjectName(objectNameOf(object));
}

export function podSetOf(source: KubeObject): PodSet {
  const replicas = Number(at(source, 'spec', 'replicas') ?? 1);
  return { source, replicas, labels: toLabels(at(podTemplateOf(source), 'metadata', 'labels')) };
}

const selectorOfAllPods = memoize((objects: readonly KubeObject[]) => selectorIndex(surveyOf(objects).podSets));

function workloadHolder(object: KubeObject): Holder {
  return {
    object,
    title: titleOf(object),
    place: object,
    pods: [podSetOf(object)],
    isOpaque: false,
    fields: object.spec,
  };
}

/** Whether a workload that keeps running has a persistent volume, or a server that is no cache. */
export function isWorkloadWithData(object: KubeObject, objects: readonly KubeObject[]): boolean {
  return (
    isWorkload(object) &&
    (claimTemplatesOf(object).length + writersOf(object).length > 0 ||
      serversOf(object, objects).some(hasEphemeralData))
  );
}

function readHolders(object: KubeObject, objects: readonly KubeObject[], pools: readonly PodSet[]): Holder[] {
  if (isWorkload(object)) return isWorkloadWithData(object, objects) ? [workloadHolder(object)] : [];
  const opaque = (place: KubeObject, fields: unknown): Holder => {
    const labels = { 'app.kubernetes.io/instance': objectNameOf(place).name };
    const pods = pools.length > 0 ? pools : [{ source: object, replicas: NaN, labels }];
    return { object, title: titleOf(object), place, pods, isOpaque: true, fields };
  };
  const kind = groupKindOf(object);
  if (RELEASE_KINDS.includes(kind)) {
    return (asOwner(object)?.unrenderedReleases ?? [])
      .filter((release) => isReleaseWithVolume(release) && !isToolChart(release.chart))
      .map(({ name, namespace, values }) => opaque({ ...object, metadata: { name, namespace } }, values));
  }
  if (isStandardKind(kind) || runsNoDataSystem(object)) return [];
  return pools.length > 0 || holdsData(object) || declaresVolume(object.spec) ? [opaque(object, object.spec)] : [];
}

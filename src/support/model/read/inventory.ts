import { namespacedIndexKeys, lookUpInNamespaceOf } from './selectors';
import { groupKindOf, KubeObject, objectNameOf } from '../../../core/manifests/kube-object';
import { groupByKeys } from '../../../core/manifests/lookups';

/** The objects of the input, by kind and name. Kinds have their group: `apps/StatefulSet`. */
export class Inventory {
  private readonly byKind: Map<string, KubeObject[]>;
  private readonly byName: Map<string, KubeObject[]>;
  private readonly byOwner = new Map<string, Map<string, KubeObject[]>>();

  /** `shared` has the objects of other environments, which `findByName` searches last. */
  constructor(
    public readonly objects: readonly KubeObject[],
    private readonly shared?: Inventory,
  ) {
    this.byKind = groupByKeys(objects, (object) => [groupKindOf(object)]);
    this.byName = groupByKeys(objects, (object) =>
      namespacedIndexKeys(object, `${groupKindOf(object)} ${objectNameOf(object).name}`),
    );
  }

  public ofKind(kind: string): readonly KubeObject[] {
    return this.byKind.get(kind) ?? [];
  }

  /** Returns the object of that kind and name in the namespace of `referrer`. */
  public findByName(kind: string, name: unknown, referrer: KubeObject): KubeObject | undefined {
    if (typeof name !== 'string') return undefined;
    return (
      lookUpInNamespaceOf(this.byName, `${kind} ${name}`, referrer).find((some) => some.length > 0)?.[0] ??
      this.shared?.findByName(kind, name, referrer)
    );
  }

  /** Returns the objects of a kind that name the owner. All calls for one kind must use the same `ownerOf`. */
  public belongingTo(owner: KubeObject, kind: string, ownerOf: (object: KubeObject) => unknown): KubeObject[] {
    const index =
      this.byOwner.get(kind) ??
      groupByKeys(this.ofKind(kind), (object) =>
        [ownerOf(object)]
          .filter((name) => typeof name === 'string')
          .flatMap((name) => namespacedIndexKeys(object, name)),
      );
    this.byOwner.set(kind, index);
    return lookUpInNamespaceOf(index, objectNameOf(owner).name, owner).flat();
  }
}

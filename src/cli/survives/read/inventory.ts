import { keysOf, near } from './selectors';
import { kindOf, KubeObject, nameOf } from '../../../core/manifests/kube-object';
import { indexed } from '../../../core/manifests/once';

/** The objects of the input, by kind and name. Kinds have their group: `apps/StatefulSet`. */
export class Inventory {
  private readonly byKind: Map<string, KubeObject[]>;
  private readonly byName: Map<string, KubeObject[]>;
  private readonly byOwner = new Map<string, Map<string, KubeObject[]>>();

  /** `shared`: objects of other environments, in which `named` looks last. */
  constructor(
    public readonly objects: readonly KubeObject[],
    private readonly shared?: Inventory,
  ) {
    this.byKind = indexed(objects, (object) => [kindOf(object)]);
    this.byName = indexed(objects, (object) => keysOf(object, `${kindOf(object)} ${nameOf(object).name}`));
  }

  public all(kind: string): readonly KubeObject[] {
    return this.byKind.get(kind) ?? [];
  }

  /** Returns the object of that name in the namespace of another one. */
  public named(kind: string, name: unknown, beside: KubeObject): KubeObject | undefined {
    if (typeof name !== 'string') return undefined;
    return (
      near(this.byName, `${kind} ${name}`, beside).find((some) => some.length > 0)?.[0] ??
      this.shared?.named(kind, name, beside)
    );
  }

  /** Returns the objects of a kind that name the owner. All calls for one kind must use the same `ownerOf`. */
  public belongingTo(owner: KubeObject, kind: string, ownerOf: (object: KubeObject) => unknown): KubeObject[] {
    const index =
      this.byOwner.get(kind) ??
      indexed(this.all(kind), (object) =>
        [ownerOf(object)].filter((name) => typeof name === 'string').flatMap((name) => keysOf(object, name)),
      );
    this.byOwner.set(kind, index);
    return near(index, nameOf(owner).name, owner).flat();
  }
}

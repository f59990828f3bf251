import { sharesNamespace } from './selectors';
import { kindOf, KubeObject, nameOf } from '../../../core/manifests/kube-object';
import { indexed } from '../../../core/manifests/once';

/** The objects of the input, by kind and name. Kinds have their group: `apps/StatefulSet`. */
export class Inventory {
  private readonly byKind: Map<string, KubeObject[]>;
  private readonly byName: Map<string, KubeObject[]>;
  private readonly byOwner = new Map<string, Map<string, KubeObject[]>>();

  constructor(public readonly objects: readonly KubeObject[]) {
    this.byKind = indexed(objects, (object) => [kindOf(object)]);
    this.byName = indexed(objects, (object) => [`${kindOf(object)} ${nameOf(object).name}`]);
  }

  public all(kind: string): readonly KubeObject[] {
    return this.byKind.get(kind) ?? [];
  }

  /** Returns the object of that name in the namespace of another one. */
  public named(kind: string, name: unknown, beside: KubeObject): KubeObject | undefined {
    return typeof name === 'string' ? near(this.byName.get(`${kind} ${name}`), beside)[0] : undefined;
  }

  /** Returns the objects of a kind that name the owner. All calls for one kind must use the same `ownerOf`. */
  public belongingTo(owner: KubeObject, kind: string, ownerOf: (object: KubeObject) => unknown): KubeObject[] {
    const index = this.byOwner.get(kind) ?? indexed(this.all(kind), (object) => [ownerOf(object)].filter((name) => typeof name === 'string'));
    this.byOwner.set(kind, index);
    return near(index.get(nameOf(owner).name), owner);
  }
}

function near(objects: readonly KubeObject[] = [], beside: KubeObject): KubeObject[] {
  const { namespace } = nameOf(beside);
  return objects.filter((object) => sharesNamespace(namespace, nameOf(object).namespace));
}

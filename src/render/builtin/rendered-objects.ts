import { Construct, IConstruct } from 'constructs';
import { sortedJson } from './content-hash';
import { Manifest } from './manifest';
import { refuse } from '../../core/guarantees/message';
import { addValidation } from '../../core/guarantees/validation';
import { memoize } from '../../core/manifests/lookups';
import { PlannedObject } from '../../core/manifests/write/planned-object';

/** The kinds of objects that outlive a run and are shared by all runs of the same job. */
const CROSS_RUN_KINDS = ['ServiceAccount', 'PersistentVolumeClaim'];

/** The shared objects of each app, by their manifest. */
const crossRunObjects = memoize<Map<string, PlannedObject>, IConstruct>(() => new Map());

/**
 * Returns an identical object that another run of the same job in this app has created, so that it is rendered once, or
 * else a new one. The labels contain the job's name, so objects of other jobs are different.
 */
function reuseOrCreateObject(scope: IConstruct, manifest: Manifest, create: () => PlannedObject): PlannedObject {
  if (!CROSS_RUN_KINDS.includes(manifest.kind)) return create();
  const objects = crossRunObjects(scope.node.root);
  const text = sortedJson(manifest);
  if (!objects.has(text)) objects.set(text, create());
  return objects.get(text)!;
}

/** The objects of a workload in the order in which they were created, by kind and name. */
export class RenderedObjects {
  private readonly rendered = new Map<string, PlannedObject>();
  /** The objects by the names that `replace()` has given them. */
  private readonly renamed = new Map<string, PlannedObject>();

  /** `namespaceName`: the workload's namespace. Objects in other namespaces are also found by their namespace. */
  constructor(
    private readonly scope: Construct,
    private readonly namespaceName: string,
  ) {}

  /** All objects. */
  public get all(): PlannedObject[] {
    return [...this.rendered.values()];
  }

  /** The patched objects. Their content may differ from the plan. */
  public get patched(): PlannedObject[] {
    return this.all.filter((object) => object.patchCount > 0);
  }

  /** The number of patches, over all objects. */
  public get patchCount(): number {
    let count = 0;
    for (const object of this.rendered.values()) count += object.patchCount;
    return count;
  }

  /**
   * Returns the object of that kind and name.
   * @throws if there is none
   */
  public object(kind: string, name: string): PlannedObject {
    return (
      this.rendered.get(`${kind} ${name}`) ??
      this.renamed.get(`${kind} ${name}`) ??
      refuse({
        path: this.scope.node.path,
        what: 'object',
        got: `${kind} ${name}`,
        expected: `one of ${[...this.rendered.keys()].join(', ')}`,
        change: 'use an existing object',
      })
    );
  }

  /**
   * Replaces the content of objects with the manifests at the same positions, which were rendered from a plan with
   * other pods.
   */
  public replace(objects: PlannedObject[], manifests: Manifest[]): void {
    manifests.forEach((manifest, position) => {
      if (manifest.spec === undefined || CROSS_RUN_KINDS.includes(manifest.kind)) return;
      objects[position].replaceSpecAndName(manifest);
      this.renamed.set(`${manifest.kind} ${manifest.metadata!.name}`, objects[position]);
    });
  }

  /**
   * Adds objects whose number depends on later declarations. Their names must contain a hash of their content.
   * Validation is the only hook that cdk8s calls before it collects the objects.
   */
  public addAtSynthesis(produce: () => Manifest[]): void {
    let added: string[] = [];
    const validate = () => {
      const manifests = new Map(produce().map((manifest) => [`${manifest.kind} ${manifest.metadata!.name}`, manifest]));
      for (const outdated of added.filter((key) => !manifests.has(key))) {
        this.scope.node.tryRemoveChild(this.rendered.get(outdated)!.node.id);
        this.rendered.delete(outdated);
      }
      for (const [key, manifest] of manifests) {
        if (!added.includes(key)) this.add(manifest);
      }
      added = [...manifests.keys()];
    };
    addValidation(this.scope, validate);
  }

  /** Creates the object for a manifest. `lateName` returns its final name at synthesis, such as one with a hash. */
  public add(manifest: Manifest, lateName?: () => string): PlannedObject {
    const { kind, metadata: { name, namespace } = {} } = manifest;
    const namespaceSuffix = namespace === undefined || namespace === this.namespaceName ? '' : ` in ${namespace}`;
    const key = `${kind} ${name}${namespaceSuffix}`;
    const existing = this.rendered.get(key);
    // A scheduled task and a one-shot task of the same name share their ServiceAccount, and so the access that a cloud
    // has granted to its name.
    if (
      existing &&
      kind === 'ServiceAccount' &&
      existing === crossRunObjects(this.scope.node.root).get(sortedJson(manifest))
    ) {
      return existing;
    }
    if (existing) {
      refuse({
        path: this.scope.node.path,
        what: `name of a ${kind}`,
        got: `"${name}"${namespaceSuffix} twice`,
        expected:
          'unique names: the names of components, tasks and endpoint suffixes are all appended to the name of the workload',
        change: 'rename one of them',
      });
    }
    const object = reuseOrCreateObject(
      this.scope,
      manifest,
      () => new PlannedObject(this.scope, key.replace(/ /g, '-'), manifest, lateName),
    );
    this.rendered.set(key, object);
    return object;
  }
}

import { ApiObject } from 'cdk8s';
import { parse } from 'yaml';
import { Platform } from '../../../src';
import { PlannedObject } from '../../../src/core/manifests/write/planned-object';
import { parseQuantity } from '../../../src/render/builtin/quantity';
import { appsOf, NAMES, podTemplates } from '../programs';

/** The objects that the library writes for an example. */
interface Example {
  readonly manifests: any[];
  /** The pod templates, also those of Spark's executors, by the names of their objects. */
  readonly pods: { readonly owner: string; readonly metadata: any; readonly spec: any }[];
  /** Returns the warnings of its synthesis. */
  warnings(): string;
}

/**
 * Defines tests for each example, as if it declared this platform with its own zones, version and storage class. Only
 * once in a test file.
 */
export function describeExamplesOn(title: string, platform: Platform, tests: (example: Example) => void): void {
  const { _toSite } = Platform.prototype;
  const { admission, interruptible, steadyNodes, checkSharedVolumes } = platform._toSite();
  Platform.prototype._toSite = function () {
    const own = _toSite.call(this);
    // The checkpoints of an example are made for the notice of its own cloud.
    const spot = interruptible
      ? { ...interruptible, noticeSeconds: own.interruptible?.noticeSeconds }
      : own.interruptible;
    return { ...own, admission, steadyNodes, checkSharedVolumes, interruptible: spot };
  };
  let written: string[] = [];
  jest.spyOn(process.stderr, 'write').mockImplementation((text) => written.push(String(text)) > 0);
  describe.each(NAMES)(`example %s ${title}`, (name) => {
    const own: string[] = (written = []);
    const apps = appsOf(name);
    const errors = apps.flatMap(({ node }) => node.findAll()).flatMap(({ node }) => node.validate());
    const manifests = apps
      .flatMap(({ node }) => node.findAll())
      .filter(ApiObject.isApiObject)
      .filter((object) => PlannedObject.prototype.isPrototypeOf(object))
      .map((object) => object.toJson())
      .filter(({ kind }) => kind !== 'CustomResourceDefinition');
    test('keeps its guarantees', () => {
      expect(errors).toEqual([]);
    });
    tests({ manifests, pods: manifests.flatMap(podsOf), warnings: () => own.join('') });
  });
}

function podsOf(manifest: any): Example['pods'] {
  const own = podTemplates(manifest).map(({ template }) => template);
  const executors = own
    .flatMap(({ spec }) => spec.containers[0].env ?? [])
    .filter(({ name }) => name === 'EXECUTOR_POD')
    .map(({ value }) => parse(value));
  return [...own, ...executors].map((template) => ({
    ...template,
    owner: `${manifest.kind} ${manifest.metadata.name}`,
  }));
}

/** Returns the values of all fields with a name, at any depth. */
export function fieldsNamed(pattern: RegExp, value: any): any[] {
  if (value === null || typeof value !== 'object') return [];
  return Object.entries(value).flatMap(([key, part]) => [
    ...(pattern.test(key) ? [part] : []),
    ...fieldsNamed(pattern, part),
  ]);
}

export function containersOf({ spec }: Example['pods'][number]): any[] {
  return [...(spec.initContainers ?? []), ...spec.containers];
}

/** Returns the keys of the node labels that pods select, in any notation. */
export function nodeLabelsOf(value: any): string[] {
  const affinities = fieldsNamed(/^key$/, fieldsNamed(/^nodeAffinity$/, value));
  return [...affinities, ...fieldsNamed(/^(nodeSelector|nodeAffinityLabels)$/, value).flatMap(Object.keys)];
}

export function sumOf(quantities: unknown[]): number {
  return quantities.reduce((total: number, quantity) => total + (parseQuantity(quantity) ?? 0), 0);
}

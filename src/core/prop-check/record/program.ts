import { ApiObject, Chart, JsonPatch } from 'cdk8s';
import { IConstruct } from 'constructs';
import { KubeObject, objectNameOf } from '../../manifests/kube-object';
import { groupByKeys, memoize } from '../../manifests/lookups';
import {
  CallName,
  formatProgramRecord,
  objectDigest,
  PROGRAM_RECORD_FORMAT,
  Props,
  RecordedCall,
  RecordedObject,
  recordedName,
} from '../../manifests/program-record';
import { isMap, at } from '../../manifests/value';
import { Author, creatorOf, grantedNamesOf, isCreatedByLibrary } from '../../manifests/write/authors';
import { endFilesWith, FileEnding } from '../../manifests/write/file-endings';
import type { PlainObject } from '../../manifests/write/plain-object';
import { enableSafeYamlQuoting } from '../../manifests/write/yaml-quoting';
import { readLibraryVersion } from '../../props/library-version';

/** A call of the program. */
export interface DeclaredCall extends CallName {
  /** The construct that `construct` names. */
  readonly owner: IConstruct;
  readonly props: Props;
  readonly uses: readonly IConstruct[];
}

/** Returns the recorded calls of an app. */
export const programOf = memoize((app: IConstruct) => new Program(app));

/** The calls that a program has made for one app. It writes their record at the end of each file. */
class Program {
  private readonly calls = new Map<Author | undefined, DeclaredCall>();
  private readonly constructs = new Map<IConstruct, DeclaredCall>();
  /** By the scope to which each is applied. */
  private readonly platforms = new Map<IConstruct, DeclaredCall>();

  constructor(private readonly app: IConstruct) {
    endFilesWith(app, () => this.startRecords());
  }

  public addConstruct(author: Author, call: DeclaredCall): void {
    this.constructs.set(call.owner, call);
    this.addMethod(author, call);
  }

  public addMethod(author: Author, call: DeclaredCall): void {
    enableSafeYamlQuoting(this.app);
    this.calls.set(author, call);
  }

  public addPlatform(call: DeclaredCall): void {
    this.platforms.set(call.owner, call);
  }

  /** Starts the records of a synthesis. A construct's calls are in the first file that has an object of its chart. */
  private startRecords(): FileEnding {
    const library = readLibraryVersion();
    const objects = new Map(this.app.node.findAll().filter(ApiObject.isApiObject).map(keyedByName));
    const unwritten = groupByKeys([...this.calls.values()], ({ owner }) => [findChart(owner)?.node.path ?? '']);
    const takeCalls = (chart: string) => {
      const calls = unwritten.get(chart) ?? [];
      unwritten.delete(chart);
      return calls;
    };
    return (documents) => {
      const written = documents.filter(isKubeObject).flatMap((manifest) => {
        const object = objects.get(nameKey(manifest.kind, manifest.metadata));
        return object ? [{ object, manifest }] : [];
      });
      const calls = [...new Set(written.map(({ object }) => object.chart.node.path))].flatMap(takeCalls);
      const platforms = new Set(calls.flatMap(({ owner }) => nearest(this.platforms, owner) ?? []));
      const recorded = written.flatMap(({ object, manifest }) => this.recordObject(object, manifest) ?? []);
      if (calls.length + recorded.length === 0) return '';
      return formatProgramRecord({
        format: PROGRAM_RECORD_FORMAT,
        library,
        calls: [...platforms, ...calls].map((call) => this.recordCall(call)),
        objects: recorded,
      });
    };
  }

  private recordCall(call: DeclaredCall): RecordedCall {
    const used = call.uses.map((construct) => this.constructs.get(construct));
    if (!call.methods) used.push(nearest(this.platforms, call.owner));
    // a layout for GitOps is a chart with objects for all other constructs
    if (!call.methods && Chart.isChart(call.owner) && this.constructs.has(call.owner)) {
      used.push(...this.constructs.values());
    }
    const uses = [...new Set(used.flatMap((one) => one?.construct ?? []))].filter((one) => one !== call.construct);
    return {
      ...nameOf(call),
      ...(Object.keys(call.props).length > 0 && { props: call.props }),
      ...(uses.length > 0 && { uses }),
    };
  }

  private recordObject(object: ApiObject, manifest: KubeObject): RecordedObject | undefined {
    const creator = this.calls.get(creatorOf(object)) ?? nearest(this.constructs, object);
    const name = recordedName(objectNameOf(manifest));
    if (creator && isCreatedByLibrary(object)) {
      const patched = patchedPaths((object as Partial<PlainObject>).appliedPatches ?? [], manifest);
      return {
        object: name,
        by: nameOf(creator),
        digest: objectDigest(manifest),
        ...(patched.length > 0 && { patched }),
      };
    }
    const grants = grantedNamesOf(object).flatMap(([author, names]) => {
      const call = this.calls.get(author);
      return call ? [{ ...nameOf(call), names: [...names].sort() }] : [];
    });
    return grants.length > 0 ? { object: name, grants } : undefined;
  }
}

function nameOf({ construct, methods }: CallName): CallName {
  return { construct, methods };
}

function findChart({ node }: IConstruct): Chart | undefined {
  return node.scopes.filter(Chart.isChart).at(-1);
}

/** Returns the call for a construct, or else for the innermost of its scopes that has one. */
function nearest(calls: ReadonlyMap<IConstruct, DeclaredCall>, construct?: IConstruct): DeclaredCall | undefined {
  return construct && (calls.get(construct) ?? nearest(calls, construct.node.scope));
}

function isKubeObject(document: unknown): document is KubeObject {
  return isMap(document) && typeof document.apiVersion === 'string' && isMap(document.metadata);
}

function nameKey(kind: string, { namespace, name = '' }: { namespace?: string; name?: string }): string {
  return recordedName({ apiVersion: '', kind, namespace, name });
}

function keyedByName(object: ApiObject): [string, ApiObject] {
  // the hash of a late name is slow to calculate
  const name = Reflect.get(object, 'nameWithoutHash') ?? object.name;
  return [nameKey(object.kind, { namespace: object.metadata.namespace, name }), object];
}

/** Returns the paths of the fields that patches have changed, with `[name]` or `[0]` for the items of lists. */
function patchedPaths(patches: readonly JsonPatch[], manifest: unknown): string[][] {
  return patches.flatMap((patch) => {
    const { op, path, from, value } = patch._toJson();
    if (op === 'test') return [];
    return [fieldPath(manifest, path, value), ...(op === 'move' ? [fieldPath(manifest, from)] : [])];
  });
}

/** A patch of an item without a name counts for its whole list, in which it may have moved the others. */
function fieldPath(manifest: unknown, pointer: string, value?: unknown): string[] {
  const keys = pointer.split('/').slice(1);
  const path: string[] = [];
  let parent = manifest;
  for (const [i, escaped] of keys.entries()) {
    const key = escaped.replaceAll('~1', '/').replaceAll('~0', '~');
    if (Array.isArray(parent)) {
      const isLast = i === keys.length - 1;
      parent = isLast ? value : parent[Number(key)];
      const name = at(parent, 'name') ?? at(parent, 'metadata', 'name');
      if (typeof name !== 'string' && (isLast || !isMap(parent))) break;
      path.push(`[${name ?? key}]`);
    } else {
      parent = at(parent, key);
      path.push(key);
    }
  }
  return path;
}
